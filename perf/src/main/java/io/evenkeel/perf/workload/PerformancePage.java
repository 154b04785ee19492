package io.evenkeel.perf.workload;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Writes {@code docs/performance.md} from recorded runs. Stateless. */
final class PerformancePage {

    private static final String OWN = "evenkeel";
    private static final List<String> ENGINES = List.of(OWN, "spark-rdd", "spark-sql", "duckdb", "streams", "plain");

    private static final String HEAD = """
        # Performance

        `bin/evenkeel perf report` generates this page, up to [Other measurements](#other-measurements), from the runs
        recorded on one machine. The engine was tuned on these workloads; [everyday jobs](#everyday-jobs) gain much
        less.

        """;

    private static final String METHOD = """

        Variants name the input format, the join strategy or the key distribution: `hot50` has one key with 50 % of the
        rows, `uniform10m` has 10 million equally frequent keys, and `zipf12` follows Zipf's law with exponent 1.2. The
        code is in `perf/src/main`, and that for the other engines in `perf/peers`.

        ## Method

        Each run is a separate process with two worker threads, timed from start to exit, including JVM warm-up.
        Generating the input and verifying the result are not timed. All engines process the same deterministic rows; a
        result whose row count or sum of row hashes differs from the others is an error.

        * *spark-rdd* is Spark's RDD API, *spark-sql* is Spark SQL with adaptive query execution, *streams* is Java
          streams over records, and *plain* is a Java program written for the one workload, with primitive arrays.
        * *memory* is DuckDB's memory limit and the heap size of the others. *size* multiplies the workload's input.
        * A value in parentheses is the ratio to Evenkeel: above 1, the other engine is slower or uses more memory.
        * [Evenkeel's runs](#evenkeels-runs) shows the number of runs. Where there are several, the engines alternate
          and the figure is the median.
        """;

    private static final String TAIL = """

        ## Running the benchmarks

        ```
        mvn -B -Pquick,peers -pl perf/peers -am package
        bin/evenkeel perf compare W2 --variant hot50 --engines evenkeel,spark-rdd,duckdb --runs 3
        bin/evenkeel perf report
        ```

        Runs are recorded in `results.jsonl` in the benchmark directory. Recorded runs of other engines are reused if
        there are enough of them and a short calibration shows that the machine's speed is still within 10 %; `--fresh`
        repeats them anyway.

        JMH benchmarks cover codecs, the aggregation map, pointer sorting, sorting with and without spills, shuffle
        writers and readers, and scheduler decisions. The class comment of each explains what it measures.

        ```
        mvn -B -DskipTests -pl perf -am package
        java -jar perf/target/evenkeel-perf-*.jar -l
        java -jar perf/target/evenkeel-perf-*.jar SorterBenchmark
        ```
        """;

    private static final String BY_HAND = "\n## Other measurements\n";

    /** The length of a bar of the chart for the ratio 1. */
    private static final int BAR_UNIT = 5;

    private static final int MAX_BAR = 70;

    private static final double MICROS = 1e6;

    private PerformancePage() {}

    /** A table row: the workload and variant, with the memory and scale of the run. */
    private record Case(String workload, String variant, String heap, double scale) implements Comparable<Case> {

        /** Sorts W10 after W9. */
        @Override
        public int compareTo(Case other) {
            int lengths = Integer.compare(workload.length(), other.workload.length());
            return lengths == 0 ? key().compareTo(other.key()) : lengths;
        }

        boolean isOfTables() {
            return Workloads.named(workload) instanceof TableQuestions;
        }

        boolean isEveryday() {
            return workload.equals(EverydayWorkload.NAME);
        }

        String label() {
            return PerformancePage.label(Workloads.named(workload));
        }

        private String key() {
            return workload + " " + variant + " " + heap + " " + scale;
        }
    }

    /** Returns the part of a page below the recorded runs, which is preserved. */
    static String writtenByHand(String page) {
        int start = page.indexOf(BY_HAND);
        return start < 0 ? "" : page.substring(start);
    }

