package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.JobId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.internal.scheduler.dag.StageSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A stage that at least one unfinished job names: which attempt of it launches tasks, if any, and which closed attempts
 * still have tasks that run. Confined to the scheduler's thread.
 */
abstract sealed class StageState permits MapStageState, ResultStageState {

    private final Set<JobId> jobs = new LinkedHashSet<>();
    private final List<TaskSet> closed = new ArrayList<>();
    private @Nullable TaskSet active;
    private int fetchFailures;

    /** Inputs that were retained on an executor on which others could not be read. */
    private final Set<Map.Entry<ShuffleId, ExecutorId>> suspects = new HashSet<>();

    /** Of partitions that are not done. */
    private final Map<PartitionIndex, Failures> failures = new HashMap<>();

    /**
     * How often the work on a partition has failed. It is counted over all attempts of the stage: a task that ends its executor takes
     * outputs with it that the stage reads, and so has the stage begin again.
     */
    static final class Failures {
        int failures;
        int mishaps;
    }

    abstract StageSpec spec();

    /** Returns the read plan of its tasks. */
    abstract StageReading reading();

    /** Sets the reads of its tasks, and so their number. */
    abstract void decided(StageReads reads);

    abstract boolean isDone();

    abstract boolean isMissing(PartitionIndex partition);

    /** Returns the missing partitions, in launch order. */
    abstract List<PartitionIndex> missing();

    /** Changes whenever rows that tasks have read until now must not be mixed with what is read afterwards. */
    abstract int generation();

    abstract StageAttempt nextAttempt();

    /** Returns whether a success of this set may still count. */
    abstract boolean accepts(TaskSet set);

    /** Returns the unfinished jobs that name the stage. */
    Set<JobId> jobs() {
        return jobs;
    }

    @Nullable
    TaskSet active() {
        return active;
    }

    TaskSet open() {
        TaskSet set = new TaskSet(this, nextAttempt(), missing());
        active = set;
        return set;
    }

    /** No more launches from the active attempt. */
    void close() {
        if (active != null && active.anyRunning()) {
            closed.add(active);
        }
        active = null;
    }

    /** Forgets closed attempts of which nothing runs. */
    void forgetEnded() {
        closed.removeIf(set -> !set.anyRunning());
    }

    /** Returns all running attempts of its tasks, of any stage attempt. */
    List<RunningAttempt> running() {
        List<RunningAttempt> all = new ArrayList<>();
        closed.forEach(set -> all.addAll(set.running()));
        if (active != null) {
            all.addAll(active.running());
        }
        return all;
    }

    Failures failures(PartitionIndex partition) {
        return failures.computeIfAbsent(partition, unknown -> new Failures());
    }

    /** The partition is done: returns the attempts at it that still run. */
    List<RunningAttempt> done(PartitionIndex partition) {
        failures.remove(partition);
        List<RunningAttempt> late = new ArrayList<>();
        closed.forEach(set -> late.addAll(set.done(partition)));
        if (active != null) {
            late.addAll(active.done(partition));
        }
        return late;
    }

    int countFetchFailure() {
        return ++fetchFailures;
    }

    void suspect(ShuffleId input, ExecutorId executor) {
        suspects.add(Map.entry(input, executor));
    }

    boolean takeIfSuspect(ShuffleId input, ExecutorId executor) {
        return suspects.remove(Map.entry(input, executor));
    }

    void resetFetchFailures() {
        suspects.clear();
        fetchFailures = 0;
    }

    @Override
    public String toString() {
        return spec().id() + " (" + spec().name() + ")";
    }
}
