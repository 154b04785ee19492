package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.List;

/**
 * Something about an application that is no class of a stage.
 *
 * @param millis what the replay saves without it; 0 if the log does not show it
 */
public record Observation(ObservationKind kind, String text, long millis, List<Integer> stages) {

    /** Copies the stages. */
    public Observation {
        stages = List.copyOf(stages);
    }
}
