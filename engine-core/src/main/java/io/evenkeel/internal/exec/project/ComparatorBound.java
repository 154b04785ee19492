package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the keys that a user's comparator does not place before the bound of a top-n. With the bound as a constant,
 * the comparator is a filter whose {@link Decision} can be evaluated on vectors. An earlier bound rejects fewer keys
 * but no others, so the analysis is repeated only after ever more keys have passed. Confined to the task's thread.
 */
public final class ComparatorBound implements DynamicFilter.Bound {
    private static final int FIRST_ANALYSIS_ROWS = 1 << 14;

    private final Comparator<Object> order;
    private final Supplier<@Nullable Object> bound;
    private final Vector marks = new Vector();

    /** A scan and its sink may have the keys in different columns. */
    private final Map<RowForm, Optional<VectorizedFilter>> filters = new HashMap<>();

    /** The bound of those filters; null before the first. */
    private @Nullable Object analysed;

    private long passed;
    private long nextAnalysis = FIRST_ANALYSIS_ROWS;

    private record Before(Comparator<Object> order, Object bound) implements SerializablePredicate<Object> {
        @Override
        public boolean test(Object key) {
            return order.compare(key, bound) < 0;
        }
    }

    /** @param bound returns the last key of the top n; null if there is none */
    @SuppressWarnings("unchecked") // keys have the user's declared type
    public ComparatorBound(Comparator<?> order, Supplier<@Nullable Object> bound) {
        this.order = (Comparator<Object>) order;
        this.bound = bound;
    }

    @Override
    public int narrow(ColumnRows rows, RowProjection keys, int[] positions, int count) {
        if (passed >= nextAnalysis) {
            nextAnalysis = 2 * passed;
            analysed = bound.get();
            filters.clear();
        }
        RowForm form = keys.copiedForm();
        Object limit = analysed;
        int kept = count;
        if (form != null && limit != null) {
            Optional<VectorizedFilter> filter = filters.computeIfAbsent(form, unknown -> analyse(limit, form));
            long[] passes = marks.open(rows.end());
            if (filter.isPresent() && filter.get().mark(rows.columns(), rows.end(), passes)) {
                kept = Positions.retainMarked(passes, positions, count);
            }
        }
        passed += kept;
        return kept;
    }

    /** Returns the filter for the keys before a limit; empty if it is not worth evaluating on vectors. */
    private Optional<VectorizedFilter> analyse(Object limit, RowForm form) {
        Decision decision = LambdaAnalyzer.uncachedDecision(new Before(order, limit), form);
        return Optional.of(new VectorizedFilter(decision)).filter(VectorizedFilter::isUseful);
    }
}
