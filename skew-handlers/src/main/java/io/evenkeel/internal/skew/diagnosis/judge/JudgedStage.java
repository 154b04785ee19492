package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;

/** A stage attempt with its analysis. Unlike its verdict, it refers to the tasks in the log. */
record JudgedStage(StageFacts facts, StageFinding finding, StageVerdict verdict) {

    /** Returns the stage as the application's replay knows it. */
    StageLoad load() {
        return finding.before();
    }
}
