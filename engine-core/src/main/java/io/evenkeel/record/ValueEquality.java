package io.evenkeel.record;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares the values of rows like {@code equals}, but byte arrays by their content, at any depth. Stateless. */
final class ValueEquality {

    private ValueEquality() {}

    static boolean equal(@Nullable Object[] left, @Nullable Object[] right) {
        if (left.length != right.length) {
            return false;
        }
        for (int i = 0; i < left.length; i++) {
            if (!Objects.equals(comparable(left[i]), comparable(right[i]))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the hash code that a list of the values has. */
    static int hash(@Nullable Object[] values) {
        int hash = 1;
        for (Object value : values) {
            hash = 31 * hash + Objects.hashCode(comparable(value));
        }
        return hash;
    }

    private static @Nullable Object comparable(@Nullable Object value) {
        // Tests for classes are much faster than failing tests for interfaces.
        if (value instanceof String || value instanceof Number) {
            return value;
        } else if (value instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        } else if (value instanceof List<?> list) {
            return list.stream().map(ValueEquality::comparable).toList();
        } else if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> entries = new HashMap<>();
            map.forEach((key, mapped) -> entries.put(comparable(key), comparable(mapped)));
            return entries;
        }
        return value;
    }
}
