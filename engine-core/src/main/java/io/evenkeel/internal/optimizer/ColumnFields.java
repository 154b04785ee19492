package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.codec.SqlOrder;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import java.util.Optional;

/** Finds the types of functions that return a column of a {@link Row}, or a row made from it. Java does not declare them. Stateless. */
public final class ColumnFields {
    private ColumnFields() {}

    /** Returns the type of such a function's results for the rows of a plan; empty for other functions, or if the schema is unknown. */
    public static Optional<ColumnType> typeOf(SerializableFunction<?, ?> field, PlanNode rows) {
        return FunctionReads.of(field).rowType() == Row.class
                ? SchemaLineage.derived(rows).typeAfter(field)
                : Optional.empty();
    }

    /** Returns whether the values of a type are equal, and ordered, as in SQL without a conversion. */
    public static boolean isComparedAsItIs(ColumnType type) {
        return type.fields()
                .map(row -> row.columns().stream().allMatch(column -> isPlain(column.type())))
                .orElseGet(() -> isPlain(type));
    }

    private static boolean isPlain(ColumnType type) {
        Class<?> values = type.javaClass();
        return type.precision() > 0
                || (ConstantClasses.isValue(values) && !SqlKeys.converts(values) && !SqlOrder.converts(values));
    }
}
