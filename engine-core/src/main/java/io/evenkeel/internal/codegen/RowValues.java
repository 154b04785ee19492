package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.lambda.Primitives;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What {@link RowWork} gives for some rows: keys, and for each input a number or an object. Filled by {@link WorkLoops}, and
 * filled again for the next rows. Confined to the task's thread.
 */
public final class RowValues {

    /** Says that a key is an object. */
    static final byte OBJECT = 0;

    /** Says that a key is a number, of which no object was made. */
    static final byte INTEGER = 1;

    public static final byte LONG = 2;

    /** Says that a key is the number of a value in {@link #dictionary}. */
    static final byte CODE = 3;

    /** Says that a key was not made, and has one of {@link #numbers}. */
    private static final byte NUMBERED = 4;

    /** Where in the columns the rows are. */
    public final int[] places;

    final byte[] keyKinds;
    public final long[] keyNumbers;
    final @Nullable Object[] keyObjects;
    public final List<long[]> longs = new ArrayList<>();
    public final List<double[]> doubles = new ArrayList<>();

    /** Values of inputs that are no Long, by input and row; null for an input that has none. */
    final @Nullable Object[] @Nullable [] others;

    private final int mostRows;
    private int combined;
    private long[] scratch = {};
    public int size;
    int integerKeys;
    int longKeys;
    int codedKeys;

    /** Of the column that has the keys; null if there is none. */
    @Nullable
    Dictionary dictionary;

    private Map<Integer, LateValues> late = Map.of();
    private Vector[] columns = {};

    private @Nullable KeyNumbers numbers;
    private SerializableFunction<Integer, Object> keyAt = place -> place;

    /** What marks a value that is no Long, where null is one. */
    private static final Object NOTHING = new Object();

    public RowValues(RowWork work, int mostRows) {
        this.mostRows = mostRows;
        this.places = new int[mostRows];
        this.keyKinds = new byte[mostRows];
        this.keyNumbers = new long[mostRows];
        this.keyObjects = new Object[mostRows];
        this.others = new Object[work.inputs().size()][];
        for (RowWork.Input input : work.inputs()) {
            longs.add(new long[input.kind() == RowWork.Kind.LONG ? mostRows : 0]);
            doubles.add(new double[input.kind() == RowWork.Kind.DOUBLE ? mostRows : 0]);
        }
    }

    /** Returns a buffer with a word for each row. */
    long[] scratch() {
        scratch = scratch.length < mostRows ? new long[mostRows] : scratch;
        return scratch;
    }

    /** Forgets all rows. */
    public void clear() {
        size = 0;
        integerKeys = 0;
        longKeys = 0;
        codedKeys = 0;
        dictionary = null;
        numbers = null;
        late = Map.of();
        for (int input = 0; input < others.length; input++) {
            others[input] = null;
        }
    }

    /** All rows from a place on are there. */
    public void takeAll(int from, int count) {
        GroupByHash.ascend(from, count, places);
        size = count;
    }

    /** Some inputs were not taken, and are to be made of these columns. */
    public void leave(Map<Integer, LateValues> inputs, Vector[] ofRows) {
        late = inputs;
        columns = ofRows;
        inputs.values().forEach(input -> input.maker().preload(ofRows));
    }

    /** How an input is made that was not taken; null if it was. */
    public @Nullable LateValues late(int input) {
        return late.get(input);
    }

    /** What {@link #late} values are made of. */
    public Vector[] columns() {
        return columns;
    }

    /** All keys have numbers, which stand where those of numbers do that are keys. */
    public void numberKeys(KeyNumbers ofKeys, SerializableFunction<Integer, Object> key) {
        numbers = ofKeys;
        keyAt = key;
        Arrays.fill(keyKinds, 0, size, NUMBERED);
    }

