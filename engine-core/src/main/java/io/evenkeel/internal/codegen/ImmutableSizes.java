package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the size of immutable values, quickly enough to do so for every row: numbers, strings, times, enums and records of
 * these. Stateless.
 */
public final class ImmutableSizes {
    /** The size of any other value. */
    public static final long UNKNOWN = -1;

    private static final int OBJECT_BYTES = 48;
    private static final int MAX_DEPTH = 4;

    /** The components whose size or mutability depends on the value; empty for a class that may be mutable. */
    private static final ClassValue<Optional<List<RecordShape.Component>>> VARIABLE_PARTS = new ClassValue<>() {
        @Override
        protected Optional<List<RecordShape.Component>> computeValue(Class<?> type) {
            if (RecordShape.isPlain(type)) {
                return Optional.of(RecordShape.of(type).components().stream()
                        .filter(component -> !hasFixedSize(component.type()))
                        .toList());
            }
            return hasFixedSize(type) ? Optional.of(List.of()) : Optional.empty();
        }
    };

    private ImmutableSizes() {}

    private static boolean hasFixedSize(Class<?> type) {
        return type.isPrimitive()
                || Enum.class.isAssignableFrom(type)
                || (ConstantClasses.isValue(type)
                        && !List.of(String.class, BigDecimal.class, BigInteger.class, URI.class)
                                .contains(type));
    }

    /** Returns the size of a value in bytes, or {@link #UNKNOWN}. */
    public static long of(@Nullable Object value) {
        return of(value, 0);
    }

    private static long of(@Nullable Object value, int depth) {
        if (value == null || value instanceof Integer || value instanceof Long || value instanceof Double) {
            return OBJECT_BYTES;
        } else if (value instanceof String text) {
            return OBJECT_BYTES + 2L * text.length();
        } else if (value.getClass() == BigDecimal.class) {
            return OBJECT_BYTES + ((BigDecimal) value).precision() / 2L;
        }
        List<RecordShape.Component> parts = VARIABLE_PARTS.get(value.getClass()).orElse(null);
        if (parts == null || depth == MAX_DEPTH) {
            return UNKNOWN;
        }
        long bytes = OBJECT_BYTES;
        for (int i = 0; i < parts.size() && bytes != UNKNOWN; i++) {
            long ofPart = of(parts.get(i).valueOf(value), depth + 1);
            bytes = ofPart == UNKNOWN ? UNKNOWN : bytes + ofPart;
        }
        return bytes;
    }
}
