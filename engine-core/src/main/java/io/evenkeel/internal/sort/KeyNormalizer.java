package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.Words;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes sort keys as bytes whose unsigned order is that of the keys, like the normalized keys of DuckDB and Flink. No
 * key is a prefix of another. Immutable.
 *
 * <pre>
 * nullable  0 for null, or 0xFF if nulls come last; otherwise the value, after a 1 if it is a string or a record
 * number    for each word 0x80 + n, or 0x7F - n if negative, and its n significant bytes, big-endian; also dates, times,
 *           UUIDs and enums
 * string    b + 1 for each byte of its UTF-8, in which each half of a surrogate pair takes three bytes; then 0
 * decimal   0x80 for zero; otherwise 0xC0 plus the exponent (8 more bytes if that is large), n + 1 for each pair of
 *           digits, then 0; all inverted if negative. So a 64-bit prefix holds at least 12 digits.
 * record    its components
 * </pre>
 *
 * All bytes of a descending field are inverted, except for its own null flag.
 */
final class KeyNormalizer {

    /** Writes the value in some columns of a row. */
    @FunctionalInterface
    private interface Writer {
        void write(Batch keys, int row, ByteWriter out);
    }

    private static final KeyOrder.Direction ASCENDING =
            KeyOrder.ASCENDING.fields().get(0);
    private static final int ZERO = 0x80;
    private static final int NO_EXPONENT = 0xC0;
    private static final int MAX_SHORT_EXPONENT = 60;

    /** The smallest number of 19 digits. */
    private static final long LONG_DECIMAL = 1_000_000_000_000_000_000L;

    private final Writer writer;

    private KeyNormalizer(Writer writer) {
        this.writer = writer;
    }

    /**
     * Returns the normalizer of a type of keys; null if a field has mixed classes, or a {@code compareTo} that is not
     * replaced.
     *
     * @param comparables the columns that replace a {@code compareTo}, by the first column of its record or bean
     */
    static @Nullable KeyNormalizer of(RowType keyType, KeyOrder order, Map<Integer, List<SortColumn>> comparables) {
        List<SortColumn> fields = new ArrayList<>();
        RowType rest = keyType;
        int column = 0;
        for (KeyOrder.Direction direction : order.fields()) {
            boolean isLast = fields.size() == order.fields().size() - 1;
            if (!isLast && rest.kind() == RowType.Kind.NULLABLE) {
                rest = rest.withoutNull(); // the pairs that hold the fields are never null
                column++;
            }
            if (!isLast && (rest.kind() != RowType.Kind.PARTS || rest.type() != Pair.class)) {
                return null;
            }
            RowType type = isLast ? rest : rest.parts().get(0);
            fields.add(new SortColumn(type, column, direction));
            column += type.columns();
            rest = isLast ? rest : rest.parts().get(1);
        }
        Writer all = columns(fields, comparables);
        return all == null ? null : new KeyNormalizer(all);
    }

    /** Returns the normalizer of some columns of the keys; null if one must be compared as objects. */
    static @Nullable KeyNormalizer of(List<SortColumn> columns) {
        Writer all = columns(columns, Map.of());
        return all == null ? null : new KeyNormalizer(all);
    }

    /** Appends the normalized form of one key. */
    void write(Batch keys, int row, ByteWriter out) {
        writer.write(keys, row, out);
    }

    private static @Nullable Writer columns(List<SortColumn> columns, Map<Integer, List<SortColumn>> comparables) {
        List<Writer> writers = new ArrayList<>();
        for (SortColumn next : columns) {
            RowType type = next.type();
            boolean isNullable = type.kind() == RowType.Kind.NULLABLE;
            Writer value = writer(type.withoutNull(), next.column() + (isNullable ? 1 : 0), comparables);
            if (value == null) {
                return null;
            }
            value = next.direction().isDescending() ? inverted(value) : value;
            writers.add(
                    isNullable ? nullable(type, next.column(), next.direction().nullsFirst(), value) : value);
        }
        return inTurn(writers);
    }

