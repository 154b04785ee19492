package io.evenkeel.perf.workload;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.perf.skew.SkewTable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The subcommand {@code perf}: runs whole workloads, each in a process of its own. Confined to one thread. */
public final class PerfCommand implements Command {

    private static final String OWN = "evenkeel";
    static final String OWN_PROCESSES = "evenkeel-processes";
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    private static final String USAGE = """
        usage: perf run WORKLOAD [options]       one run, one line of JSON
               perf compare WORKLOAD [options]   several runs in turn, medians and ratios
               perf report [--output FILE]       all recorded runs as a page (docs/performance.md)
               perf list                         the workloads and their variants
               perf skew --wall [--rows N] [--pairs N] [NAME...]
                                                 wall time of the shapes with a serial part, with and without mitigation
               perf skew [--rows N] [--cores A,B] [NAME...]
                                                 efficiency of skewed job shapes on simulated cores (64,1000)

          --variant NAME        of the workload's variants (the first), or all
          --engines A[,B]       evenkeel, spark-rdd, spark-sql, duckdb, streams, plain (evenkeel); evenkeel-processes
                                is evenkeel with local-cluster[2,1,2g]
          --scale X             times the usual number of records (1)
          --heap SIZE           of the process that runs; what DuckDB may take (4g)
          --runs N              runs of each engine (1; compare: 3)
          --directory DIR       for inputs, outputs and temporary files (evenkeel-perf in the temporary directory)
          --fresh               compare: runs other engines again although enough of their runs are recorded
          --jvm-option OPTION   a further option of the process that runs; may be repeated

        Runs are recorded in results.jsonl of the directory. Engines other than evenkeel are a module of their own:
        mvn -B -Pquick,peers -pl perf/peers -am package

        Exit codes: 0 done, 1 a run failed or results differ, 2 wrong usage.
        """;

    /** For the service loader. */
    public PerfCommand() {}

    @Override
    public String name() {
        return "perf";
    }

