package io.evenkeel.internal.vector;

import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A column of objects: numbers of a {@link Dictionary}, which several columns share, as long as its values come again and
 * again, else the objects themselves. Filled from the first place on by one thread; then any may read it.
 */
public final class ValueColumn {

    private static final int MOST_WAITING = Dictionary.MOST_FETCHED;

    private final Class<?> type;
    private final Dictionary dictionary;

    /** What the objects take that are kept here. */
    private final RowSizes sizes;

    private int @Nullable [] codes;
    private @Nullable Object[] values;

    /** The values, where they are texts without numbers that are kept or came as bytes. */
    private @Nullable PackedTexts packed;

    /** Values that wait to be looked up side by side: each may take the processor long to find, but not all one by one. */
    private @Nullable Object[] waiting = {};

    private int[] hashes = {};
    private int waits;

    /** How many were looked up. */
    private int size;

    public ValueColumn(Class<?> type, Dictionary dictionary, RowSizes sizes, int capacity) {
        this.dictionary = dictionary;
        this.sizes = sizes;
        this.codes = dictionary.isWorthwhile() ? new int[capacity] : null;
        this.type = type;
        this.values = Dictionary.array(type, codes == null ? capacity : 0);
    }

    /** A column that is finished: the values themselves, or their numbers. */
    private ValueColumn(
            Class<?> type, Dictionary dictionary, RowSizes sizes, int @Nullable [] codes, @Nullable Object[] values) {
        this.type = type;
        this.dictionary = dictionary;
        this.sizes = sizes;
        this.codes = codes;
        this.values = values;
        this.size = codes == null ? values.length : codes.length;
    }

    /** Values by their places, or by numbers of these. */
    public static ValueColumn of(Class<?> type, int @Nullable [] codes, @Nullable Object[] values) {
        return new ValueColumn(type, new Dictionary(values), new RowSizes(new ObjectSizes()), codes, values);
    }

    /** Values by their numbers in a dictionary. */
    public static ValueColumn of(Class<?> type, Dictionary dictionary, int[] codes, RowSizes sizes) {
        return new ValueColumn(type, dictionary, sizes, codes, Dictionary.array(type, 0));
    }

    /** So many texts. */
    public static ValueColumn of(PackedTexts texts, int count) {
        ValueColumn column = of(String.class, null, new String[0]);
        column.packed = texts;
        column.size = count;
        return column;
    }

    /** Its texts, if they lie one behind the other. */
    @Nullable
    public PackedTexts packed() {
        return codes == null ? packed : null;
    }

    /** The values at some places, one after the other; null where a place is below 0. */
    public ValueColumn at(int[] places, int count) {
        int[] numbers = codes;
        if (numbers != null) {
            int[] taken = new int[count];
            for (int i = 0; i < count; i++) {
                taken[i] = places[i] < 0 ? 0 : numbers[places[i]];
            }
            return new ValueColumn(type, dictionary, sizes, taken, values);
        }
        PackedTexts texts = packed == null ? null : packed.at(places, count);
        if (texts != null) {
            return of(texts, count);
        }
        @Nullable Object[] taken = Dictionary.array(type, count);
        for (int i = 0; i < count; i++) {
            taken[i] = places[i] < 0 ? null : get(places[i]);
        }
        return new ValueColumn(type, dictionary, sizes, null, taken);
    }

    /** The numbers of the values, null if they have none; nothing is added any more. */
    public int @Nullable [] codes() {
        return codes;
    }

    /** Puts a value behind the others, which reach up to this place. */
    public void put(int at, @Nullable Object value) {
        if (codes == null) {
            if (packed == null || at != size || !packed.add((String) value)) {
                unpack();
                values[at] = value;
                sizes.add(value);
            }
            size = at + 1;
            return;
        }
        if (waiting.length == 0) {
            waiting = new Object[MOST_WAITING];
            hashes = new int[MOST_WAITING];
        }
        waiting[waits++] = value;
        if (waits == MOST_WAITING) {
            lookUp();
        }
    }

    private void unpack() {
        for (int at = 0; packed != null && at < size; at++) {
            values[at] = packed.get(at);
            sizes.add(values[at]);
        }
        packed = null;
    }

    /** Whether it has texts without numbers, which need not be made to be added. */
    public boolean takesBytes() {
        return codes == null && type == String.class;
    }

    /** Adds texts by their bytes as far as it can; gives the first row that was not added. */
    public int addAscii(byte[] bytes, int[] starts, int[] lengths, int from, int to) {
        if (packed == null && size == 0) {
            packed = new PackedTexts(values.length, 0);
        }
        int reached = packed == null ? from : packed.addAscii(bytes, starts, lengths, from, to);
        size += reached - from;
        return reached;
    }

    /**
     * Adds values behind the others, none of which waits, as far as a table has their numbers; gives the first row that was not
     * added.
     *
     * @param places by row, where the table has its number, or one below 0
     */
    public int addKnown(int[] places, int from, int to, int[] table) {
        int[] numbers = codes;
        if (numbers == null) {
            return from;
        }
        int shift = size - from;
        int row = from;
        for (; row < to && table[places[row]] >= 0; row++) {
            numbers[shift + row] = table[places[row]];
        }
        size += row - from;
        dictionary.cameAgain(row - from);
        return row;
    }

