package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the sums that share one pass over a batch, and keeps their {@link SumLoops} while later batches have the same
 * sums. Confined to the task's thread.
 */
final class LateSums {

    private final List<SumLoops.Sum> sums = new ArrayList<>();
    private final List<Object> states = new ArrayList<>();
    private DoubleStates doubles = new DoubleStates();
    private long @Nullable [] counts;

    private List<SumLoops.Sum> lastSums = List.of();
    private @Nullable SumLoops loops;

    /** Includes a sum in the next pass. Its state is in the {@link DoubleStates} that all sums of doubles share, or a {@link GroupedDecimals}. */
    void include(SumLoops.Sum sum, Object state) {
        sums.add(sum);
        states.add(state);
        doubles = state instanceof DoubleStates shared ? shared : doubles;
    }

    /** Includes the row counts of the groups in the next pass. Returns false if that already has some. */
    boolean includeCounts(long[] more) {
        if (counts != null) {
            return false;
        }
        counts = more;
        return true;
    }

    /** Adds a batch to what was included, which it then forgets. */
    void addAll(int[] groups, RowValues rows) throws Exception {
        try {
            if (!sums.isEmpty()) {
                doubles.prefetch(groups, rows.size(), 0);
                loops().addAll(groups, rows, counts, doubles.values, states.toArray());
            } else if (counts != null) {
                GroupedLongs.count(counts, groups, rows.size());
            }
        } finally {
            sums.clear();
            states.clear();
            counts = null;
        }
    }

    private SumLoops loops() {
        if (loops == null || !sums.equals(lastSums)) {
            lastSums = List.copyOf(sums);
            loops = SumLoops.of(lastSums, doubles.width());
        }
        return loops;
    }
}
