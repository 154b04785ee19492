package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Dictionary;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of one column of a file, and remembers them by their bytes: a value that repeats is neither parsed
 * nor looked up again. It stops remembering when most values are distinct. Equal bytes must mean equal values. Confined
 * to one thread.
 */
public final class SliceValues {

    /** The limit for values that the column's dictionary holds anyway. */
    private static final int MAX_IN_DICTIONARY = 1 << 19;

    /** The limit for other values, shared by all columns. */
    private static final int MAX_OTHERS = 1 << 18;

    /** Each column may remember at least the days of ten years. */
    private static final int MIN_OTHERS = 1 << 12;

    /** A long value counts once more for each multiple of this length. */
    private static final int BYTES_PER_VALUE = 32;

    /** The rows of one call are not remembered if they have more bytes. */
    private static final int MAX_CALL_BYTES = 1 << 18;

    /** The minimum number of rows needed to infer the notation of a column. */
    private static final int MIN_SAMPLE_ROWS = 16;

    /** Strings are cheaper to copy than to look up if 3/4 of a sample of this size are distinct, or 1/3 at this average length. */
    private static final int LONG_BYTES = 20;

    private static final int LONG_SAMPLE = 1 << 13;

    /** The tables of more strings do not fit the CPU cache. They pay only if the strings come from a limited set. */
    private static final int CACHED_STRINGS = 1 << 15;

    /** The rows per string then rise by this factor while the strings double: for up to 180,000 equally frequent ones at first. */
    private static final double MIN_REPEAT_GROWTH = 1.125;

    private final Slices slices;
    private final Slices single = new Slices(1);
    private final Quoting quoting;
    private final ValueParser slowParser;

    /** Null once most values have turned out to be in another notation. */
    private @Nullable WordParser parser;

    private final int maxOthers;
    private final NumberedValues values = new NumberedValues(this::convertNew);
    private long[] words = {};
    private int[] numbers = {};
    private SliceNumbers known = new SliceNumbers();

    /** The dictionary of the remembered values; null if they were only validated. */
    private @Nullable Dictionary dictionary;

    private long rows;

    /** How many of these rows were null, in the calls that had a new string. */
    private long nulls;

    /** The number of strings at which their rows are counted next, and the rows per string at the last count. */
    private long nextCount = CACHED_STRINGS;

    private double repeats;
    private boolean remembers = true;

    /**
     * Reads what the slices hold at each call.
     *
     * @param slowParser creates the value of a row of the slices
     * @param parser converts the usual values of a logical type instead; null if there is none
     * @param columns the number of columns that share the memory
     */
    public SliceValues(
            Slices slices, Quoting quoting, ValueParser slowParser, @Nullable WordParser parser, int columns) {
        this.slices = slices;
        this.quoting = quoting;
        this.slowParser = slowParser;
        this.parser = parser;
        this.maxOthers = Math.max(MIN_OTHERS, MAX_OTHERS / columns);
    }

    /**
     * Writes {@code count} rows, starting at position {@code at}.
     *
     * @return the number of rows before the first rejected one
     */
    public int write(ComponentWriter into, int at, int count) {
        if (parser != null && into.isLogical()) {
            return parse(parser, into, at, count);
        }
        use(into.dictionary());
        if (!into.isFlat() && remembers(count, into.hasIds() ? MAX_IN_DICTIONARY : maxOthers)) {
            int distinctBefore = known.size();
            number(count, false);
            int written = values.write(numbers, count, known.size(), into, at);
            if (into.isString() && known.size() > distinctBefore) {
                countNulls(into.vectors()[0].words(at + written), at, at + written);
                if (isMostlyDistinct() || keepsGrowing()) {
                    into.expectDistinct();
                }
            }
            return written;
        }
        if (into.isString()) {
            quoting.unquote(slices, count);
        }
        if (into.setAllUtf8(at, slices, count)) {
            return convertAbsent(into, at, count);
        }
        int row = 0;
        while (row < count && (into.setUtf8(at + row, slices, row) || convert(row, into, at + row))) {
            row++;
        }
        return row;
    }

    private int convertAbsent(ComponentWriter into, int at, int count) {
        int[] lengths = slices.lengths();
        int row = 0;
        while (row < count && (lengths[row] >= 0 || convert(row, into, at + row))) {
            row++;
        }
        return row;
    }

    private void countNulls(long[] ids, int from, int to) {
        for (int row = from; row < to; row++) {
            nulls += 1 - Long.signum(ids[row]);
        }
    }