    static String write(List<Recorded> runs, String machine) {
        Map<Case, Map<String, List<Measurement>>> cases = new TreeMap<>();
        for (Recorded run : runs) {
            Measurement each = run.measurement();
            cases.computeIfAbsent(
                            new Case(each.workload(), each.variant(), each.heap(), each.scale()),
                            added -> new LinkedHashMap<>())
                    .computeIfAbsent(each.engine(), added -> new ArrayList<>())
                    .add(each);
        }
        List<Row> whole = new ArrayList<>();
        List<Row> parts = new ArrayList<>();
        cases.forEach((each, byEngine) -> {
            whole.add(new Row(each, "", byEngine));
            for (String part :
                    byEngine.values().iterator().next().get(0).parts().keySet()) {
                parts.add(new Row(each, part, byEngine));
            }
        });
        StringBuilder page = new StringBuilder(HEAD);
        page.append("Machine: ").append(machine).append(".\n");
        page.append("Runs per engine and case: ")
                .append(runs(cases.values().stream()
                        .flatMap(byEngine -> byEngine.values().stream())
                        .toList()))
                .append(".\n\n");
        summary(page, whole, parts);
        page.append("\n## Workloads\n\n| workload | description |\n| --- | --- |\n");
        for (Workload workload : Workloads.all()) {
            page.append(String.format("| %s | %s |%n", label(workload), workload.summary()));
        }
        page.append(METHOD).append("\n## Wall time, seconds\n\n");
        table(page, "%.1f", whole, Row::seconds);
        if (!parts.isEmpty()) {
            page.append(
                    "\n## Time per query, seconds\n\nOne process runs the queries in this order, from a cold start.\n\n");
            table(page, "%.2f", usual(parts), Row::seconds);
        }
        page.append("\n## Peak resident memory, MB\n\n");
        table(page, "%.0f", usual(whole), Row::megabytes);
        page.append("\n## Evenkeel's runs\n\n");
        ownRuns(page, cases);
        return page.append(TAIL).toString();
    }

    private static void summary(StringBuilder page, List<Row> whole, List<Row> parts) {
        List<Row> pairs = whole.stream()
                .filter(row -> !row.of.isOfTables() && !row.of.isEveryday())
                .toList();
        List<Row> everyday = whole.stream().filter(row -> row.of.isEveryday()).toList();
        List<Row> tables = whole.stream().filter(row -> row.of.isOfTables()).toList();
        page.append("## Summary\n\nThe time of each other engine divided by Evenkeel's, as the geometric mean over the")
                .append(" cases that both ran. The chart shows\nwhole programs with the default memory and size;")
                .append(" a longer bar is slower.\n\n```\n");
        bars(page, usual(pairs), "programs on pairs and words");
        bars(page, usual(tables), "programs on tables");
        bars(page, usual(everyday), "everyday jobs");
        page.append("```\n\n| kind | memory | size | engine | cases | mean | min | max |\n|")
                .append(" --- |".repeat(8))
                .append('\n');
        ratios(page, pairs, "programs on pairs and words");
        ratios(page, tables, "programs on tables");
        ratios(page, everyday, "everyday jobs");
        ratios(page, parts, "single queries");
    }

    private static void bars(StringBuilder page, List<Row> rows, String name) {
        if (rows.stream().noneMatch(row -> row.byEngine.size() > 1)) {
            return;
        }
        page.append(name).append('\n');
        for (String engine : ENGINES) {
            rows.stream()
                    .mapToDouble(row -> Math.log(row.seconds(engine) / row.seconds(OWN)))
                    .filter(log -> !Double.isNaN(log))
                    .average()
                    .ifPresent(log -> {
                        double mean = Math.exp(log);
                        String bar = "█".repeat((int) Math.min(MAX_BAR, Math.round(mean * BAR_UNIT)));
                        page.append(String.format(Locale.ROOT, "  %-9s %s %.2f%n", engine, bar, mean));
                    });
        }
    }

    private static String label(Workload workload) {
        return workload.name() + " " + workload.title();
    }

    private static List<Row> usual(List<Row> rows) {
        return rows.stream()
                .filter(row -> row.of.heap.equals(PerfOptions.USUAL_HEAP) && row.of.scale == 1)
                .toList();
    }

    /**
     * A table row with a column for each engine.
     *
     * @param part the part of the runs that it covers; empty for the whole run
     */
    private record Row(Case of, String part, Map<String, List<Measurement>> byEngine) {

        /** Returns the median time, or NaN if the engine has not run. */
        double seconds(String engine) {
            List<Measurement> runs = byEngine.get(engine);
            if (runs == null) {
                return Double.NaN;
            }
            return part.isEmpty() ? Medians.of(runs).wall() : Medians.ofPart(runs, part);
        }

