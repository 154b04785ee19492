package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Drops the rows for which the function of a {@code flatMap} is proven to do nothing but return an empty list, as a
 * validation does for most rows. Its tests run on vectors, and the function is called for the other rows, whatever it does
 * for those. It stops trying once it drops too few. Confined to the task's thread.
 */
public final class EmptyResultFilter extends ForwardingSink {
    /** It goes on while it has dropped half of the rows, apart from so many. */
    private static final int FREE_ROWS = 1 << 10;

    private final SerializableFunction<?, ?> function;
    private final SelectionColumn marks = new SelectionColumn();

    /** The dropped rows less the others, plus the free ones; negative once it has stopped. */
    private long balance = FREE_ROWS;

    private @Nullable ColumnRows planned;
    private @Nullable Plan plan;

    /** @param needsCall computes one column, which is 0 for the rows to drop */
    @SuppressWarnings("ArrayRecordComponent") // a buffer
    private record Plan(RowFilter steps, VectorizedFunction needsCall, List<RowWork.Step> selection, int[] positions) {}

    /** @param calling calls the function for each row, and passes its results on */
    public EmptyResultFilter(SerializableFunction<?, ?> function, ColumnSink calling) {
        super(calling);
        this.function = function;
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (balance >= 0 && !rows.isLike(planned)) {
            planned = rows;
            plan = rows.isMapped() || !rows.reads().rules().eliminatesCalls()
                    ? null
                    : RowFilter.of(rows).map(steps -> plan(rows, steps)).orElse(null);
        }
        Plan current = plan;
        if (balance < 0 || current == null || rows.size() > Batch.MAX_ROWS || !mark(rows, current)) {
            return calling.acceptAll(rows);
        }
        return calling.acceptAll(rows.with(marks.after(rows.columns()), current.selection(), rows.records()));
    }

    private Plan plan(ColumnRows rows, RowFilter steps) {
        RowForm form = rows.records().form();
        VectorizedFunction needsCall = new VectorizedFunction(
                form,
                answers -> LambdaAnalyzer.traceEmptyResult(function, form, answers),
                new RowForm.Column(0, int.class),
                0);
        Vector[] always = Vector.array(1);
        always[0].fill(1);
        needsCall.fallBackTo((columns, size, positions, count) -> always);
        return new Plan(
                steps,
                needsCall,
                new PendingSteps(List.of(RowWork.Step.selecting(rows.columns().length, rows.records()))),
                new int[Batch.MAX_ROWS]);
    }

    /** Marks the rows that pass the pending steps and need a call. Returns false if that fails. */
    private boolean mark(ColumnRows rows, Plan current) {
        int[] positions = current.positions();
        int count;
        try {
            count = current.steps().find(rows, 0, rows.size(), positions);
        } catch (FailedRowException e) {
            return false; // the step fails again at its row
        }
        Vector[] needsCall = current.needsCall().compute(rows.columns(), rows.end(), positions, count);
        if (needsCall == null) {
            balance = -1;
            return false;
        }
        marks.select(rows, positions, count, needsCall[0]);
        long[] needed = needsCall[0].words(rows.end());
        for (int row = 0; row < count; row++) {
            balance += 1 - 2 * needed[positions[row]];
        }
        return true;
    }
}