    private static @Nullable Writer writer(RowType type, int column, Map<Integer, List<SortColumn>> comparables) {
        return switch (type.kind()) {
            case NUMBER -> {
                PrimitiveKind kind = PrimitiveKind.of(type.type());
                yield (keys, row, out) ->
                        writeWord(kind.ordered(keys.column(column).get(row)), out);
            }
            case ENCODED ->
                type.type() == String.class && type.ownCodec().ordered()
                        ? (keys, row, out) -> writeString(keys.column(column), row, out)
                        : null;
            case NULLABLE -> throw new IllegalArgumentException("the caller writes the null flag");
            case LOGICAL ->
                type.type() == BigDecimal.class
                        ? (keys, row, out) -> writeDecimal(keys, column, row, out)
                        : columns(parts(type, column), comparables);
            case PARTS -> {
                if (Comparable.class.isAssignableFrom(type.type())) {
                    List<SortColumn> compared = comparables.get(column);
                    yield compared == null ? null : columns(compared, Map.of());
                }
                yield type.type().isRecord() ? columns(parts(type, column), comparables) : null;
            }
        };
    }

    private static List<SortColumn> parts(RowType type, int first) {
        List<SortColumn> all = new ArrayList<>();
        int column = first;
        for (RowType part : type.parts()) {
            all.add(new SortColumn(part, column, ASCENDING));
            column += part.columns();
        }
        return all;
    }

    private static Writer inTurn(List<Writer> writers) {
        Writer[] all = writers.toArray(Writer[]::new);
        return (keys, row, out) -> {
            for (Writer next : all) {
                next.write(keys, row, out);
            }
        };
    }

    private static Writer nullable(RowType type, int flag, boolean nullsFirst, Writer value) {
        RowType.Kind kind = type.withoutNull().kind();
        boolean needsFlag = kind != RowType.Kind.NUMBER && kind != RowType.Kind.LOGICAL;
        return (keys, row, out) -> {
            if (keys.column(flag).get(row) == 0) {
                out.writeByte(nullsFirst ? 0 : 0xFF);
            } else {
                if (needsFlag) {
                    out.writeByte(1);
                }
                value.write(keys, row, out);
            }
        };
    }

    private static Writer inverted(Writer value) {
        return (keys, row, out) -> {
            int start = out.position();
            value.write(keys, row, out);
            invert(out, start);
        };
    }

    private static void invert(ByteWriter out, int start) {
        byte[] bytes = out.array();
        int at = start;
        for (; at <= out.position() - Long.BYTES; at += Long.BYTES) {
            Words.set(bytes, at, ~Words.get(bytes, at));
        }
        for (; at < out.position(); at++) {
            bytes[at] = (byte) ~bytes[at];
        }
    }

    /** Writes a number whose sign is flipped. It takes few bytes if it is small, so that a 64-bit prefix covers several fields. */
    private static void writeWord(long word, ByteWriter out) {
        long number = word ^ Long.MIN_VALUE;
        long sign = number >> (Long.SIZE - 1);
        int length = Long.BYTES - Long.numberOfLeadingZeros(number ^ sign) / Byte.SIZE;
        int start = out.skip(1 + Long.BYTES);
        out.array()[start] = (byte) ((ZERO + length) ^ (int) sign);
        Words.set(out.array(), start + 1, Long.reverseBytes(number << (Byte.SIZE * (Long.BYTES - length))));
        out.truncate(start + 1 + length);
    }

    private static void writeString(Vector column, int row, ByteWriter out) {
        Dictionary strings = column.dictionary();
        int id = (int) column.get(row);
        int from = strings.start(id);
        int length = strings.length(id);
        int start = out.skip(length + 1);
        if (increment(strings.array(), from, out.array(), start, length)) {
            out.array()[start + length] = 0;
        } else {
            out.truncate(start);
            writeWithSurrogates(strings.array(), from, from + length, out);
        }
    }

