package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** The quartiles of task metrics in a stage. Stateless. */
final class SummaryMetrics {

    private static final int QUARTERS = 4;

    private SummaryMetrics() {}

    static void write(Html html, TaskTable tasks) {
        int[] rows = IntStream.range(0, tasks.rows())
                .filter(row -> tasks.outcome(row) == TaskOutcome.SUCCEEDED)
                .toArray();
        if (rows.length == 0) {
            return;
        }
        html.element("h3", "Summary Metrics for " + Words.plural(rows.length, "Completed Task"));
        Table table = new Table(
                html,
                Table.text("Metric"),
                Table.number("Min"),
                Table.number("25th percentile"),
                Table.number("Median"),
                Table.number("75th percentile"),
                Table.number("Max"));
        table.cells("Duration");
        for (long millis : quartiles(rows, tasks::durationMillis)) {
            table.cells(Words.time(millis));
        }
        Map<Measure, long[]> known = new EnumMap<>(Measure.class);
        for (TaskMetric metric : TaskMetric.presentIn(tasks)) {
            table.cells(metric.title());
            for (int i = 0; i <= QUARTERS; i++) {
                int quartile = i;
                String text = metric.format(measure ->
                        known.computeIfAbsent(measure, key -> quartiles(rows, row -> tasks.get(row, key)))[quartile]);
                table.cells(text.isEmpty() ? "0" : text);
            }
        }
        table.end();
    }

    private static long[] quartiles(int[] rows, IntToLongFunction value) {
        long[] sorted = Arrays.stream(rows).mapToLong(value).sorted().toArray();
        return IntStream.rangeClosed(0, QUARTERS)
                .mapToLong(i -> sorted[Math.min(sorted.length - 1, i * sorted.length / QUARTERS)])
                .toArray();
    }
}
