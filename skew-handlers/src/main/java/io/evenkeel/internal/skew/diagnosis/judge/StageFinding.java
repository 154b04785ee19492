package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import java.util.Optional;

/**
 * The class of a stage with its reason.
 *
 * @param before the stage as it ran
 * @param after the stage without the cause
 */
record StageFinding(
        StageClass stageClass,
        String explanation,
        StageLoad before,
        StageLoad after,
        Optional<DataSkew> skew,
        Optional<StragglerCause> cause) {

    /** Returns a finding whose cause is removed by replacing the tasks of the stage. */
    static StageFinding of(StageClass stageClass, String explanation, StageFacts facts, long[] work) {
        return new StageFinding(
                stageClass, explanation, facts.load(), facts.load().withWork(work), Optional.empty(), Optional.empty());
    }

    /** Returns a finding without a saving. */
    static StageFinding of(StageClass stageClass, String explanation, StageFacts facts) {
        return new StageFinding(
                stageClass, explanation, facts.load(), facts.load(), Optional.empty(), Optional.empty());
    }

    StageFinding with(DataSkew found) {
        return new StageFinding(stageClass, explanation, before, after, Optional.of(found), cause);
    }

    StageFinding with(StragglerCause found) {
        return new StageFinding(stageClass, explanation, before, after, skew, Optional.of(found));
    }

    /** Returns this finding with the explanation of a second one appended. */
    StageFinding also(StageFinding second) {
        return new StageFinding(stageClass, explanation + "; " + second.explanation, before, after, skew, cause);
    }

    /** Returns how much shorter the stage alone would be. */
    long recoverableMillis() {
        return Math.max(0, before.millisAlone() - after.millisAlone());
    }
}
