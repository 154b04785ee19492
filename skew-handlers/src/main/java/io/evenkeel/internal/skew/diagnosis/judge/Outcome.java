package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.Locale;

/** How an application ended. */
public enum Outcome {
    SUCCEEDED,
    /** A job failed, and later jobs succeeded. */
    CONTINUED_AFTER_FAILURE,
    FAILED,
    /** Its last job was cancelled, or the application ended while a stage ran. */
    KILLED,
    /** The log has no end: the application still runs, or its driver was killed. */
    INCOMPLETE;

    /** Returns its name in JSON. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
