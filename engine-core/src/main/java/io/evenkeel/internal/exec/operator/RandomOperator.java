package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;

/**
 * An operator that uses random numbers per row. They depend only on the seed and the row's position in the dataset; see
 * {@link RowRandom}.
 */
public interface RandomOperator<I, O> extends Operator<I, O> {

    /** Returns the offsets of its input rows. */
    RowOffsets offsets();

    /** Returns the same operator for an input with other partitions, whose offsets are yet to be assigned. */
    RandomOperator<I, O> withUnassignedOffsets();

    /** Opens the operator on its input; {@code draws} supplies the random numbers for the input's current row. */
    Records<O> open(Records<I> input, RowRandom draws) throws Exception;

    /** Opens the operator and tracks row positions at its own input. */
    @Override
    default Records<O> open(Records<I> input, TaskContext context) throws Exception {
        RowRandom draws = new RowRandom(0);
        int partition = context.partition().value();
        return open(new OffsetOperator<I>(offsets(), partition, draws).open(input, context), draws);
    }

    /** Returns this operator with random numbers whose current row is tracked elsewhere. */
    default Operator<I, O> boundTo(RowRandom draws) {
        return new Bound<>(this, draws);
    }

    /** An operator bound to its random numbers. Confined to the task's thread. */
    record Bound<I, O>(RandomOperator<I, O> drawing, RowRandom draws) implements Operator<I, O> {

        @Override
        public String name() {
            return drawing.name();
        }

        @Override
        public boolean isRowByRow() {
            return drawing.isRowByRow();
        }

        @Override
        public Records<O> open(Records<I> input, TaskContext context) throws Exception {
            return drawing.open(input, draws);
        }
    }
}
