package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codec.ContentHash;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;

/** Keys each row by its {@link ContentHash}. */
public record ContentOperator<T>() implements Operator<T, Pair<Long, T>> {

    @Override
    public String name() {
        return "hash rows";
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public Records<Pair<Long, T>> open(Records<T> input, TaskContext context) {
        ContentHash hash = new ContentHash(context.codecs());
        return new MapOperator<T, Pair<Long, T>>(name(), row -> new Pair<>(hash.of(row), row)).open(input, context);
    }
}
