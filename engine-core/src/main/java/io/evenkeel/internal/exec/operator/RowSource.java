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

/**
 * Where rows come from. The source travels with the stage; what only one partition needs travels as its split, with
 * that partition's task alone. Immutable and thread-safe.
 */
public interface RowSource<T> extends Serializable {

    /** What it reads, for plans and messages, such as {@code text input.txt}. */
    String describe();

    /** What was found out of its files when it was made, in one line for {@code explain()}; empty if nothing was. */
    default String findings() {
        return "";
    }

    /** The class of its rows, where these are records of which some components can be left out. */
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

    /** Returns whether reading adds to an accumulator of the program, so that an extra read would be observable. */
    default boolean updatesAccumulators() {
        return false;
    }

    /** Returns the column types that the decimals in its rows fit. Called at the driver. */
    default DecimalTypes decimalTypes() {
        return DecimalTypes.NONE;
    }

    /** Returns whether reading a split again gives the same rows in the same order. */
    default boolean isDeterminate() {
        return true;
    }

    /** How many partitions it has; at least 1. */
    int partitions();

    /**
     * How far the places of each partition's rows reach, which tell rows apart when they are drawn at random: how many rows there
     * are, or what {@link Records#place} measures. Empty where only reading them can tell. Called at the driver. Unless a source
     * says otherwise, its partitions are the same however many tasks run at a time.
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

    /** From where it is read the next time, where it remembers that. Called at the driver. */
    default Optional<SourcePosition> position() {
        return Optional.empty();
    }

    /** What {@link #open} needs to read one partition. Called at the driver. */
    Serializable split(int partition);

    /**
     * Returns the share of the whole input that a split holds, from 0 to 1; 0 if that is unknown, or if the split is read too
     * quickly to be worth dividing. Called in its task.
     */
    default double shareOf(Serializable split) {
        return 0;
    }

    /** Opens one partition. Called in its task. */
    Records<T> open(Serializable split, TaskContext context) throws Exception;
}
