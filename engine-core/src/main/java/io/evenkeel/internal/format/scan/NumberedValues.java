package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.ValueColumn;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Values that a reader knows by numbers of its own, such as those of a file's dictionary. Each is made, and looked up in the
 * column's dictionary, once: when the first row has it. Arrays are made for each row. Confined to one thread.
 */
public final class NumberedValues {

    private static final int UNKNOWN = -1;

    private final ValueMaker maker;
    private @Nullable Object[] values;
    private int[] codes;
    private @Nullable Dictionary dictionary;

    /** For the numbers below a count. */
    public NumberedValues(int count, ValueMaker maker) {
        this.maker = maker;
        this.values = new Object[count];
        this.codes = new int[count];
    }

    /** Says what the next number stands for. */
    void set(int number, @Nullable Object value) {
        if (number == values.length) {
            values = Arrays.copyOf(values, 2 * number);
            codes = Arrays.copyOf(codes, 2 * number);
        }
        values[number] = value;
        codes[number] = UNKNOWN;
    }

    /** What a number was said to stand for. */
    @Nullable
    Object get(int number) {
        return values[number];
    }

    /** Adds the values of some numbers to a column; gives how many came before one that was refused. */
    public int addTo(ValueColumn column, int[] numbers, int count) {
        column.settle();
        if (dictionary != column.dictionary()) {
            dictionary = column.dictionary();
            Arrays.fill(codes, UNKNOWN);
        }
        int row = column.addKnown(numbers, 0, count, codes);
        while (row < count && add(column, numbers[row])) {
            row = column.addKnown(numbers, row + 1, count, codes);
        }
        return row;
    }

    private boolean add(ValueColumn column, int number) {
        Object value = values[number];
        if (value == null) {
            value = maker.make(number);
            if (value == ValueMaker.REFUSED) {
                return false;
            }
            values[number] = value instanceof byte[] ? null : value;
        }
        codes[number] = column.add(value);
        return true;
    }
}
