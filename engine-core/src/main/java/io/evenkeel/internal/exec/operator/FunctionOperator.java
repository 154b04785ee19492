package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import java.util.Optional;

/** An operator whose output is the result of one user function for each row, and which reads rows in no other way. */
public interface FunctionOperator<I, O> extends Operator<I, O> {
    /** Returns the function, whose first argument is the row. */
    Object function();

    @Override
    default boolean seesPartitions() {
        return false;
    }

    @Override
    default boolean isRowByRow() {
        return true;
    }

    @Override
    default Optional<Object> rowFunction() {
        return Optional.of(function());
    }

    @Override
    default PartsRead partsRead(PartsRead ofOutput) {
        return FunctionReads.of(function()).read(partsOfResult(ofOutput));
    }

    /** Returns the parts of the function's result that are needed if the given parts of the output rows are. */
    PartsRead partsOfResult(PartsRead ofOutput);
}
