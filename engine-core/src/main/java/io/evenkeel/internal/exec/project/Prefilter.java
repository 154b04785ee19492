package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.Optional;

/**
 * Marks the rows of a batch that may pass a filter, without creating their objects. The filter is called only for these. Confined to
 * the task's thread.
 */
final class Prefilter {
    /** After a batch in which more than half of the rows may pass, so many are not examined. */
    private static final int PAUSE_BATCHES = 32;

    private final Marker marker;
    private final Vector candidates = new Vector();
    private int pause;

    /** Finds rows for which the filter would return false and have no other effect. */
    interface Marker {
        /** Stores 0 for such rows and 1 for all others. Returns false if it cannot examine these vectors. */
        boolean mark(Vector[] columns, int count, long[] into);
    }

    private Prefilter(Marker marker) {
        this.marker = marker;
    }

    /** Returns the prefilter for rows like these; empty unless the filter is their first step and a marker applies. */
    static Optional<Prefilter> of(ColumnRows rows, SerializablePredicate<Object> filter) {
        RowForm form = rows.records().form();
        if (!rows.steps().isEmpty() || !rows.reads().rules().eliminatesCalls() || form.isNullable()) {
            return Optional.empty();
        }
        return StringTests.of(form, filter)
                .or(() -> MemoizedFilter.of(rows, filter))
                .map(Prefilter::new);
    }

    /** Returns the columns of the rows, followed by one that is 0 where a row cannot pass. */
    Vector[] mark(ColumnRows rows) {
        int count = rows.end();
        if (pause > 0) {
            pause--;
            candidates.fill(1);
        } else if (marker.mark(rows.columns(), count, candidates.open(count))) {
            pause = sum(candidates.words(count), count) > count / 2 ? PAUSE_BATCHES : 0;
        } else {
            pause = PAUSE_BATCHES;
            candidates.fill(1);
        }
        Vector[] all = Arrays.copyOf(rows.columns(), rows.columns().length + 1);
        all[all.length - 1] = candidates;
        return all;
    }

    private static long sum(long[] marks, int count) {
        long sum = 0;
        for (int row = 0; row < count; row++) {
            sum += marks[row];
        }
        return sum;
    }
}
