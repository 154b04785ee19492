package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.ValueCopier;
import org.jspecify.annotations.Nullable;

/** Computes one window function for the consecutive rows of a partition. Confined to the task's thread. */
@FunctionalInterface
interface Evaluator {
    /** Returns the result for the next row, which has this position and sort key. */
    @Nullable
    Object next(long position, @Nullable Object key) throws Exception;

    /**
     * Returns the evaluator of a call.
     *
     * @param number the index of the call in its {@link WindowSpec}
     * @param areRowsImmutable whether results may share objects with the rows
     */
    static Evaluator of(WindowCall call, int number, WindowPartition partition, boolean areRowsImmutable)
            throws Exception {
        if (call instanceof WindowCall.Ranking ranking) {
            return ranking(ranking, number, partition);
        } else if (call instanceof WindowCall.Ntile ntile) {
            return ntile(ntile.buckets(), partition.count());
        } else if (call instanceof WindowCall.Shift shift) {
            return shift(shift, partition, areRowsImmutable);
        } else if (call instanceof WindowCall.SessionStart session) {
            Runs sessions = new Runs(partition, number, session.gap());
            return (position, key) -> {
                sessions.accept(position, key);
                return sessions.startKey();
            };
        }
        WindowCall.Aggregation aggregation = (WindowCall.Aggregation) call;
        FrameEdge start = new FrameEdge(partition, aggregation.start(), false);
        FrameEdge end = new FrameEdge(partition, aggregation.end(), true);
        return ofFrames(aggregation, number, partition, start::of, end::of);
    }

    /** Returns one end of the frame of each row, as {@link FrameEdge#of} does. */
    @FunctionalInterface
    interface Edge {
        long of(long position, @Nullable Object key) throws Exception;
    }

    /** Returns the evaluator of an aggregation over the given frames. */
    static Evaluator ofFrames(
            WindowCall.Aggregation aggregation, int number, WindowPartition partition, Edge start, Edge end)
            throws Exception {
        if (aggregation.stateKind().isRemovable() && !aggregation.isOfWholePartition()) {
            FrameValues values = FrameValues.of(partition, aggregation);
            return (position, key) -> values.result(start.of(position, key), end.of(position, key));
        }
        FrameAggregate frame = new FrameAggregate(partition, aggregation, number);
        return (position, key) -> frame.of(start.of(position, key), end.of(position, key));
    }

    /** Returns the state that the evaluators of other segments need of this one, or null if they need none. */
    static @Nullable Object summarize(WindowCall call, WindowPartition segment) throws Exception {
        if (call instanceof WindowCall.Aggregation aggregation) {
            return aggregation.summarizes(segment.count())
                    ? new FrameAggregate(segment, aggregation, 0).summarize()
                    : null;
        } else if (call instanceof WindowCall.SessionStart session) {
            return new Runs(segment, 0, session.gap()).summarize(segment);
        }
        return call instanceof WindowCall.Ranking ranking && followsRuns(ranking)
                ? new Runs(segment, 0, null).summarize(segment)
                : null;
    }

    private static boolean followsRuns(WindowCall.Ranking ranking) {
        return ranking != WindowCall.Ranking.ROW_NUMBER && ranking != WindowCall.Ranking.CUME_DIST;
    }

    private static Evaluator ranking(WindowCall.Ranking ranking, int number, WindowPartition partition)
            throws Exception {
        long count = partition.count();
        if (ranking == WindowCall.Ranking.ROW_NUMBER) {
            return (position, key) -> position + 1;
        } else if (ranking == WindowCall.Ranking.CUME_DIST) {
            FrameEdge afterPeers = new FrameEdge(partition, new FrameBound.Peers(), true);
            return (position, key) -> (double) afterPeers.of(position, key) / count;
        }
        Runs peers = new Runs(partition, number, null);
        return (position, key) -> {
            peers.accept(position, key);
            if (ranking == WindowCall.Ranking.PERCENT_RANK) {
                return count == 1 ? 0.0 : (double) peers.start() / (count - 1);
            }
            return ranking == WindowCall.Ranking.RANK ? peers.start() + 1 : peers.count();
        };
    }

    /** If the rows do not divide evenly, the first buckets have one row more. */
    private static Evaluator ntile(int buckets, long count) {
        long size = count / buckets;
        long larger = count % buckets;
        long inLarger = larger * (size + 1);
        return (position, key) ->
                1 + (position < inLarger ? position / (size + 1) : larger + (position - inLarger) / size);
    }

    @SuppressWarnings("NullAway") // rows may be null
    private static Evaluator shift(WindowCall.Shift shift, WindowPartition partition, boolean areRowsImmutable) {
        RowCursor rows = partition.cursor();
        return (position, key) -> {
            long other = position + shift.offset();
            if (other < 0 || other >= partition.count()) {
                return ValueCopier.copy(shift.fallback());
            }
            Object value = shift.field().apply(rows.row(other));
            return areRowsImmutable ? value : ValueCopier.copy(value);
        };
    }
}
