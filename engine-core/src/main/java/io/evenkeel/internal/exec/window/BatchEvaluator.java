package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.group.GroupBatch;
import io.evenkeel.internal.exec.group.GroupSorter;
import io.evenkeel.internal.exec.project.FieldEvaluator;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.exec.window.WindowCall.Ranking;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchPicker;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes one window function for a batch of whole partitions. Ranks, sessions, offsets and frames are computed on the vectors, and other
 * functions by their {@link Evaluator}. Confined to the task's thread.
 */
final class BatchEvaluator {
    private final WindowCall call;
    private final RowOrder order;
    private final @Nullable FieldEvaluator shifted;
    private final @Nullable BatchFrames frames;
    private final int[] sources = new int[Batch.MAX_ROWS];
    private final BatchPicker picker = new BatchPicker();
    private final Batch ranks = new Batch(RowType.LONG);
    private final ResultColumn results;
    private final PartsRead read;

    /** The sort keys, if the evaluators read them. */
    private final @Nullable Object[] keys = new Object[Batch.MAX_ROWS];

    private final RowDecoder rowDecoder;
    private @Nullable RowDecoder keyDecoder;

    BatchEvaluator(WindowCall call, RowOrder order, RowType rows, CodecRegistry codecs) {
        this.call = call;
        this.order = order;
        this.shifted = call instanceof WindowCall.Shift shift && shift.fallback() == null
                ? new FieldEvaluator(rows, shift.field(), codecs)
                : null;
        this.frames = call instanceof WindowCall.Aggregation aggregation
                ? new BatchFrames(aggregation, order, rows, codecs)
                : null;
        this.results = new ResultColumn(codecs);
        this.read = call.partsRead();
        this.rowDecoder = new RowDecoder(rows);
    }

    /**
     * Returns the results, valid until the next call. Returns null if they must be computed row by row, which also reports a failure.
     *
     * @param starts as in a {@link GroupBatch}
     * @param sorter has returned the rows; null if they have no order
     */
    @Nullable
    Batch evaluate(Batch rows, int[] starts, @Nullable GroupSorter sorter) {
        if (shifted != null && call instanceof WindowCall.Shift shift) {
            Batch values = shifted.tryEvaluate(rows);
            return values == null ? null : shift(values, starts, shift.offset());
        } else if (call instanceof WindowCall.SessionStart session) {
            return sessions(Objects.requireNonNull(sorter).sortKeys(), starts, session.gap());
        } else if (call instanceof Ranking ranking && ranking != Ranking.PERCENT_RANK && ranking != Ranking.CUME_DIST) {
            return rank(ranking, starts, Objects.requireNonNull(sorter));
        }
        try {
            return byEvaluators(rows, starts, sorter);
        } catch (Exception e) {
            return null;
        }
    }

    private Batch shift(Batch values, int[] starts, long offset) {
        for (int group = 1; group < starts.length; group++) {
            for (int row = starts[group - 1]; row < starts[group]; row++) {
                long other = row + offset;
                sources[row] = other >= starts[group - 1] && other < starts[group] ? (int) other : -1;
            }
        }
        return picker.pickOrNull(values, sources, values.size());
    }

    private @Nullable Batch sessions(Batch times, int[] starts, Duration gap) {
        if (times.rowType().kind() != RowType.Kind.LOGICAL || times.rowType().type() != Instant.class) {
            return null;
        }
        long[] seconds = times.column(0).words(times.size());
        long[] nanos = times.column(1).words(times.size());
        for (int group = 1; group < starts.length; group++) {
            int first = starts[group - 1];
            sources[first] = first;
            for (int row = first + 1; row < starts[group]; row++) {
                first = Runs.isWithin(gap, seconds[row] - seconds[row - 1], nanos[row] - nanos[row - 1]) ? first : row;
                sources[row] = first;
            }
        }
        return picker.pick(times, sources, times.size());
    }

    private Batch rank(Ranking ranking, int[] starts, GroupSorter sorter) {
        ranks.size(starts[starts.length - 1]);
        long[] into = ranks.column(0).open(ranks.size());
        for (int group = 1; group < starts.length; group++) {
            int first = starts[group - 1];
            long rank = 0;
            for (int row = first; row < starts[group]; row++) {
                if (ranking == Ranking.ROW_NUMBER || row == first || !sorter.tiesWithPrevious(row)) {
                    rank = ranking == Ranking.DENSE_RANK ? rank + 1 : row - first + 1L;
                }
                into[row] = rank;
            }
        }
        return ranks;
    }

    private @Nullable Batch byEvaluators(Batch rows, int[] starts, @Nullable GroupSorter sorter) throws Exception {
        results.clear();
        BatchFrames found = frames != null && frames.find(starts, sorter) ? frames : null;
        Evaluator ofBatch = found == null ? null : found.ofBatch(rows);
        if (ofBatch != null) {
            return addResults(ofBatch, 0, rows.size()) ? results.build() : null;
        }
        if (found == null && sorter != null && call.readsSortKeys()) {
            decodeKeys(sorter.sortKeys());
        }
        IntFunction<@Nullable Object> decoded = rowDecoder.ofParts(rows, read);
        for (int group = 1; group < starts.length; group++) {
            int first = starts[group - 1];
            WindowPartition partition =
                    new WindowPartition(order, new SortedRows.InBatch(decoded, keys, first, starts[group]));
            Evaluator evaluator =
                    found == null ? Evaluator.of(call, 0, partition, true) : found.ofPartition(partition, first);
            if (!addResults(evaluator, first, starts[group])) {
                return null;
            }
        }
        return results.build();
    }

    private void decodeKeys(Batch sortKeys) {
        if (keyDecoder == null || !keyDecoder.rowType().equals(sortKeys.rowType())) {
            keyDecoder = new RowDecoder(sortKeys.rowType());
        }
        IntFunction<@Nullable Object> decoded = keyDecoder.ofUnchanging(sortKeys);
        for (int row = 0; row < sortKeys.size(); row++) {
            keys[row] = decoded.apply(row);
        }
    }

    private boolean addResults(Evaluator evaluator, int first, int end) throws Exception {
        for (int position = 0; position < end - first; position++) {
            Object result = evaluator.next(position, keys[first + position]);
            if (!results.accepts(result)) {
                return false;
            }
            results.add(result);
        }
        return true;
    }
}
