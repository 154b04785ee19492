package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rounds the doubles of a row to about seven digits for a checksum, which then identifies the row although a recomputed sum differs
 * in its last digits. Looks into pairs, records, rows, lists, optionals and arrays of doubles. Stateless.
 */
public final class RoundedValues {

    private static final long DROPPED_BITS = (1L << 28) - 1;

    /** Digits of an irrational number, so that no common value lies where the rounding changes direction. */
    private static final long OFFSET = 0x6A09E66;

    private RoundedValues() {}

    /** Returns the value itself if it has no doubles, and otherwise a stand-in that is only good for hashing. */
    public static @Nullable Object of(@Nullable Object value) {
        return without(value, part -> false);
    }

    /** Works like {@link #of}, and replaces the ignored parts with null. */
    public static @Nullable Object without(@Nullable Object value, Predicate<Object> isIgnored) {
        if (value == null || isIgnored.test(value)) {
            return null;
        } else if (value instanceof Double number) {
            return round(number);
        } else if (value instanceof Pair<?, ?> pair) {
            return ofParts(value, Arrays.asList(pair.key(), pair.value()), isIgnored);
        } else if (value instanceof Row row) {
            return ofParts(value, row.values(), isIgnored);
        } else if (value instanceof Record) {
            List<@Nullable Object> parts = new ArrayList<>();
            for (RecordShape.Component component :
                    RecordShape.of(value.getClass()).components()) {
                parts.add(component.valueOf(value));
            }
            return ofParts(value, parts, isIgnored);
        } else if (value instanceof List<?> list) {
            return ofParts(value, list, isIgnored);
        } else if (value instanceof Optional<?> optional) {
            return ofParts(value, optional.stream().toList(), isIgnored);
        } else if (value instanceof double[] numbers) {
            return Arrays.stream(numbers).map(RoundedValues::round).toArray();
        }
        return value;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part is returned itself
    private static Object ofParts(Object whole, List<?> parts, Predicate<Object> isIgnored) {
        List<@Nullable Object> rounded = new ArrayList<>(parts.size());
        boolean isChanged = false;
        for (Object part : parts) {
            Object standIn = without(part, isIgnored);
            isChanged |= standIn != part;
            rounded.add(standIn);
        }
        return isChanged ? rounded : whole;
    }

    private static double round(double number) {
        return Double.longBitsToDouble((StructuralHash.bits(number) + OFFSET) & ~DROPPED_BITS);
    }
}
