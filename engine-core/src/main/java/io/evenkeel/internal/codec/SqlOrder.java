package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes values tie in their {@link NaturalOrder} if SQL treats them as equal: {@code -0.0} and {@code 0.0}, and one instant
 * at different offsets, also as components. Stateless.
 */
@SuppressWarnings("NullAway") // values and their components may be null
public final class SqlOrder {

    private static final Set<Class<?>> SCALARS =
            Set.of(double.class, Double.class, float.class, Float.class, OffsetDateTime.class, ZonedDateTime.class);

    private static final ClassValue<Boolean> CONVERTED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return converts(type, new HashSet<>());
        }
    };

    private SqlOrder() {}

    /** Returns whether values of a declared class need a conversion. */
    public static boolean converts(Class<?> type) {
        return CONVERTED.get(type);
    }

    private static boolean converts(Class<?> type, Set<Class<?>> seen) {
        if (type.isRecord()) {
            return seen.add(type)
                    && !Comparable.class.isAssignableFrom(type)
                    && RecordShape.of(type).components().stream().anyMatch(part -> converts(part.type(), seen));
        }
        return SCALARS.contains(type) || SqlKeys.isOpen(type);
    }

    /** Returns the value that is compared in place of another. */
    public static Object of(Object value) {
        if (value instanceof Double number) {
            return number + 0.0;
        } else if (value instanceof Float number) {
            return number + 0.0f;
        } else if (value instanceof Pair<?, ?> pair) {
            return new Pair<>(of(pair.key()), of(pair.value()));
        } else if (value == null || value instanceof Comparable<?>) {
            return asInstant(value);
        } else if (value instanceof Row row) {
            return of(row.values());
        } else if (value instanceof Record && converts(value.getClass())) {
            return of(NaturalOrder.components(value));
        } else if (value instanceof List<?> list) {
            List<Object> elements = new ArrayList<>(list.size());
            list.forEach(element -> elements.add(of(element)));
            return elements;
        }
        return value;
    }

    /** Returns the instant of a time with an offset or a zone, and any other value as it is. */
    static Object asInstant(Object value) {
        if (value instanceof OffsetDateTime time) {
            return time.toInstant();
        }
        return value instanceof ZonedDateTime time ? time.toInstant() : value;
    }
}
