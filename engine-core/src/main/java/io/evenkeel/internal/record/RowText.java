package io.evenkeel.internal.record;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        String text = isContainer(value) ? withArrays(value, Collections.newSetFromMap(new IdentityHashMap<>())) : null;
        return text == null ? String.valueOf(value) : text;
    }

    private static boolean isContainer(@Nullable Object value) {
        return value instanceof List
                || value instanceof Set
                || value instanceof Map
                || (value != null && value.getClass().isArray());
    }

    /**
     * Formats a value that contains an array or itself. Returns null for any other, for which {@code toString} will do.
     *
     * @param enclosing the containers that are being formatted
     */
    private static @Nullable String withArrays(@Nullable Object value, Set<Object> enclosing) {
        if (value == null || !isContainer(value)) {
            return null;
        } else if (value.getClass().isArray() && !(value instanceof Object[])) {
            String inBrackets = Arrays.deepToString(new Object[] {value}); // without boxing each element
            return inBrackets.substring(1, inBrackets.length() - 1);
        } else if (!enclosing.add(value)) {
            return "[...]";
        }
        List<?> parts = parts(value);
        @Nullable String[] texts = new String[parts.size()];
        boolean isPlain = !(value instanceof Object[]);
        for (int i = 0; i < texts.length; i++) {
            texts[i] = withArrays(parts.get(i), enclosing);
            isPlain &= texts[i] == null;
        }
        enclosing.remove(value);
        return isPlain ? null : join(parts, texts, value instanceof Map);
    }

    /** Returns the elements of a container, or the keys and values of a map in turn. */
    private static List<?> parts(Object container) {
        if (container instanceof Map<?, ?> map) {
            List<@Nullable Object> parts = new ArrayList<>();
            map.forEach((key, value) -> Collections.addAll(parts, key, value));
            return parts;
        }
        return Arrays.asList(container instanceof Object[] array ? array : ((Collection<?>) container).toArray());
    }

    private static String join(List<?> parts, @Nullable String[] texts, boolean isMap) {
        StringBuilder text = new StringBuilder(isMap ? "{" : "[");
        for (int i = 0; i < texts.length; i++) {
            if (i > 0) {
                text.append(isMap && i % 2 == 1 ? "=" : ", ");
            }
            text.append(texts[i] == null ? parts.get(i) : texts[i]);
        }
        return text.append(isMap ? "}" : "]").toString();
    }
}
