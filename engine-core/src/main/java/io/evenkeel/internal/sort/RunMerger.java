package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges sorted runs of pairs with a loser tree: each inner node stores the run that lost there, so that the next row costs one
 * comparison per level. Of equal keys, that of the earlier run comes first.
 *
 * <p>The tree only decides the order. The rows that an output batch takes from one input batch are a contiguous <em>segment</em>, so
 * they are copied segment by segment and then permuted. Confined to the task's thread.
 */
final class RunMerger implements BatchSource {

    /** An output batch ends early when it has copied this much. */
    private static final int MAX_STAGED_BYTES = 1 << 18;

    private final Run[] runs;
    private final boolean withKeys;

    /** The prefix of each run's current row; all ones for a run that has ended. */
    private final long[] heads;

    /** The winner at index 0, and the loser of each inner node from index 1 on. */
    private final int[] tree;

    private final Batch slice;
    private final Batch staged;
    private final Batch output;
    private final int[] ascending = new int[Batch.MAX_ROWS];

    /** For each output row, its segment and its offset in that. */
    private final int[] segments = new int[Batch.MAX_ROWS];

    private final int[] offsets = new int[Batch.MAX_ROWS];

    /** The position of each segment in {@link #staged}. */
    private final int[] segmentStarts;

    /** @param withKeys whether the output consists of pairs, or only of their values */
    RunMerger(List<BatchSource> sources, RowType pairType, SortOrder order, boolean withKeys) throws IOException {
        RowType outputType = withKeys ? pairType : pairType.parts().get(1);
        this.withKeys = withKeys;
        this.runs = new Run[sources.size()];
        this.heads = new long[runs.length];
        this.tree = new int[runs.length];
        this.slice = new Batch(outputType);
        this.staged = new Batch(outputType);
        this.output = new Batch(outputType);
        this.segmentStarts = new int[runs.length + Batch.MAX_ROWS];
        Arrays.setAll(ascending, i -> i);
        Arrays.fill(tree, -1);
        for (int i = 0; i < runs.length; i++) {
            runs[i] = new Run(sources.get(i), order.isExact() ? null : new SortKeys(order));
            runs[i].load();
            replay(i);
        }
    }

    private static final class Run {

        final BatchSource source;

        /** The keys of the current batch; null if prefixes are exact. */
        final @Nullable SortKeys keys;

        /** Null when the run has ended. */
        @Nullable
        Batch batch;

        long[] prefixes = {};
        int size;
        int position;

        /** The number of the current segment, and its first row. */
        int segment;

        int from;

        Run(BatchSource source, @Nullable SortKeys keys) {
            this.source = source;
            this.keys = keys;
        }

        void load() throws IOException {
            Batch pairs = source.next();
            batch = pairs;
            size = pairs == null ? 0 : pairs.size();
            position = 0;
            from = 0;
            if (pairs == null) {
                return;
            }
            prefixes = prefixes.length < size ? new long[size] : prefixes;
            Batch column = pairs.keys();
            if (keys == null) {
                long[] longs = column.column(0).words(size);
                for (int row = 0; row < size; row++) {
                    prefixes[row] = longs[row] ^ Long.MIN_VALUE;
                }
            } else {
                keys.clear();
                for (int row = 0; row < size; row++) {
                    prefixes[row] = keys.prefix(keys.add(column, row));
                }
            }
        }
    }

    @Override
    public @Nullable Batch next() throws IOException {
        int count = merge();
        if (count == 0) {
            return null;
        }
        for (Run run : runs) {
            stage(run);
        }
        for (int row = 0; row < count; row++) {
            offsets[row] += segmentStarts[segments[row]];
        }
        output.pick(staged, offsets, 0, count);
        return output;
    }

    /** Decides the rows of the next batch, and returns their number. */
    private int merge() throws IOException {
        staged.size(0);
        int nextSegment = 0;
        for (Run run : runs) {
            run.segment = nextSegment++;
        }
        int count = 0;
        int maxRows = Batch.maxRows(output.columns());
        for (boolean isFull = false; !isFull && count < maxRows && runs[tree[0]].size > 0; count++) {
            Run run = runs[tree[0]];
            segments[count] = run.segment;
            offsets[count] = run.position - run.from;
            if (++run.position == run.size) {
                stage(run);
                run.segment = nextSegment++;
                run.load();
                isFull = staged.bytes() >= MAX_STAGED_BYTES;
            }
            replay(tree[0]);
        }
        return count;
    }

    /** Copies the current segment of a run. */
    private void stage(Run run) {
        Batch pairs = run.batch;
        if (pairs != null && run.from < run.position) {
            segmentStarts[run.segment] = staged.size();
            slice.pick(withKeys ? pairs : pairs.values(), ascending, run.from, run.position);
            staged.append(slice);
            run.from = run.position;
        }
    }

    /** Lets the current row of a run play its way up the tree. While the tree is being built, it stops at the first free node. */
    private void replay(int index) {
        Run run = runs[index];
        heads[index] = run.size == 0 ? -1 : run.prefixes[run.position];
        int winner = index;
        for (int node = (index + runs.length) >>> 1; node > 0; node >>>= 1) {
            int other = tree[node];
            if (other < 0) {
                tree[node] = winner;
                return;
            }
            if (heads[other] == heads[winner]
                    ? winsTie(other, winner)
                    : Long.compareUnsigned(heads[other], heads[winner]) < 0) {
                tree[node] = winner;
                winner = other;
            }
        }
        tree[0] = winner;
    }

    private boolean winsTie(int left, int right) {
        Run a = runs[left];
        Run b = runs[right];
        if (a.size == 0 || b.size == 0) {
            return a.size > 0;
        }
        int order = a.keys == null || b.keys == null ? 0 : a.keys.compare(a.position, b.keys, b.position);
        return order == 0 ? left < right : order < 0;
    }
}
