package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Why an application or one of its jobs failed.
 *
 * @param stages the stage that failed or was running; empty if the driver failed
 * @param error the root cause in one line
 * @param userFrame where the program raised it; empty if the log lacks it
 * @param chain what happened, from the root cause to its last consequence
 * @param causedBySkew empty if the log does not show it
 * @param skewEvidence a sentence on that; empty if there is nothing to say
 */
public record Failure(
        Outcome outcome,
        Cause cause,
        String headline,
        List<Integer> stages,
        String error,
        String userFrame,
        List<String> chain,
        Optional<Boolean> causedBySkew,
        String skewEvidence) {

    /** Copies the lists. */
    public Failure {
        stages = List.copyOf(stages);
        chain = List.copyOf(chain);
    }

    /** The kind of the root cause. */
    public enum Cause {
        OUT_OF_MEMORY,
        EXECUTOR_LOST,
        FETCH_FAILURE,
        RESULT_TOO_LARGE,
        EXCEPTION,
        CANCELLED,
        UNKNOWN;

        /** Returns its name in JSON. */
        public String key() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
