package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.PartsRead;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The classes in an object that can be stored as words: a boxed number, a decimal, a timestamp, a short array of
 * longs or doubles, or a record or bean of single values and further records. They are taken from an example, so generic
 * records such as pairs qualify. Immutable.
 *
 * @param type {@code void} for a component that is not stored
 * @param parts the components of a record or bean, or the elements of an array
 */
record WordLayout(Class<?> type, List<WordLayout> parts) implements ClassScopedCache.Key {
    private static final List<Class<?>> BOXES = List.of(Double.class, Long.class, Integer.class);
    private static final int MAX_DEPTH = 3;
    private static final int MAX_ELEMENTS = 8;

    /**
     * Returns the layout of an object, or null if it has none. Dates, enums and strings alone would gain nothing.
     *
     * @param read the other components of a record become null or 0
     */
    static @Nullable WordLayout of(Object value, PartsRead read) {
        Class<?> type = value.getClass();
        if (BOXES.contains(type)
                || LogicalType.of(type)
                        .filter(logical -> logical.words().size() == 2)
                        .isPresent()) {
            return leaf(type);
        } else if (type == long[].class || type == double[].class) {
            int length = Array.getLength(value);
            return length == 0 || length > MAX_ELEMENTS
                    ? null
                    : new WordLayout(type, Collections.nCopies(length, leaf(type.getComponentType())));
        } else if (RecordShape.isPlain(type)) {
            return ofComponents(value, read, 0);
        }
        return RecordShape.isPlainBean(type) ? ofComponents(value, PartsRead.ALL, 0) : null;
    }

    private static WordLayout leaf(Class<?> type) {
        return new WordLayout(type, List.of());
    }

    private static @Nullable WordLayout ofComponents(Object value, PartsRead read, int depth) {
        List<String> accessors = PartsRead.accessors(value.getClass());
        boolean isAll = read.isAll() || !accessors.containsAll(read.parts().keySet());
        List<WordLayout> parts = new ArrayList<>();
        for (RecordShape.Component component : RecordShape.of(value.getClass()).components()) {
            WordLayout part = isAll || read.parts().containsKey(accessors.get(parts.size()))
                    ? ofComponent(component.type(), component.valueOf(value), depth + 1)
                    : leaf(void.class);
            if (part == null) {
                return null;
            }
            parts.add(part);
        }
        return parts.isEmpty() ? null : new WordLayout(value.getClass(), List.copyOf(parts));
    }

    private static @Nullable WordLayout ofComponent(Class<?> declared, @Nullable Object value, int depth) {
        if (declared.isPrimitive()
                || declared == String.class
                || LogicalType.of(declared).isPresent()) {
            return declared == float.class ? null : leaf(declared);
        } else if (value == null) {
            return null;
        } else if (value instanceof String || BOXES.contains(value.getClass())) {
            return leaf(value.getClass());
        } else if (RecordShape.isPlain(value.getClass()) && depth < MAX_DEPTH) {
            return ofComponents(value, PartsRead.ALL, depth);
        }
        return LogicalType.ofValue(value).map(logical -> leaf(logical.type())).orElse(null);
    }

    /** Returns the number of words, which is at least 1 for an object. */
    int width() {
        if (!parts.isEmpty()) {
            return Math.max(1, offset(parts.size()));
        }
        return type == void.class ? 0 : LogicalType.of(type).isPresent() ? 2 : 1;
    }

    /** Returns the index of the first word of a component. */
    int offset(int part) {
        return parts.stream().limit(part).mapToInt(WordLayout::width).sum();
    }

    boolean hasStrings() {
        return type == String.class || parts.stream().anyMatch(WordLayout::hasStrings);
    }

    /** Returns whether words pay for few objects too: these have no objects as components, and are not updated in place. */
    boolean paysForFew() {
        return parts.isEmpty()
                || (type.isRecord()
                        && parts.stream().allMatch(part -> part.type().isPrimitive()));
    }

    @Override
    public List<?> keyParts() {
        return List.of(type, parts);
    }
}
