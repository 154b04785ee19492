package io.evenkeel.internal.scheduler.driver;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.scheduler.dag.PlannedJob;
import io.evenkeel.internal.scheduler.job.RunningJob;
import io.evenkeel.internal.scheduler.task.SchedulerEvent;
import java.util.concurrent.CompletableFuture;

/** A message from another thread to the driver's loop. */
sealed interface DriverMessage {

    /** An event that only the scheduler handles. */
    record Event(SchedulerEvent event) implements DriverMessage {}

    record Submit(RunningJob job, PlannedJob plan, String pool) implements DriverMessage {}

    record Add(ExecutorHandle executor) implements DriverMessage {}

    record Lost(ExecutorId executor, String reason) implements DriverMessage {}

    record Ended(AttemptEnded attempt) implements DriverMessage {}

    record MayCommit(TaskAttemptId attempt, ExecutorId executor, CompletableFuture<Boolean> answer)
            implements DriverMessage {}

    /** A thread has waited for a job for a while without receiving a message. */
    record NoNews() implements DriverMessage {}

    record CancelAll(String reason) implements DriverMessage {}

    /** The loop ends; all waiting threads are notified. */
    record Stop() implements DriverMessage {}
}
