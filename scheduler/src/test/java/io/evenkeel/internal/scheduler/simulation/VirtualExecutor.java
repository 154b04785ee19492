package io.evenkeel.internal.scheduler.simulation;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.scheduler.task.Decision;
import io.evenkeel.internal.straggler.ExecutorLoad;
import io.evenkeel.internal.straggler.StragglerSettings;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** An executor: what it runs and which files it has. Messages reach it in the order in which they were sent. */
final class VirtualExecutor {

    private final ExecutorId id;
    private final int slots;
    private final ExecutorLoad load;
    private final Map<TaskAttemptId, Decision.LaunchTask> running = new LinkedHashMap<>();
    /** Those that the driver does not wait for any more, and whose slots it has given to others. */
    private final Set<TaskAttemptId> givenUp = new LinkedHashSet<>();

    private final Set<TaskAttemptId> seen = new LinkedHashSet<>();
    private final Map<TaskAttemptId, Rows> files = new LinkedHashMap<>();
    private boolean alive = true;
    private long lastDelivery;

    VirtualExecutor(ExecutorId id, int slots) {
        this.id = id;
        this.slots = slots;
        this.load = new ExecutorLoad(new StragglerSettings(true, false, 4, 0, 0), slots);
    }

    ExecutorLoad load() {
        return load;
    }

    ExecutorId id() {
        return id;
    }

    int slots() {
        return slots;
    }

    boolean isAlive() {
        return alive;
    }

    void die() {
        alive = false;
        running.clear();
        givenUp.clear();
        files.clear();
    }

    /** When a message sent now arrives: never before one that was sent earlier. */
    long deliveryTime(long earliest) {
        lastDelivery = Math.max(lastDelivery, earliest);
        return lastDelivery;
    }

    /** Takes a task on; says no when it came before. */
    boolean begin(Decision.LaunchTask launch) {
        if (!seen.add(launch.attempt())) {
            return false;
        }
        running.put(launch.attempt(), launch);
        load.start(launch.attempt().stage());
        Violation.unless(running.size() - givenUp.size() <= slots, id + " runs more tasks than it has slots");
        return true;
    }

    boolean runs(TaskAttemptId attempt) {
        return running.containsKey(attempt);
    }

    /** Leaves an attempt alone that does not end. */
    void giveUp(TaskAttemptId attempt) {
        givenUp.add(attempt);
    }

    void end(TaskAttemptId attempt) {
        if (running.remove(attempt) != null) {
            load.release();
        }
        givenUp.remove(attempt);
    }

    Map<TaskAttemptId, Rows> files() {
        return files;
    }
}
