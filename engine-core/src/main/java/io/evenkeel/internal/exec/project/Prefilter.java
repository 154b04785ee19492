package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates a leading filter on the vectors of a batch, without creating row objects. If the marker is exact, a selection by its marks
 * replaces the filter. Otherwise the filter is called for the rows that may pass. Confined to the task's thread.
 */
final class Prefilter {

    /**
     * The number of batches to skip after one that the marker rejected, or in which it saved less than half of the
     * calls.
     */
    private static final int PAUSE_BATCHES = 32;

    /** The cheapest comes first, and the next one takes over for good if it rejects a batch. */
    private final Deque<Marker> markers;

    private final Vector marks = new Vector();

    /** The column with the exact marks of earlier filters, or -1 if there are none. */
    private final int earlier;

    /** The pending steps of batches with exact marks, and of all others. */
    private final List<RowWork.Step> selected;

    private final List<RowWork.Step> called;
    private int pause;

    /** Finds rows for which the filter would return false and have no other effect. */
    interface Marker {

        /** Stores 0 for such rows and 1 for all others. Returns false if it cannot examine these vectors. */
        boolean mark(Vector[] columns, int count, long[] into);

        /** Returns whether the filter would return true, and have no other effect, for every row that has got a 1 so far. */
        boolean isExact();
    }

    private Prefilter(List<Marker> markers, ColumnRows rows, SerializablePredicate<Object> filter) {
        int column = rows.columns().length;
        this.markers = new ArrayDeque<>(markers);
        this.earlier = earlierMarks(rows);
        this.called = new PendingSteps(
                List.of(new RowWork.Step(null, filter).on(rows.records()).markedBy(column)));
        this.selected = new PendingSteps(List.of(RowWork.Step.selecting(column, rows.records())));
    }

    /** Returns the prefilter for rows like these; empty unless they have no step but a selection, and a marker applies. */
    static Optional<Prefilter> of(ColumnRows rows, SerializablePredicate<Object> filter) {
        RowForm form = rows.records().form();
        if (rows.steps().size() > 1
                || !rows.steps().stream().allMatch(RowWork.Step::isSelection)
                || !rows.reads().rules().eliminatesCalls()
                || form.isNullable()) {
            return Optional.empty();
        }

        VectorizedFilter vectorized = new VectorizedFilter(LambdaAnalyzer.decision(filter, form));
        if (vectorized.isPreferred()) {
            return Optional.of(new Prefilter(List.of(vectorized), rows, filter));
        }
        List<Marker> markers = new ArrayList<>();
        if (rows.steps().isEmpty()) { // a filter must not be called for a row that an earlier one has rejected
            MemoizedFilter.of(rows, filter).ifPresent(markers::add);
        }
        ComputedFilter.of(rows, filter, earlierMarks(rows)).ifPresent(markers::add);
        if (vectorized.isUseful()) {
            markers.add(vectorized);
        }
        return markers.isEmpty() ? Optional.empty() : Optional.of(new Prefilter(markers, rows, filter));
    }

    private static int earlierMarks(ColumnRows rows) {
        return rows.steps().isEmpty() ? -1 : rows.steps().get(0).mark();
    }

    /** Returns the rows with the filter as a pending step, and a further column that is 0 where a row cannot pass. */
    ColumnRows apply(ColumnRows rows) {
        boolean isMarked = mark(rows.columns(), rows.end());
        if (!isMarked) {
            marks.fill(1);
        }
        if (earlier >= 0) {
            intersect(rows.columns()[earlier].words(rows.end()), rows.end());
        }
        Vector[] all = Arrays.copyOf(rows.columns(), rows.columns().length + 1);
        all[all.length - 1] = marks;
        return rows.with(all, isMarked && markers.element().isExact() ? selected : called, rows.records());
    }

    private void intersect(long[] others, int count) {
        marks.words(count); // expands a constant
        long[] own = marks.open(count);
        for (int row = 0; row < count; row++) {
            own[row] &= others[row];
        }
    }

    private boolean mark(Vector[] columns, int count) {
        if (pause > 0) {
            pause--;
            return false;
        }
        boolean isMarked = markers.element().mark(columns, count, marks.open(count));
        if (!isMarked && markers.size() > 1) {
            markers.remove();
            return mark(columns, count);
        }
        if (!isMarked || (!markers.element().isExact() && sum(marks.words(count), count) > count / 2)) {
            pause = PAUSE_BATCHES;
        }
        return isMarked;
    }

    private static long sum(long[] marks, int count) {
        long sum = 0;
        for (int row = 0; row < count; row++) {
            sum += marks[row];
        }
        return sum;
    }
}
