package io.evenkeel.internal.inspect;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import jdk.jshell.tool.JavaShellToolBuilder;

/** {@code evenkeel shell}: runs jshell in the launcher's JVM, with a session and the imports. Stateless. */
public final class ShellCommand implements Command {

    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    private static final String USAGE = """
        usage: shell

        Starts jshell with an open EngineSession named 'session' and the imports of the engine.
        Statements are read from the terminal, or from standard input. '/exit' or Ctrl-D ends it.

        As for 'submit', settings come from evenkeel-defaults.conf, a properties file or the command line.

        Exit codes: 1 jshell could not start, 2 wrong usage, or the number after '/exit'.
        """;

    /** Each is imported if the class after the colon is on the class path, so that optional modules may be absent. */
    private static final List<String> IMPORTS = List.of(
            "io.evenkeel.aggregate.*:io.evenkeel.aggregate.Aggregators",
            "io.evenkeel.broadcast.*:io.evenkeel.broadcast.Broadcast",
            "io.evenkeel.config.*:io.evenkeel.config.ByteSize",
            "io.evenkeel.dataset.*:io.evenkeel.dataset.Dataset",
            "io.evenkeel.error.*:io.evenkeel.error.EngineException",
            "io.evenkeel.file.*:io.evenkeel.file.SaveMode",
            "io.evenkeel.function.*:io.evenkeel.function.Partitioner",
            "io.evenkeel.jdbc.*:io.evenkeel.jdbc.ConnectionFactory",
            "io.evenkeel.operator.*:io.evenkeel.operator.AsyncCalls",
            "io.evenkeel.record.*:io.evenkeel.record.Row",
            "io.evenkeel.sort.*:io.evenkeel.sort.Ordering",
            "io.evenkeel.stats.*:io.evenkeel.stats.LongAccumulator",
            "io.evenkeel.storage.*:io.evenkeel.storage.StorageLevel",
            "io.evenkeel.avro.*:io.evenkeel.avro.AvroFiles",
            "io.evenkeel.delta.*:io.evenkeel.delta.DeltaTables",
            "io.evenkeel.iceberg.*:io.evenkeel.iceberg.IcebergTables",
            "io.evenkeel.kafka.*:io.evenkeel.kafka.KafkaOffsets",
            "io.evenkeel.parquet.*:io.evenkeel.parquet.ParquetFiles",
            "static io.evenkeel.aggregate.FieldAggregators.*:io.evenkeel.aggregate.FieldAggregators",
            "static io.evenkeel.dataset.Frame.*:io.evenkeel.dataset.Frame",
            "static io.evenkeel.dataset.JoinCondition.*:io.evenkeel.dataset.JoinCondition",
            "static io.evenkeel.dataset.WindowFunctions.*:io.evenkeel.dataset.WindowFunctions",
            "static io.evenkeel.file.Condition.column:io.evenkeel.file.Condition",
            "static io.evenkeel.sort.Ordering.*:io.evenkeel.sort.Ordering");

    /** The session must find the classes that are declared in the shell, so it is built with their loader. */
    private static final String SESSION = """
        import java.math.*;
        import java.nio.file.*;
        import java.time.*;
        import java.util.*;
        import java.util.stream.*;
        EngineSession session = new Object() {
            EngineSession open() {
                Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
                EngineSession opened = EngineSession.builder().name("shell").build();
                Runtime.getRuntime().addShutdownHook(new Thread(opened::close));
                return opened;
            }
        }.open();
        """;

    /** For the service loader. */
    public ShellCommand() {}

    @Override
    public String name() {
        return "shell";
    }

    @Override
    public String summary() {
        return "start jshell with a session and the imports";
    }

    @Override
    public boolean usesSettings() {
        return true;
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams) {
        return run(arguments, streams, Map.of());
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams, Map<String, String> settings) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            streams.out().print(USAGE);
            return DONE;
        } else if (!arguments.isEmpty()) {
            streams.err().println("shell: unknown argument " + arguments.get(0) + "; try 'shell --help'");
            return WRONG_USAGE;
        } else if (ModuleLayer.boot().findModule("jdk.jshell").isEmpty()) {
            streams.err().println("shell: this Java runtime has no jshell; set JAVA_HOME to a JDK");
            return FAILED;
        }
        settings.forEach(
                System::setProperty); // As for a submitted program; they may hold secrets, so no file gets them.
        try {
            Path startup = Files.createTempFile("evenkeel-shell", ".jsh");
            try {
                return start(Files.writeString(startup, imports() + SESSION), streams);
            } finally {
                Files.delete(startup);
            }
        } catch (Exception e) {
            streams.err().println("shell: " + e);
            return FAILED;
        }
    }

    private static String imports() {
        return IMPORTS.stream()
                .map(entry -> entry.split(":", 2))
                .filter(entry -> ShellCommand.class.getResource("/" + entry[1].replace('.', '/') + ".class") != null)
                .map(entry -> "import " + entry[0] + ";\n")
                .collect(Collectors.joining());
    }

    @SuppressWarnings("SystemConsoleNull") // from JDK 22 on there may be a console without a terminal
    private static boolean isInteractive(CommandStreams streams) {
        return System.console() != null && (Runtime.version().feature() < 22 || streams.terminal());
    }

    private static int start(Path startup, CommandStreams streams) throws Exception {
        List<String> flags = new ArrayList<>(List.of(
                "--execution",
                "local",
                "--class-path",
                System.getProperty("java.class.path"),
                "--startup",
                startup.toString()));
        JavaShellToolBuilder shell = JavaShellToolBuilder.builder();
        if (!isInteractive(streams)) {
            shell.in(streams.in(), null).out(streams.out()).err(streams.err()).persistence(new HashMap<>());
            flags.add("-");
        } else {
            streams.out()
                    .println("An EngineSession is open as 'session'. Try: session.csv(\"file.csv\").records().show()");
            streams.out().flush();
        }
        return shell.start(flags.toArray(String[]::new));
    }
}
