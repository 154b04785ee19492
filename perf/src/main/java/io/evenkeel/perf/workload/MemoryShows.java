package io.evenkeel.perf.workload;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.command.ArgumentParser;
import io.evenkeel.stats.TaskMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Shows that the engine handles data far larger than the heap. Runs each {@link MemoryCase} in its own process, with
 * on-heap and with off-heap pages, and compares the result with one computed without the engine. Prints a line with the
 * time, its garbage collection share, the peak resident memory and the spilled data.
 *
 * <p>Arguments: {@code --scale 0.1}, {@code --heap 512m}, {@code --pages heap|offheap}, {@code --directory DIR}, and
 * case names (default: all). Exits with 1 if a run failed or its result was wrong.
 */
public final class MemoryShows {

    private static final String OFF_HEAP_BYTES = "192m";
    private static final String PARTITIONS = "16";
    private static final double NANOS = 1e9;
    private static final double MEGABYTE = 1 << 20;

    private final List<MemoryCase> cases = new ArrayList<>();
    private List<String> pages = List.of("heap", "offheap");
    private String scale = "1";
    private String heap = "512m";
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    private MemoryShows(List<String> arguments) {
        new ArgumentParser()
                .option(value -> scale = value, "--scale")
                .option(value -> heap = value, "--heap")
                .option(value -> pages = List.of(value), "--pages")
                .option(value -> directory = Path.of(value), "--directory")
                .parse(arguments, operand -> {})
                .forEach(name -> cases.add(MemoryCase.named(name)));
        if (cases.isEmpty()) {
            cases.addAll(List.of(MemoryCase.values()));
        }
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length > 0 && arguments[0].equals("--run")) {
            run(MemoryCase.named(arguments[1]), arguments[2], Double.parseDouble(arguments[3]), Path.of(arguments[4]));
            return;
        }
        System.exit(new MemoryShows(Arrays.asList(arguments)).runAll() ? 0 : 1);
    }

    private boolean runAll() throws IOException, InterruptedException {
        System.out.println("| case | pages | result | seconds | in GC | peak resident | spilled | spills"
                + " |\n| --- | --- | --- | --- | --- | --- | --- | --- |");
        boolean right = true;
        for (MemoryCase each : cases) {
            for (String where : pages) {
                right &= fork(each, where) == 0;
            }
        }
        return right;
    }

    private int fork(MemoryCase each, String where) throws IOException, InterruptedException {
        List<String> command = ForkedRun.java(heap, heap, List.of(), System.getProperty("java.class.path"));
        command.addAll(List.of(
                MemoryShows.class.getName(),
                "--run",
                each.name(),
                where,
                scale,
                Files.createDirectories(directory).toString()));
        int code = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (code != 0) {
            System.out.println("| " + each.title() + " | " + where + " | failed, exit code " + code + " |");
        }
        return code;
    }

    /** Runs in the forked process. Computes the expected result first, to keep it out of the measured time. */
    private static void run(MemoryCase each, String where, double scale, Path directory) throws IOException {
        Digest expected = each.expected(scale);
        TaskWork work = new TaskWork();
        double collectedBefore = ProcessFigures.collectionSeconds();
        long start = System.nanoTime();
        Digest result;
        try (EngineSession session = EngineSession.builder()
                .master("local[2]")
                .name("memory " + each.name())
                .config("evenkeel.default.parallelism", PARTITIONS)
                .config("evenkeel.adaptive.broadcast.enabled", "false")
                .config("evenkeel.memory.failOnLeak", "true")
                .config("evenkeel.memory.offHeap.enabled", String.valueOf(where.equals("offheap")))
                .config("evenkeel.memory.offHeap.size", OFF_HEAP_BYTES)
                .config("evenkeel.local.dirs", directory.toString())
                .listener(work)
                .build()) {
            result = each.run(session, scale);
        }
        double seconds = (System.nanoTime() - start) / NANOS;
        double collections = ProcessFigures.collectionSeconds() - collectedBefore;
        TaskMetrics sum = work.sum();
        boolean right = result.equals(expected);
        System.out.println(String.format(
                Locale.ROOT,
                "| %s | %s | %s, %,d rows | %.0f s | %.1f %% | %.0f MB | %,.0f MB | %d |",
                each.title(),
                where,
                right ? "right" : "WRONG: " + result + ", not " + expected,
                result.rows(),
                seconds,
                100 * collections / seconds,
                ProcessFigures.peakRssMegabytes(),
                sum.spilledBytes() / MEGABYTE,
                sum.spills()));
        if (!right) {
            System.exit(1);
        }
    }
}
