package io.evenkeel.perf.skew;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import io.evenkeel.event.EngineEvent;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * {@code perf skew --wall}: measures the shapes that have a serial part, and a job whose function waits, with and without skew
 * mitigation. On a machine with fewer cores than slots, only waiting runs in parallel, so the CPU time of the longest task is
 * shown too: it bounds the wall time on enough cores. Confined to one thread.
 */
record WallTimes(SkewedData data, Path directory, PrintStream out) {

    private static final int SLOTS = 32;

    /** The best of so many runs counts, after one that warms up. */
    private static final int RUNS = 3;

    private record Job(String name, int slots, Function<EngineSession, LongSupplier> of) {}

    private record Times(long result, long wallNanos, long longestTaskNanos) {}

    /** Prints the jobs with one of these parts in their name, or all. Returns whether all results were right. */
    boolean print(List<String> names) {
        out.printf("%-24s%6s%24s%24s%n", "job", "slots", "wall ms, off / on", "longest task, off / on");
        boolean allRight = true;
        for (Job job : jobs()) {
            if (names.isEmpty() || names.stream().anyMatch(job.name()::contains)) {
                Times off = measure(job, SkewTable.withoutMitigation(SkewTable.session(job.slots())));
                Times on = measure(job, SkewTable.session(job.slots()));
                allRight &= on.result() == off.result();
                out.printf(
                        "%-24s%6d%24s%24s%s%n",
                        job.name(),
                        job.slots(),
                        millis(off.wallNanos(), on.wallNanos()),
                        millis(off.longestTaskNanos(), on.longestTaskNanos()),
                        on.result() == off.result() ? "" : "  WRONG");
            }
        }
        return allRight;
    }

    private List<Job> jobs() {
        List<Job> jobs = new ArrayList<>();
        for (String name : List.of("group-sum", "group-size", "cogroup", "sorted-groups", "collect-list")) {
            jobs.add(shape(name, SLOTS));
        }
        jobs.add(shape("huge-gzip", 2));
        jobs.add(new Job("waiting-rows", SLOTS, session -> () -> waitingRows(session)));

        return jobs;
    }

    private Job shape(String name, int slots) {
        return new Job(
                name,
                slots,
                session -> new ShapeJobs(session, data, directory, new TaskMeter())
                        .all().stream()
                                .filter(shape -> shape.name().equals(name))
                                .findFirst()
                                .orElseThrow()
                                .job());
    }

    /** The 1,000 rows of the first partition wait for 1 ms each. */
    private static long waitingRows(EngineSession session) {
        return session.range(0, 2_000L * SLOTS)
                .map(row -> {
                    if (row < 1_000) {
                        Thread.sleep(1);
                    }
                    return row;
                })
                .reduce(Long::sum)
                .orElseThrow();
    }

    private static Times measure(Job job, SessionBuilder builder) {
        AtomicLong longest = new AtomicLong();
        builder.listener(event -> {
            if (event instanceof EngineEvent.TaskEnded ended) {
                longest.accumulateAndGet(ended.metrics().times().cpuNanos(), Math::max);
            }
        });
        try (EngineSession session = builder.build()) {
            LongSupplier run = job.of().apply(session);
            long result = run.getAsLong();
            long wall = Long.MAX_VALUE;
            long task = Long.MAX_VALUE;
            for (int i = 0; i < RUNS; i++) {
                longest.set(0);
                long start = System.nanoTime();
                result = run.getAsLong();
                wall = Math.min(wall, System.nanoTime() - start);
                task = Math.min(task, longest.get());
            }
            return new Times(result, wall, task);
        }
    }

    private static String millis(long off, long on) {
        return String.format(Locale.ROOT, "%,d / %,d", off / 1_000_000, on / 1_000_000);
    }
}
