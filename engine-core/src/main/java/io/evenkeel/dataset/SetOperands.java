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
import java.util.List;
import java.util.stream.Stream;

/**
 * Adapts the inputs of a set operation on {@link Row}s to each other, as far as their plans show their columns. Rows
 * are equal only if they have values of the same classes at the same positions. An input has several schemas after a
 * union of columns without a common type. Stateless.
 */
final class SetOperands {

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
    static List<PlanNode> ofComparison(Dataset<?> first, Dataset<?> second, CallSite site) {
        List<Schema> right = SchemaLineage.possible(second.node);
        List<Schema> left = right.isEmpty() ? right : SchemaLineage.possible(first.node);
        if (left.isEmpty() || (right.size() == 1 && right.equals(left))) {
            return List.of(first.node, second.node);
        }
        boolean byName = haveSameNames(left) && matchByName(left, right);
        if (!byName
                && !Stream.concat(left.stream(), right.stream())
                        .allMatch(schema -> schema.size() == left.get(0).size())) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the columns " + left + " and " + right
                            + " match neither by name nor by position; select the columns to compare");
        }
        Dataset<?> lefts = first;
        Dataset<?> rights = second;
        if (left.size() == 1 && right.size() == 1) {
            lefts = checked(first, new ComparableTypes(site.toString(), right.get(0), byName, false), site);
            rights = checked(second, new ComparableTypes(site.toString(), left.get(0), byName, true), site);
        }
        return List.of(lefts.node, rights.pipe(site, new FlatMapOperator<>(new ComparedRows(left, byName))));
    }

    private static Dataset<?> checked(Dataset<?> rows, ComparableTypes check, CallSite site) {
        return new Dataset<>(rows.session, rows.pipe(site, new FilterOperator<Row>(check)));
    }

    /** Returns whether the inputs of a comparison have rows whose equal numbers may differ in class or scale. */
    static boolean needsSqlKeys(PlanNode first, PlanNode second) {
        boolean areConverted = !SchemaLineage.possible(first).isEmpty()
                && !SchemaLineage.possible(second).isEmpty();
        return areConverted ? needsSqlKeys(first) : hasRows(first) || hasRows(second);
    }

    /** Returns whether a plan has rows whose equal numbers may differ in class or scale. */
    static boolean needsSqlKeys(PlanNode rows) {
        return SchemaLineage.mixesNumbers(SchemaLineage.withPlaceholders(rows));
    }

    /**
     * Returns the function of the SQL keys of {@code distinct}. Structs in {@code ANY} columns have no common schema, so they are
     * compared by name, unless a union has matched the columns by position.
     */
    static SerializableFunction<Object, Object> sqlKeys(PlanNode rows) {
        List<Schema> schemas = SchemaLineage.possible(rows);
        return sqlKeys(haveSameNames(schemas) && SchemaLineage.contains(schemas, ColumnType.ANY));
    }

    /**
     * Returns the function of the SQL keys of a comparison. Positions identify the fields of a struct only if both inputs were
     * converted to one schema that has its type.
     */
    static SerializableFunction<Object, Object> sqlKeys(PlanNode first, PlanNode second) {
        List<Schema> schemas = SchemaLineage.possible(first);
        return sqlKeys(!SchemaLineage.possible(second).isEmpty()
                && (schemas.size() > 1 || SchemaLineage.contains(schemas, ColumnType.ANY)));
    }

    private static SerializableFunction<Object, Object> sqlKeys(boolean structsByName) {
        // A semi join would not match a null key.
        return new StateFunction(row -> row == null ? "" : SqlKeys.ofSetMember(row, structsByName));
    }

    private static boolean haveSameNames(List<Schema> schemas) {
        return schemas.stream().map(Schema::names).distinct().count() == 1;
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
