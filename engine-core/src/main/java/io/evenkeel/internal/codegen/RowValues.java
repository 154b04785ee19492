package io.evenkeel.internal.codegen;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The results of a {@link RowWork} for some rows: their positions, their keys, and a number or object for each input.
 * Reused for each range of rows. Confined to the task's thread.
 */
public final class RowValues {

    private static final int FEWEST_ROWS = 16;

    /** The kind of a key that is stored as an object. */
    static final byte OBJECT = 0;

    /** The kinds of keys that are stored as unboxed numbers. */
    static final byte INTEGER = 1;

    public static final byte LONG = 2;

    /** The kind of a key that was not computed, and is identified by {@link #numbers}. */
    private static final byte NUMBERED = 3;

    /** The positions of the rows in the vectors. */
    public final int[] positions;

    final byte[] keyKinds;
    public final long[] keyNumbers;
    final @Nullable Object[] keyObjects;
    private final long[][] longs;
    private final double[][] doubles;

    /** The input values that are not a {@code Long}, by input and row; null for an input that has none. */
    final @Nullable Object[] @Nullable [] others;

    private final RowWork.Input[] inputs;
    private final int mostRows;
    private final ObjectSizes sizes = new ObjectSizes();

    /** The estimated size of a row's objects; 0 before the first row. */
    private long rowBytes;

    private long numberedKeyBytes;
    private int combined;
    private boolean hadMutable;
    private long addedBytes;
    private long[] scratch = {};
    public int size;
    int integerKeys;
    int longKeys;

    private Map<Integer, LateValues> late = Map.of();
    private Vector[] columns = {};

    private @Nullable KeyNumbers numbers;
    private SerializableFunction<Integer, Object> keyAt = place -> place;

    /** Stands for null in {@link #others}. */
    private static final Object NOTHING = new Object();

    public RowValues(RowWork work, int mostRows) {
        this.inputs = work.inputs().toArray(RowWork.Input[]::new);
        this.mostRows = mostRows;
        this.positions = new int[mostRows];
        this.keyKinds = new byte[mostRows];
        this.keyNumbers = new long[mostRows];
        this.keyObjects = new Object[mostRows];
        this.others = new Object[inputs.length][];
        this.longs = new long[others.length][];
        this.doubles = new double[others.length][];
        for (int input = 0; input < others.length; input++) {
            RowWork.Kind kind = inputs[input].kind();
            longs[input] = new long[kind == RowWork.Kind.LONG ? mostRows : 0];
            doubles[input] = new double[kind == RowWork.Kind.DOUBLE || kind == RowWork.Kind.SUMMAND ? mostRows : 0];
        }
    }

    /** Returns a buffer with a word for each row. */
    long[] scratch() {
        scratch = scratch.length < mostRows ? new long[mostRows] : scratch;
        return scratch;
    }

    /** Returns how many rows the next range may have. A function can return far more than it reads, so the first is short. */
    public int rowsAtATime() {
        return rowBytes == 0 ? FEWEST_ROWS : Math.min(mostRows, Math.max(FEWEST_ROWS, Batch.rowsAtATime(rowBytes)));
    }

    /** Estimates the size of the objects that were computed for a row, from the last row. */
    public void measure() {
        if (size > 0) {
            rowBytes = 1 + sizes.of(keyObjects[size - 1]) + numberedKeyBytes;
            for (@Nullable Object[] values : others) {
                rowBytes += values == null ? 0 : sizes.of(values[size - 1]);
            }
        }
    }

    /** Adds a key that {@link #key} has computed for a new number to that estimate. */
    public void measureKey(@Nullable Object key) {
        numberedKeyBytes = sizes.of(key);
        rowBytes = Math.max(rowBytes, numberedKeyBytes);
    }

    /** Removes all rows. */
    public void clear() {
        size = 0;
        combined = 0;
        addedBytes = 0;
        integerKeys = 0;
        longKeys = 0;

        numbers = null;
        late = Map.of();
        for (int input = 0; input < others.length; input++) {
            others[input] = null;
        }
    }

