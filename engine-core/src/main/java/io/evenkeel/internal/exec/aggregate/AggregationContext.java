package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.exec.operator.FailureReport;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.util.function.Consumer;

/**
 * The services of a task that an aggregation uses.
 *
 * @param checkCancelled throws if the task has been cancelled
 * @param onFailedRow see {@link FailureReport#failedAt}
 */
public record AggregationContext(
        CodecRegistry codecs,
        ColumnRules rules,
        SpillContext spills,
        Runnable checkCancelled,
        Consumer<Object> onFailedRow) {

    /** Returns the services of a running task. */
    public static AggregationContext of(TaskContext task, ColumnRules rules, SpillContext spills) {
        return new AggregationContext(
                task.codecs(), rules, spills, task::checkCancelled, FailureReport.of(task)::failedAt);
    }

    /**
     * Reports the key and the inputs at which the combiner has failed, in place of an input row that is gone, and returns its
     * exception.
     */
    @SuppressWarnings("NullAway") // keys and values may be null
    Exception reported(Batch keys, RowValues values, FailedRowException failure) {
        onFailedRow.accept(new Pair<>(keys.value(failure.at()), values.objects(failure.at())));
        return failure.reason();
    }
}
