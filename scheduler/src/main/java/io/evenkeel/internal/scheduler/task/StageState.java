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
 * The state of a stage that at least one unfinished job references: its active attempt, if any, and the closed attempts
 * that still have running tasks. Confined to the scheduler's thread.
 */
abstract sealed class StageState permits MapStageState, ResultStageState {

    private final Set<JobId> jobs = new LinkedHashSet<>();
    private final List<TaskSet> closed = new ArrayList<>();
    private @Nullable TaskSet active;

    /** For each of its consecutive fetch failures, the executor whose output could not be read. */
    private final List<ExecutorId> fetchFailures = new ArrayList<>();

    /** Inputs that were retained on an executor on which others could not be read. */
    private final Set<Map.Entry<ShuffleId, ExecutorId>> suspects = new HashSet<>();

    /** The failure counts of unfinished partitions. */
    private final Map<PartitionIndex, Failures> failures = new HashMap<>();

    /**
     * The failure counts of a partition, over all attempts of the stage: a task that kills its executor also destroys
     * map outputs that the stage reads, and so restarts the stage.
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

    /** Returns the unfinished jobs that reference the stage. */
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

    /** Stops launching tasks from the active attempt. */
    void close() {
        if (active != null && active.anyRunning()) {
            closed.add(active);
        }
        active = null;
    }

    /** Removes closed attempts that have no running tasks. */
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

    /** Marks a partition as done and returns its attempts that still run. */
    List<RunningAttempt> done(PartitionIndex partition) {
        failures.remove(partition);
        List<RunningAttempt> late = new ArrayList<>();
        closed.forEach(set -> late.addAll(set.done(partition)));
        if (active != null) {
            late.addAll(active.done(partition));
        }
        return late;
    }

    int countFetchFailure(ExecutorId unreadable) {
        fetchFailures.add(unreadable);
        return fetchFailures.size();
    }

    /** Stops counting the fetch failures that the loss of an executor explains. */
    void discountFetchFailures(ExecutorId lost) {
        fetchFailures.removeIf(lost::equals);
    }

    void suspect(ShuffleId input, ExecutorId executor) {
        suspects.add(Map.entry(input, executor));
    }

    boolean takeIfSuspect(ShuffleId input, ExecutorId executor) {
        return suspects.remove(Map.entry(input, executor));
    }

    void resetFetchFailures() {
        suspects.clear();
        fetchFailures.clear();
    }

    @Override
    public String toString() {
        return spec().id() + " (" + spec().name() + ")";
    }
}
