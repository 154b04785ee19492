package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.optimizer.SchemaLineage;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a join of {@link Row}s whose key columns can never be equal. The class of {@code row.get(name)} follows only from
 * the schema, so a pure key function is applied to an example row. Stateless.
 */
@SuppressWarnings("NullAway") // null stands for a value of any type
final class RowJoinKeys {

    private static final Map<Class<?>, Object> EXAMPLES = Map.of(
            String.class,
            "1",
            Boolean.class,
            true,
            LocalDate.class,
            LocalDate.EPOCH,
            LocalTime.class,
            LocalTime.NOON,
            LocalDateTime.class,
            LocalDate.EPOCH.atStartOfDay(),
            Instant.class,
            Instant.EPOCH,
            UUID.class,
            new UUID(0, 0));

    private RowJoinKeys() {}

    static void requireComparable(
            CallSite site,
            Dataset<?> left,
            SerializableFunction<?, ?> leftKey,
            Dataset<?> right,
            SerializableFunction<?, ?> rightKey) {
        Object one = exampleKey(left, leftKey);
        Object other = one == null ? null : exampleKey(right, rightKey);
        if (!mayBeEqual(one, other)) {
            throw JoinKeyCasts.mismatch(site.toString(), describe(one), describe(other));
        }
    }

    /** Returns null if the schema is unknown, or the function reads further columns, which may decide the key's class. */
    private static @Nullable Object exampleKey(Dataset<?> rows, SerializableFunction<?, ?> function) {
        Schema schema = SchemaLineage.of(rows.node).orElse(null);
        Analysis analysis = FunctionReads.of(function);
        if (schema == null || !analysis.isPure()) {
            return null;
        }
        PartsRead read = analysis.read(PartsRead.ALL);
        Object[] values =
                schema.columns().stream().map(column -> example(column.type())).toArray();
        try {
            Object key = Projections.untyped(function).apply(Row.of(schema, values));
            return leaves(key) == (read.isAll() ? schema.size() : read.parts().size()) ? key : null;
        } catch (Exception invalidExample) {
            return null;
        }
    }

    private static Object example(ColumnType type) {
        if (type.precision() > 0) {
            return BigDecimal.valueOf(1, type.scale());
        }
        return Number.class.isAssignableFrom(type.javaClass()) ? (Object) 1L : EXAMPLES.get(type.javaClass());
    }

    /** Returns the components of a key; null if it is a single value. */
    private static List<?> components(Object key) {
        if (key instanceof Pair<?, ?> pair) {
            return Arrays.asList(pair.key(), pair.value());
        } else if (key instanceof Row row) {
            return row.values();
        }
        return key instanceof List<?> list ? list : null;
    }

    private static int leaves(Object key) {
        List<?> parts = components(key);
        return parts == null ? 1 : parts.stream().mapToInt(RowJoinKeys::leaves).sum();
    }

    private static boolean mayBeEqual(Object one, Object other) {
        if (!isKnown(one) || !isKnown(other)) {
            return true;
        }
        List<?> left = components(one);
        List<?> right = components(other);
        if (left == null || right == null) {
            return one.getClass() == other.getClass() || (one instanceof Number && other instanceof Number);
        }
        boolean areAlike = left.size() == right.size() && (one instanceof Pair) == (other instanceof Pair);
        for (int i = 0; areAlike && i < left.size(); i++) {
            areAlike = mayBeEqual(left.get(i), right.get(i));
        }
        return areAlike;
    }

    private static boolean isKnown(Object key) {
        return key != null
                && (key instanceof Number || components(key) != null || EXAMPLES.containsKey(key.getClass()));
    }

    private static String describe(Object key) {
        List<?> parts = components(key);
        if (parts == null) {
            return key == null ? "Object" : key.getClass().getSimpleName();
        }
        return (key instanceof List ? "List" : key.getClass().getSimpleName())
                + parts.stream().map(RowJoinKeys::describe).toList();
    }
}
