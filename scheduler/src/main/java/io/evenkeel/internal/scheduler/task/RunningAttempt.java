package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.shuffle.MapStatus;
import java.util.List;
import java.util.Map;

/** An attempt that was launched and has not ended. Confined to the scheduler's thread. */
final class RunningAttempt {

    private final TaskAttemptId id;
    private final Task task;
    private final JobId job;
    private final ExecutorId executor;
    private final int slots;
    private final Map<ShuffleId, List<MapStatus>> inputs;
    private final int cut;
    private final long startMillis;
    private boolean cancelled;
    private boolean hasSharedExecutor;

    RunningAttempt(
            TaskAttemptId id,
            Task task,
            JobId job,
            ExecutorId executor,
            int slots,
            Map<ShuffleId, List<MapStatus>> inputs,
            long startMillis) {
        this.id = id;
        this.task = task;
        this.job = job;
        this.executor = executor;
        this.slots = slots;
        this.inputs = inputs;
        this.cut = task.set().stage().reading().cut();
        this.startMillis = startMillis;
    }

    TaskAttemptId id() {
        return id;
    }

    Task task() {
        return task;
    }

    TaskSet set() {
        return task.set();
    }

    StageState stage() {
        return task.set().stage();
    }

    /** Returns the job that it was launched for. */
    JobId job() {
        return job;
    }

    ExecutorId executor() {
        return executor;
    }

    /** Returns whether it runs in the slot of an attempt that waits. */
    boolean isBorrowed() {
        return slots == 0;
    }

    /** Returns the number of slots that it occupies. */
    int slots() {
        return slots;
    }

    /** Returns whether another attempt has run on its executor at the same time. */
    boolean hasSharedExecutor() {
        return hasSharedExecutor;
    }

    void shareExecutor() {
        hasSharedExecutor = true;
    }

    long startMillis() {
        return startMillis;
    }

    /** Returns whether this output is among the attempt's inputs. */
    boolean reads(TaskFailure.FetchFailure failure) {
        List<MapStatus> outputs = inputs.getOrDefault(failure.shuffle(), List.of());
        int map = failure.map().value();
        return map < outputs.size() && outputs.get(map).attempt().equals(failure.mapAttempt());
    }

    /** Returns whether its input is consistent with that of its siblings. */
    boolean isOfCurrentCut() {
        return stage().reading().isValid(task.partition(), cut);
    }

    boolean isCancelled() {
        return cancelled;
    }

    /** Marks it as cancelled, and returns whether it was not cancelled before. */
    boolean cancel() {
        boolean first = !cancelled;
        cancelled = true;
        return first;
    }
}
