package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.ExecutorLane;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.TaskBar;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Draws the tasks of each executor over time. Stateless. */
final class ExecutorCharts {

    private static final double LANE = 26;
    private static final double BAR = 7;
    private static final int MAX_ROWS = 64;
    private static final int NAME_CHARS = 24;

    private ExecutorCharts() {}

    /** Draws how many tasks each executor ran at once; the full height of a lane represents all its cores. */
    static void busy(Html html, ApplicationVerdict application) {
        List<ExecutorLane> lanes = application.lanes();
        if (lanes.isEmpty() || application.millis() <= 0) {
            return;
        }
        html.element("h3", "Executor utilization");
        double height = lanes.size() * LANE + 24;
        Charts.open(
                html,
                height,
                "Tasks of " + Words.plural(lanes.size(), "executor") + " over " + Words.time(application.millis()));
        Charts.axis(html, height, application.millis());
        for (int i = 0; i < lanes.size(); i++) {
            lane(html, lanes.get(i), i * LANE + 3, application.millis());
        }
        html.raw("</svg></div>\n");
    }

    private static void lane(Html html, ExecutorLane lane, double y, long millis) {
        List<Integer> percent = lane.percent();
        double step = Charts.PLOT_WIDTH / percent.size();
        int first = 0;
        while (first < percent.size() - 1 && percent.get(first) < 0) {
            first++;
        }
        int lived = (int) percent.stream().filter(part -> part >= 0).count();
        int sum = percent.stream().mapToInt(part -> Math.max(0, part)).sum();
        String cores = lane.cores() == 0 ? "" : ", " + Words.plural(lane.cores(), "core");
        Charts.label(html, "", 4, y + 15, "start", cut(name(lane.executor()) + cores));
        Charts.label(
                html,
                "soft",
                Charts.LEFT + Charts.PLOT_WIDTH + 6,
                y + 15,
                "start",
                Words.percent(lived == 0 ? 0 : sum / 100.0 / lived));
        Charts.bar(html, "idle", Charts.LEFT + first * step, y, lived * step, LANE - 6, name(lane.executor()));
        int from = 0;
        while (from < percent.size()) {
            int to = from;
            while (to < percent.size() && percent.get(to).equals(percent.get(from))) {
                to++;
            }
            if (percent.get(from) > 0) {
                double high = (LANE - 6) * percent.get(from) / 100.0;
                String title =
                        percent.get(from) + " % busy from " + Words.time(millis * (double) from / percent.size());
                double x = Charts.LEFT + from * step;
                Charts.bar(html, "busy", x, y + LANE - 6 - high, (to - from) * step, high, title);
            }
            from = to;
        }
    }

    /** Draws each task of a stage as a bar, grouped by executor, with concurrent tasks stacked. */
    static void tasks(Html html, StageVerdict stage) {
        Map<String, List<List<TaskBar>>> executors = rows(stage.bars());
        int rows = executors.values().stream().mapToInt(List::size).sum();
        if (stage.bars().size() < 2 || rows > MAX_ROWS) {
            return;
        }
        long end = stage.bars().stream()
                .mapToLong(bar -> bar.startMillis() + bar.millis())
                .max()
                .orElse(1);
        double height = rows * (BAR + 1) + executors.size() * 12 + 24;
        Charts.open(
                html,
                height,
                "When the tasks of stage " + stage.label() + " ran, on " + Words.plural(executors.size(), "executor"));
        Charts.axis(html, height, end);
        double scale = Charts.PLOT_WIDTH / Math.max(1, end);
        double y = 4;
        for (Map.Entry<String, List<List<TaskBar>>> executor : executors.entrySet()) {
            Charts.label(html, "", 4, y + 10, "start", cut(name(executor.getKey())));
            for (List<TaskBar> row : executor.getValue()) {
                for (TaskBar task : row) {
                    Charts.bar(
                            html,
                            task.millis() >= 2 * stage.durations().median()
                                    ? stage.stageClass().key()
                                    : "none",
                            Charts.LEFT + task.startMillis() * scale,
                            y,
                            Math.max(1, task.millis() * scale - 0.5),
                            BAR,
                            "task " + task.index() + ": " + Words.time(task.millis()));
                }
                y += BAR + 1;
            }
            y += 12;
        }
        html.raw("</svg></div>\n");
    }

    /** Puts each task into the first row of its executor that is free when it starts. */
    private static Map<String, List<List<TaskBar>>> rows(List<TaskBar> bars) {
        Map<String, List<List<TaskBar>>> executors = new LinkedHashMap<>();
        List<TaskBar> byStart = bars.stream()
                .sorted(Comparator.comparing(TaskBar::executor)
                        .thenComparingLong(TaskBar::startMillis)
                        .thenComparingInt(TaskBar::index))
                .toList();
        for (TaskBar bar : byStart) {
            List<List<TaskBar>> rows = executors.computeIfAbsent(bar.executor(), key -> new ArrayList<>());
            List<TaskBar> free = rows.stream()
                    .filter(row -> {
                        TaskBar last = row.get(row.size() - 1);
                        return last.startMillis() + last.millis() <= bar.startMillis();
                    })
                    .findFirst()
                    .orElseGet(() -> {
                        List<TaskBar> added = new ArrayList<>();
                        rows.add(added);
                        return added;
                    });
            free.add(bar);
        }
        return executors;
    }

    private static String name(String executor) {
        return executor.equals("driver") ? "driver" : "executor " + executor;
    }

    private static String cut(String name) {
        return name.length() <= NAME_CHARS ? name : name.substring(0, NAME_CHARS - 1) + "…";
    }
}
