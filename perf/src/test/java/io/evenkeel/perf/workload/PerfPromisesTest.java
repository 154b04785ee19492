package io.evenkeel.perf.workload;

import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.perf.skew.SkewTable;
import io.evenkeel.testing.promise.CommandPromises;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls of earlier releases are understood: {@code src/test/promises}. */
class PerfPromisesTest {

    private static final String COMMAND = "perf";
    private static final List<String> SKEW_CALLS = List.of(
            "skew", "skew join", "skew --rows 1000", "skew --cores 2,64", "skew --wall", "skew --wall --pairs 3");

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    @Test
    void flagsAndExitCodesStayAsTheyAre(@TempDir Path directory) {
        int done = run("--help");
        List<String> flags = CommandPromises.flags(written.toString(StandardCharsets.UTF_8));

        new CommandPromises("perf")
                .with(COMMAND, List.of("run W1", "compare W1", "report", "list"), PerfPromisesTest::isTaken)
                .with(COMMAND, SKEW_CALLS, PerfPromisesTest::isTaken)
                .with(COMMAND, flags, flag -> isTaken(withAction(flag)))
                .withExitCode(COMMAND, done, "when it is done")
                .withExitCode(COMMAND, run("--unknown"), "when it is called wrongly")
                .withExitCode(COMMAND, run("report", "--directory", directory.toString()), "when it fails")
                .check();
    }

    private int run(String... arguments) {
        PrintStream out = new PrintStream(written, false, StandardCharsets.UTF_8);
        CommandStreams streams = new CommandStreams(InputStream.nullInputStream(), out, out, false, 100);
        return new PerfCommand().run(List.of(arguments), streams);
    }

    private static List<String> withAction(List<String> flag) {
        List<String> arguments = new ArrayList<>(List.of("run", "W1"));
        arguments.addAll(flag);
        return arguments;
    }

    private static boolean isTaken(List<String> arguments) {
        try {
            if (arguments.get(0).equals("skew")) {
                SkewTable.Options.parse(arguments.subList(1, arguments.size()));
            } else {
                PerfOptions.parse(arguments);
            }
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
