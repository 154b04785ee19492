package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.WordCombiner;
import io.evenkeel.internal.exec.project.WordRows;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import java.util.List;

/** The states of a {@link WordCombiner} in one layout. Confined to the task's thread. */
final class ReducedRows {
    /** Strings up to this size count as a buffer of the operator: they are neither compacted nor accounted for. */
    private static final long BUFFER_BYTES = 1 << 18;

    private static final int MAX_STRINGS_PER_STATE = 3;

    private final RowType type;
    private final WordRows layout;
    private final WordCombiner merging;
    private final int width;
    private final List<StateStrings> strings;
    private long[] states = {};
    private long[] values = {};
    private int size;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long prefetched;

    ReducedRows(RowType type, WordRows layout, WordCombiner merging) {
        Batch like = new Batch(type);
        this.type = type;
        this.layout = layout;
        this.merging = merging;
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

    WordRows layout() {
        return layout;
    }

    /**
     * Merges states of its type and form into their groups, up to the first that needs a call of the function. Returns
     * their number. The complement of an existing group replaces its state.
     */
    int merge(Batch batch, int[] groups) {
        return add(batch, groups, merging);
    }

    /** Does the same for the values of a combiner that was compiled for its layout. */
    int add(Batch batch, int[] groups, WordCombiner combiner) {
        WordRows input = combiner.values();
        for (int column : input.overflows()) {
            if (batch.column(column).dictionary().size() > 1) {
                return 0;
            }
        }
        int count = batch.size();
        values = values.length < count * input.width() ? new long[count * input.width()] : values;
        for (int word = 0; word < input.width(); word++) {
            spread(batch.column(input.columns().get(word)).words(count), count, word, input.width());
        }
        input.strings().forEach(word -> StateStrings.mark(values, count, word, input.width()));
        if (size > GroupedAccumulator.CACHED_GROUPS) {
            prefetched = GroupedAccumulator.prefetchRows(states, width, groups, count);
        }
        for (StateStrings column : strings) {
            column.remember(groups, count, states);
        }
        int added = combiner.addAll(states, groups, values, count);
        for (StateStrings column : strings) {
            int source = combiner.sourceOf(column.column());
            if (source >= 0) {
                column.store(batch.column(source), added, groups, states);
            }
        }
        size = Math.max(size, endOfNew(groups, added));
        return added;
    }

    private void spread(long[] column, int count, int word, int rowWidth) {
        for (int row = 0, at = word; row < count; row++, at += rowWidth) {
            values[at] = column[row];
        }
    }

    /** Returns the id after the highest group that one of some rows starts. */
    private static int endOfNew(int[] groups, int count) {
        int lowest = 0;
        for (int row = 0; row < count; row++) {
            lowest = Math.min(lowest, groups[row]);
        }
        return -lowest;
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
        long most = 0;
        for (StateStrings column : strings) {
            most = Math.max(most, column.count());
        }
        return most > (long) MAX_STRINGS_PER_STATE * size
                && stringBytes() > Math.max(BUFFER_BYTES, size * groupBytes());
    }

    /** Grows to this many groups, or leaves its array to the pool for 0. */
    void resize(int groups, SpareArrays arrays) {
        states = arrays.resize(states, Math.multiplyExact(groups, width));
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
