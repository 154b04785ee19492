package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.ValueColumn;
import org.jspecify.annotations.Nullable;

/**
 * The values of one column of a file by the bytes that they are read from: what comes again is neither made nor looked up again.
 * It stops remembering where most values are new. Equal bytes must mean equal values. Confined to one thread.
 */
public final class SliceValues {

    /** So many are remembered of values that a dictionary holds anyway. */
    private static final int MOST_WITH_CODES = Math.max(1 << 19, Dictionary.MOST_KEPT);

    /** So many of others, by all columns together. */
    private static final int MOST_OTHERS = 1 << 18;

    /** But so many by each: the days of ten years. */
    private static final int FEWEST_OTHERS = 1 << 12;

    /** Long values count as one more for so many bytes. */
    private static final int BYTES_PER_VALUE = 32;

    /** The rows of one call are not remembered if they have more bytes. */
    private static final int MOST_BYTES = 1 << 18;

    private final Slices slices;
    private final ValueMaker maker;
    private final int mostOthers;
    private long[] words = {};
    private int[] numbers = {};

    private SliceNumbers known = new SliceNumbers();
    private NumberedValues values = noValues();
    private @Nullable Dictionary dictionary;
    private long asked;
    private boolean remembers;

    /**
     * Reads what the slices have at each call.
     *
     * @param maker makes the value of a row of these
     * @param type the class of the values
     * @param columns how many are read side by side, and share the memory
     */
    public SliceValues(Slices slices, ValueMaker maker, Class<?> type, int columns) {
        this.slices = slices;
        this.maker = maker;
        this.mostOthers = Math.max(FEWEST_OTHERS, MOST_OTHERS / columns);
        this.remembers = !type.isArray();
    }

    private static NumberedValues noValues() {
        return new NumberedValues(1, number -> null);
    }

    /** Adds the values of so many rows to a column; gives how many came before one that was refused. */
    public int addTo(ValueColumn column, int count) {
        if (dictionary != column.dictionary() && column.hasCodes()) {
            dictionary = column.dictionary();
            forget();
        }
        return remembers(count, column.hasCodes() ? MOST_WITH_CODES : mostOthers)
                ? values.addTo(column, numbers, number(count))
                : makeEach(column, count);
    }

    /** The same for a column of a primitive type, from a place on. */
    int setIn(Object column, int at, int count) {
        boolean areKnown = remembers(count, mostOthers);
        int rows = areKnown ? number(count) : count;
        for (int row = 0; row < rows; row++) {
            Object value = areKnown ? values.get(numbers[row]) : maker.make(row);
            if (value == ValueMaker.REFUSED) {
                return row;
            }
            OpenRecords.set(column, at + row, value);
        }
        return rows;
    }

    /** The same for values that nobody wants. */
    int check(int count) {
        return remembers(count, mostOthers) ? number(count) : makeEach(null, count);
    }

    /** The same for a column that {@link ValueColumn#takesBytes}, where slices of ASCII are their own text. */
    public int addTexts(ValueColumn column, int count) {
        forget();
        int row = column.addAscii(slices.bytes(), slices.starts(), slices.lengths(), 0, count);
        while (row < count) {
            Object value = maker.make(row);
            if (value == ValueMaker.REFUSED) {
                break;
            }
            column.add(value);
            row = column.addAscii(slices.bytes(), slices.starts(), slices.lengths(), row + 1, count);
        }
        return row;
    }

    private boolean remembers(int count, int most) {
        if (known.size() + known.storedBytes() / BYTES_PER_VALUE > most) {
            remembers = asked > 2L * known.size();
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
        return span <= MOST_BYTES || slices.length(0, count) <= MOST_BYTES;
    }

    private void forget() {
        if (asked > 0) {
            known = new SliceNumbers();
            values = noValues();
            asked = 0;
        }
    }

    private int number(int count) {
        asked += count;
        known.glance(slices, count, words, numbers);
        int row = nextMissed(0, count);
        while (row < count && lookCloser(row)) {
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

    private boolean lookCloser(int row) {
        int start = slices.starts()[row];
        int length = slices.lengths()[row];
        int number = known.find(slices.bytes(), start, length);
        if (number == 0) {
            Object value = maker.make(row);
            if (value == ValueMaker.REFUSED) {
                return false;
            }
            number = known.add(slices.bytes(), start, length);
            values.set(number, value);
        }
        numbers[row] = number;
        return true;
    }

    private int makeEach(@Nullable ValueColumn column, int count) {
        for (int row = 0; row < count; row++) {
            Object value = maker.make(row);
            if (value == ValueMaker.REFUSED) {
                return row;
            } else if (column != null) {
                column.add(value);
            }
        }
        return count;
    }
}
