package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A cause that costs an application a significant part of its time, in one stage or in several similar ones.
 *
 * @param title the kind, and where it is
 * @param text the evidence
 * @param savingMillis how much earlier the replay ends without the cause; empty if the log does not record its cost
 * @param worst the stage that loses most, if the cause is the class of stages
 */
public record Finding(
        FindingKind kind,
        String title,
        String text,
        OptionalLong savingMillis,
        List<Integer> stages,
        Optional<StageVerdict> worst,
        Optional<Remedy> remedy) {

    /** Copies the stages. */
    public Finding {
        stages = List.copyOf(stages);
    }

    /** Returns the saving, or 0 if it is unknown. */
    public long millis() {
        return savingMillis.orElse(0);
    }
}