        double megabytes(String engine) {
            List<Measurement> runs = byEngine.get(engine);
            return runs == null ? Double.NaN : Medians.of(runs).peakRss();
        }
    }

    /** Extracts an engine's figure from a row. */
    private interface Figure {
        double of(Row row, String engine);
    }

    private static void table(StringBuilder page, String format, List<Row> rows, Figure figure) {
        boolean ofParts = rows.stream().anyMatch(row -> !row.part.isEmpty());
        page.append("| workload | variant | memory | size | ")
                .append(ofParts ? "query | " : "")
                .append(String.join(" | ", ENGINES))
                .append(" |\n| --- | --- | --- | --- |")
                .append(" --- |".repeat(ENGINES.size() + (ofParts ? 1 : 0)))
                .append('\n');
        for (Row row : rows) {
            Case of = row.of;
            page.append(String.format("| %s | %s | %s | %s |", of.label(), of.variant, of.heap, number(of.scale)))
                    .append(ofParts ? " " + row.part + " |" : "");
            double own = figure.of(row, OWN);
            for (String engine : ENGINES) {
                double value = figure.of(row, engine);
                if (!Double.isNaN(value)) {
                    page.append(' ').append(String.format(Locale.ROOT, format, value));
                    if (!engine.equals(OWN) && !Double.isNaN(own)) {
                        page.append(String.format(Locale.ROOT, " (%.2f)", value / own));
                    }
                }
                page.append(" |");
            }
            page.append('\n');
        }
    }

    private static void ownRuns(StringBuilder page, Map<Case, Map<String, List<Measurement>>> cases) {
        page.append("| workload | variant | memory | size | runs | µs/record | CPU s | GC s | spilled MB |")
                .append(" largest/median task |\n")
                .append("| --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |\n");
        cases.forEach((each, byEngine) -> {
            List<Measurement> own = byEngine.get(OWN);
            if (own == null) {
                return;
            }
            Medians medians = Medians.of(own);
            page.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %s | %s | %.1f | %.1f | %.0f | %.2f |%n",
                    each.label(),
                    each.variant,
                    each.heap,
                    number(each.scale),
                    runs(byEngine.values()),
                    perRecord(each, medians),
                    medians.cpu(),
                    medians.gc(),
                    medians.spill(),
                    medians.maxOverMedian()));
        });
    }

    /** Returns the number of runs per engine that the medians are based on, such as {@code 3} or {@code 2 to 3}. */
    private static String runs(Collection<List<Measurement>> ofEngines) {
        if (ofEngines.isEmpty()) {
            return "0";
        }
        IntSummaryStatistics runs = ofEngines.stream().mapToInt(List::size).summaryStatistics();
        return runs.getMin() == runs.getMax() ? String.valueOf(runs.getMin()) : runs.getMin() + " to " + runs.getMax();
    }

    /** Returns the microseconds per input record; empty if the input is not counted in records. */
    private static String perRecord(Case each, Medians medians) {
        RunRequest request = new RunRequest(each.workload, each.variant, each.scale, Path.of(""));
        return request.isOfText() || each.isEveryday()
                ? ""
                : String.format(Locale.ROOT, "%.3f", medians.wall() * MICROS / request.records());
    }

    /** Appends a line for each combination of memory, size and other engine that has run. */
    private static void ratios(StringBuilder page, List<Row> rows, String name) {
        Map<String, DoubleSummaryStatistics> logs = new TreeMap<>();
        for (Row row : rows) {
            for (String engine : ENGINES.subList(1, ENGINES.size())) {
                double ratio = row.seconds(engine) / row.seconds(OWN);
                if (!Double.isNaN(ratio)) {
                    String kind = String.join(" | ", name, row.of.heap, number(row.of.scale), engine);
                    logs.computeIfAbsent(kind, unknown -> new DoubleSummaryStatistics())
                            .accept(Math.log(ratio));
                }
            }
        }
        logs.forEach((kind, all) -> page.append(String.format(
                Locale.ROOT,
                "| %s | %d | %.2f | %.2f | %.2f |%n",
                kind,
                all.getCount(),
                Math.exp(all.getAverage()),
                Math.exp(all.getMin()),
                Math.exp(all.getMax()))));
    }

    private static String number(double value) {
        return value == Math.rint(value) ? String.valueOf((long) value) : String.valueOf(value);
    }
}
