package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Evaluates a filter as a function whose results are a column. Confined to the task's thread. */
final class ComputedFilter implements Prefilter.Marker {
    private record Outcome(SerializablePredicate<Object> filter) implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object row) throws Exception {
            return filter.test(row) ? 1 : 0;
        }
    }

    private final int earlier;

    private final int[] positions = new int[Batch.MAX_ROWS];
    private @Nullable ColumnFunction evaluator;

    private ComputedFilter(ColumnFunction evaluator, int earlier) {
        this.evaluator = evaluator;
        this.earlier = earlier;
    }

    /**
     * Returns the marker for rows like these that uses a {@link VectorizedFunction}; empty if the filter reads only
     * primitives, or may capture mutable state.
     *
     * @param earlier the column that is 0 where earlier filters have rejected a row, or -1
     */
    static Optional<Prefilter.Marker> of(ColumnRows rows, SerializablePredicate<Object> filter, int earlier) {
        RecordLoops records = rows.records();
        BitSet read = records.reads().components(filter);
        if (read == null || FunctionKey.of(filter).isEmpty() || !records.form().createsObjects(read)) {
            return Optional.empty();
        }
        return Optional.of(new ComputedFilter(evaluator(records.form(), filter), earlier));
    }

    /** Returns the function whose one column is 1 where a filter holds, and otherwise 0. It never calls the filter. */
    static ColumnFunction evaluator(RowForm form, SerializablePredicate<Object> filter) {
        return VectorizedFunction.of(form, new Outcome(filter), new RowForm.Column(0, int.class), 0);
    }

    @Override
    public boolean mark(Vector[] columns, int count, long[] into) {
        Vector[] outcome = evaluator == null || count > positions.length
                ? null
                : evaluator.compute(columns, count, positions, select(columns, count));
        if (outcome == null) {
            evaluator = null;
            return false;
        }
        System.arraycopy(outcome[0].words(count), 0, into, 0, count);
        return true;
    }

    private int select(Vector[] columns, int count) {
        if (earlier < 0) {
            Positions.ascend(0, count, positions);
            return count;
        }
        return Positions.ofMarked(columns[earlier].words(count), 0, count, positions);
    }

    @Override
    public boolean isExact() {
        return true;
    }
}