    /** Selects a range of rows. */
    public void takeAll(int from, int count) {
        Positions.ascend(from, count, positions);
        size = count;
    }

    /** Selects the rows of a range whose mark is 1 rather than 0. */
    public void takeMarked(long[] marks, int from, int count) {
        size = Positions.ofMarked(marks, from, count, positions);
    }

    /** Leaves some inputs to the accumulators, which evaluate them on these vectors. */
    public void leave(Map<Integer, LateValues> left, Vector[] ofRows) {
        late = left;
        columns = ofRows;
        left.values().forEach(input -> input.assembler().preload(ofRows));
    }

    /** Returns how to evaluate an input that was left to its accumulator, or null if it was evaluated. */
    public @Nullable LateValues late(int input) {
        return late.get(input);
    }

    /** Returns whether any input is {@link #late}. */
    public boolean hasLate() {
        return !late.isEmpty();
    }

    /** Returns the vectors on which {@link #late} inputs are evaluated. */
    public Vector[] columns() {
        return columns;
    }

    /**
     * Marks the keys as numbered. Their numbers are in {@link #keyNumbers}, and {@code key} computes one by position.
     */
    public void numberKeys(KeyNumbers ofKeys, SerializableFunction<Integer, Object> key) {
        numbers = ofKeys;
        keyAt = key;
        Arrays.fill(keyKinds, 0, size, NUMBERED);
    }

    /** Adds a row that is not in vectors, evaluating the inputs on its value. There must be at least one. */
    public void add(Object value) throws Exception {
        add(0, value); // outside the loop, whose setup costs as much as one input
        for (int input = 1; input < inputs.length; input++) {
            add(input, value);
        }
        positions[size] = size;
        size++;
    }

    private void add(int index, Object value) throws Exception {
        RowWork.Input input = inputs[index];
        Object taken = input.function() == null ? value : input.function().apply(value);
        if (set(index, size, taken)) {
            long bytes = ImmutableSizes.of(taken);
            hadMutable |= bytes == ImmutableSizes.UNKNOWN;
            addedBytes += Math.max(0, bytes);
        }
    }

    /** Stores an input of a row, and returns whether it is retained as an object. */
    @CanIgnoreReturnValue
    public boolean set(int input, int row, @Nullable Object value) {
        RowWork.Kind kind = inputs[input].kind();
        if (kind == RowWork.Kind.LONG && value instanceof Long number) {
            longs[input][row] = number;
        } else if (kind == RowWork.Kind.DOUBLE) {
            doubles[input][row] = (Double) Objects.requireNonNull(value);
        } else if (kind == RowWork.Kind.SUMMAND) {
            doubles[input][row] = RowWork.summand((Double) value);
        } else if (kind != RowWork.Kind.CALLED) {
            putOther(input, row, value);
            return true;
        }
        return false;
    }

    /**
     * Copies an input of the selected rows from a column of longs or doubles. Returns false if the input needs other
     * values.
     */
    public boolean copy(int input, RowForm form, Vector[] vectors) {
        RowForm value = form instanceof RowForm.OrNull nullable ? nullable.form() : form;
        RowWork.Kind kind = inputs[input].kind();
        if (!(value instanceof RowForm.Column column)
                || column.type() != (kind == RowWork.Kind.LONG ? long.class : double.class)) {
            return false;
        }
        CopiedParts.copyInput(vectors[column.number()], column.type(), kind, this, input);
        if (form instanceof RowForm.OrNull nullable && !vectors[nullable.number()].isAlwaysSet()) {
            setNulls(input, vectors[nullable.number()]);
        }
        return true;
    }

    private void setNulls(int input, Vector isPresent) {
        long[] flags = scratch();
        isPresent.gather(positions, 0, size, flags);
        for (int row = 0; row < size; row++) {
            if (flags[row] == 0) {
                set(input, row, null);
            }
        }
    }

