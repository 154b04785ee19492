package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A sink that may take many rows at once, as they lie in columns. Confined to the task's thread. */
public interface ColumnSink extends Sink<Object> {

    /**
     * Takes rows, from the first one on.
     *
     * @return how many it took; it wants the next one, and may want others, by {@link #accept}. The complement of that number if
     *     it wants no more
     * @throws FailedRowException if a function failed at one of them
     */
    int acceptAll(ColumnRows rows) throws Exception;

    /**
     * The components of records that it looks at, whichever way they come to it; null if it may be all of them. Readers leave out
     * the others.
     *
     * @param reads tells what functions read of these records
     */
    default @Nullable BitSet componentsRead(ComponentReads reads) {
        return null;
    }

    /** What it looks at of the rows that come to it, whatever they are. */
    default PartsRead partsRead() {
        return PartsRead.ALL;
    }
}
