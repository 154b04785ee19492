package io.evenkeel.internal.plan;

import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.record.Pair;
import org.jspecify.annotations.Nullable;

/**
 * The shapes of a row of a {@linkplain ReduceOperator.Window window} and of its parts. They show the analysis that
 * reading the array of results is pure.
 */
public enum WindowOutput implements InputShape {
    ROW(Pair.class),
    VALUE_AND_RESULTS(Pair.class),
    RESULTS(Object[].class),
    ANY(Object.class);

    private final Class<?> type;

    WindowOutput(Class<?> type) {
        this.type = type;
    }

    /** Returns the shape of a node's rows: that of a window's if it is one, or else the given one. */
    public static @Nullable InputShape orElse(PlanNode node, @Nullable InputShape other) {
        return ReduceNode.operatorOf(node).orElse(null) instanceof ReduceOperator.Window ? ROW : other;
    }

    @Override
    public Class<?> valueType() {
        return type;
    }

    @Override
    public boolean isNullable() {
        return this == ANY;
    }

    @Override
    public boolean isUnchangingArray() {
        return this == RESULTS;
    }

    @Override
    public @Nullable InputShape part(String accessor) {
        boolean isValue = accessor.equals(PartsRead.VALUE);
        return switch (this) {
            case ROW -> isValue ? VALUE_AND_RESULTS : ANY;
            case VALUE_AND_RESULTS -> isValue ? RESULTS : ANY;
            case RESULTS -> ANY;
            case ANY -> null;
        };
    }
}
