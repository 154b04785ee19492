package io.evenkeel.perf;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * Measures the overhead of skew mitigation on uniform data: the median CPU time of jobs with adaptive rules, key sketches and
 * straggler detection, and without, from alternating runs. Exits with 1 if a job costs over 2 % more, or starts further jobs or
 * stages.
 *
 * <p>Arguments: how many rows (2,000,000) and how many runs of each (9, after one that is not counted).
 */
public final class UniformCost {

    private static final double MOST = 1.02;
    private static final Median MEDIAN = new Median();

    private UniformCost() {}

    /** A job on even data. */
    private record Job(String name, Action action) {}

    private record Cost(long cpuNanos, int jobsAndStages) {}

    private interface Action {
        long run(EngineSession session, long rows);
    }

    private static KeyedDataset<Long, Long> rows(EngineSession session, long rows) {
        return session.range(0, rows).keyBy(n -> ((n * 0x9E3779B97F4A7C15L) >>> 8) % (rows / 10));
    }

    private static final List<Job> JOBS = List.of(
            new Job(
                    "join",
                    (session, rows) -> rows(session, rows)
                            .join(session.range(0, rows / 10).keyBy(n -> n))
                            .count()),
            new Job(
                    "sum",
                    (session, rows) ->
                            rows(session, rows).reduceByKey(Long::sum).count()),
            new Job("group", (session, rows) -> rows(session, rows).groupByKey().count()),
            new Job("sort", (session, rows) -> rows(session, rows).sortByKey().count()));

    /** Prints the medians and their ratios. */
    public static void main(String[] arguments) {
        long rows = arguments.length > 0 ? Long.parseLong(arguments[0]) : 2_000_000;
        int runs = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 9;
        boolean holds = true;
        for (Job job : JOBS) {
            double[] without = new double[runs];
            double[] with = new double[runs];
            int extra = 0;
            for (int run = -1; run < runs; run++) {
                Cost first = cost(job, rows, run % 2 != 0);
                Cost second = cost(job, rows, run % 2 == 0);
                Cost on = run % 2 == 0 ? second : first;
                Cost off = run % 2 == 0 ? first : second;
                extra = Math.max(extra, on.jobsAndStages() - off.jobsAndStages());
                if (run >= 0) {
                    with[run] = (double) on.cpuNanos();
                    without[run] = (double) off.cpuNanos();
                }
            }
            double ratio = MEDIAN.evaluate(with) / MEDIAN.evaluate(without);
            holds &= ratio <= MOST && extra == 0;
            System.out.printf(
                    Locale.ROOT,
                    "%-6s %,d rows, medians of %d runs: %.3f CPU s without, %.3f with, ratio %.3f, %d extra jobs or stages%n",
                    job.name(),
                    rows,
                    runs,
                    MEDIAN.evaluate(without) / 1e9,
                    MEDIAN.evaluate(with) / 1e9,
                    ratio,
                    extra);
        }
        if (!holds) {
            System.exit(1);
        }
    }

    private static Cost cost(Job job, long rows, boolean looks) {
        AtomicInteger started = new AtomicInteger();

        try (EngineSession session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.default.parallelism", "64")
                .config("evenkeel.adaptive.enabled", Boolean.toString(looks))
                .config("evenkeel.skew.sketch.keys", looks ? "256" : "0")
                .config("evenkeel.stragglers.enabled", Boolean.toString(looks))
                .listener(event -> started.addAndGet(
                        event instanceof EngineEvent.JobStarted || event instanceof EngineEvent.StageStarted ? 1 : 0))
                .build()) {
            long start = cpuNanos();
            job.action().run(session, rows);
            return new Cost(cpuNanos() - start, started.get());
        }
    }

    /** Returns the CPU time of the live threads, which leaves out the JIT compiler and the garbage collector. */
    private static long cpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return LongStream.of(threads.getAllThreadIds())
                .map(id -> Math.max(0, threads.getThreadCpuTime(id)))
                .sum();
    }
}