    /** Copies UTF-8, adding 1 to each byte. Returns false if it has a sequence of four bytes, which begins with four set bits. */
    private static boolean increment(byte[] source, int from, byte[] target, int start, int length) {
        int carries = 0;
        for (int i = 0; i < length; i++) {
            int next = source[from + i] & 0xFF;
            target[start + i] = (byte) (next + 1);
            carries |= next + 0x10;
        }
        return carries <= 0xFF;
    }

    /** Splits each sequence of four bytes into its surrogates, because strings are ordered by chars and not by code points. */
    private static void writeWithSurrogates(byte[] utf8, int from, int end, ByteWriter out) {
        int at = from;
        while (at < end) {
            int first = utf8[at++] & 0xFF;
            if (first < 0xF0) {
                out.writeByte(first + 1);
            } else {
                int codePoint = first & 0x07;
                for (int i = 0; i < 3; i++) {
                    codePoint = (codePoint << 6) | (utf8[at++] & 0x3F);
                }
                writeSurrogate(Character.highSurrogate(codePoint), out);
                writeSurrogate(Character.lowSurrogate(codePoint), out);
            }
        }
        out.writeByte(0);
    }

    private static void writeSurrogate(char surrogate, ByteWriter out) {
        out.writeByte(1 + (0xE0 | (surrogate >>> 12)));
        out.writeByte(1 + (0x80 | ((surrogate >>> 6) & 0x3F)));
        out.writeByte(1 + (0x80 | (surrogate & 0x3F)));
    }

    private static void writeDecimal(Batch keys, int column, int row, ByteWriter out) {
        long unscaled = keys.column(column).get(row);
        int start = out.position();
        int signum = Long.signum(unscaled);
        if (unscaled >= LONG_DECIMAL || unscaled <= -LONG_DECIMAL) {
            writeMagnitude(
                    Long.toUnsignedString(Math.abs(unscaled)),
                    DecimalWords.storedScale(keys.column(column + 1).get(row)),
                    out);
        } else if (unscaled != 0) {
            writeMagnitude(
                    Math.abs(unscaled),
                    DecimalWords.storedScale(keys.column(column + 1).get(row)),
                    out);
        } else if (keys.column(column + 2).value(row) instanceof BigDecimal large && large.signum() != 0) {
            signum = large.signum();
            writeMagnitude(large.unscaledValue().abs().toString(), large.scale(), out);
        } else {
            out.writeByte(ZERO);
        }
        if (signum < 0) {
            invert(out, start);
        }
    }

    /** Writes a positive number of at most 18 digits. */
    private static void writeMagnitude(long unscaled, int scale, ByteWriter out) {
        int digits = DecimalWords.digits(unscaled);
        writeExponent((long) digits - scale, out);
        long rest = digits % 2 == 0 ? unscaled : 10 * unscaled;
        int pairs = (digits + 1) / 2;
        for (; rest % 100 == 0; rest /= 100) {
            pairs--;
        }
        int start = out.skip(pairs + 1);
        byte[] bytes = out.array();
        bytes[start + pairs] = 0;
        for (int i = pairs - 1; i >= 0; i--, rest /= 100) {
            bytes[start + i] = (byte) (1 + rest % 100);
        }
    }

    private static void writeMagnitude(String digits, int scale, ByteWriter out) {
        writeExponent((long) digits.length() - scale, out);
        int length = digits.length();
        while (digits.charAt(length - 1) == '0') {
            length--;
        }
        for (int i = 0; i < length; i += 2) {
            out.writeByte(1 + 10 * (digits.charAt(i) - '0') + (i + 1 < length ? digits.charAt(i + 1) - '0' : 0));
        }
        out.writeByte(0);
    }

    private static void writeExponent(long exponent, ByteWriter out) {
        if (Math.abs(exponent) <= MAX_SHORT_EXPONENT) {
            out.writeByte(NO_EXPONENT + (int) exponent);
        } else {
            out.writeByte(NO_EXPONENT + Long.signum(exponent) * (MAX_SHORT_EXPONENT + 1));
            writeWord(exponent ^ Long.MIN_VALUE, out);
        }
    }
}
