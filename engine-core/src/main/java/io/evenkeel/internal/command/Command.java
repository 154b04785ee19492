package io.evenkeel.internal.command;

import java.util.List;
import java.util.Map;

/**
 * A subcommand of {@code bin/evenkeel}. A service: listed under {@code META-INF/services}, with a public constructor
 * without parameters. Instances are confined to the launcher's main thread.
 */
public interface Command {

    /** Returns the name on the command line: lower-case words joined by hyphens. */
    String name();

    /** Returns a one-line description. */
    String summary();

    /**
     * Runs the command to completion. It handles {@code --help} itself, reports its errors on
     * {@link CommandStreams#err()} and leaves the streams open.
     *
     * @param arguments the arguments after the name, verbatim
     * @return the exit code of the process: 0 done, 1 failed, 2 wrong usage or input, others as the command documents
     */
    int run(List<String> arguments, CommandStreams streams);

    /**
     * Returns whether the launcher resolves settings for it, and consumes {@code --conf} and {@code --properties-file}
     * to do so.
     */
    default boolean usesSettings() {
        return false;
    }

    /**
     * Runs a command that {@linkplain #usesSettings() uses settings}.
     *
     * @param settings the values that were set, by key
     */
    default int run(List<String> arguments, CommandStreams streams, Map<String, String> settings) {
        return run(arguments, streams);
    }
}
