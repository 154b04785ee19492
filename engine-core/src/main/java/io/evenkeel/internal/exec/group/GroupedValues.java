package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.CountingSort;
import io.evenkeel.internal.vector.HashSlots;
import io.evenkeel.internal.vector.RowContainer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The values of one input of {@link HashGroups}. They are stored in the order of their arrival, and {@link #arrange} lists their
 * positions group by group. Values are decoded in windows of one batch over that list, so that small groups share the cost.
 *
 * <p>Confined to the task's thread.
 */
final class GroupedValues {

    /** A row's group id, in an array that grows by doubling, and its entry in {@link #rows}. */
    private static final int ROW_BYTES = 3 * Integer.BYTES;

    /** The decoded values from one index of {@link #rows} up to another. */
    private record Window(int start, int end, IntFunction<@Nullable Object> values) {}

    private final SpareArrays arrays;
    private final RowDecoder decoder;
    private final Batch batch;
    private final RowContainer container;
    private int[] groups = {};
    private int size;
    private long bytes;

    /** After {@link #arrange}: the positions of the rows by group, and where each group starts among them. */
    private int[] rows = {};

    private int[] starts = {};

    private Window lastWindow = new Window(0, 0, position -> null);

    GroupedValues(SpillContext context, RowDecoder decoder) {
        this.arrays = context.memory().spareArrays();
        this.decoder = decoder;
        this.batch = new Batch(decoder.rowType());
        this.container = context.newContainer(decoder.rowType());
    }

    int size() {
        return size;
    }

    int rowsAtATime() {
        return container.rowsAtATime();
    }

    /** Returns the memory that the rows need. */
    long bytes() {
        return bytes;
    }

    /** Returns the memory that the rows need after adding these. */
    long bytes(Batch more) {
        return container.bytes(more) + ROW_BYTES * ((long) size + more.size());
    }

    /** @param ids the group of each value, as {@link GroupByHash#add(Batch, int[])} returns it */
    void add(int[] ids, Batch values) {
        int count = values.size();
        bytes = bytes(values);
        if (groups.length < size + count) {
            groups = arrays.resize(groups, HashSlots.roundedUp(size + count));
        }
        for (int row = 0; row < count; row++) {
            groups[size + row] = ids[row] ^ (ids[row] >> (Integer.SIZE - 1));
        }
        container.add(values);
        size += count;
    }

    /** Reads the groups and the values of some rows. Not allowed after {@link #arrange}. */
    void take(int[] positions, int count, int[] intoGroups, Batch intoValues) {
        for (int i = 0; i < count; i++) {
            intoGroups[i] = groups[positions[i]];
        }
        container.take(positions, count, intoValues);
    }

    /**
     * Sorts the rows by the rank of their group, with a counting sort.
     *
     * @param groupAt maps a rank to a group id
     */
    void arrange(int groupCount, IntUnaryOperator groupAt) {
        int[] next = new int[groupCount];
        count(groups, size, next);
        starts = new int[groupCount + 1];
        for (int rank = 0; rank < groupCount; rank++) {
            int group = groupAt.applyAsInt(rank);
            starts[rank + 1] = starts[rank] + next[group];
            next[group] = starts[rank];
        }
        rows = new int[size];
        CountingSort.placeInChunks(groups, size, next, 0, rows);
        groups = arrays.resize(groups, 0);
    }

    private static void count(int[] groups, int size, int[] counts) {
        for (int row = 0; row < size; row++) {
            counts[groups[row]]++;
        }
    }

    /** Returns the values of the group with a rank. */
    ValueList of(int rank) {
        return new Slice(starts[rank], starts[rank + 1]);
    }

    /**
     * Returns where the groups from a rank on start and the last of them ends, counted from the first value. It takes as many groups as fit
     * into a batch, and returns null if they have too few values for generated code.
     */
    int @Nullable [] startsInBatch(int rank, int maxGroups) {
        int limit = Math.min(starts.length, rank + maxGroups + 1);
        int found = Arrays.binarySearch(starts, rank, limit, starts[rank] + rowsAtATime());
        int end = found < 0 ? ~found - 1 : found;
        if (starts[end] - starts[rank] < ColumnRows.FEWEST_ROWS) {
            return null;
        }
        int[] relative = new int[end - rank + 1];
        for (int i = 0; i < relative.length; i++) {
            relative[i] = starts[rank + i] - starts[rank];
        }
        return relative;
    }

    /** Returns the values of groups that fit into a batch, valid until others are read. */
    Batch readGroups(int rank, int count) {
        return read(starts[rank], starts[rank + count], batch);
    }

    /** Reads as many of the rows between two indexes of {@link #rows} as fit into a batch. */
    private Batch read(int from, int to, Batch into) {
        int count = Math.min(to - from, rowsAtATime());
        container.take(Arrays.copyOfRange(rows, from, from + count), count, into);
        return into;
    }

    private final class Slice implements ValueList {

        private final int start;
        private final int end;

        Slice(int start, int end) {
            this.start = start;
            this.end = end;
        }

        @Override
        public long count() {
            return (long) end - start;
        }

        @Override
        public int rowsAtATime() {
            return container.rowsAtATime();
        }

        @Override
        public BatchSource batches() {
            Batch values = new Batch(decoder.rowType());
            int[] next = {start};
            return () -> {
                if (next[0] == end) {
                    return null;
                }
                next[0] += read(next[0], end, values).size();
                return values;
            };
        }

        @Override
        public Iterator<@Nullable Object> iterator() {
            return new Iterator<>() {
                private Window window = lastWindow;
                private int next = start;

                @Override
                public boolean hasNext() {
                    return next < end;
                }

                @Override
                public @Nullable Object next() {
                    if (next == end) {
                        throw new NoSuchElementException("there are no more values");
                    } else if (next < window.start() || next >= window.end()) {
                        window = windowAt(next);
                    }
                    return window.values().apply(next++ - window.start());
                }
            };
        }
    }

    private Window windowAt(int index) {
        if (index < lastWindow.start() || index >= lastWindow.end()) {
            read(index, size, batch);
            lastWindow = new Window(index, index + batch.size(), decoder.of(batch));
        }
        return lastWindow;
    }
}
