package io.evenkeel.internal.event;

import io.evenkeel.internal.config.Setting;

/** What is told on standard error while jobs run. */
public final class ConsoleSettings {

    /** How much is told. */
    public enum Level {
        NONE,
        SUMMARY,
        LINES,
        PROGRESS
    }

    public static final Setting<Level> CONSOLE = Setting.choice(
            "evenkeel.console",
            Level.NONE,
            "Progress output on standard error: none, a summary when the session ends, periodic"
                    + " lines in addition, or a progress bar, which needs a terminal. The launcher sets it"
                    + " depending on whether standard error is a terminal.");

    private ConsoleSettings() {}
}
