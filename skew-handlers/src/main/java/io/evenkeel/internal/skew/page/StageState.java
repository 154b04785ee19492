package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;

/** The state of a stage attempt, as the Spark UI names it. */
enum StageState {
    ACTIVE,
    COMPLETE,
    FAILED,
    PENDING,
    SKIPPED;

    /** Returns the state of an attempt that has started. */
    static StageState of(StageLog stage) {
        if (stage.completed() > 0) {
            return stage.failureReason().isEmpty() ? COMPLETE : FAILED;
        }
        return ACTIVE;
    }

    /** Returns the sum of a measure over its task attempts, including running ones. */
    static long sum(StageLog stage, Measure measure) {
        TaskTable tasks = stage.tasks();
        long sum = 0;
        for (int row = 0; row < tasks.rows(); row++) {
            sum += tasks.get(row, measure);
        }
        return sum;
    }
}
