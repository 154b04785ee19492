package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A chart that the browser draws. Its data is in attributes, so that a page needs no inline script.
 *
 * @param label what is shown, also for screen readers
 * @param across what the horizontal axis counts
 * @param isBars whether the horizontal axis counts items, and the first curve is drawn as bars
 * @param curves named, each with a value for each of {@code x}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Chart(String label, String across, boolean isBars, double[] x, List<Curve> curves) {

    private static final int STEPS = 240;
    private static final int MOST_TASKS = 1_000;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Curve(String name, double[] values) {}

    /** Returns a chart of how many tasks ran at a time, and how many rows they read in a second. */
    static Chart activity(ApplicationLog application) {
        long start = application.started();
        long millis = Math.max(1_000, application.lastSeen() - start);
        double step = millis / (double) STEPS;
        double[] running = new double[STEPS];
        double[] rows = new double[STEPS];
        for (StageLog stage : application.stages()) {
            TaskTable tasks = stage.tasks();
            for (int row = 0; row < tasks.rows(); row++) {
                double from = Math.max(0, tasks.get(row, Measure.LAUNCHED) - start) / step;
                double to = Math.max(from + 1e-6, (tasks.get(row, Measure.FINISHED) - start) / step);
                double read = tasks.get(row, Measure.INPUT_RECORDS) + tasks.get(row, Measure.SHUFFLE_READ_RECORDS);
                for (int i = (int) from; i < Math.min(STEPS, to); i++) {
                    double part = Math.min(to, i + 1) - Math.max(from, i);
                    running[i] += part;
                    rows[i] += read * part / (to - from) * 1_000 / step;
                }
            }
        }
        double[] x =
                IntStream.range(0, STEPS).mapToDouble(i -> i * step / 1_000).toArray();
        return new Chart(
                "Active tasks and read throughput",
                "Time (s)",
                false,
                x,
                List.of(new Curve("Active tasks", running), new Curve("Records/s", rows)));
    }

    /** Returns a chart of how long each task of a stage took and how many rows it read, the longest last. */
    static Chart distribution(StageLog stage) {
        TaskTable tasks = stage.tasks();
        Integer[] order = IntStream.range(0, tasks.rows()).boxed().toArray(Integer[]::new);
        Arrays.sort(order, Comparator.comparingLong(tasks::durationMillis));
        int shown = Math.min(MOST_TASKS, order.length);
        double[] x = new double[shown];
        double[] seconds = new double[shown];
        double[] rows = new double[shown];
        for (int i = 0; i < shown; i++) {
            int place = shown == 1 ? 0 : (int) ((long) i * (order.length - 1) / (shown - 1));
            int row = order[place];
            x[i] = place + 1;
            seconds[i] = tasks.durationMillis(row) / 1_000.0;
            rows[i] = tasks.get(row, Measure.INPUT_RECORDS) + tasks.get(row, Measure.SHUFFLE_READ_RECORDS);
        }
        return new Chart(
                "Duration and records read per task, sorted by duration",
                "Task rank",
                true,
                x,
                List.of(new Curve("Duration (s)", seconds), new Curve("Records read", rows)));
    }

    /** Omits a further curve that is 0 everywhere: the log does not have its metric. */
    Chart {
        Curve first = curves.get(0);
        curves = Stream.concat(
                        Stream.of(first),
                        curves.stream()
                                .skip(1)
                                .filter(curve -> DoubleStream.of(curve.values()).anyMatch(value -> value != 0)))
                .toList();
    }

    void write(Html html) {
        html.raw("<figure><figcaption>")
                .text(label)
                .raw("</figcaption><div class=\"chart\" role=\"img\" aria-label=\"");
        html.text(label)
                .raw("\" data-across=\"")
                .text(across)
                .raw("\" data-bars=\"" + isBars + "\" data-x=\"")
                .raw(numbers(x));
        html.raw("\" data-names=\"")
                .text(String.join("|", curves.stream().map(Curve::name).toList()));
        for (int i = 0; i < curves.size(); i++) {
            html.raw("\" data-y" + i + "=\"").raw(numbers(curves.get(i).values()));
        }
        html.raw("\"></div></figure>\n");
    }

    private static String numbers(double[] values) {
        StringBuilder text = new StringBuilder();
        DoubleStream.of(values)
                .forEach(value -> text.append(text.length() == 0 ? "" : " ")
                        .append(
                                value == Math.rint(value)
                                        ? Long.toString((long) value)
                                        : String.format(Locale.ROOT, "%.3f", value)));
        return text.toString();
    }
}
