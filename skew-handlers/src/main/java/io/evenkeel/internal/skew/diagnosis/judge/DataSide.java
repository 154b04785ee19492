package io.evenkeel.internal.skew.diagnosis.judge;

/** Which of a task's data is meant. */
enum DataSide {
    READ("reads"),
    WRITTEN("writes"),
    /** What a join or {@code explode} put out inside the task. */
    MADE("outputs"),
    /** What a filter let through. */
    KEPT("keeps"),
    /** What a join read, whose output the log does not count. */
    PAIRED("reads");

    private final String verb;

    DataSide(String verb) {
        this.verb = verb;
    }

    String verb() {
        return verb;
    }
}
