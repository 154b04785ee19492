package io.evenkeel.record;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The order of a set's elements in a list column. Equal sets may iterate in any order and must become equal lists.
 *
 * <p>Unlike the natural order, this orders all values that columns hold, also maps and values of different types, and
 * only equal values tie. Stateless.
 */
final class SetOrder {
    static final Comparator<@Nullable Object> ELEMENTS = SetOrder::compare;

    private SetOrder() {}

    @SuppressWarnings("unchecked") // every other scalar is comparable with its own class
    private static int compare(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        }
        int order = kind(left).getName().compareTo(kind(right).getName());
        if (order != 0) {
            return order;
        } else if (left instanceof Row || left instanceof List || left instanceof Map) {
            return Arrays.compare(parts(left), parts(right), ELEMENTS);
        } else if (left instanceof byte[] bytes) {
            return Arrays.compareUnsigned(bytes, (byte[]) right);
        }
        order = ((Comparable<Object>) left).compareTo(right);
        // The decimals 1.0 and 1.00 tie, and are not equal.
        return order != 0 ? order : left.toString().compareTo(right.toString());
    }

    private static Class<?> kind(Object value) {
        if (value instanceof List) {
            return List.class;
        }
        return value instanceof Map ? Map.class : value.getClass();
    }

    private static @Nullable Object[] parts(Object nested) {
        if (nested instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> Arrays.asList(entry.getKey(), entry.getValue()))
                    .sorted(ELEMENTS)
                    .toArray();
        }
        return (nested instanceof Row row ? row.values() : (List<?>) nested).toArray();
    }
}