    /** Takes the inputs, which are numbers, from the value of one more row, which lies in no columns. */
    public void add(List<RowWork.Input> inputs, Object value) throws Exception {
        for (int i = 0; i < inputs.size(); i++) {
            RowWork.Input input = inputs.get(i);
            Object taken = input.function() == null ? value : input.function().apply(value);
            if (input.kind() == RowWork.Kind.DOUBLE) {
                doubles(i)[size] = (double) taken;
            } else if (input.kind() == RowWork.Kind.LONG && taken instanceof Long number) {
                longs(i)[size] = number;
            } else if (input.kind() != RowWork.Kind.CALLED) {
                putOther(i, size, taken);
            }
        }
        size++;
    }

    void putOther(int input, int row, @Nullable Object value) {
        @Nullable Object[] values = others[input];
        if (values == null) {
            values = new Object[mostRows];
            others[input] = values;
        }
        values[row] = value == null ? NOTHING : value;
    }

    /** Where in the columns the rows are. */
    public int[] places() {
        return places;
    }

    /** How many rows there are: those that met all conditions. */
    public int size() {
        return size;
    }

    /**
     * What all keys have numbers of, so that equal numbers are equal keys: a {@link Dictionary} or {@link KeyNumbers}; null if
     * there is nothing.
     */
    public @Nullable Object numbering() {
        return numbers != null ? numbers : codedKeys == size ? dictionary : null;
    }

    /** How many bits of such numbers are used. */
    public int numberBits() {
        return numbers != null
                ? numbers.bits()
                : Integer.SIZE - Integer.numberOfLeadingZeros(dictionary == null ? 0 : dictionary.size());
    }

    /** The numbers of the keys. */
    public long[] keyNumbers() {
        return keyNumbers;
    }

    /** The class of all keys, if that is Integer or Long; else null. */
    public @Nullable Class<?> numberKeys() {
        return integerKeys == size ? Integer.class : longKeys == size ? Long.class : null;
    }

    /** Makes flat rows of the keys; false unless all are numbers such as these have. */
    public boolean flattenKeys(Batch into) {
        Class<?> type = numberKeys();
        if (type == null || into.rowType().type() != Primitives.unbox(type)) {
            return false;
        }
        System.arraycopy(keyNumbers, 0, into.column(0).open(size), 0, size);
        into.size(size);
        return true;
    }

    /** The number that a key is, if all are numbers. */
    public long numberKey(int row) {
        return keyNumbers[row];
    }

    /** Makes a key that has a number only, or fails as the program's function does. */
    private Object madeKey(int row) {
        try {
            return keyAt.apply(places[row]);
        } catch (Exception e) {
            throw new KeyNotMadeException(places[row], e);
        }
    }

    /** A key as an object. */
    public @Nullable Object key(int row) {
        return switch (keyKinds[row]) {
            case NUMBERED -> madeKey(row);
            case INTEGER -> (Object) (int) keyNumbers[row];
            case LONG -> (Object) keyNumbers[row];
            case CODE -> dictionary == null ? null : dictionary.value((int) keyNumbers[row]);
            default -> keyObjects[row];
        };
    }

    /** The numbers of an input of the kind LONG. */
    public long[] longs(int input) {
        return longs.get(input);
    }

    /** The numbers of an input of the kind DOUBLE. */
    public double[] doubles(int input) {
        return doubles.get(input);
    }

    /** Says which row is combined, for the case that this fails. */
    public void combining(int row) {
        combined = row;
    }

    /** What to throw where a row could not be combined. */
    public FailedRowException failed(Throwable reason) {
        return new FailedRowException(places[combined], reason);
    }

    /** Whether some values of an input are no Long. */
    public boolean hasOthers(int input) {
        return others[input] != null;
    }

    /** The value of an input of the kind LONG or OBJECT as an object. */
    public @Nullable Object value(int input, int row) {
        @Nullable Object[] values = others[input];
        Object other = values == null ? null : values[row];
        return other == null ? (Object) longs.get(input)[row] : other == NOTHING ? null : other;
    }
}