    /** Returns an input of any kind as the object that {@link #set} takes. It must not be {@link #late}. */
    public @Nullable Object boxed(int input, int row) {
        return switch (inputs[input].kind()) {
            case CALLED -> true;
            case DOUBLE -> Double.valueOf(doubles[input][row]);
            case SUMMAND ->
                Double.compare(doubles[input][row], RowWork.summand(null)) == 0
                        ? null
                        : Double.valueOf(doubles[input][row]);
            case LONG, OBJECT, LATE -> value(input, row);
        };
    }
    /** Returns whether {@link #add} has ever stored an object that may be mutable. */
    public boolean hadMutable() {
        return hadMutable;
    }

    /** Returns the size of the immutable objects that it has stored for the current rows. */
    public long addedBytes() {
        return addedBytes;
    }

    /** Returns the input of a row that is an object, or a list if there are several, for messages. */
    public @Nullable Object objects(int row) {
        List<@Nullable Object> objects = IntStream.range(0, inputs.length)
                .filter(input -> hasOthers(input) || inputs[input].kind() == RowWork.Kind.LONG)
                .<@Nullable Object>mapToObj(input -> value(input, row))
                .toList();
        return objects.size() == 1 ? objects.get(0) : objects;
    }

    void putOther(int input, int row, @Nullable Object value) {
        @Nullable Object[] values = others[input];
        if (values == null) {
            values = new Object[mostRows];
            others[input] = values;
        }
        values[row] = value == null ? NOTHING : value;
    }

    /** Returns the positions of the rows in the vectors. */
    public int[] positions() {
        return positions;
    }

    /** Returns the number of rows that passed all filters. */
    public int size() {
        return size;
    }

    /** Returns the numbering of the keys, in which equal numbers are equal keys; null if they have none. */
    public @Nullable KeyNumbers numbering() {
        return numbers;
    }

    /** Returns the keys if they are numbers, or their numbers in the {@link #numbering}. */
    public long[] keyNumbers() {
        return keyNumbers;
    }

    /** Returns the class of all keys if it is {@code Integer} or {@code Long}, and otherwise null. */
    public @Nullable Class<?> numberKeys() {
        return integerKeys == size ? Integer.class : longKeys == size ? Long.class : null;
    }

    /** Copies the keys into a batch. Returns false unless all are numbers of its type. */
    public boolean copyKeysTo(Batch into) {
        Class<?> type = numberKeys();
        if (type == null || into.rowType().type() != Primitives.unbox(type)) {
            return false;
        }
        System.arraycopy(keyNumbers, 0, into.column(0).open(size), 0, size);
        into.size(size);
        return true;
    }

    /** Returns the key of a row as an object. For a numbered key this calls the key function. */
    public @Nullable Object key(int row) throws Exception {
        return switch (keyKinds[row]) {
            case NUMBERED -> keyAt.apply(positions[row]);
            case INTEGER -> (Object) (int) keyNumbers[row];
            case LONG -> (Object) keyNumbers[row];

            default -> keyObjects[row];
        };
    }

    /** Returns the values of an input of the kind {@code LONG}. */
    public long[] longs(int input) {
        return longs[input];
    }

    /** Returns the values of an input of the kind {@code DOUBLE} or {@code SUMMAND}. */
    public double[] doubles(int input) {
        return doubles[input];
    }

    /** Records the row that is being aggregated, for {@link #failed}. */
    public void combining(int row) {
        combined = row;
    }

    /** Returns the exception for a failure at the row that is being aggregated. */
    public FailedRowException failed(Throwable reason) {
        return new FailedRowException(positions[combined], reason);
    }

    /** Returns whether some values of an input are not a {@code Long}. */
    public boolean hasOthers(int input) {
        return others[input] != null;
    }

    /** Returns whether a value of an input of the kind {@code LONG} is in {@link #longs}. */
    public boolean isLong(int input, int row) {
        @Nullable Object[] values = others[input];
        return values == null || values[row] == null;
    }

    /** Returns the value of an input of the kind {@code LONG} or {@code OBJECT} as an object. */
    public @Nullable Object value(int input, int row) {
        @Nullable Object[] values = others[input];
        Object other = values == null ? null : values[row];
        return other == null ? (Object) longs[input][row] : other == NOTHING ? null : other;
    }
}
