package io.evenkeel.internal.event;

import io.evenkeel.internal.config.Setting;

/** The settings of the progress output on standard error. */
public final class ConsoleSettings {

    /** The verbosity. */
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
