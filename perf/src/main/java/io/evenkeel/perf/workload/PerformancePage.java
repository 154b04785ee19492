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

        `bin/evenkeel perf report` writes this page down to *Single parts* from the runs of one machine; don't edit that.

        Each run is a process of its own with two worker threads, measured from its start to its end, with what Java takes to
        become warm. A record is a function of its number, so each engine computes the same rows; a result that differs from
        the others' in its rows or in the sum of their hashes is an error. What only checks the result is not measured, nor is
        making the files and tables that a run reads. The workloads are in `perf/src/main`, those of the others in
        `perf/peers`; `bin/evenkeel perf list` says what they do.

        """;

    private static final String TAIL = """
        In brackets is how many times as long as this engine it took; more than 1 is slower than this engine. All figures are
        medians; the last table says of how many runs, which took turns. A size of 1 is what `bin/evenkeel perf list` says.
        *spark-rdd* is Apache Spark's RDD API, *spark-sql* its SQL with adaptive execution, *streams* Java's streams on
        records, *plain* a program for this one workload with arrays of primitive values. DuckDB's memory is its limit,
        others' their heap.

        ## Measuring it yourself

        ```
        mvn -B -Pquick,peers -pl perf/peers -am package
        bin/evenkeel perf compare W2 --variant hot50 --engines evenkeel,spark-rdd,duckdb --runs 3
        bin/evenkeel perf report
        ```

        Runs are kept in `results.jsonl` of the directory that is measured in. A run of another engine is not repeated as
        long as there are enough of it and a short canary says that the machine is as fast as it was then, within 10 %;
        `--fresh` repeats it all the same.

        Single parts are measured by JMH: codecs, the map of sums, the sort of pointers, sorting with and without spills,
        writers and readers of shuffles, the scheduler's decisions. What each tells stands in its comment.

        ```
        mvn -B -DskipTests -pl perf -am package
        java -jar perf/target/evenkeel-perf-*.jar -l
        java -jar perf/target/evenkeel-perf-*.jar SorterBenchmark
        ```
        """;

    private static final String BY_HAND = "\n## Single parts\n";

    private static final double MICROS = 1e6;

    private PerformancePage() {}

    /** A row of the table: what was run with which memory at which size. */
    private record Case(String workload, String variant, String heap, double scale) implements Comparable<Case> {

        /** W10 comes behind W9. */
        @Override
        public int compareTo(Case other) {
            int lengths = Integer.compare(workload.length(), other.workload.length());
            return lengths == 0 ? key().compareTo(other.key()) : lengths;
        }

        boolean isOfTables() {
            return Workloads.named(workload) instanceof TableQuestions;
        }

        private String key() {
            return workload + " " + variant + " " + heap + " " + scale;
        }
    }

    /** What stands below the recorded runs on a page, and stays there. */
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
        page.append("Machine: ").append(machine).append(".\n\n## Seconds of the whole process\n\n");
        table(page, "%.1f", whole, Row::seconds);
        if (!parts.isEmpty()) {
            page.append(
                    "\n## Seconds of each question\n\nWhat one process does in its order, from cold; with the usual size and memory.\n\n");
            table(page, "%.2f", usual(parts), Row::seconds);
        }
        page.append("\n## Most memory held at a time, MB\n\n");
        table(page, "%.0f", usual(whole), Row::megabytes);
        page.append("\n## This engine's runs\n\n");
        ownRuns(page, cases);
        page.append('\n').append(TAIL);
        page.append("\n## All workloads together\n\n");
        page.append("How many times as long other engines take, as the geometric mean of the rows that both have.\n\n")
                .append("| of | memory | size | engine | rows | mean | least | most |\n|")
                .append(" --- |".repeat(8))
                .append('\n');
        ratios(page, whole.stream().filter(row -> !row.of.isOfTables()).toList(), "programs on pairs and words");
        ratios(page, whole.stream().filter(row -> row.of.isOfTables()).toList(), "programs on tables");
        ratios(page, parts, "single questions");
        return page.toString();
    }

    private static List<Row> usual(List<Row> rows) {
        return rows.stream()
                .filter(row -> row.of.heap.equals(PerfOptions.USUAL_HEAP) && row.of.scale == 1)
                .toList();
    }

    /**
     * A row of a table with a column for each engine.
     *
     * @param part which part of the runs it is about; empty for the whole
     */
    private record Row(Case of, String part, Map<String, List<Measurement>> byEngine) {

        /** NaN if the engine has not run. */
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

    /** Takes a figure of an engine out of a row. */
    private interface Figure {
        double of(Row row, String engine);
    }

    private static void table(StringBuilder page, String format, List<Row> rows, Figure figure) {
        boolean ofParts = rows.stream().anyMatch(row -> !row.part.isEmpty());
        page.append("| workload | variant | memory | size | ")
                .append(ofParts ? "question | " : "")
                .append(String.join(" | ", ENGINES))
                .append(" |\n| --- | --- | --- | --- |")
                .append(" --- |".repeat(ENGINES.size() + (ofParts ? 1 : 0)))
                .append('\n');
        for (Row row : rows) {
            Case of = row.of;
            page.append(String.format("| %s | %s | %s | %s |", of.workload, of.variant, of.heap, number(of.scale)))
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
        page.append("| workload | variant | memory | size | runs | µs a record | CPU s | GC s | spilled MB |")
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
                    each.workload,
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

    /** Of how many runs of each engine the medians are, such as {@code 3} or {@code 2 to 3}. */
    private static String runs(Collection<List<Measurement>> ofEngines) {
        IntSummaryStatistics runs = ofEngines.stream().mapToInt(List::size).summaryStatistics();
        return runs.getMin() == runs.getMax() ? String.valueOf(runs.getMin()) : runs.getMin() + " to " + runs.getMax();
    }

    /** Microseconds for each record that is read; empty where the input is counted in bytes. */
    private static String perRecord(Case each, Medians medians) {
        RunRequest request = new RunRequest(each.workload, each.variant, each.scale, Path.of(""));
        return request.isOfText()
                ? ""
                : String.format(Locale.ROOT, "%.3f", medians.wall() * MICROS / request.records());
    }

    /** A line for each memory, size and other engine that has run with these. */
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
