package io.evenkeel.internal.record;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats rows, keys and values for messages, even if their own {@code toString} fails. Stateless. */
public final class RowText {

    /** Longer strings are truncated. */
    public static final int MAX_CHARACTERS = 200;

    private RowText() {}

    /** Returns a value as a string, truncated if long; never fails. Arrays show their elements. */
    public static String of(@Nullable Object value) {
        try {
            String text = whole(value);
            return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "…";
        } catch (Throwable e) { // also an Error: it would mask the failure that the message describes
            return "a " + (value == null ? "null" : value.getClass().getName()) + " that can't be printed: "
                    + e.getClass().getName();
        }
    }

    /** Returns the result of {@code toString}, except that arrays show their elements, also in lists, sets and maps. */
    public static String whole(@Nullable Object value) {
        if (value == null || !hasArray(value)) {
            return String.valueOf(value);
        } else if (value.getClass().isArray() && !(value instanceof Object[])) {
            String inBrackets = Arrays.deepToString(new Object[] {value}); // without boxing each element
            return inBrackets.substring(1, inBrackets.length() - 1);
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> whole(entry.getKey()) + "=" + whole(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return parts(value).map(RowText::whole).collect(Collectors.joining(", ", "[", "]"));
    }

    private static boolean hasArray(@Nullable Object value) {
        return value != null && (value.getClass().isArray() || parts(value).anyMatch(RowText::hasArray));
    }

    private static Stream<?> parts(Object value) {
        if (value instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        } else if (value instanceof List || value instanceof Set) {
            return ((Collection<?>) value).stream();
        }
        return value instanceof Object[] array ? Arrays.stream(array) : Stream.empty();
    }
}
