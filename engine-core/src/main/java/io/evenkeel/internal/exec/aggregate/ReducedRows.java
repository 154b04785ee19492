package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.WordReducer;
import io.evenkeel.internal.exec.project.WordRows;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.List;

/** The states of a {@link WordReducer} in one layout. Confined to the task's thread. */
final class ReducedRows {
    /** Strings up to this size count as a buffer of the operator: they are neither compacted nor accounted for. */
    private static final long BUFFER_BYTES = 1 << 18;

    private static final int MAX_STRINGS_PER_STATE = 3;

    private final RowType type;
    private final WordRows layout;
    private final WordReducer reducer;
    private final int width;
    private final List<StateStrings> strings;
    private long[] states = {};
    private long[] values = {};
    private int size;

    /** The sum over all batches of the most strings that one column has stored. */
    private long storedStrings;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long prefetched;

    ReducedRows(RowType type, WordRows layout, WordReducer reducer) {
        Batch like = new Batch(type);
        this.type = type;
        this.layout = layout;
        this.reducer = reducer;
        this.width = layout.width();
        this.strings = layout.strings().stream()
                .map(word -> new StateStrings(layout, word, like))
                .toList();
    }

    RowType rowType() {
        return type;
    }

    RowForm form() {
        return layout.form();
    }

    /** Returns the number of groups. */
    int size() {
        return size;
    }

    /**
     * Adds values of its type and form to their groups, up to the first that needs a call of the function. Returns
     * their number.
     */
    int add(Batch batch, int[] groups) {
        for (int column : layout.overflows()) {
            if (batch.column(column).dictionary().size() > 1) {
                return 0;
            }
        }
        int count = batch.size();
        values = values.length < count * width ? new long[count * width] : values;
        for (int word = 0; word < width; word++) {
            spread(batch.column(layout.columns().get(word)).words(count), count, word);
        }
        strings.forEach(column -> column.mark(values, count));
        if (size > GroupedAccumulator.CACHED_GROUPS) {
            prefetched = GroupedAccumulator.prefetchRows(states, width, groups, count);
        }
        int added = reducer.reduceAll(states, groups, values, count, width);
        int most = 0;
        for (StateStrings column : strings) {
            most = Math.max(most, column.store(batch, added, groups, states));
        }
        storedStrings += most;
        size += countNew(groups, added);
        return added;
    }

    private void spread(long[] column, int count, int word) {
        for (int row = 0, at = word; row < count; row++, at += width) {
            values[at] = column[row];
        }
    }

    private static int countNew(int[] groups, int count) {
        int found = 0;
        for (int row = 0; row < count; row++) {
            found += groups[row] >>> (Integer.SIZE - 1);
        }
        return found;
    }

    /** Returns a new batch of the states of consecutive groups: {@code count} of them, or as many as fit. */
    Batch get(int first, int count) {
        Batch batch = new Batch(type);
        int rows = Math.min(
                count,
                Batch.rowsAtATime(
                        1 + strings.stream().mapToLong(StateStrings::longest).sum()));
        batch.size(rows);
        for (int column = 0; column < batch.columns(); column++) {
            int word = layout.columns().indexOf(column);
            if (word >= 0) {
                gather(first * width + word, rows, batch.column(column).open(rows));
            } else if (!batch.isEncoded(column)) {
                batch.column(column).fill(1); // a null flag that has always been set
            }
        }
        strings.forEach(column -> column.resolve(batch));
        layout.nullableStrings().forEach(column -> batch.column(column - 1).markPresent(batch.column(column), rows));
        batch.settle();
        return batch;
    }

    private void gather(int start, int count, long[] into) {
        for (int row = 0, at = start; row < count; row++, at += width) {
            into[row] = states[at];
        }
    }

    /** Returns whether so many strings have been replaced that the states should be copied. */
    boolean needsCompaction() {
        return storedStrings > (long) MAX_STRINGS_PER_STATE * size
                && stringBytes() > Math.max(BUFFER_BYTES, size * groupBytes());
    }

    /** Grows to this many groups. */
    void resize(int groups) {
        states = Arrays.copyOf(states, Math.multiplyExact(groups, width));
    }

    long groupBytes() {
        return (long) Long.BYTES * width;
    }

    /** Returns the memory of the strings, with room for the copy that a compaction makes. */
    long variableBytes() {
        return 2 * Math.max(0, stringBytes() - 2 * BUFFER_BYTES);
    }

    private long stringBytes() {
        long bytes = 0;
        for (StateStrings column : strings) {
            bytes += column.bytes();
        }
        return bytes;
    }
}
