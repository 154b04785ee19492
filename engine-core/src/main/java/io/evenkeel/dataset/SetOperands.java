package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.lambda.StateFunction;
import io.evenkeel.internal.optimizer.SchemaLineage;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.record.MixedRowProducer;
import io.evenkeel.internal.record.TableLayout;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Adapts the inputs of a set operation on {@link Row}s to each other, as far as their plans show their columns. Rows
 * are equal only if they have values of the same classes at the same positions. An input has several schemas after a
 * union of columns without a common type. Stateless.
 */
final class SetOperands {

    /**
     * The inputs of an intersection or a subtraction.
     *
     * @param sqlKeys the function of the keys of their rows; empty if the rows are compared as they are
     */
    record Compared(PlanNode first, PlanNode second, Optional<SerializableFunction<Object, Object>> sqlKeys) {}

    private SetOperands() {}

    /** Returns both inputs of a union. If their columns are matched by name, they get {@link UnionSchemas}. */
    static List<PlanNode> ofUnion(Dataset<?> first, Dataset<?> second, CallSite site) {
        List<Schema> right = SchemaLineage.possible(second.node);
        List<Schema> left = right.isEmpty() ? right : SchemaLineage.possible(first.node);
        if (left.isEmpty() || !matchByName(left, right)) {
            return List.of(first.node, second.node);
        }
        List<Schema> all = Stream.concat(left.stream(), right.stream()).toList();
        return List.of(widened(first, left, all, site), widened(second, right, all, site));
    }

    private static PlanNode widened(Dataset<?> rows, List<Schema> own, List<Schema> all, CallSite site) {
        List<Schema> wanted =
                own.stream().map(schema -> UnionSchemas.widened(schema, all)).toList();
        return wanted.equals(own)
                ? rows.node
                : rows.pipe(site, new MapOperator<Row, Row>(site.operation(), new Widened(own, wanted)));
    }

    /**
     * Returns both inputs of an intersection or a subtraction. If the schemas are known, the second has {@link ComparedRows}.
     *
     * @throws EngineException if the columns match neither by name nor by position
     */
    static Compared ofComparison(Dataset<?> first, Dataset<?> second, CallSite site) {
        List<Schema> right = SchemaLineage.possible(second.node);
        List<Schema> left = right.isEmpty() ? right : SchemaLineage.possible(first.node);
        if (left.isEmpty()) {
            boolean hasRows = hasRows(first.node) || hasRows(second.node);
            return new Compared(
                    first.node, second.node, hasRows ? keysFor(SqlKeys.Use.SET_BY_POSITION) : Optional.empty());
        } else if (right.size() == 1 && right.equals(left)) {
            return new Compared(first.node, second.node, sqlKeys(first.node, left, true));
        }
        boolean byName = matchByName(left, right);
        if (!byName
                && !Stream.concat(left.stream(), right.stream())
                        .allMatch(schema -> schema.size() == left.get(0).size())) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the columns " + left + " and " + right
                            + " match neither by name nor by position; select the columns to compare");
        }
        Dataset<?> lefts = checked(
                first, new ComparableTypes(site.toString(), checkedTypes(right, left, byName), byName, false), site);
        Dataset<?> rights = checked(
                second, new ComparableTypes(site.toString(), checkedTypes(left, right, byName), byName, true), site);
        return new Compared(
                lefts.node,
                rights.pipe(site, new FlatMapOperator<>(new ComparedRows(left, byName))),
                sqlKeys(first.node, left, byName));
    }

    /** Returns the columns of an input, with the type {@code ANY} for those that have several types in it or in the other. */
    private static Schema checkedTypes(List<Schema> own, List<Schema> other, boolean byName) {
        List<Schema.Column> columns = new ArrayList<>(own.get(0).columns());
        if (byName) {
            Set<String> names = new HashSet<>(own.get(0).names());
            for (Schema schema : own) {
                schema.columns().stream()
                        .filter(column -> names.add(column.name()))
                        .forEach(columns::add);
            }
        }
        for (int i = 0; i < columns.size(); i++) {
            String name = columns.get(i).name();
            int position = i;
            ToIntFunction<Schema> index = schema -> !byName ? position : schema.has(name) ? schema.indexOf(name) : -1;
            if (hasSeveralTypes(own, index) || hasSeveralTypes(other, index)) {
                columns.set(i, new Schema.Column(name, ColumnType.ANY));
            }
        }
        return Schema.of(columns);
    }

    /** @param index returns the position of the column in a schema, or -1 */
    private static boolean hasSeveralTypes(List<Schema> schemas, ToIntFunction<Schema> index) {
        return schemas.stream()
                        .filter(schema -> index.applyAsInt(schema) >= 0)
                        .map(schema -> schema.column(index.applyAsInt(schema)).type())
                        .distinct()
                        .count()
                > 1;
    }

    private static Dataset<?> checked(Dataset<?> rows, ComparableTypes check, CallSite site) {
        return new Dataset<>(rows.session, rows.pipe(site, new FilterOperator<Row>(check)));
    }

    /** Returns the function of SQL keys if a plan has rows whose equal numbers may differ in class or scale. */
    static Optional<SerializableFunction<Object, Object>> sqlKeys(PlanNode rows) {
        List<Schema> schemas = SchemaLineage.possible(rows);
        return sqlKeys(rows, schemas, matchByName(schemas, schemas));
    }

    /**
     * Positions identify the fields of structs only in a single schema without {@code ANY}.
     *
     * @param byName whether the columns of these rows are matched by name
     */
    private static Optional<SerializableFunction<Object, Object>> sqlKeys(
            PlanNode rows, List<Schema> schemas, boolean byName) {
        if (!SchemaLineage.mixesNumbers(SchemaLineage.withPlaceholders(rows))) {
            return Optional.empty();
        }
        if (byName && schemas.stream().map(Schema::names).distinct().count() > 1) {
            return keysFor(SqlKeys.Use.SET_BY_NAME);
        }
        boolean structsDiffer = schemas.size() > 1 || SchemaLineage.contains(schemas, ColumnType.ANY);
        return keysFor(structsDiffer ? SqlKeys.Use.SET_STRUCTS_BY_NAME : SqlKeys.Use.SET_BY_POSITION);
    }

    private static Optional<SerializableFunction<Object, Object>> keysFor(SqlKeys.Use use) {
        return Optional.of(new StateFunction(row -> SqlKeys.ofSetMember(row, use)));
    }

    private static boolean hasRows(PlanNode node) {
        return !SchemaLineage.withPlaceholders(node).isEmpty();
    }

    /** Returns whether, for each left and right schema, one has all column names of the other. */
    private static boolean matchByName(List<Schema> left, List<Schema> right) {
        return left.stream()
                .allMatch(one -> right.stream().allMatch(other -> hasAll(one, other) || hasAll(other, one)));
    }

    private static boolean hasAll(Schema schema, Schema part) {
        return part.names().stream().allMatch(schema::has);
    }

    /** Converts a row with one of the {@code given} schemas to the {@code wanted} one at the same index. */
    private record Widened(List<Schema> given, List<Schema> wanted)
            implements SerializableFunction<Row, Row>, MixedRowProducer {

        @Override
        public List<Schema> schemas() {
            return wanted.stream().distinct().toList();
        }

        @Override
        public Row apply(Row row) {
            Schema schema = wanted.get(given.size() == 1 ? 0 : given.indexOf(row.schema()));
            return Row.of(schema, TableLayout.byName(schema).values(row).toArray());
        }
    }
}
