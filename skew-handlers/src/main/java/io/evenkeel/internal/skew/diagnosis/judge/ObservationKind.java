package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.Locale;

/** The kinds of observations besides the classes of stages. */
public enum ObservationKind {
    FAILED_ATTEMPTS(false),
    SPECULATIVE_COPIES(false),
    OUT_OF_MEMORY(false),
    PLAN_ADAPTED(false),
    /** A skewed partition that adaptive execution could not split, and why. */
    SKEW_REMAINS(false),
    /** A rewrite by the skew extension for Spark SQL; only the plugin's report has it. */
    SKEW_REWRITE(false),
    PYTHON_TIME(false),
    /** Work that was done twice, which persisting would save. */
    RECOMPUTED(true),
    SOURCE_READ_TWICE(true),
    SMALL_FILES_WRITTEN(true),
    SMALL_FILES_READ(true),
    LARGE_BROADCAST(true),
    GARBAGE_COLLECTION(true),
    IDLE_EXECUTORS(true),
    GROUP_BY_KEY(true);

    private final boolean advises;

    ObservationKind(boolean advises) {
        this.advises = advises;
    }

    /** Returns whether it gives advice, which a run on Apache Spark then tests. */
    public boolean advises() {
        return advises;
    }

    /** Returns its name in JSON, such as {@code small-files-read}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
