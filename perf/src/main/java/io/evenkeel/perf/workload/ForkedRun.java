package io.evenkeel.perf.workload;

import io.evenkeel.config.ByteSize;
import io.evenkeel.internal.storage.FileTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A run in its own process, so that no run warms up another or inherits its heap. Immutable.
 *
 * @param command starts the measured process; workload, variant, scale and directory are appended
 * @param preparation starts the process that generates the input, with the same arguments; empty if not needed
 * @param archived whether the process starts from a {@link ClassArchive}
 */
record ForkedRun(List<String> command, List<String> preparation, boolean archived) {

    private static final double NANOS = 1e9;

    /** The options that {@code bin/evenkeel} passes to every JVM. */
    private static final List<String> COMPILING = List.of(
            "-XX:CompileThresholdScaling=3",
            "-XX:FreqInlineSize=150",
            "-XX:InlineSmallCode=1000",
            "-XX:Tier3MinInvocationThreshold=2",
            "-XX:Tier4MinInvocationThreshold=5",
            "-XX:Tier3InvocationThreshold=30",
            "-XX:Tier3CompileThreshold=600",
            "-XX:Tier3BackEdgeThreshold=4000",
            "-XX:Tier3DelayOn=100",
            "-XX:Tier3LoadFeedback=100",
            "-XX:Tier4LoadFeedback=100",
            "-XX:Tier4InvocationThreshold=15000",
            "-XX:Tier4CompileThreshold=50000",
            "-XX:Tier4BackEdgeThreshold=150000",
            "-XX:+UseCondCardMark",
            "-XX:MetaspaceSize=128m",
            "-Dio.netty.jfr.enabled=false",
            "-Djdk.nio.maxCachedBufferSize=262144");

    /** The options that the launcher adds before JDK 25. */
    private static final List<String> LIGHT_PROFILING = List.of(
            "-XX:TypeProfileLevel=0",
            "-XX:C1MaxInlineSize=6",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-C1ProfileInlinedCalls");

    /** The options that the launcher adds if the heap is larger than {@code LARGE_HEAP}. */
    private static final List<String> YOUNG =
            List.of("-XX:MaxNewSize=128m", "-Xmn128m", "-XX:MinSurvivorRatio=8", "-XX:MaxTenuringThreshold=1");

    private static final ByteSize LARGE_HEAP = ByteSize.ofMib(384);

    /** The option that the launcher adds if {@code HUGE_PAGES_MODES} shows that Linux offers huge pages. */
    private static final String HUGE_PAGES = "-XX:+UseTransparentHugePages";

    private static final Path HUGE_PAGES_MODES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /** The option that the launcher has given this process if it may set the priorities of threads. */
    private static final String PRIORITIES = "-XX:ThreadPriorityPolicy=1";

    /** The property in which the launcher sets the logging configuration. */
    private static final String LOGGING = "logback.configurationFile";

    ForkedRun {
        command = List.copyOf(command);
        preparation = List.copyOf(preparation);
    }

    /** Returns a run of this engine, with the class path of this process and the launcher's JVM options. */
    static ForkedRun ofEvenkeel(String engine, String heap, List<String> jvmOptions) throws IOException {
        List<String> options = new ArrayList<>(COMPILING);
        if (Runtime.version().feature() < 25) {
            options.addAll(LIGHT_PROFILING);
        }
        if (Runtime.version().feature() == 17) {
            options.add("-XX:InlineFrequencyCount=40000");
        }
        ByteSize heapSize = ByteSize.parse(heap, "b");
        if (heapSize.compareTo(LARGE_HEAP) > 0) {
            options.addAll(YOUNG);
        }
        long heapMib = heapSize.bytes() >> 20;
        if (heapMib >= 2048) {
            long youngMib = Math.min(
                    heapMib / 12,
                    64L * Math.min(8, Math.max(2, Runtime.getRuntime().availableProcessors())));
            options.addAll(List.of("-Xmn" + youngMib + "m", "-Xms" + 3 * youngMib + "m"));
        }
        if (Files.isReadable(HUGE_PAGES_MODES)
                && !Files.readString(HUGE_PAGES_MODES).contains("[never]")) {
            options.add(HUGE_PAGES);
        }
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(PRIORITIES)) {
            options.add(PRIORITIES);
        }
        String logging = System.getProperty(LOGGING);
        if (logging != null) {
            options.add("-D" + LOGGING + "=" + logging);
        }
        options.add("-D" + WorkloadProcess.ENGINE_PROPERTY + "=" + engine);
        options.addAll(jvmOptions);
        List<String> command = java(heap, heap, options, System.getProperty("java.class.path"));
        command.add(WorkloadProcess.class.getName());
        return new ForkedRun(command, List.of(), true);
    }

    /**
     * Returns the start of a command line.
     *
     * @param heap the JVM's heap size
     * @param memory the engine's total memory limit, including the heap
     */
    static List<String> java(String heap, String memory, List<String> jvmOptions, String classPath) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx" + heap);
        command.add("-XX:+UseParallelGC");
        command.add("-D" + RunMeter.HEAP_PROPERTY + "=" + memory);
        command.addAll(jvmOptions);
        command.add("-cp");
        command.add(classPath);
        return command;
    }

    /** Generates the input unless it exists. */
    void prepare(RunRequest request, PrintStream log) throws IOException, InterruptedException {
        if (!preparation.isEmpty()) {
            log.println(run(preparation, request, log));
        }
        if (archived) {
            Files.createDirectories(request.directory());
            new ClassArchive(request.directory(), command).make(request.directory());
            FileTree.delete(request.directory().resolve("out"));
        }
    }

    /**
     * Starts the process, waits for it and returns the measurement.
     *
     * @param log receives the output of the process, except its last line
     * @throws IOException if the process fails; the message includes its last line
     */
    Measurement measure(RunRequest request, PrintStream log) throws IOException, InterruptedException {
        try {
            long start = System.nanoTime();
            String last =
                    run(archived ? new ClassArchive(request.directory(), command).command() : command, request, log);
            return Measurement.ofJson(last).ofProcess((System.nanoTime() - start) / NANOS);
        } finally {
            FileTree.delete(request.directory().resolve("out"));
        }
    }

    /** Returns the last line that the process printed. */
    private static String run(List<String> command, RunRequest request, PrintStream log)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(command);
        line.add(request.workload());
        line.add(request.variant());
        line.add(String.valueOf(request.scale()));
        line.add(request.directory().toString());
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        String last = "";
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String said = output.readLine(); said != null; said = output.readLine()) {
                if (!last.isEmpty()) {
                    log.println(last);
                }
                last = said;
            }
        }
        int code = process.waitFor();
        if (code != 0) {
            throw new IOException("the run ended with exit code " + code + ": " + last);
        }
        return last;
    }
}