    /** Adds a value behind the others at once; gives its number, below 0 if it has none. */
    public int add(@Nullable Object value) {
        put(size + waits, value);
        lookUp();
        return codes == null ? -1 : codes[size - 1];
    }

    /** Whether values have numbers here. */
    public boolean hasCodes() {
        return codes != null;
    }

    /** Leaves off the last values, none of which waits. */
    public void truncate(int rows) {
        size = Math.min(size, rows);
        if (packed != null) {
            packed.truncate(rows);
        }
    }

    private void lookUp() {
        if (waits > 0) {
            lookUpWaiting();
        }
    }

    private void lookUpWaiting() {
        for (int i = 0; i < waits; i++) {
            hashes[i] = Dictionary.hashOf(waiting[i]);
        }
        dictionary.fetch(hashes, waits);
        int found = codes == null ? 0 : lookUp(codes);
        if (found < waits) {
            codes = null;
            for (; found < waits; found++) {
                values[size++] = waiting[found];
                sizes.add(waiting[found]);
            }
        }
        waits = 0;
    }

    /** How many of the waiting values have a number; where one has none, all before it are taken out of the dictionary. */
    private int lookUp(int[] numbers) {
        for (int i = 0; i < waits; i++) {
            int code = dictionary.codeOf(waiting[i], hashes[i]);
            if (code < 0) {
                int known = size;
                values = Dictionary.array(type, numbers.length);
                Arrays.setAll(values, at -> at < known ? dictionary.value(numbers[at]) : null);
                return i;
            }
            numbers[size++] = code;
        }
        return waits;
    }

    /** Looks up what waits, so that others can be added by their numbers. */
    public void settle() {
        lookUp();
    }

    /** Begins anew in the same place; what was there can be read until the next value is added. */
    public void reopen() {
        truncate(0);
    }

    /** Nothing is added any more. */
    public void finish() {
        lookUp();
        waiting = new Object[0];
        hashes = new int[0];
    }

    /**
     * Makes less of what is kept: texts without numbers lie one behind the other from now on.
     *
     * @return how many bytes less it takes than its places and the objects that were added
     */
    public long pack() {
        if (packed != null) {
            packed.trim();
            long less = values.length == 0 ? 0 : (long) size * ObjectSizes.ofField(String.class) - packed.bytes();
            values = new String[0];
            return less;
        }
        PackedTexts texts = codes == null && values instanceof String[] present ? PackedTexts.of(present, size) : null;
        if (texts == null) {
            return 0;
        }
        long before = (long) size * ObjectSizes.ofField(String.class);
        for (int i = 0; i < size; i++) {
            before += ObjectSizes.flat(values[i]);
        }
        packed = texts;
        values = new String[0];
        return before - texts.bytes();
    }

    @Nullable
    public Object get(int at) {
        int[] numbers = codes;
        PackedTexts texts = packed;
        return numbers != null ? dictionary.value(numbers[at]) : texts != null ? texts.get(at) : values[at];
    }

    /** The value in a column of texts. */
    public @Nullable String text(int at) {
        int[] numbers = codes;
        PackedTexts texts = packed;
        return numbers != null
                ? ((String[]) dictionary.values())[numbers[at]]
                : texts != null ? texts.get(at) : ((String[]) values)[at];
    }

    /** The array in which the values stand, which is one of the column's class; not where they are packed. */
    public @Nullable Object[] array() {
        return codes == null ? values : dictionary.values();
    }

    /** The place of a value in that array. */
    public int place(int at) {
        int[] numbers = codes;
        return numbers == null ? at : numbers[at];
    }

    /** Looks into the texts of some rows, if they are so many that they are far away. */
    public void fetch(int from, int to) {
        int[] numbers = codes;
        if (numbers != null) {
            dictionary.fetch(numbers, from, to);
        }
    }

    /** The number of a value in the dictionary; below 0 if it has none. */
    public int code(int at) {
        int[] numbers = codes;
        return numbers == null ? -1 : numbers[at];
    }

    /** Puts the numbers of some values into those of keys. */
    public void addCodes(int[] places, int count, int shift, long[] into) {
        int[] numbers = codes;
        if (numbers == null) {
            throw new IllegalStateException("values have no numbers here");
        }
        for (int row = 0; row < count; row++) {
            into[row] |= (long) numbers[places[row]] << shift;
        }
    }

    /** What numbers are of; it is another one for later columns where it grew large. */
    public Dictionary dictionary() {
        return dictionary;
    }

    /** Makes room for so many values, or leaves off what is behind them. */
    public void resize(int capacity) {
        lookUp();
        if (codes == null) {
            values = Arrays.copyOf(values, capacity);
        } else {
            codes = Arrays.copyOf(codes, capacity);
        }
    }
}
