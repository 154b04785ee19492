package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.codec.SqlOrder;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.RowExpressions;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the types of functions that return a column of a {@link Row}, or a row of some columns. Java does not declare them. Stateless. */
public final class ColumnFields {
    private ColumnFields() {}

    /** Returns the type of such a function's results for the rows of a plan; empty for other functions, or if the schema is unknown. */
    public static Optional<ColumnType> typeOf(SerializableFunction<?, ?> field, PlanNode rows) {
        return FunctionReads.of(field).rowType() == Row.class
                ? SchemaLineage.of(rows).flatMap(schema -> typeOf(field, schema))
                : Optional.empty();
    }

    /** Returns the schema of a function's results, if it is proven to make them from rows of a schema by the methods of {@code Row}. */
    static Optional<Schema> schemaOf(SerializableFunction<?, ?> function, Schema schema) {
        RowForm rows = formOf(schema);
        return RowExpressions.schemaOf(LambdaAnalyzer.analyze(function, rows).result(), rows::find);
    }

    private static RowForm formOf(Schema schema) {
        List<RowForm> columns = new ArrayList<>();
        schema.columns()
                .forEach(column -> columns.add(
                        new RowForm.Column(columns.size(), column.type().javaClass())));
        return new RowForm.Elements(Row.class, columns, schema);
    }

    static Optional<ColumnType> typeOf(SerializableFunction<?, ?> field, Schema schema) {
        Value result = LambdaAnalyzer.analyze(field, formOf(schema)).result();
        if (result instanceof Value.NarrowedRow some
                && some.row() instanceof Value.Input row
                && row.path().isEmpty()) {
            return RowExpressions.schemaAfter(some, schema).map(ColumnType::struct);
        }
        return result instanceof Value.Input column && column.path().size() == 1
                ? PartsRead.columnOf(column.path().get(0)).map(schema::typeOf)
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
