package io.evenkeel.internal.event.log;

import io.evenkeel.event.StageDescription;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.storage.StorageLevel;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An attempt of a stage that runs. Confined to the log's thread. */
final class StageRun {

    private final StageDescription description;
    private final StageAttempt attempt;
    private final int tasks;
    private final long submittedMillis;
    private final Map<NodeId, StorageLevel> levels;
    private final BitSet counted = new BitSet();
    private final Map<Integer, EventDetail.Update> sums = new LinkedHashMap<>();

    StageRun(
            StageDescription description,
            StageAttempt attempt,
            int tasks,
            long submittedMillis,
            Map<NodeId, StorageLevel> levels) {
        this.description = description;
        this.attempt = attempt;
        this.tasks = tasks;
        this.submittedMillis = submittedMillis;
        this.levels = levels;
    }

    StageDescription description() {
        return description;
    }

    StageAttempt attempt() {
        return attempt;
    }

    /** Returns the number of partitions that this attempt computes. */
    int tasks() {
        return tasks;
    }

    long submittedMillis() {
        return submittedMillis;
    }

    /** Returns the storage levels of cached datasets at its start. */
    Map<NodeId, StorageLevel> levels() {
        return levels;
    }

    /** Adds the updates of a successful task; only the first task of each partition counts. */
    void add(int partition, List<EventDetail.Update> added) {
        if (added.isEmpty() || counted.get(partition)) {
            return;
        }
        counted.set(partition);
        added.forEach(update -> sums.merge(update.id(), update, EventDetail.Update::plus));
    }

    /** Returns what was added to an accumulator so far. */
    Number sum(int id) {
        EventDetail.Update sum = sums.get(id);
        return sum == null ? Long.valueOf(0) : sum.amount();
    }

    List<EventDetail.Update> sums() {
        return List.copyOf(sums.values());
    }
}
