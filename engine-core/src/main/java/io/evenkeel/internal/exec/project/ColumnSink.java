package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A sink that also accepts whole batches. Confined to the task's thread. */
public interface ColumnSink extends Sink<Object> {

    /**
     * Consumes a prefix of the rows. The caller passes the rest to {@link #accept}. The sink must copy what it retains
     * of the vectors and of their flat dictionaries, whose memory the source reuses.
     *
     * @return the number of rows consumed, or its complement if the sink wants no more
     * @throws FailedRowException if a function failed at one of them
     */
    int acceptAll(ColumnRows rows) throws Exception;

    /**
     * Returns the columns that it reads, whether rows arrive in batches or singly; null for all. Readers skip the
     * others.
     *
     * @param reads the analysis of functions on the source's rows
     */
    default @Nullable BitSet componentsRead(ComponentReads reads) {
        return null;
    }

    /** Returns the parts that it reads of rows of any class. */
    default PartsRead partsRead() {
        return PartsRead.ALL;
    }

    /** Returns whether it encodes the strings of its rows, so that those of a map step may as well be stored in vectors. */
    default boolean encodesStrings() {
        return false;
    }

    /** Returns whether it ends up with one object for each row, so that a map need not store results in vectors. */
    default boolean endsInSingleRows() {
        return false;
    }

    /** Returns the filters that it applies first, in their order. A scan may leave out the rows that they reject. */
    default List<SerializablePredicate<Object>> leadingFilters() {
        return List.of();
    }

    /** Returns the condition that it applies next after the {@link #leadingFilters}; null if there is none. */
    default @Nullable DynamicFilter dynamicFilter() {
        return null;
    }
}
