package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.group.GroupSorter;
import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/** The frames of an aggregation for a batch of whole partitions. Confined to the task's thread. */
final class BatchFrames {

    private final WindowCall.Aggregation call;
    private final BatchFrameEdge start;
    private final BatchFrameEdge end;

    /** Null if the combiner has to add the values. One such batch suggests that later ones are like it. */
    private @Nullable PrefixSums sums;

    /** The edges of each row's frame in the last batch. */
    private int[] firsts = {};

    private int[] ends = {};

    BatchFrames(WindowCall.Aggregation call, RowOrder order, RowType rows, CodecRegistry codecs) {
        this.call = call;
        this.start = new BatchFrameEdge(call.start(), order, false);
        this.end = new BatchFrameEdge(call.end(), order, true);
        this.sums = PrefixSums.of(call, rows, codecs);
    }

    /** Finds the frames of a batch, to which the other methods then apply. Returns false if that takes the sort keys as objects. */
    boolean find(int[] starts, @Nullable GroupSorter sorter) {
        int[] from = start.find(starts, sorter);
        int[] to = end.find(starts, sorter);
        if (from == null || to == null) {
            return false;
        }
        firsts = from;
        ends = to;
        return true;
    }

    /** Returns an evaluator for the whole batch that reads no row objects; null if the aggregation needs them. */
    @Nullable
    Evaluator ofBatch(Batch rows) {
        PrefixSums totals = sums;
        if (totals == null || !totals.load(rows)) {
            sums = null;
            return null;
        }
        return (position, key) -> {
            int from = firsts[(int) position];
            int to = ends[(int) position];
            return from < to
                    ? call.finish().apply(totals.state(from, to))
                    : call.empty().get();
        };
    }

    /** Returns the evaluator of the partition that starts at a row of the batch. */
    Evaluator ofPartition(WindowPartition partition, int first) throws Exception {
        return Evaluator.ofFrames(
                call,
                0,
                partition,
                (position, key) -> (long) firsts[first + (int) position] - first,
                (position, key) -> (long) ends[first + (int) position] - first);
    }
}
