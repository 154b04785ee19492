package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.List;

/**
 * A fact about an application that is not a stage class.
 *
 * @param millis the time that the replay saves without it; 0 if the log does not show it
 */
public record Observation(ObservationKind kind, String text, long millis, List<Integer> stages) {

    /** Copies the stages. */
    public Observation {
        stages = List.copyOf(stages);
    }
}
