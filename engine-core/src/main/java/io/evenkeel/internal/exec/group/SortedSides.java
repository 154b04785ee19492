package io.evenkeel.internal.exec.group;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The pairs of all inputs, each input sorted by a <em>label</em>: a signed long that is equal for equal keys. Pairs are added, and after
 * {@link #finish} they are consumed in the order of their labels. Confined to the task's thread.
 */
final class SortedSides implements Closeable {

    private final Side[] sides;
    private final Batch labels = new Batch(RowType.LONG);
    private int[] positions = {};

    private static final class Side {

        final Sorter sorter;
        final Batch slice;
        BatchSource sorted = () -> null;

        /** The current batch of labels and pairs; null at the end. */
        @Nullable
        Batch batch;

        long[] labels = {};
        int position;
        int size;

        Side(SpillContext context, RowType pairType) {
            this.sorter = new Sorter(context, SortOrder.natural(RowType.LONG, false), pairType);
            this.slice = new Batch(pairType);
        }

        /** Returns whether a row is left, loading the next batch if the current one is used up. */
        boolean hasRow() throws IOException {
            if (position == size) {
                Batch next = sorted.next();
                batch = next;
                position = 0;
                size = next == null ? 0 : next.size();
                labels = next == null ? labels : next.column(0).words(size);
            }
            return position < size;
        }
    }

    SortedSides(SpillContext context, GroupSchema schema) {
        this.sides = new Side[schema.sides()];
        Arrays.setAll(sides, side -> new Side(context, schema.pairType(side)));
    }

    /** Adds the pairs at the first {@code count} of some ascending positions. The labels are those of all rows of the batch. */
    void add(int side, Batch pairs, long[] labelsOfRows, int[] rows, int count) throws IOException {
        if (count == 0) {
            return;
        }
        long[] picked = labels.column(0).open(count);
        for (int i = 0; i < count; i++) {
            picked[i] = labelsOfRows[rows[i]];
        }
        labels.size(count);
        Batch slice = sides[side].slice;
        if (count < pairs.size()) {
            slice.pick(pairs, rows, 0, count);
        }
        sides[side].sorter.add(labels, count < pairs.size() ? slice : pairs);
    }

    void finish() throws IOException {
        for (Side side : sides) {
            side.sorted = side.sorter.sorted();
        }
    }

    /** Returns whether any pair is left. It must have returned true before the next two methods are called. */
    boolean hasNext() throws IOException {
        boolean hasRow = false;
        for (Side side : sides) {
            hasRow |= side.hasRow();
        }
        return hasRow;
    }

    /** Returns the smallest label that is left. */
    long firstLabel() {
        long first = Long.MAX_VALUE;
        for (Side side : sides) {
            first = side.size == 0 ? first : Math.min(first, side.labels[side.position]);
        }
        return first;
    }

    /** Returns the smallest label whose pairs may continue after the current batches. */
    long firstOpenLabel() {
        long open = Long.MAX_VALUE;
        for (Side side : sides) {
            open = side.size == 0 ? open : Math.min(open, side.labels[side.size - 1]);
        }
        return open;
    }

    /** Consumes the next pairs of an input, up to and including a label. Returns null if there are none. */
    @Nullable
    Batch next(int index, long lastLabel) throws IOException {
        Side side = sides[index];
        if (!side.hasRow()) {
            return null;
        }
        positions = positions.length < side.size ? new int[side.size] : positions;
        int count = 0;
        while (side.position < side.size && side.labels[side.position] <= lastLabel) {
            positions[count++] = side.position++;
        }
        if (count == 0) {
            return null;
        }
        side.slice.pick(Objects.requireNonNull(side.batch).values(), positions, 0, count);
        return side.slice;
    }

    @Override
    public void close() throws IOException {
        Cleanup.closeAll(Arrays.stream(sides).map(side -> side.sorter).toList());
    }
}
