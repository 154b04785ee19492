package io.evenkeel.internal.skew.diagnosis.judge;

/** The kind of task data that a measure refers to. */
enum DataSide {
    READ("reads"),
    WRITTEN("writes"),
    /** The output of a join or {@code explode} inside the task. */
    MADE("outputs"),
    /** The output of a filter. */
    KEPT("keeps"),
    /** The input of a join whose output the log does not count. */
    PAIRED("reads");

    private final String verb;

    DataSide(String verb) {
        this.verb = verb;
    }

    String verb() {
        return verb;
    }
}
