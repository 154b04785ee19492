package io.evenkeel.internal.skew.diagnosis.log;

/**
 * The error of a job or a task attempt in full, as the web UI shows it. Strings are empty where the log has none.
 *
 * @param stackTrace as the JVM prints it
 * @param inputRow the row that the task was processing
 */
public record UiError(String message, String stackTrace, String inputRow) {

    public static final UiError UNKNOWN = new UiError("", "", "");
}