    private boolean isMostlyDistinct() {
        long present = rows - nulls;
        long distinct = known.size();
        boolean areLong = known.storedBytes() > LONG_BYTES * distinct;
        return distinct > LONG_SAMPLE && (areLong ? 3 * distinct > present : 4 * distinct > 3 * present);
    }

    /** Returns whether new strings come about as fast as before, like the ids of sessions, which each repeat for a while. */
    private boolean keepsGrowing() {
        if (known.size() < nextCount) {
            return false;
        }
        double before = repeats;
        repeats = (double) (rows - nulls) / known.size();
        nextCount *= 2;
        return repeats < MIN_REPEAT_GROWTH * before;
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private int parse(WordParser usual, ComponentWriter into, int at, int count) {
        quoting.unquote(slices, count);
        int unusual = 0;
        for (int row = into.parse(usual, slices, 0, count, at);
                row < count;
                row = into.parse(usual, slices, row + 1, count, at)) {
            Object value = slowParser.make(row);
            if (value == ValueParser.REJECTED) {
                return row;
            }
            into.set(at + row, value);
            unusual += value == null ? 0 : 1;
        }
        parser = unusual > Math.max(MIN_SAMPLE_ROWS, count / 2) ? null : usual;
        return count;
    }

    /** Does the same as {@link #write} for values that are not needed; some may be written. */
    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    int check(ComponentWriter into, int at, int count) {
        if (parser != null && into.isLogical()) {
            return parse(parser, into, at, count);
        }
        use(null);
        if (remembers(count, maxOthers)) {
            return number(count, true);
        }
        int row = 0;
        while (row < count && slowParser.make(row) != ValueParser.REJECTED) {
            row++;
        }
        return row;
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private boolean convert(int row, ComponentWriter into, int position) {
        Object value = slowParser.make(row);
        if (value != ValueParser.REJECTED) {
            into.set(position, value);
        }
        return value != ValueParser.REJECTED;
    }

    /** Converts a value that is seen for the first time. The slices still have their quotes. */
    private boolean convertNew(int row, ComponentWriter into, int position) {
        if (into.isString() && slices.lengths()[row] >= 0) {
            single.pointInto(slices.bytes());
            single.starts()[0] = slices.starts()[row];
            single.lengths()[0] = slices.lengths()[row];
            quoting.unquote(single, 1);
            if (into.setNewUtf8(position, single)) {
                return true;
            }
        }
        return convert(row, into, position);
    }

    private void use(@Nullable Dictionary current) {
        if (current != dictionary) {
            dictionary = current;
            forget();
        }
    }

    private boolean remembers(int count, int limit) {
        if (known.size() + known.storedBytes() / BYTES_PER_VALUE > limit) {
            remembers = rows > 2L * known.size();
            forget();
        }
        if (numbers.length < count) {
            numbers = new int[count];
            words = new long[2 * count];
        }
        return remembers && count > 0 && isShort(count);
    }

    private boolean isShort(int count) {
        int span = slices.starts()[count - 1] + slices.lengths()[count - 1] - slices.starts()[0];
        return span <= MAX_CALL_BYTES || slices.length(0, count) <= MAX_CALL_BYTES;
    }

    private void forget() {
        if (rows > 0) {
            known = new SliceNumbers();
            values.clear();
            rows = 0;
            nulls = 0;
            nextCount = CACHED_STRINGS;
            repeats = 0;
        }
    }

    /** Finds the number of each row. Returns the first row whose new value was validated and rejected, or the count. */
    private int number(int count, boolean validates) {
        rows += count;
        known.findQuickly(slices, count, words, numbers);
        int row = nextMissed(0, count);
        while (row < count && findOrAdd(row, validates)) {
            row = nextMissed(row + 1, count);
        }
        return row;
    }

    private int nextMissed(int from, int count) {
        int[] found = numbers;
        int row = from;
        while (row < count && found[row] != 0) {
            row++;
        }
        return row;
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private boolean findOrAdd(int row, boolean validates) {
        int start = slices.starts()[row];
        int length = slices.lengths()[row];
        int number = known.find(slices.bytes(), start, length);
        if (number == 0) {
            if (validates && slowParser.make(row) == ValueParser.REJECTED) {
                return false;
            }
            number = known.add(slices.bytes(), start, length);
        }
        numbers[row] = number;
        return true;
    }
}
