package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The work on one partition within one stage attempt. Confined to the scheduler's thread. */
final class Task {

    private final TaskSet set;
    private final PartitionIndex partition;
    private final List<RunningAttempt> running = new ArrayList<>(1);
    private final Set<ExecutorId> failedOn = new LinkedHashSet<>();
    private @Nullable Set<ExecutorId> holders;
    /** The start of its locality wait; negative if it is not waiting. */
    private long waitsSince = -1;

    private int nextAttempt;
    private boolean done;

    Task(TaskSet set, PartitionIndex partition) {
        this.set = set;
        this.partition = partition;
    }

    TaskSet set() {
        return set;
    }

    PartitionIndex partition() {
        return partition;
    }

    TaskAttemptId nextAttempt() {
        return new TaskAttemptId(set.stage().spec().id(), set.attempt(), partition, new AttemptNumber(nextAttempt++));
    }

    List<RunningAttempt> running() {
        return running;
    }

    Set<ExecutorId> runningOn() {
        Set<ExecutorId> executors = new LinkedHashSet<>();
        running.forEach(attempt -> executors.add(attempt.executor()));
        return executors;
    }

    Set<ExecutorId> failedOn() {
        return failedOn;
    }

    boolean isDone() {
        return done;
    }

    void setDone(boolean isDone) {
        done = isDone;
    }

    /** Returns the executors that cache its input. */
    Set<ExecutorId> holders(TaskLocality places) {
        Set<ExecutorId> known = holders;
        if (known == null) {
            TaskReadSpec read = set.stage()
                    .reading()
                    .reads()
                    .slice(partition)
                    .orElseGet(() -> new TaskReadSpec(partition.value(), List.of()));
            known = places.of(set.stage().spec().id(), read);
            holders = known;
        }
        return known;
    }

    /** Starts the locality wait if necessary, and returns its start time. */
    long waitsSince(long nowMillis) {
        waitsSince = waitsSince < 0 ? nowMillis : waitsSince;
        return waitsSince;
    }

    int countFailure(ExecutorId executor) {
        failedOn.add(executor);
        return ++counted().failures;
    }

    /** Counts a failure that was not the task's fault, and returns the new count. */
    int countMishap(ExecutorId executor) {
        failedOn.add(executor);
        return ++counted().mishaps;
    }

    private StageState.Failures counted() {
        return set.stage().failures(partition);
    }
}
