package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Detects that tasks have read two computations of one partition of a local checkpoint, whose rows or order may differ.
 * The commit permission prevents this within a stage, but Spark also recomputes the blocks of an executor that it
 * wrongly considers lost. Confined to the thread of {@link ReportedTasks}.
 */
final class CheckpointCopies {

    private final Map<StageId, Map<PartitionIndex, TaskAttemptId>> firstRead = new HashMap<>();
    private final Set<StageId> conflicting = new HashSet<>();

    /** Records that a task has read the block that this attempt has stored. */
    void read(TaskAttemptId writer) {
        TaskAttemptId first = firstRead
                .computeIfAbsent(writer.stage(), stage -> new HashMap<>())
                .computeIfAbsent(writer.partition(), partition -> writer);
        if (!first.equals(writer)) {
            conflicting.add(writer.stage());
        }
    }

    boolean conflict(StageId stage) {
        return conflicting.contains(stage);
    }

    void forget(StageId stage) {
        firstRead.remove(stage);
        conflicting.remove(stage);
    }
}