    @Override
    public String summary() {
        return "run whole workloads and measure them";
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams) {
        if (arguments.contains("--help")) {
            streams.out().print(USAGE);
            return DONE;
        }
        try {
            if (!arguments.isEmpty() && arguments.get(0).equals("skew")) {
                return SkewTable.print(SkewTable.Options.parse(arguments.subList(1, arguments.size())), streams.out())
                        ? DONE
                        : FAILED;
            }
            PerfOptions options = PerfOptions.parse(arguments);
            if (options.action().equals("list")) {
                list(streams.out());
                return DONE;
            }
            if (options.action().equals("report")) {
                return report(options, streams.out());
            }
            return run(options, streams);
        } catch (IllegalArgumentException e) {
            streams.err().println("perf: " + e.getMessage() + "; see 'perf --help'");
            return WRONG_USAGE;
        } catch (IOException e) {
            streams.err().println("perf: " + e.getMessage());
            return FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    private static void list(PrintStream out) {
        for (Workload workload : Workloads.all()) {
            out.printf(
                    "%-4s %s%n     %s%n", workload.name(), workload.summary(), String.join(" ", workload.variants()));
        }
    }

    private static int report(PerfOptions options, PrintStream out) throws IOException {
        ResultsFile results = results(options);
        List<Recorded> runs = results.read().stream()
                .filter(run -> Workloads.has(
                        run.measurement().workload(), run.measurement().variant()))
                .toList();
        if (runs.isEmpty()) {
            throw new IOException("nothing is recorded in " + results + ": run 'perf compare' first");
        }
        String old = Files.exists(options.page()) ? Files.readString(options.page()) : "";
        Files.writeString(
                options.page(), PerformancePage.write(runs, Machine.describe()) + PerformancePage.writtenByHand(old));
        out.println(runs.size() + " runs are in " + options.page());
        return DONE;
    }

    private static ResultsFile results(PerfOptions options) {
        return new ResultsFile(options.directory().resolve("results.jsonl"));
    }

    private static int run(PerfOptions options, CommandStreams streams) throws IOException, InterruptedException {
        Workload workload = Workloads.named(options.workload());
        List<String> variants = variants(workload, options.variant());
        Map<String, ForkedRun> engines = new LinkedHashMap<>();
        for (String engine : options.engines()) {
            engines.put(
                    engine,
                    engine.equals(OWN) || engine.equals(OWN_PROCESSES)
                            ? ForkedRun.ofEvenkeel(engine, options.heap(), options.jvmOptions())
                            : Peers.forked(engine, options.heap(), options.jvmOptions()));
        }
        Files.createDirectories(options.directory());
        boolean compares = options.action().equals("compare");
        boolean allAgree = true;
        Map<String, List<Double>> ratios = new LinkedHashMap<>();
        for (String variant : variants) {
            RunRequest request = new RunRequest(workload.name(), variant, options.scale(), options.directory());
            workload.prepare(request);
            Map<String, List<Measurement>> measured = measure(options, request, engines, streams);
            if (compares) {
                Medians base = Medians.of(measured.values().iterator().next());
                measured.forEach((engine, runs) -> {
                    Medians medians = Medians.of(runs);
                    streams.out().println(medians.line(engine, base));
                    ratios.computeIfAbsent(engine, key -> new ArrayList<>()).add(medians.wall() / base.wall());
                });
            }
            allAgree &= agree(measured, streams.err());
        }
        if (variants.size() > 1) {
            ratios.forEach((engine, all) -> streams.out().println(summary(engine, all)));
        }
        return allAgree ? DONE : FAILED;
    }

    private static List<String> variants(Workload workload, String chosen) {
        if (chosen.equals("all")) {
            return workload.variants();
        }
        String variant = chosen.isEmpty() ? workload.variants().get(0) : chosen;
        if (!workload.variants().contains(variant)) {
            throw new IllegalArgumentException(
                    workload.name() + " has no variant " + variant + ", but " + String.join(", ", workload.variants()));
        }
        return List.of(variant);
    }

    private static String summary(String engine, List<Double> ratios) {
        DoubleSummaryStatistics logs = ratios.stream().mapToDouble(Math::log).summaryStatistics();
        return String.format(
                Locale.ROOT,
                "%-10s wall ratio of %d variants: geometric mean %.2f, min %.2f, max %.2f",
                engine,
                ratios.size(),
                Math.exp(logs.getAverage()),
                Math.exp(logs.getMin()),
                Math.exp(logs.getMax()));
    }

    /** Runs the engines in turn, except those with enough recorded runs. */
    private static Map<String, List<Measurement>> measure(
            PerfOptions options, RunRequest request, Map<String, ForkedRun> engines, CommandStreams streams)
            throws IOException, InterruptedException {
        ResultsFile results = results(options);
        boolean isOwnOnly = Set.of(OWN, OWN_PROCESSES).containsAll(engines.keySet());
        double canary = isOwnOnly ? Recorded.NO_CANARY : Canary.seconds();
        Map<String, List<Measurement>> measured = new LinkedHashMap<>();
        for (String engine : engines.keySet()) {
            boolean isReusable = options.action().equals("compare") && !engine.startsWith(OWN) && !options.fresh();
            measured.put(engine, isReusable ? known(results, options, request, engine, canary) : new ArrayList<>());
        }
        for (Map.Entry<String, ForkedRun> engine : engines.entrySet()) {
            List<Measurement> known = measured.getOrDefault(engine.getKey(), List.of());
            known.forEach(run -> streams.out().println(run.toJson() + " (recorded)"));
            if (known.size() < options.runs()) {
                engine.getValue().prepare(request, streams.err());
            }
        }
        for (int i = 0; i < options.runs(); i++) {
            for (Map.Entry<String, ForkedRun> engine : engines.entrySet()) {
                List<Measurement> runs = measured.computeIfAbsent(engine.getKey(), key -> new ArrayList<>());
                if (runs.size() <= i) {
                    Measurement run = engine.getValue().measure(request, streams.err());
                    runs.add(run);
                    results.append(run, canary);
                    streams.out().println(run.toJson());
                    streams.out().flush();
                }
            }
        }
        return measured;
    }

    private static List<Measurement> known(
            ResultsFile results, PerfOptions options, RunRequest request, String engine, double canary)
            throws IOException {
        List<Measurement> known = new ArrayList<>();
        for (Recorded run : results.read()) {
            if (known.size() < options.runs()
                    && run.isOf(request, engine, options.heap())
                    && run.isComparable(canary)) {
                known.add(run.measurement());
            }
        }
        return known;
    }

    private static boolean agree(Map<String, List<Measurement>> measured, PrintStream err) {
        List<Measurement> all = measured.values().stream().flatMap(List::stream).toList();
        Measurement first = all.get(0);
        for (Measurement other : all) {
            if (other.resultRows() != first.resultRows() || !other.resultHash().equals(first.resultHash())) {
                err.println("perf: the results differ: " + first.toJson() + " and " + other.toJson());
                return false;
            }
        }
        return true;
    }
}
