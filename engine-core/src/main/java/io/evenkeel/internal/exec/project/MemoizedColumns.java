package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.KeyNumbers;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a function once for each combination of its inputs, if there can be only few: dates, enums and
 * the entries of a dictionary. The combinations are identified by {@link KeyNumbers}. Computed strings share one
 * dictionary, so later operators also hash and encode each of them once. Confined to the task's thread.
 */
final class MemoizedColumns implements ColumnFunction {

    /** The table then takes 4 MB. */
    private static final int MAX_BITS = 20;

    /** It stops when the calls exceed this number by a quarter of the rows. */
    private static final int FREE_CALLS = 1 << 12;

    /** Clearing so many slots of the table costs about as much as a call. */
    private static final int SLOTS_PER_CALL = 1 << 9;

    /** The results are forgotten when they reach one of these limits. */
    private static final int MAX_RESULTS = (1 << 16) - Batch.MAX_ROWS;

    private static final int MAX_BYTES = 1 << 20;

    /** The limits rise for up to so many expected values, by this size for each. */
    private static final int MAX_EXPECTED_VALUES =
            (int) Math.min(1 << 18, Runtime.getRuntime().maxMemory() >> 13);

    private static final int EXPECTED_VALUE_BYTES = 32;

    private final ColumnFunction function;
    private final List<Class<?>> types;
    private final BitSet used;
    private final RowForm form;
    private @Nullable KeyNumbers numbers;

    /** For each number, its row in {@link #results} plus 1, or 0. */
    private int[] table = {};

    private final VectorWriter[] results;
    private int resultCount;

    private final Vector[] outputs;
    private final Vector picked = new Vector();
    private long[] rowNumbers = {};
    private int[] newPositions = {};

    private long rows;
    private long calls;
    private int expectedValues;

    private MemoizedColumns(RowForm form, BitSet used, List<Class<?>> types, ColumnFunction function) {
        this.form = form;
        this.used = used;
        this.types = types;
        this.function = function;
        this.results = new VectorWriter[types.size()];
        this.outputs = new Vector[results.length];
        Arrays.setAll(outputs, column -> new Vector());
    }

    /**
     * Returns the memo for rows of a form. It is empty if the function reads lists, or only computes numbers from numbers, which
     * costs about as much as a lookup.
     */
    static Optional<MemoizedColumns> of(RowForm form, ComputedColumns computed, ColumnFunction called) {
        return (computed.areNumbers() && !form.createsObjects(computed.used()))
                        || form.hasScannedCollection(computed.used())
                ? Optional.empty()
                : Optional.of(new MemoizedColumns(form, computed.used(), computed.types(), called));
    }

    /** Returns the memo of a function that reads some values, and returns columns of some types. */
    static MemoizedColumns ofValues(List<RowForm> values, List<Class<?>> types, ColumnFunction function) {
        RowForm all = new RowForm.Elements(Object[].class, values);
        return new MemoizedColumns(all, all.columns(), types, function);
    }

    /** Allows a call and a result for each of so many values, although they take a while to repeat. */
    void expectValues(int values) {
        expectedValues = affordable(values);
    }

    /** Returns for how many of some expected values a memo makes room. */
    static int affordable(int values) {
        return Math.min(values, MAX_EXPECTED_VALUES);
    }

    /** Also returns null if memoising does not pay. It must not be used again after that. */
    @Override
    public Vector @Nullable [] compute(Vector[] columns, int end, int[] positions, int count) {
        if (hasTooManyValues() || !prepare(columns, end)) {
            return null;
        }
        if (rowNumbers.length < count) {
            rowNumbers = new long[Batch.MAX_ROWS];
            newPositions = new int[Batch.MAX_ROWS];
        }
        Objects.requireNonNull(numbers).number(columns, positions, count, rowNumbers);
        int added = findNew(positions, count);
        rows += count;
        calls += added;
        if (added > 0) {
            Vector[] fresh = function.compute(columns, end, newPositions, added);
            if (fresh == null) {
                return null;
            }
            for (int i = 0; i < results.length; i++) {
                picked.pick(fresh[i], newPositions, 0, added);
                results[i].copy(picked, 0, added, resultCount);
            }
            resultCount += added;
        }

        for (int i = 0; i < outputs.length; i++) {
            long[] words = outputs[i].open(end);
            Arrays.fill(words, 0, count < end ? end : 0, 0);
            lookUp(results[i].vector().words(resultCount), positions, count, words);
            outputs[i].use(results[i].dictionary());
            outputs[i].settle(end);
        }
        return outputs;
    }

    /** Returns its input columns if they have turned out to repeat too seldom, and otherwise none. */
    BitSet distinctColumns() {
        return hasTooManyValues() ? used : new BitSet();
    }

    private boolean hasTooManyValues() {
        return calls > FREE_CALLS + expectedValues + rows / 4;
    }

    /** Makes the numbering and the table apply to some vectors, and returns whether that is possible. */
    private boolean prepare(Vector[] columns, int end) {
        if (numbers != null
                && resultCount < MAX_RESULTS + expectedValues
                && bytes() < MAX_BYTES + (long) EXPECTED_VALUE_BYTES * expectedValues
                && numbers.fits(columns, end)) {
            return true;
        }
        Optional<KeyNumbers> others = KeyNumbers.of(used, form, columns, end, MAX_BITS);
        if (others.isEmpty()) {
            others = KeyNumbers.ofRanges(used, form, columns, end, MAX_BITS);
            calls += table.length / SLOTS_PER_CALL; // in case each batch has other ranges
        }
        if (others.isPresent()) {
            numbers = others.get();
            table = new int[1 << numbers.bits()];
            resultCount = 0;
            Arrays.setAll(results, i -> new VectorWriter(types.get(i), VectorWriter.Usage.SCAN, new ObjectSizes()));
        }
        return others.isPresent();
    }

    private long bytes() {
        long bytes = 0;
        for (VectorWriter column : results) {
            bytes += column.bytes();
        }
        return bytes;
    }

    /** Assigns the next results to the numbers that are new, and returns how many there are. */
    private int findNew(int[] positions, int count) {
        int added = 0;
        for (int row = 0; row < count; row++) {
            int number = (int) rowNumbers[row];
            if (table[number] == 0) {
                newPositions[added++] = positions[row];
                table[number] = resultCount + added;
            }
        }
        return added;
    }

    private void lookUp(long[] known, int[] positions, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[positions[row]] = known[table[(int) rowNumbers[row]] - 1];
        }
    }
}
