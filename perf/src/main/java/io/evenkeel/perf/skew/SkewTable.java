package io.evenkeel.perf.skew;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import io.evenkeel.internal.command.ArgumentParser;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * {@code perf skew}: runs skewed job shapes with default settings and prints their efficiency beside Spark's. Each number of cores
 * gets a session with that many slots, so the engine plans for it. Every result is compared with that of a session without skew
 * mitigation. Stateless.
 */
public final class SkewTable {

    private SkewTable() {}

    /**
     * A parsed command line.
     *
     * @param names parts of the names of the shapes to run
     */
    public record Options(int rows, List<Integer> cores, boolean isWall, int pairs, List<String> names) {

        /**
         * Parses {@code --rows N}, {@code --cores A,B}, and {@code --wall} and {@code --pairs N} for {@link WallTimes}.
         *
         * @throws IllegalArgumentException if the arguments are wrong
         */
        public static Options parse(List<String> arguments) {
            AtomicInteger rows = new AtomicInteger(2_000_000);
            List<Integer> cores = new ArrayList<>(List.of(64, 1000));
            AtomicInteger pairs = new AtomicInteger(8);
            AtomicBoolean isWall = new AtomicBoolean();
            List<String> names = new ArgumentParser()
                    .flag(() -> isWall.set(true), "--wall")
                    .option(value -> rows.set(number("--rows", value, 1_000)), "--rows")
                    .option(value -> pairs.set(number("--pairs", value, 2)), "--pairs")
                    .option(
                            value -> {
                                cores.clear();
                                Stream.of(value.split(",", -1)).forEach(text -> cores.add(number("--cores", text, 1)));
                            },
                            "--cores")
                    .parse(arguments, operand -> {
                        if (operand.startsWith("-")) {
                            throw new IllegalArgumentException("skew has no option " + operand);
                        }
                    });
            return new Options(rows.get(), cores, isWall.get(), pairs.get(), names);
        }
    }

    /** Prints the table, and returns whether all results were right. */
    public static boolean print(Options options, PrintStream out) throws IOException {
        Path directory = Files.createTempDirectory("evenkeel-skew");
        try {
            SkewedData data = new SkewedData(options.rows());
            return options.isWall()
                    ? new WallTimes(data, options.pairs(), directory, out).print(options.names())
                    : print(data, options.cores(), options.names(), directory, out);
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static int number(String option, String text, int least) {
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < least) {
            throw new IllegalArgumentException(
                    option + " needs an integer of at least " + least + ", not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static boolean print(
            SkewedData data, List<Integer> cores, List<String> names, Path directory, PrintStream out) {
        List<EngineSession> sessions = new ArrayList<>();
        try {
            TaskMeter meter = new TaskMeter();
            sessions.add(withoutMitigation(session(2)).build());
            cores.forEach(slots -> sessions.add(session(slots)
                    .config("evenkeel.adaptive.cores", Integer.toString(slots))
                    .listener(meter::record)
                    .build()));
            List<List<ShapeJobs.Shape>> shapes = new ArrayList<>();
            for (EngineSession session : sessions) {
                shapes.add(new ShapeJobs(session, data, directory, meter)
                        .all().stream()
                                .filter(shape ->
                                        names.isEmpty() || names.stream().anyMatch(shape.name()::contains))
                                .toList());
            }
            if (shapes.get(0).isEmpty()) {
                throw new IllegalArgumentException("no shape has a name with " + String.join(" or ", names));
            }
            return print(shapes, cores, meter, out);
        } finally {
            sessions.forEach(EngineSession::close);
        }
    }

    static SessionBuilder withoutMitigation(SessionBuilder session) {
        return session.config("evenkeel.adaptive.enabled", "false").config("evenkeel.stragglers.enabled", "false");
    }

    static SessionBuilder session(int slots) {
        return EngineSession.builder().master("local[" + slots + "]").config("evenkeel.console", "none");
    }

    /** @param shapes those of the reference session, followed by those for each number of cores */
    private static boolean print(
            List<List<ShapeJobs.Shape>> shapes, List<Integer> cores, TaskMeter meter, PrintStream out) {
        out.printf("%-24s", "shape");
        cores.forEach(slots -> out.printf("%14s", slots + " cores"));
        out.printf("%14s%n", "Spark, 64");
        boolean allRight = true;
        for (int index = 0; index < shapes.get(0).size(); index++) {
            ShapeJobs.Shape reference = shapes.get(0).get(index);
            long expected = reference.job().getAsLong();
            out.printf("%-24s", reference.name());
            for (int column = 0; column < cores.size(); column++) {
                meter.start();
                boolean isRight = shapes.get(column + 1).get(index).job().getAsLong() == expected;
                meter.stop();
                allRight &= isRight;
                out.printf(
                        "%14s",
                        isRight ? String.format(Locale.ROOT, "%.2f", meter.efficiency(cores.get(column))) : "WRONG");
            }
            out.printf(Locale.ROOT, "%14.2f%n", reference.spark());
        }
        out.println(
                "Spark's numbers were recorded with Spark SQL 4.2, 1,000,000 rows and its adaptive size limits divided by 1,000.");
        return allRight;
    }
}
