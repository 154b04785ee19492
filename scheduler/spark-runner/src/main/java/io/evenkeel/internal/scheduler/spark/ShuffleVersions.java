package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which version of indeterminate shuffles each task has read. A recomputed map may send its rows to other reducers, so
 * tasks that have read different versions lose some rows and duplicate others. A shuffle that distributes
 * unordered rows by their values changes only if the routing checksum of a map does, and the shuffles downstream of it change with it.
 *
 * <p>A task also depends on the versions from which its cached input was computed, even after that has been unpersisted.
 *
 * <p>Spark's own rollback misses such cases: 4.2 recomputes only the lost maps if they were lost before its job began, and 3.4
 * accepts tasks of a stage attempt that it has rolled back. Confined to the thread of {@link ReportedTasks}.
 */
final class ShuffleVersions {

    /** The version of a task whose input may have changed while it ran. */
    private static final long UNKNOWN = -1;

    /** The number of map outputs that each shuffle has received, including replaced ones; absent if it cannot change. */
    private final Map<ShuffleId, Long> outputs = new HashMap<>();

    private final Map<StageId, Map<PartitionIndex, Long>> read = new HashMap<>();
    private final Map<StageId, Map<PartitionIndex, Set<CachedVersion>>> readFromCaches = new HashMap<>();

    /** The results of {@link #resolve}. The origin of a cached partition is reported again with every read. */
    private final Map<StageId, Map<TaskAttemptId, Long>> resolved = new HashMap<>();

    /** Returns a number that grows whenever one of the shuffles changes; 0 if all are determinate. */
    long current(List<ShuffleId> shuffles) {
        return shuffles.stream().mapToLong(id -> outputs.getOrDefault(id, 0L)).sum();
    }

    /** Records a map output that may differ from the one that it replaces. */
    void changed(ShuffleId shuffle) {
        outputs.merge(shuffle, 1L, Long::sum);
    }

    /**
     * Returns the version that a task has read. It is unknown if the inputs have changed before the task's first report:
     * when another job or stage recomputes them, the task can read the new output without any fetch failure.
     *
     * @param version that of the inputs when the stage attempt began
     */
    long resolve(TaskAttemptId task, long version, List<ShuffleId> inputs) {
        if (version == 0) {
            return 0;
        }
        return resolved.computeIfAbsent(task.stage(), stage -> new HashMap<>())
                .computeIfAbsent(task, first -> version < current(inputs) ? UNKNOWN : version);
    }

    /** Records the version that a successful task has read. */
    void read(TaskAttemptId task, long version) {
        if (version != 0) {
            read.computeIfAbsent(task.stage(), stage -> new HashMap<>()).put(task.partition(), version);
        }
    }

    /** Records the versions that a successful task has read through cached datasets. */
    void read(TaskAttemptId task, Set<CachedVersion> versions) {
        if (!versions.isEmpty()) {
            readFromCaches
                    .computeIfAbsent(task.stage(), stage -> new HashMap<>())
                    .put(task.partition(), versions);
        }
    }

    /** Makes a map stage stale whatever it has read. */
    void invalidate(StageId stage) {
        read.put(stage, new HashMap<>(Map.of(new PartitionIndex(0), UNKNOWN)));
    }

    /** Returns whether a task of a stage has read another version of its inputs than the current one. */
    boolean isStale(StageId stage, List<ShuffleId> inputs) {
        long current = current(inputs);
        return read.getOrDefault(stage, Map.of()).values().stream().anyMatch(version -> version != current);
    }

    /** Returns whether the tasks of a stage have read different versions. */
    boolean isMixed(StageId stage) {
        Set<Long> versions = Set.copyOf(read.getOrDefault(stage, Map.of()).values());
        return versions.size() > 1 || versions.contains(UNKNOWN) || mixesCachedVersions(stage);
    }

    /** Returns whether the tasks of a stage have read different versions of one cached dataset. */
    boolean mixesCachedVersions(StageId stage) {
        List<CachedVersion> versions = readFromCaches.getOrDefault(stage, Map.of()).values().stream()
                .flatMap(Set::stream)
                .distinct()
                .toList();
        return versions.stream().map(CachedVersion::stage).distinct().count() < versions.size()
                || versions.stream().anyMatch(version -> version.inputVersion() == UNKNOWN);
    }

    boolean hasReadCachedVersions(StageId stage) {
        return readFromCaches.containsKey(stage);
    }

    void forget(StageId stage) {
        read.remove(stage);
        readFromCaches.remove(stage);
        resolved.remove(stage);
    }

    void forget(ShuffleId shuffle) {
        outputs.remove(shuffle);
    }
}
