package io.evenkeel.internal.task;

import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.task.Step.Place;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The program that every task of a stage runs. Serialised once per stage and opened separately by each task. Immutable.
 *
 * @param steps the stage's plan nodes, each once and after its inputs; the last one produces the stage's rows.     A
 *     list rather than a tree, because plans can be very deep
 */
public record StageProgram(List<Step> steps, StageOutput output) implements Serializable {

    /** The stack space needed to pass a row on; generous, as stack memory is only committed when used. */
    private static final int BYTES_OF_CALL = 512;

    /** The number of such calls allowed for a user's iterator or a merge. */
    private static final int CALLS_OF_USER_CODE = 8;

    /** Half of a thread's default stack. */
    private static final long ANY_STACK_BYTES = 512 << 10;

    private static final long MOST_STACK_BYTES = 1 << 30;

    /** Copies the steps. */
    public StageProgram {
        steps = List.copyOf(steps);
    }

    /** Returns the place that produces a partition of the stage. */
    Place root(int partition) {
        return new Place(steps.size() - 1, partition);
    }

    /** Returns every place that is read for a partition of the stage, once each and the root first. */
    public List<Place> reads(int partition) {
        List<Place> found = new ArrayList<>();
        Set<Place> seen = new HashSet<>();
        Deque<Place> open = new ArrayDeque<>();
        open.push(root(partition));
        boolean mayMeet = false;
        while (!open.isEmpty()) {
            Place place = open.pop();
            if (mayMeet && !seen.add(place)) {
                continue;
            }
            found.add(place);
            List<Place> reads = steps.get(place.step()).reads(place.partition());
            mayMeet |= reads.size() > 1;
            for (int i = reads.size() - 1; i >= 0; i--) {
                open.push(reads.get(i));
            }
        }
        return found;
    }

    /**
     * Returns the partitions that a concatenated partition consists of. Nested concatenations are flattened, so that
     * repeated coalescing is read like a single one.
     */
    List<Place> concatenated(Place whole) {
        List<Place> parts = new ArrayList<>();
        Deque<Place> open = new ArrayDeque<>();
        open.push(whole);
        while (!open.isEmpty()) {
            Place place = open.pop();
            Step step = steps.get(place.step());
            boolean isCoalesced =
                    step instanceof Step.MergeStep merge && merge.operator() instanceof MergeOperator.Coalesce;
            if (isCoalesced || step instanceof Step.UnionStep) {
                List<Place> reads = step.reads(place.partition());
                for (int i = reads.size() - 1; i >= 0; i--) {
                    open.push(reads.get(i));
                }
            } else {
                parts.add(place);
            }
        }
        return parts;
    }

    /** Returns the source partitions that are read for a partition of the stage. */
    List<Place> sources(int partition) {
        List<Place> sources = new ArrayList<>();
        for (Place place : reads(partition)) {
            if (steps.get(place.step()) instanceof Step.SourceStep) {
                sources.add(place);
            }
        }
        return sources;
    }

    /**
     * Returns the splits needed to read one partition: the split of a single source, or a list with one element for
     * each of {@link #sources} if several partitions are merged; null if only shuffles are read.
     */
    public @Nullable Serializable split(int partition) {
        ArrayList<Serializable> splits = new ArrayList<>();
        for (Place place : sources(partition)) {
            Step.SourceStep source = (Step.SourceStep) steps.get(place.step());
            splits.add(source.source().split(place.partition()));
        }
        return splits.isEmpty() ? null : splits.size() == 1 ? splits.get(0) : splits;
    }

    /**
     * Returns the stack size that reading a partition may need, or 0 if any thread's stack suffices. Operators that
     * read a partition through an iterator nest their calls, as do cached and merged rows.
     */
    public long stackBytes() {
        int[] calls = new int[steps.size()];
        int[] rowByRow = new int[steps.size()];
        for (int step = 0; step < calls.length; step++) {
            Step at = steps.get(step);
            for (int input : at.inputs()) {
                calls[step] = Math.max(calls[step], calls[input]);
            }
            if (at instanceof Step.PipeStep pipe && pipe.operator().isRowByRow()) {
                rowByRow[step] = rowByRow[pipe.input()] + 1;
                calls[step] += rowByRow[step] <= PipedRows.MOST_CALLS ? 1 : 0;
            } else if (!(at instanceof Step.UnionStep)) {
                calls[step] += CALLS_OF_USER_CODE;
            }
        }
        long bytes = (long) calls[calls.length - 1] * BYTES_OF_CALL;
        return bytes <= ANY_STACK_BYTES ? 0 : Math.min(MOST_STACK_BYTES, bytes + 2 * ANY_STACK_BYTES);
    }

    /**
     * Returns this program without the steps that only other partitions need.
     *
     * @param to the end of the partition range, exclusive
     */
    public StageProgram part(int from, int to) {
        BitSet kept = new BitSet(steps.size());
        for (int partition = from; partition < to; partition++) {
            reads(partition).forEach(place -> kept.set(place.step()));
        }
        int[] places = new int[steps.size()];
        List<Step> left = new ArrayList<>();
        for (int step = kept.nextSetBit(0); step >= 0; step = kept.nextSetBit(step + 1)) {
            places[step] = left.size();
            left.add(steps.get(step).moved(old -> places[old], kept));
        }
        return new StageProgram(left, output);
    }
}
