package io.evenkeel.internal.launcher;

import java.io.PrintStream;
import java.util.List;

/**
 * A program that comes with the distribution and is started by its name. A service: listed under
 * {@code META-INF/services}, with a public constructor without parameters. Instances are confined to the launcher's main
 * thread and run at most once.
 */
public interface ExampleProgram {

    /** Returns the name it is started by: lower-case words joined by hyphens. */
    String name();

    /** Returns a one-line description. */
    String summary();

    /** Returns the syntax of its arguments, such as {@code INPUT OUTPUT [--overwrite]}; further lines explain it. */
    String usage();

    /**
     * Runs it. Settings are found by the session builder; the launcher answers {@code --help} as the first argument
     * itself.
     *
     * @param arguments the unchanged arguments after the name
     * @param out the job's output, in UTF-8; the launcher flushes it
     * @throws UsageException if the arguments are wrong
     */
    void run(List<String> arguments, PrintStream out) throws Exception;
}
