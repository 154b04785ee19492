package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.predicate.ConditionNode.Comparison;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableType.Kind;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.ValueOrder;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Translates a predicate to the expressions of a table format's library, for pruning. The result has no negation, and
 * selects at least the predicate's rows: a comparison that the library might evaluate differently becomes true. Confined
 * to one thread.
 *
 * @param <E> the library's expressions
 */
public abstract class PredicatePushdown<E> {

    private final TableSchema schema;
    private boolean isExact = true;

    protected PredicatePushdown(TableSchema schema) {
        this.schema = schema;
    }

    protected abstract E constant(boolean value);

    protected abstract E and(E left, E right);

    protected abstract E or(E left, E right);

    protected abstract E nullTest(TableField column, boolean isNull);

    /** Returns a comparison with a stored value that is not true for null. */
    protected abstract E compare(TableField column, Comparison comparison, Object value);

    /** Returns whether the library may be given tests of a column. */
    protected boolean isPushable(TableField column) {
        return true;
    }

    /** Returns the translation of a test that the library cannot be given. */
    protected final E unknown() {
        isExact = false;
        return constant(true);
    }

    /** Translates the {@linkplain TableRows#where predicate of a scan}. */
    public final E translate(@Nullable ConditionNode condition) {
        return condition == null ? constant(true) : translate(condition, false, Object.class);
    }

    /** Returns whether the translation selects no more than the predicate's rows. */
    public final boolean isExact() {
        return isExact;
    }

    private E translate(ConditionNode node, boolean isNegated, Class<?> readAs) {
        if (node instanceof ConditionNode.Not not) {
            return translate(not.condition(), !isNegated, readAs);
        } else if (node instanceof ConditionNode.Typed typed) {
            return translate(typed.condition(), isNegated, typed.type());
        } else if (node instanceof ConditionNode.AllOf all) {
            return combine(all.conditions(), !isNegated, isNegated, readAs);
        } else if (node instanceof ConditionNode.AnyOf any) {
            return combine(any.conditions(), isNegated, isNegated, readAs);
        } else if (!isPushable(schema.column(Outcomes.columns(node).iterator().next()))) {
            return unknown();
        } else if (node instanceof ConditionNode.Missing missing) {
            return nullTest(schema.column(missing.column()), !isNegated);
        }
        return comparison((ConditionNode.Compared) node, isNegated, readAs);
    }

    /** Builds a balanced tree, because the libraries recurse and a list of values may be long. */
    private E combine(List<ConditionNode> nodes, boolean isAnd, boolean isNegated, Class<?> readAs) {
        if (nodes.size() <= 1) {
            return nodes.isEmpty() ? constant(isAnd) : translate(nodes.get(0), isNegated, readAs);
        }
        E left = combine(nodes.subList(0, nodes.size() / 2), isAnd, isNegated, readAs);
        E right = combine(nodes.subList(nodes.size() / 2, nodes.size()), isAnd, isNegated, readAs);
        return isAnd ? and(left, right) : or(left, right);
    }

    private E comparison(ConditionNode.Compared compared, boolean isNegated, Class<?> readAs) {
        TableField column = schema.column(compared.column());
        TableType.Scalar type = (TableType.Scalar) column.type();
        Optional<Object> stored = stored(type, compared.value(), readAs);
        // A negated comparison is true for NaN, which the libraries order above all numbers.
        isExact &= stored.isPresent() && !type.kind().isFloating();
        if (stored.isEmpty() || (isNegated && type.kind().isFloating())) {
            return constant(true);
        }
        Object value = stored.get();
        if (!isNegated) {
            return compare(column, compared.comparison(), value);
        }
        return switch (compared.comparison()) {
            case EQUAL -> or(compare(column, Comparison.LESS, value), compare(column, Comparison.GREATER, value));
            case LESS -> compare(column, Comparison.AT_LEAST, value);
            case AT_MOST -> compare(column, Comparison.GREATER, value);
            case GREATER -> compare(column, Comparison.AT_MOST, value);
            case AT_LEAST -> compare(column, Comparison.LESS, value);
        };
    }

    private static Optional<Object> stored(TableType.Scalar type, Object constant, Class<?> readAs) {
        try {
            return hasSameOrder(type.kind(), constant, readAs)
                    ? Optional.of(TableValues.stored(type, constant))
                    : Optional.empty();
        } catch (ArithmeticException e) {
            return Optional.empty(); // it is between or outside the column's values
        }
    }

    /** Libraries distinguish zero from negative zero, and some order UUIDs as signed numbers. */
    private static boolean hasSameOrder(Kind kind, Object constant, Class<?> readAs) {
        return switch (kind) {
            case BYTE, SHORT, INT, LONG, DECIMAL ->
                constant instanceof Number && !isFloating(constant.getClass()) && !isFloating(readAs);
            case FLOAT, DOUBLE ->
                (constant instanceof Float || (constant instanceof Double && kind == Kind.DOUBLE))
                        && Double.isFinite(((Number) constant).doubleValue())
                        && ((Number) constant).doubleValue() != 0;
            case STRING ->
                readAs == Object.class
                        ? constant instanceof String
                        : ValueOrder.isComparedAsString(readAs)
                                && (constant instanceof String || readAs.isInstance(constant));
            case TIMESTAMP_TZ, TIMESTAMP_TZ_NANOS ->
                constant instanceof Instant || constant instanceof OffsetDateTime || constant instanceof ZonedDateTime;
            case BOOLEAN, DATE, TIME, TIMESTAMP, TIMESTAMP_NANOS ->
                kind.javaClass().isInstance(constant);
            case BINARY, FIXED, UUID -> false;
        };
    }

    private static boolean isFloating(Class<?> type) {
        return type == Double.class || type == Float.class;
    }
}
