package io.evenkeel.internal.exec.group;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.FieldEvaluator;
import io.evenkeel.internal.sort.SegmentSort;
import io.evenkeel.internal.sort.TieBreaker;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchPicker;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sorts the values of each group of a {@link GroupBatch} by a pure function. Confined to the task's thread. */
public final class GroupSorter {
    private final FieldEvaluator field;
    private final SegmentSort segments;
    private final int[] positions = new int[Batch.MAX_ROWS];
    private final TieBreaker ties = new TieBreaker();
    private final Batch sorted;
    private final BatchPicker sortedKeys = new BatchPicker();
    private @Nullable Batch keys;

    public GroupSorter(
            RowType values, SerializableFunction<Object, Object> field, KeyOrder order, CodecRegistry codecs) {
        this.field = new FieldEvaluator(values, field, codecs);
        this.segments = new SegmentSort(order);
        this.sorted = new Batch(values);
    }

    /**
     * Returns the values in their order, valid until the next call. Returns null if they must be sorted as objects.
     *
     * @param tieWords returns the words that order values with equal keys; null if these keep their order
     */
    public @Nullable Batch sort(GroupBatch groups, @Nullable Function<Batch, long[]> tieWords) {
        Batch unsorted = field.tryEvaluate(groups.values());
        keys = unsorted;
        if (unsorted == null || !segments.sort(unsorted, groups.starts(), positions)) {
            return null;
        }
        if (tieWords != null) {
            ties.apply(positions, groups.starts(), segments::equalsPrevious, () -> tieWords.apply(groups.values()));
        }
        sorted.pick(groups.values(), positions, 0, unsorted.size());
        return sorted;
    }

    /** Returns the sort keys of the last result. */
    public Batch sortKeys() {
        return sortedKeys.pick(Objects.requireNonNull(keys), positions, sorted.size());
    }

    /** Returns whether a row of the last result has the same sort key as the one before it. */
    public boolean tiesWithPrevious(int row) {
        return segments.equalsPrevious(row);
    }
}
