package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.RowProducer;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns columns into rows of a name and a value. Immutable.
 *
 * @param schema that of the result: the other columns, the name and the value
 */
record Unpivot(Schema schema, List<String> columns) implements SerializableFunction<Row, List<Row>>, RowProducer {

    static Dataset<Row> of(Dataset<?> input, List<String> columns, String name, String value, CallSite site) {
        if (columns.isEmpty() || columns.stream().distinct().count() < columns.size()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, site + ": needs one or more different columns, not " + columns);
        }
        Dataset<Row> rows = RowConversions.toRows(input, site);
        Schema schema = RowConversions.schema(rows, site);
        ColumnType type = schema.typeOf(columns.get(0));
        for (String column : columns) {
            ColumnType known = type;
            type = UnionSchemas.common(known, schema.typeOf(column))
                    .orElseThrow(() -> new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            site + ": column '" + column + "' has the type " + schema.typeOf(column)
                                    + ", and the columns before it " + known + "; convert them to one type first"));
        }
        List<Schema.Column> result =
                new ArrayList<>(schema.drop(columns.toArray(String[]::new)).columns());
        result.add(new Schema.Column(name, ColumnType.STRING));
        result.add(new Schema.Column(value, type));
        return rows.flatMap(new Unpivot(Schema.of(result), List.copyOf(columns)));
    }

    @Override
    public List<Row> apply(Row row) {
        @Nullable Object[] values = new Object[schema.size()];
        int others = values.length - 2;
        for (int i = 0; i < others; i++) {
            values[i] = row.get(schema.column(i).name());
        }
        List<Row> rows = new ArrayList<>();
        for (String column : columns) {
            values[others] = column;
            values[others + 1] = row.get(column);
            if (values[others + 1] != null) {
                rows.add(Row.of(schema, values));
            }
        }
        return rows;
    }
}
