package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.shuffle.MapStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a stage's tasks, once they are decided, and the map outputs that the siblings among them were split
 * from. Lives as long as the stage's output. Confined to the scheduler's thread.
 */
final class StageReading {

    private @Nullable StageReads reads;
    private final Map<ShuffleId, List<MapStatus>> cutFrom = new LinkedHashMap<>();
    private int cut;

    /** The siblings of the current split that have succeeded and wait for the others. */
    private final Map<PartitionIndex, TaskAttemptId> held = new LinkedHashMap<>();

    /** Whether all siblings of one split have succeeded. */
    private boolean isSettled;

    boolean isDecided() {
        return reads != null;
    }

    void decide(StageReads decided, MapOutputTracker tracker) {
        reads = decided;
        cutFrom(tracker);
    }

    /** Returns the decision. */
    StageReads reads() {
        return Objects.requireNonNull(reads, "not decided yet");
    }

    /**
     * Returns whether siblings would now be split from other outputs than before; asked when all inputs are complete.
     */
    @SuppressWarnings("ReferenceEquality") // a snapshot is replaced when it changes
    boolean isStale(MapOutputTracker tracker) {
        for (Map.Entry<ShuffleId, List<MapStatus>> entry : cutFrom.entrySet()) {
            List<MapStatus> now = tracker.get(entry.getKey()).snapshot();
            if (now != entry.getValue()) {
                boolean ordersDiffer = reads().cutInputs().getOrDefault(entry.getKey(), true);
                if (ordersDiffer && !sameAttempts(now, entry.getValue())) {
                    return true;
                }
                entry.setValue(now);
            }
        }
        return false;
    }

    private static boolean sameAttempts(List<MapStatus> some, List<MapStatus> others) {
        for (int map = 0; map < some.size(); map++) {
            if (!some.get(map).attempt().equals(others.get(map).attempt())) {
                return false;
            }
        }
        return true;
    }

    /** Splits the siblings again, which invalidates the reads of the previous split. */
    void cutAgain(MapOutputTracker tracker) {
        cut++;
        cutFrom(tracker);
    }

    private void cutFrom(MapOutputTracker tracker) {
        for (ShuffleId input : reads().cutInputs().keySet()) {
            cutFrom.put(input, tracker.get(input).snapshot());
        }
    }

    /** Returns the number of the current split. */
    int cut() {
        return cut;
    }

    /** Returns whether the input of a task of that split is consistent with that of its siblings. */
    boolean isValid(PartitionIndex task, int cutOfTask) {
        return cutOfTask == cut || !reads().isSibling(task);
    }

    /** Returns whether a success of this task may still be rolled back, and so must wait for its siblings. */
    boolean mustHold(PartitionIndex task) {
        return !isSettled && reads().isSibling(task) && reads().hasPinnedSiblings();
    }

    /** Holds a successful attempt. Returns the attempts of all siblings if it was the last one, and otherwise none. */
    List<TaskAttemptId> hold(TaskAttemptId attempt) {
        held.put(attempt.partition(), attempt);
        isSettled = held.size() == reads().siblingCount();
        return isSettled ? dropHeld() : List.of();
    }

    /** Forgets the held attempts, and returns them. */
    List<TaskAttemptId> dropHeld() {
        List<TaskAttemptId> all = List.copyOf(held.values());
        held.clear();
        return all;
    }

    int heldCount() {
        return held.size();
    }
}
