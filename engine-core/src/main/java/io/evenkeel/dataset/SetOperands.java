package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.optimizer.SchemaLineage;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.record.ColumnTypes;
import io.evenkeel.internal.record.RowProducer;
import io.evenkeel.internal.record.ScalarConversions;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adapts the inputs of a set operation on {@link Row}s to each other, as far as their plans show their columns. Rows
 * are equal only if they have values of the same classes at the same positions. Stateless.
 */
final class SetOperands {

    private SetOperands() {}

    /** Returns both inputs of a union. If they have the same column names, numeric columns get their common type. */
    static List<PlanNode> ofUnion(Dataset<?> first, Dataset<?> second, CallSite site) {
        Schema right = SchemaLineage.of(second.node).orElse(null);
        Schema left = right == null ? null : SchemaLineage.of(first.node).orElse(null);
        if (left == null || right == null || !Set.copyOf(left.names()).equals(Set.copyOf(right.names()))) {
            return List.of(first.node, inColumnOrderOf(first, second, site));
        }
        Schema ordered = right.select(left.names().toArray(String[]::new));
        return List.of(
                converted(first, left, widened(left, right), site),
                converted(second, right, widened(ordered, left), site));
    }

    private static Schema widened(Schema schema, Schema other) {
        List<Schema.Column> columns = new ArrayList<>();
        for (Schema.Column column : schema.columns()) {
            Optional<ColumnType> common = isNumber(column.type())
                    ? ColumnTypes.common(column.type(), other.typeOf(column.name()))
                    : Optional.empty();
            columns.add(new Schema.Column(column.name(), common.orElse(column.type())));
        }
        return Schema.of(columns);
    }

    private static PlanNode converted(Dataset<?> rows, Schema own, Schema wanted, CallSite site) {
        return wanted.equals(own) ? rows.node : RowConversions.toRows(rows, wanted, site).node;
    }

    /** Returns the second input with its columns in the order of the first, if both have the same names. */
    private static PlanNode inColumnOrderOf(Dataset<?> first, Dataset<?> second, CallSite site) {
        List<String> own = SchemaLineage.names(second.node).orElse(null);
        List<String> order =
                own == null ? null : SchemaLineage.names(first.node).orElse(null);
        if (own == null
                || order == null
                || order.equals(own)
                || !Set.copyOf(order).equals(Set.copyOf(own))) {
            return second.node;
        }
        String[] names = order.toArray(String[]::new);
        return SchemaLineage.of(second.node)
                .map(schema -> RowConversions.toRows(second, schema.select(names), site).node)
                .orElseGet(() -> second.pipe(site, new MapOperator<Row, Row>(site.operation(), new Selected(order))));
    }

    /**
     * Returns the second input of an intersection or a subtraction, which also gets the column names and the numeric types
     * of the first. It loses the rows that these types cannot hold, since they match nothing.
     */
    static PlanNode comparedWith(Dataset<?> first, Dataset<?> second, CallSite site) {
        Dataset<Row> ordered = new Dataset<>(second.session, inColumnOrderOf(first, second, site));
        Schema own = SchemaLineage.of(ordered.node).orElse(null);
        Schema wanted = own == null ? null : SchemaLineage.of(first.node).orElse(null);
        if (own == null || wanted == null || own.size() != wanted.size()) {
            return ordered.node;
        }
        List<Schema.Column> columns = new ArrayList<>();
        for (Schema.Column column : wanted.columns()) {
            ColumnType type = own.column(columns.size()).type();
            columns.add(isNumber(type) && isNumber(column.type()) ? column : new Schema.Column(column.name(), type));
        }
        Schema converted = Schema.of(columns);
        return converted.equals(own)
                ? ordered.node
                : ordered.pipe(site, new FlatMapOperator<>(new Converted(converted)));
    }

    private static boolean isNumber(ColumnType type) {
        return Number.class.isAssignableFrom(type.javaClass());
    }

    private record Selected(List<String> names) implements SerializableFunction<Row, Row> {
        @Override
        public Row apply(Row row) {
            return row.select(names.toArray(String[]::new));
        }
    }

    private record Converted(Schema schema) implements SerializableFunction<Row, List<Row>>, RowProducer {
        @Override
        public List<Row> apply(Row row) {
            Object[] values = row.values().toArray();
            for (int i = 0; i < Math.min(values.length, schema.size()); i++) {
                ColumnType type = schema.column(i).type();
                if (values[i] instanceof Number number && isNumber(type)) {
                    Optional<Object> converted = ScalarConversions.convert(number, type);
                    if (converted.isEmpty()) {
                        return List.of();
                    }
                    values[i] = converted.get();
                }
            }
            return List.of(Row.of(schema, values));
        }
    }
}
