package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.Optional;

/**
 * A narrow operator: rows of one partition in, rows of one partition out. Immutable; one instance is opened by every
 * task of a stage.
 */
public interface Operator<I, O> extends Serializable {

    /** Returns its name in plans, such as {@code map}. */
    String name();

    /**
     * Returns whether its output depends on the partitioning of its input: on the number of rows in a partition, their order,
     * or their neighbours. The input partitions of such an operator are not split or coalesced.
     */
    default boolean seesPartitions() {
        return true;
    }

    /** Returns what follows its call site in reports of skew that remains because it {@link #seesPartitions}. */
    default String whyPartitionsMatter() {
        return "depends on the partitioning of its input";
    }

    /**
     * Returns whether each output row comes from one input row, and none from the end of the input. Its output then pauses and
     * resumes with its input, so a long chain of such operators runs iteratively instead of by nested calls.
     */
    default boolean isRowByRow() {
        return false;
    }

    /** Returns whether it calls no user function and has no side effect, so that running it again is unobservable. */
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

    /** Returns the form of its output for {@code explain()}, if it is a join that passes on the columns of its input. */
    default Optional<RowForm> joinedForm(RowForm input) {
        return Optional.empty();
    }

    /** Returns the function through which it reads its input rows, if it reads them in no other way. */
    default Optional<Object> rowFunction() {
        return Optional.empty();
    }

    /** Returns whether it passes on some input rows unchanged, and reads them at most through its {@link #rowFunction}. */
    default boolean forwardsRows() {
        return false;
    }

    /** Returns whether every output row is an unchanged input row, so that the output has the type of the input. */
    default boolean selectsRows() {
        return forwardsRows();
    }

    /** Returns the parts of its input rows that are needed if the given parts of its output rows are. */
    default PartsRead partsRead(PartsRead ofOutput) {
        return forwardsRows() ? ofOutput : PartsRead.ALL;
    }

    /** Opens the operator on its input; closing the result closes the input. */
    Records<O> open(Records<I> input, TaskContext context) throws Exception;
}
