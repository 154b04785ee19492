package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A stable sort of keys that are objects, for groups that are too small for a {@link Sorter}. If the first field of a {@link
 * KeyOrder} is a number, a time or a string, the comparator is called only for keys with equal prefixes. Confined to one thread.
 */
public final class ObjectSort {

    /** An epoch second has at most 56 bits, which leaves 8 for the highest bits of its nanoseconds. */
    private static final int INSTANT_FRACTION_BITS = 8;

    private static final int NANOS_BITS = 30;
    private static final int DOUBLE_DIGITS = 15;
    private static final int MAX_BYTE = 0xFF;

    private final Comparator<Object> order;
    private long[] pairs = {};
    private long[] work = {};

    public ObjectSort(Comparator<Object> order) {
        this.order = order;
    }

    /** Returns the indexes of the keys in their order. Throws what the comparator throws. */
    @SuppressWarnings("NullAway") // keys may be null
    public int[] order(@Nullable Object[] keys) {
        if (pairs.length < 2 * keys.length) {
            pairs = new long[2 * keys.length];
            work = new long[pairs.length];
        }
        boolean hasPrefixes = order instanceof KeyOrder fields && setPrefixes(keys, fields);
        for (int i = 0; i < keys.length; i++) {
            pairs[2 * i] = hasPrefixes ? pairs[2 * i] : 0;
            pairs[2 * i + 1] = i;
        }
        PointerSort.sort(
                pairs, 0, keys.length, work, (left, right) -> order.compare(keys[(int) left], keys[(int) right]));
        int[] indexes = new int[keys.length];
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = (int) pairs[2 * i + 1];
        }
        return indexes;
    }

    /** Returns false if a first field has no prefix, or they have different classes, whose prefixes cannot be compared. */
    private boolean setPrefixes(@Nullable Object[] keys, KeyOrder fields) {
        KeyOrder.Direction direction = fields.fields().get(0);
        boolean isComposite = fields.fields().size() > 1;
        long flip = direction.isDescending() ? Long.MAX_VALUE : Long.MIN_VALUE;
        Class<?> type = null;
        for (int i = 0; i < keys.length; i++) {
            Object field = isComposite ? ((Pair<?, ?>) Objects.requireNonNull(keys[i])).key() : keys[i];
            if (field == null) {
                pairs[2 * i] = direction.nullsFirst() ? 0 : -1;
            } else if ((type == null || type == field.getClass()) && hasPrefix(field)) {
                type = field.getClass();
                pairs[2 * i] = prefix(field) ^ flip;
            } else {
                return false;
            }
        }
        return true;
    }

    /** Other decimals are slow to convert. */
    private static boolean hasPrefix(Object value) {
        return !(value instanceof BigDecimal decimal)
                || (decimal.scale() >= 0 && decimal.scale() <= DOUBLE_DIGITS && decimal.precision() <= DOUBLE_DIGITS);
    }

    /** Returns a signed number that does not decrease as values of one class ascend. */
    private static long prefix(Object value) {
        if (value instanceof Long number) {
            return number;
        } else if (value instanceof Integer number) {
            return number;
        } else if (value instanceof Double number) {
            return prefix(number.doubleValue());
        } else if (value instanceof BigDecimal number) {
            return prefix(number.doubleValue());
        } else if (value instanceof String text) {
            return prefix(text);
        } else if (value instanceof LocalDateTime time) {
            return prefix(time.toInstant(ZoneOffset.UTC));
        } else if (value instanceof LocalDate date) {
            return 512L * date.getYear() + 32L * date.getMonthValue() + date.getDayOfMonth();
        } else if (value instanceof Instant time) {
            return prefix(time);
        }
        return 0;
    }

    private static long prefix(double number) {
        return PrimitiveKind.DOUBLE.ordered(Double.doubleToLongBits(number)) ^ Long.MIN_VALUE;
    }

    private static long prefix(Instant time) {
        return time.getEpochSecond() << INSTANT_FRACTION_BITS | time.getNano() >> (NANOS_BITS - INSTANT_FRACTION_BITS);
    }

    /** Has a byte for each of the first characters. The largest byte stands for all from 255 on, and so ends the prefix. */
    private static long prefix(String text) {
        long prefix = 0;
        int last = 0;
        for (int i = 0; i < Math.min(text.length(), Long.BYTES) && last < MAX_BYTE; i++) {
            last = Math.min(text.charAt(i), MAX_BYTE);
            prefix |= (long) last << (Long.SIZE - Byte.SIZE * (i + 1));
        }
        return prefix ^ Long.MIN_VALUE;
    }
}
