package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A source of rows. The source is serialized with the stage; data that only one partition needs is sent as a split,
 * with that partition's task alone. Immutable and thread-safe.
 */
public interface RowSource<T> extends Serializable {

    /** Returns a description of the input for plans and messages, such as {@code text input.txt}. */
    String describe();

    /** Returns what was detected about its files at creation, as one line for {@code explain()}; empty if nothing. */
    default String findings() {
        return "";
    }

    /** Returns the row class, if the rows are records whose components can be pruned. */
    default Optional<Class<?>> recordClass() {
        return Optional.empty();
    }

    /** Returns the class or schema that its rows were declared with. */
    default Optional<RowClass> rowClass() {
        return Optional.empty();
    }

    /** Returns the schema, if its rows are {@link io.evenkeel.record.Row}s that all have it. */
    default Optional<Schema> schema() {
        return rowClass().flatMap(RowClass::schema);
    }

    /** Returns the class of its rows, if they are read in column batches whenever their class allows it. */
    default Optional<Class<?>> batchedClass() {
        return recordClass();
    }

    /** Returns the properties of its row class that statistics prove to be never null. Called at the driver. */
    default Set<String> columnsWithoutNulls() {
        return Set.of();
    }

    /** Returns whether reading adds to an accumulator of the program, so that an extra read would be observable. */
    default boolean updatesAccumulators() {
        return false;
    }

    /** Returns the column types that the decimals in its rows fit. Called at the driver. */
    default DecimalTypes decimalTypes() {
        return DecimalTypes.NONE;
    }

    /** Returns whether reading a split again yields the same rows in the same order. */
    default boolean isDeterminate() {
        return true;
    }

    /** Returns the number of partitions; at least 1. */
    int partitions();

    /**
     * Returns, for each partition, the extent of the row positions that identify rows in random sampling: the row
     * count, or the measure of {@link Records#place}. Empty if that is only known after reading. Called at the driver.
     * By default, a source's partitions do not depend on the parallelism.
     */
    default Optional<long[]> places() {
        long[] apart = new long[partitions()];
        Arrays.fill(apart, RowOffsets.PARTITION);
        return Optional.of(apart);
    }

    /**
     * Returns numbers that change if the same input is split into as many partitions in another way, or is
     * replaced by one of the same size. They are the same in every JVM, and JDBC ledgers store their hash. Called at the driver.
     */
    default long[] boundaries() {
        return new long[0];
    }

    /**
     * Names the files, or parts of files, that a predicate or a table's version selects; empty if the whole input is read.
     * Another choice may select other parts of the same sizes, which {@link #boundaries} cannot show, so every source that
     * prunes must override this. The names are the same in every JVM, and JDBC ledgers store their hash. Called at the driver.
     */
    default List<String> selectedParts() {
        return List.of();
    }

    /**
     * Returns whether the releases that did not store {@link #boundaries} read the same rows into each partition, given the same
     * settings. Called at the driver.
     */
    default boolean hasStableSplits() {
        return true;
    }

    /** Returns the position at which the next read starts, if the source tracks one. Called at the driver. */
    default Optional<SourcePosition> position() {
        return Optional.empty();
    }

    /** Returns the split that {@link #open} needs to read one partition. Called at the driver. */
    Serializable split(int partition);

    /**
     * Returns the share of the whole input that a split holds, from 0 to 1; 0 if that is unknown, or if the split is read too
     * quickly to be worth dividing. Called in its task.
     */
    default double shareOf(Serializable split) {
        return 0;
    }

    /**
     * Returns a source of the same rows in the same order, in fewer partitions of about equal row counts. It is empty
     * if there is none, or if the partitions are too small to gain from it. Called at the driver.
     */
    default Optional<RowSource<T>> coalesced(int count) {
        return Optional.empty();
    }

    /** Opens one partition. Called in its task. */
    Records<T> open(Serializable split, TaskContext context) throws Exception;
}
