package io.evenkeel.internal.scheduler.job;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.id.AccumulatorId;
import io.evenkeel.stats.Accumulator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * Adds to the program's accumulators the updates of accepted attempts, once per partition of a stage. Confined to the
 * driver's loop.
 */
public final class Accumulations {

    private final StageBytes stages;
    private final Map<TaskAttemptId, Map<AccumulatorId, Object>> pending = new HashMap<>();
    private final Map<StageId, Map<PartitionIndex, Map<AccumulatorId, Object>>> held = new HashMap<>();
    private final Map<StageId, RoaringBitmap> counted = new HashMap<>();

    public Accumulations(StageBytes stages) {
        this.stages = stages;
    }

    /** Retains the updates of a finished attempt until the scheduler has accepted or rejected it. */
    public void ended(TaskAttemptId attempt, Map<AccumulatorId, Object> added) {
        if (!added.isEmpty()) {
            pending.put(attempt, added);
        }
    }

    public void forget(TaskAttemptId attempt) {
        pending.remove(attempt);
    }

    /** Keeps the updates of an attempt until it is accepted, in place of those of an earlier attempt of its task. */
    public void hold(TaskAttemptId attempt) {
        held.computeIfAbsent(attempt.stage(), stage -> new HashMap<>())
                .put(attempt.partition(), Objects.requireNonNullElse(pending.remove(attempt), Map.of()));
    }

    /**
     * Counts the updates of an attempt, unless an earlier attempt of its task has counted.
     *
     * @return the accumulators that the program's own functions merge, which the loop must not call
     */
    public List<Accumulator> accepted(TaskAttemptId attempt) {
        return count(attempt, pending.get(attempt));
    }

    /** Works like {@link #accepted} for an attempt that was {@linkplain #hold held}. */
    public List<Accumulator> acceptedHeld(TaskAttemptId attempt) {
        Map<PartitionIndex, Map<AccumulatorId, Object>> ofStage = held.get(attempt.stage());
        if (ofStage == null) {
            return List.of();
        }
        Map<AccumulatorId, Object> added = ofStage.remove(attempt.partition());
        if (ofStage.isEmpty()) {
            held.remove(attempt.stage());
        }
        return count(attempt, added);
    }

    private List<Accumulator> count(TaskAttemptId attempt, @Nullable Map<AccumulatorId, Object> added) {
        if (added == null) {
            return List.of();
        }
        List<Accumulator> unsettled = new ArrayList<>();
        RoaringBitmap partitions = counted.computeIfAbsent(attempt.stage(), stage -> new RoaringBitmap());
        if (partitions.checkedAdd(attempt.partition().value()) && !added.isEmpty()) {
            for (Accumulator accumulator : stages.accumulators(attempt.stage())) {
                Object gathered = added.get(accumulator.identity());
                if (gathered != null && accumulator.take(gathered)) {
                    unsettled.add(accumulator);
                }
            }
        }
        return Collections.unmodifiableList(unsettled);
    }

    /** Forgets a result stage, of which no attempt will be accepted any more, and the map stages that were released. */
    public void stageEnded(StageId stage) {
        counted.keySet().removeIf(each -> each.equals(stage) || !stages.contains(each));
        held.remove(stage);
    }
}
