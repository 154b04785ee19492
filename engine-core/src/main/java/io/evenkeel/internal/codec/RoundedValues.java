package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Rounds the doubles of a row to about seven digits for a checksum, which then identifies the row although a recomputed
 * sum differs in its last digits. Descends into pairs, records, rows, lists, optionals and arrays of doubles.
 * Stateless.
 */
public final class RoundedValues {

    private static final long DROPPED_BITS = (1L << 28) - 1;

    /** Digits of an irrational number, so that no common value is on a rounding boundary. */
    private static final long OFFSET = 0x6A09E66;

    private RoundedValues() {}

    /** Returns the value itself if it has no doubles, and otherwise a stand-in that is only good for hashing. */
    public static @Nullable Object of(@Nullable Object value) {
        return replacing(value, part -> part);
    }

    /** Works like {@link #of}, but first passes the value and each of its parts through a function. */
    public static @Nullable Object replacing(@Nullable Object original, UnaryOperator<@Nullable Object> replacement) {
        Object value = replacement.apply(original);
        if (value == null) {
            return null;
        } else if (value instanceof Double number) {
            return round(number);
        } else if (value instanceof Pair<?, ?> pair) {
            return ofParts(value, Arrays.asList(pair.key(), pair.value()), replacement);
        } else if (value instanceof Row row) {
            return ofParts(value, row.values(), replacement);
        } else if (value instanceof Record) {
            List<@Nullable Object> parts = new ArrayList<>();
            for (RecordShape.Component component :
                    RecordShape.of(value.getClass()).components()) {
                parts.add(component.valueOf(value));
            }
            return ofParts(value, parts, replacement);
        } else if (value instanceof List<?> list) {
            return ofParts(value, list, replacement);
        } else if (value instanceof Optional<?> optional) {
            return ofParts(value, optional.stream().toList(), replacement);
        } else if (value instanceof double[] numbers) {
            return Arrays.stream(numbers).map(RoundedValues::round).toArray();
        }
        return value;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part is returned itself
    private static Object ofParts(Object whole, List<?> parts, UnaryOperator<@Nullable Object> replacement) {
        List<@Nullable Object> rounded = new ArrayList<>(parts.size());
        boolean isChanged = false;
        for (Object part : parts) {
            Object standIn = replacing(part, replacement);
            isChanged |= standIn != part;
            rounded.add(standIn);
        }
        return isChanged ? rounded : whole;
    }

    private static double round(double number) {
        return Double.longBitsToDouble((StructuralHash.bits(number) + OFFSET) & ~DROPPED_BITS);
    }
}
