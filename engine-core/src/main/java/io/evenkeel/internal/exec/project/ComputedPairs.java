package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.record.Pair;

/**
 * The key and value functions of an operator as one map step. Unlike the operator's generated loop, such a step can
 * read broadcast variables and large tables. Immutable.
 */
public record ComputedPairs(SerializableFunction<Object, Object> key, SerializableFunction<Object, Object> value)
        implements SerializableFunction<Object, Object> {
    /** Returns whether the functions are pure, and only such a step can evaluate them for a batch. */
    public boolean isNeeded() {
        return FunctionKey.of(this).isEmpty() && LambdaAnalyzer.isPureInTask(this);
    }

    @Override
    public Object apply(Object row) throws Exception {
        return new Pair<>(key.apply(row), value.apply(row));
    }
}
