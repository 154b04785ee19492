package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.record.Primitives;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Parses one column of a text format into vectors. Common numbers and timestamps are parsed from their bytes. Other values go to the
 * reader's general parser, once per distinct byte sequence. Confined to one thread.
 */
public final class TextColumnParser {

    /** The notations that mean the same in the file as in Java. */
    public enum Notation {
        NONE,
        /** Only integers. */
        WHOLE,
        /** Also decimal points. */
        ALL
    }

    private final Slices slices;
    private final ValueParser slowParser;

    private final @Nullable WordParser common;
    private final Class<?> box;
    private final boolean isNumber;
    private final boolean mayHavePoint;
    private final SliceValues values;

    /** Creates a parser; the arguments are as for {@link SliceValues}. Dates are few, so looking them up is faster than {@code common}. */
    public TextColumnParser(
            Slices slices,
            Quoting quoting,
            ValueParser slowParser,
            @Nullable WordParser common,
            Class<?> type,
            int columns,
            Notation notation) {
        this.slices = slices;
        this.common = common;
        this.slowParser = slowParser;
        this.box = Primitives.box(type);
        this.isNumber = notation != Notation.NONE
                && (box == Integer.class || box == Long.class || box == Double.class || box == Float.class);
        this.mayHavePoint = box == Double.class && notation == Notation.ALL;
        this.values = new SliceValues(
                slices,
                quoting,
                isNumber ? this::boxed : slowParser,
                type == UUID.class ? UuidText::parse : type == LocalDate.class ? null : common,
                columns);
    }

    /** Returns whether it parses primitive numbers, for which the caller may remove quotes from the slices. */
    public boolean parsesNumbers(ComponentWriter column) {
        return isNumber && column.isNumber();
    }

    /** Reads rows into a column, starting at position {@code at}. Returns how many came before a rejected one. */
    public int read(ComponentWriter column, int at, int count) {
        if (!parsesNumbers(column)) {
            return values.write(column, at, count);
        }
        long[] words = column.numbers(at, count);
        int from = mayHavePoint ? ShortNumbers.doublesOfWords(slices, count, words, at) : 0;
        return readNumbers(column, words, at, from, count);
    }

    /** Does the same for values that are not needed; some may be written to the column. */
    public int check(ComponentWriter column, int at, int count) {
        if (!parsesNumbers(column)) {
            return values.check(column, at, count);
        }
        int from = ShortNumbers.check(slices, 0, count, mayHavePoint);
        return from == count ? count : readNumbers(column, column.numbers(at, count), at, from, count);
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private int readNumbers(ComponentWriter column, long[] words, int at, int from, int count) {
        int row = from;
        while (row < count) {
            row = readShort(words, at, row, count);
            if (row < count
                    && common != null
                    && common.parse(
                            slices.bytes(), slices.starts()[row], slices.lengths()[row], words, words, at + row)) {
                row++;
            } else if (row < count) {
                Object value = boxed(row);
                if (value == ValueParser.REJECTED) {
                    break;
                }
                column.set(at + row++, value);
            }
        }
        return row;
    }

    private int readShort(long[] words, int at, int from, int to) {
        if (box == Integer.class) {
            return ShortNumbers.ints(slices, from, to, words, at);
        } else if (box == Long.class) {
            return ShortNumbers.longs(slices, from, to, words, at);
        }
        return mayHavePoint ? ShortNumbers.doubles(slices, from, to, words, at) : from;
    }

    private @Nullable Object boxed(int row) {
        int start = slices.starts()[row];
        int length = Math.max(0, slices.lengths()[row]);
        if (box == Float.class) {
            return slowParser.make(row);
        } else if (box == Double.class) {
            double number = PlainNumbers.decimal(slices.bytes(), start, length, mayHavePoint);
            return Double.isNaN(number) ? slowParser.make(row) : Double.valueOf(number);
        }
        long number = PlainNumbers.whole(slices.bytes(), start, length);
        if (box == Long.class) {
            return number == PlainNumbers.NO_WHOLE ? slowParser.make(row) : Long.valueOf(number);
        }
        return number == (int) number ? Integer.valueOf((int) number) : slowParser.make(row);
    }
}
