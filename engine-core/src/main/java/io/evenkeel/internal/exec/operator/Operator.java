package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;

/**
 * A narrow operator: rows of one partition in, rows of one partition out. Immutable; one instance is opened by every
 * task of a stage.
 */
public interface Operator<I, O> extends Serializable {

    /** Its name in plans, such as {@code map}. */
    String name();

    /**
     * Whether what it gives depends on how rows lie in partitions: on their number, their order, or their neighbours. Below
     * such an operator partitions stay as they were planned.
     */
    default boolean seesPartitions() {
        return true;
    }

    /** Returns what follows its call site in reports of skew that remains because it {@link #seesPartitions}. */
    default String whyPartitionsMatter() {
        return "sees how rows lie in partitions";
    }

    /**
     * Whether each row it gives comes of one input row, and none of the end: where the input's rows pause, its own pause, and go
     * on with them. A long chain of such operators is run link by link, not by calls within calls.
     */
    default boolean isRowByRow() {
        return false;
    }

    /** Whether it calls no user function and has no side effect, so that running it again is unobservable. */
    default boolean isBuiltInPure() {
        return false;
    }

    /** Returns whether a row's value decides its partition in the next shuffle, because the rows have no deterministic order. */
    default boolean routesByValue() {
        return false;
    }

    /** Which keys an operator salts for the shuffle that follows it. */
    enum Salting {
        NONE,
        ALL_KEYS,
        SAMPLED_KEYS
    }

    /** Returns which keys it salts. */
    default Salting salting() {
        return Salting.NONE;
    }

    /** Returns whether the operator has its own code for column batches; {@code explain()} reports those that do not. */
    default boolean acceptsBatches() {
        return false;
    }

    /** Puts the operator on top of its input; closing the result closes the input. */
    Records<O> open(Records<I> input, TaskContext context) throws Exception;
}
