package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;

/** Passes rows on unchanged, and names them in plans. */
public record NameOperator<T>(String name) implements Operator<T, T> {

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public boolean forwardsRows() {
        return true;
    }

    @Override
    public Records<T> open(Records<T> input, TaskContext context) {
        return input;
    }
}
