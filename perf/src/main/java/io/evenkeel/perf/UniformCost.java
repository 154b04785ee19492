package io.evenkeel.perf;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.storage.FileTree;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.perf.stats.PairedRatio;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * Measures the overhead of skew mitigation on uniform data: the median CPU time of jobs with adaptive rules, key sketches and
 * straggler detection, and without, from pairs of runs in one JVM. Exits with 1 if a job costs over 2 % more, or starts further jobs or
 * stages.
 *
 * <p>Arguments: how many rows (2,000,000), how many pairs (101, after 20 that are not counted), and the names of the jobs (all).
 */
public final class UniformCost {

    private static final double MOST = 1.02;
    private static final int WARM_UP = 20;

    /** A session has its own threads and directories, which can shift all its times alike, so it serves only a few pairs. */
    private static final int PAIRS_PER_SESSION = 10;

    private static final Median MEDIAN = new Median();

    private UniformCost() {}

    /** A job on even data. */
    private record Job(String name, Action action) {}

    private interface Action {
        /** @param files a path that the job may create, and that stays between its runs */
        long run(EngineSession session, long rows, Path files);
    }

    private static KeyedDataset<Long, Long> rows(EngineSession session, long rows) {
        return session.range(0, rows).keyBy(n -> ((n * 0x9E3779B97F4A7C15L) >>> 8) % (rows / 10));
    }

    private static final List<Job> JOBS = List.of(
            new Job(
                    "join",
                    (session, rows, files) -> rows(session, rows)
                            .join(session.range(0, rows / 10).keyBy(n -> n))
                            .count()),
            new Job(
                    "sum",
                    (session, rows, files) ->
                            rows(session, rows).reduceByKey(Long::sum).count()),
            new Job(
                    "group",
                    (session, rows, files) -> rows(session, rows).groupByKey().count()),
            new Job(
                    "sort",
                    (session, rows, files) -> rows(session, rows).sortByKey().count()),
            new Job(
                    "text",
                    (session, rows, files) -> rows(session, rows)
                            .keyBy(row -> "key " + row.key())
                            .groupByKey()
                            .count()),
            new Job("scan", UniformCost::filteredScan));

    record Visit(long user, String page) {}

    /** Keeps one row in fifty of Parquet files, which the first run writes. */
    private static long filteredScan(EngineSession session, long rows, Path files) {
        if (!Files.exists(files)) {
            ParquetFiles.write(
                            rows(session, rows)
                                    .map(row -> new Visit(row.key(), "/" + row.value() % 50 + "/" + row.value())),
                            files.toString())
                    .saveRecords(Visit.class);
        }
        return ParquetFiles.read(session, files.toString())
                .records(Visit.class)
                .filter(visit -> visit.page().contains("/7/"))
                .keyBy(Visit::user)
                .aggregate(Aggregators.count())
                .count();
    }

    /** Prints the medians, and the median ratio of a pair with its 95 % confidence interval. */
    public static void main(String[] arguments) throws IOException {
        long rows = arguments.length > 0 ? Long.parseLong(arguments[0]) : 2_000_000;
        int pairs = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 101;
        List<String> names = Stream.of(arguments).skip(2).toList();
        boolean holds = true;
        for (Job job : JOBS) {
            if (names.isEmpty() || names.contains(job.name())) {
                Path directory = Files.createTempDirectory("evenkeel-uniform");
                try {
                    holds &= measure(job, rows, directory.resolve("files"), pairs);
                } finally {
                    FileTree.delete(directory);
                }
            }
        }
        if (!holds) {
            System.exit(1);
        }
    }

    /** Stores the times of some pairs in new sessions, after one that is not counted. Returns the most extra jobs and stages. */
    private static int runPairs(Job job, long rows, Path files, int from, int to, double[][] seconds) {
        AtomicInteger started = new AtomicInteger();
        int firstSide = Math.floorMod(from / PAIRS_PER_SESSION, 2);
        int extra = 0;
        try (EngineSession first = session(firstSide == 1, started);
                EngineSession second = session(firstSide == 0, started)) {
            for (int pair = from - 1; pair < to; pair++) {
                int[] stages = new int[2];
                for (int turn = 0; turn < 2; turn++) {
                    int side = (pair + turn) & 1;
                    started.set(0);
                    long start = cpuNanos();
                    job.action().run(side == firstSide ? first : second, rows, files);
                    seconds[side][Math.max(0, Math.max(from, pair))] = (cpuNanos() - start) / 1e9;
                    stages[side] = started.get();
                }
                extra = pair < from ? 0 : Math.max(extra, stages[1] - stages[0]);
            }
        }
        return extra;
    }

    private static boolean measure(Job job, long rows, Path files, int pairs) {
        double[][] seconds = new double[2][pairs];
        int extra = 0;
        for (int from = -WARM_UP; from < pairs; from += PAIRS_PER_SESSION) {
            extra = Math.max(
                    extra, runPairs(job, rows, files, from, Math.min(pairs, from + PAIRS_PER_SESSION), seconds));
        }
        PairedRatio ratio = PairedRatio.of(seconds[1], seconds[0]);
        System.out.printf(
                Locale.ROOT,
                "%-6s %,d rows, %d pairs: %.3f CPU s without, %.3f with, ratio %s, %d extra jobs or stages%n",
                job.name(),
                rows,
                pairs,
                MEDIAN.evaluate(seconds[0]),
                MEDIAN.evaluate(seconds[1]),
                ratio,
                extra);
        return ratio.median() <= MOST && extra == 0;
    }

    private static EngineSession session(boolean mitigates, AtomicInteger started) {
        return EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.console", "none")
                .config("evenkeel.default.parallelism", "16")
                .config("evenkeel.adaptive.enabled", Boolean.toString(mitigates))
                .config("evenkeel.skew.sketch.keys", mitigates ? "256" : "0")
                .config("evenkeel.stragglers.enabled", Boolean.toString(mitigates))
                .listener(event -> started.addAndGet(
                        event instanceof EngineEvent.JobStarted || event instanceof EngineEvent.StageStarted ? 1 : 0))
                .build();
    }

    /** Returns the CPU time of the live threads, which leaves out the JIT compiler and the garbage collector. */
    private static long cpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return LongStream.of(threads.getAllThreadIds())
                .map(id -> Math.max(0, threads.getThreadCpuTime(id)))
                .sum();
    }
}
