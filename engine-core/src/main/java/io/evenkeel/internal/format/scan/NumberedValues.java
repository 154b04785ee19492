package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The words of values that a reader knows by numbers of its own, such as the ids in a file's dictionary. A value is
 * converted once, when the first row has it; later rows copy its words. Confined to one thread.
 */
public final class NumberedValues {

    /** Marks a number that was not converted yet. A value that really has this word is converted for each row. */
    private static final long UNKNOWN = Long.MIN_VALUE;

    /** Converts the value of a row. */
    @FunctionalInterface
    public interface Converter {

        /** Writes the value of the row with an index to a position. Returns false if the value is rejected. */
        boolean convert(int index, ComponentWriter into, int position);
    }

    /** Numbers that are decoded while they are looked up. */
    @FunctionalInterface
    public interface Encoded {

        /** Stores the entries of the next numbers up to the first that is not below {@code bound}, and returns how many. */
        int lookUp(long[] entries, int bound, long[] into, int at, int count);
    }

    /** Strings are looked up in groups of this size. */
    private static final int GROUP = 1 << 8;

    private final Converter converter;

    /** The numbers and bytes of a group of new strings. */
    private final int[] newNumbers = new int[GROUP];

    private final Slices newStrings = new Slices(GROUP);

    /** The words by vector and number, and the dictionary in which they are valid. */
    private long[][] words = {};

    private @Nullable Dictionary dictionary;

    /** A number that has been converted, or -1, and the vectors in which another one has a different word. */
    private int converted = -1;

    private final BitSet varying = new BitSet();

    /** All numbers below this one have been converted. */
    private int firstUnknown;

    public NumberedValues(Converter converter) {
        this.converter = converter;
    }

    /** Forgets all values, because the numbers get a new meaning. */
    public void clear() {
        dictionary = null;
    }

    /**
     * Writes the leading rows whose values need no conversion, and returns their number. As writers number values in the order
     * of their first rows, these are usually all. The caller decodes the others for {@link #write}.
     *
     * @param bound all valid numbers are below it
     */
    public int writeKnown(Encoded numbers, int count, int bound, ComponentWriter into, int at) {
        if (into.isFlat() || into.dictionary() != dictionary || firstUnknown == 0 || varying.length() > 1) {
            return 0;
        }
        Vector[] vectors = into.vectors();
        int rows = numbers.lookUp(words[0], Math.min(firstUnknown, bound), vectors[0].open(at + count), at, count);
        for (int i = 1; i < vectors.length; i++) {
            Arrays.fill(vectors[i].open(at + count), at, at + rows, words[i][converted]);
        }
        return rows;
    }

    /**
     * Converts the new strings of some rows together, which is faster than {@link #write} does it one by one. It does nothing
     * for other types, and leaves invalid and very long strings to that method.
     *
     * @param entries the bytes of each number. One more number may stand for null.
     */
    public void addStrings(int[] numbers, int count, Slices entries, ComponentWriter into) {
        if (!into.isString() || into.isFlat() || into.vectors().length != 1) {
            return;
        }
        int bound = entries.starts().length;
        prepare(into.dictionary(), 1, bound + 1);
        newStrings.pointInto(entries.bytes());
        long[] known = words[0];
        for (int row = 0; row < count && firstUnknown < bound; ) {
            int size = 0;
            for (; row < count && size < GROUP; row++) {
                int number = numbers[row];
                if (known[number] == UNKNOWN && number < bound) {
                    newStrings.starts()[size] = entries.starts()[number];
                    newStrings.lengths()[size] = entries.lengths()[number];
                    newNumbers[size++] = number;
                }
            }
            long[] ids = size == 0 ? null : into.internUtf8(newStrings, size);
            if (ids == null) {
                return;
            }
            for (int i = 0; i < size; i++) {
                known[newNumbers[i]] = ids[i];
            }
            converted = converted < 0 ? newNumbers[0] : converted;
            skipKnown();
        }
    }

    /**
     * Writes rows by their numbers, starting at position {@code at}.
     *
     * @param bound all numbers are below it
     * @return the number of rows before the first rejected one
     */
    public int write(int[] numbers, int count, int bound, ComponentWriter into, int at) {
        int row = 0;
        if (into.isFlat()) {
            while (row < count && converter.convert(row, into, at + row)) {
                row++;
            }
            return row;
        }
        Vector[] vectors = into.vectors();
        prepare(into.dictionary(), vectors.length, bound);
        long[] first = vectors[0].open(at + count);
        if (firstUnknown >= bound) {
            copy(words[0], numbers, count, first, at);
            row = count;
        }
        for (row = copyKnown(numbers, row, count, first, at);
                row < count;
                row = copyKnown(numbers, row + 1, count, first, at)) {
            if (!converter.convert(row, into, at + row)) {
                break;
            }
            remember(numbers[row], vectors, at + row);
        }
        for (int i = 1; i < vectors.length; i++) {
            long[] further = vectors[i].open(at + count);
            if (converted < 0 || varying.get(i)) {
                copy(words[i], numbers, row, further, at);
            } else { // as null flags and the scales of decimals usually are
                Arrays.fill(further, at, at + row, words[i][converted]);
            }
        }
        return row;
    }

    private void remember(int number, Vector[] vectors, int position) {
        converted = converted < 0 ? number : converted;
        for (int i = 0; i < vectors.length; i++) {
            words[i][number] = vectors[i].get(position);
            if (words[i][number] != words[i][converted]) {
                varying.set(i);
            }
        }
        skipKnown();
    }

    private void skipKnown() {
        while (firstUnknown < words[0].length && words[0][firstUnknown] != UNKNOWN) {
            firstUnknown++;
        }
    }

    private void prepare(Dictionary current, int vectors, int bound) {
        if (current != dictionary) {
            dictionary = current;
            words = words.length == vectors ? words : new long[vectors][0];
            Arrays.fill(words[0], UNKNOWN);
            converted = -1;
            firstUnknown = 0;
            varying.clear();
        }
        int length = words[0].length;
        if (length < bound) {
            Arrays.setAll(words, i -> Arrays.copyOf(words[i], Math.max(bound, 2 * length)));
            Arrays.fill(words[0], length, words[0].length, UNKNOWN);
        }
    }

    /** Copies the first word of each row, and returns the first row whose value is unknown. */
    private int copyKnown(int[] numbers, int from, int to, long[] into, int at) {
        long[] known = words[0];
        int row = from;
        for (; row < to && known[numbers[row]] != UNKNOWN; row++) {
            into[at + row] = known[numbers[row]];
        }
        return row;
    }

    private static void copy(long[] known, int[] numbers, int count, long[] into, int at) {
        for (int row = 0; row < count; row++) {
            into[at + row] = known[numbers[row]];
        }
    }
}
