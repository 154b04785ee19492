package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlan;
import java.util.List;
import java.util.Optional;

/**
 * The verdict on one stage attempt. Times are milliseconds; ratios are NaN where the median is 0.
 *
 * @param stageClass what is wrong
 * @param explanation the class in a sentence, with the numbers it rests on
 * @param stragglerCause only for stragglers
 * @param finished whether the log holds the stage's end
 * @param millis from submission to completion; by the tasks where the log lacks it
 * @param startMillis when it began, after the application's start
 * @param cores how many tasks could run at once
 * @param skewMillis longest task − median task
 * @param beforeMillis the stage alone in the replay
 * @param afterMillis the same without the cause of its class
 * @param bytes what tasks read, or wrote where {@code reads} is false
 * @param slowest the tasks that matter most, longest first
 * @param durationHistogram tasks per step of the time axis
 * @param bars when and where tasks ran, the longest of them; only of findings
 *
 * @param hotKeys of what it reads, if the log holds them
 * @param writer of what it writes, if the log holds it
 */
public record StageVerdict(
        int stageId,
        int attempt,
        String name,
        StageClass stageClass,
        String explanation,
        Optional<StragglerCause> stragglerCause,
        Confidence confidence,
        StagePlan plan,
        TaskCounts tasks,
        boolean finished,
        String failureReason,
        long millis,
        long startMillis,
        int cores,
        long skewMillis,
        long beforeMillis,
        long afterMillis,
        Distribution durations,
        Distribution bytes,
        Distribution records,
        boolean reads,
        long spilledBytes,
        long gcMillis,
        List<SlowTask> slowest,
        List<Integer> durationHistogram,
        List<TaskBar> bars,

        List<HotKey> hotKeys,
        Optional<WriterChoice> writer,
        Optional<Remedy> remedy) {

    /** Copies the lists. */
    public StageVerdict {
        slowest = List.copyOf(slowest);
        durationHistogram = List.copyOf(durationHistogram);
        bars = List.copyOf(bars);

        hotKeys = List.copyOf(hotKeys);
    }

    /** Returns how much shorter the stage would be without the cause of its class. */
    public long recoverableMillis() {
        return Math.max(0, beforeMillis - afterMillis);
    }

    /** Returns whether that is at least a percent of the stage. */
    public boolean savesTime() {
        return recoverableMillis() > 0 && recoverableMillis() * 100 >= beforeMillis;
    }

    /** Returns whether it is worth a reader's time; start-up cost and ratios over nothing are not. */
    public boolean isFinding() {
        return switch (stageClass) {
            case DATA_SKEW, NESTED_LOOP_JOIN, SPILL, LOCALITY_WAIT, TOO_FEW_TASKS, SINGLE_MERGE, TOO_MANY_TASKS -> true;
            case STRAGGLER ->
                stragglerCause.map(cause -> cause != StragglerCause.FIRST_WAVE).orElse(true);
            case EMPTY_PARTITIONS, NONE -> false;
        };
    }

    /** Returns the operator and, where they are known, the key columns and the hottest key; may be empty. */
    public String subject() {
        if (stageClass == StageClass.NESTED_LOOP_JOIN) {
            return NestedLoopRule.join(plan).map(PlanNode::name).orElse("");
        }
        return plan.summary()
                + (stageClass == StageClass.DATA_SKEW && !hotKeys.isEmpty()
                        ? ", hot key " + Words.cut(hotKeys.get(0).key())
                        : "");
    }

    /** Returns the stage and attempt for display: {@code 3}, or {@code 3.1} for a second attempt. */
    public String label() {
        return attempt == 0 ? String.valueOf(stageId) : stageId + "." + attempt;
    }
}
