package io.evenkeel.examples.demo;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.internal.skew.diagnosis.DiagnoseCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The subcommand {@code demo}: runs a skewed join with and without skew handling, and shows the difference. Confined to one thread. */
public final class SkewDemo implements Command {

    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    private static final int ORDERS = 800_000;
    private static final int ORDERS_TO_WARM_UP = ORDERS / 20;
    private static final int MAX_BARS = 8;

    private static final String USAGE = """
        usage: demo [DIRECTORY]

        Generates a skewed table, joins it without and with skew handling, and shows how long the tasks ran. The table,
        the event logs and a report for the browser go to DIRECTORY, or else to a new temporary one. Takes half a minute.
        """;

    private final int orders;

    /** For the service loader. */
    public SkewDemo() {
        this(ORDERS);
    }

    /**
     * @param orders how many rows the table has
     */
    SkewDemo(int orders) {
        this.orders = orders;
    }

    @Override
    public String name() {
        return "demo";
    }

    @Override
    public String summary() {
        return "Shows a skewed join with and without skew handling.";
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            streams.out().print(USAGE);
            return DONE;
        }
        if (arguments.size() > 1 || arguments.stream().anyMatch(argument -> argument.startsWith("-"))) {
            streams.err().println("evenkeel: demo: expected at most one directory; see 'evenkeel demo --help'");
            return WRONG_USAGE;
        }
        try {
            Path directory = arguments.isEmpty()
                    ? Files.createTempDirectory("evenkeel-demo-")
                    : Files.createDirectories(Path.of(arguments.get(0)));
            return run(directory.toAbsolutePath(), streams);
        } catch (IOException e) {
            streams.err().println("evenkeel: demo: can't write its files: " + e);
            return FAILED;
        }
    }

    private int run(Path directory, CommandStreams streams) throws IOException {
        PrintStream out = streams.out();
        Path table = directory.resolve("orders.csv");
        tell(out, "%,d orders, of which %d in 10 are by 'guest': %s", orders, OrderTable.WITHOUT_ACCOUNT, table);
        tell(out, "Each is joined with the %d price agreements of its customer.", MeasuredJoin.AGREEMENTS);
        warmUp(directory);
        OrderTable.write(table, orders);

        Path plainLog = Files.createDirectories(directory.resolve("plain"));
        Path levelledLog = Files.createDirectories(directory.resolve("levelled"));
        MeasuredJoin plain = MeasuredJoin.run(table, false, plainLog);
        show(out, "Without skew handling", plain, plain);
        MeasuredJoin levelled = MeasuredJoin.run(table, true, levelledLog);
        show(out, "With the default settings", levelled, plain);
        levelled.changes().forEach(change -> tell(out, "  %s", change));
        if (plain.saved() != levelled.saved()) {
            streams.err().println("evenkeel: demo: the results differ: " + plain.saved() + ", " + levelled.saved());
            return FAILED;
        }
        tell(
                out,
                "%nBoth gave the same result. However many cores there are, a join takes as long as its longest task:"
                        + " %.1f s without%nskew handling, %.1f s with it. On the %d of this machine they took %.1f s and %.1f s.",
                seconds(plain.taskNanos().get(0)),
                seconds(levelled.taskNanos().get(0)),
                Runtime.getRuntime().availableProcessors(),
                seconds(plain.nanos()),
                seconds(levelled.nanos()));
        Path report = directory.resolve("report.html");
        int written = new DiagnoseCommand()
                .run(
                        List.of(
                                "--format",
                                "html",
                                "--output",
                                report.toString(),
                                "--compare",
                                plainLog.toString(),
                                levelledLog.toString()),
                        streams);
        tell(out, "The report on both, for the browser: %s", report.toUri());
        return written;
    }

    /** Warms up the JVM, so that the first run does not pay for JIT compilation. */
    private static void warmUp(Path directory) throws IOException {
        Path table = directory.resolve("warm-up.csv");
        Path logs = Files.createDirectories(directory.resolve("warm-up"));
        OrderTable.write(table, ORDERS_TO_WARM_UP);
        MeasuredJoin.run(table, false, logs);
        MeasuredJoin.run(table, true, logs);
        Files.delete(table);
        try (var files = Files.newDirectoryStream(logs)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(logs);
    }

    private static double seconds(long nanos) {
        return nanos / 1e9;
    }

    /** Prints the time of a run and a bar for each of its longest tasks, on the scale of another run. */
    private static void show(PrintStream out, String how, MeasuredJoin run, MeasuredJoin scale) {
        List<Long> tasks = run.taskNanos();
        tell(out, "%n%s: %.1f s, in %d tasks", how, seconds(run.nanos()), tasks.size());
        long longest = scale.taskNanos().get(0);
        for (long nanos : tasks.subList(0, Math.min(MAX_BARS, tasks.size()))) {
            int length = (int) Math.max(1, Math.min(60, 50 * nanos / longest));
            tell(out, "  %5.2f s %s", seconds(nanos), "#".repeat(length));
        }
        if (tasks.size() > MAX_BARS) {
            tell(out, "  and %d shorter ones", tasks.size() - MAX_BARS);
        }
    }

    private static void tell(PrintStream out, String format, Object... values) {
        out.println(String.format(Locale.ROOT, format, values));
        out.flush();
    }
}
