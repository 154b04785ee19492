package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.log.UiDetails;
import io.evenkeel.internal.skew.diagnosis.log.UiError;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The table of a stage's tasks. Confined to one thread.
 *
 * @param isLive whether running tasks link to their thread dumps
 */
record TaskList(ApplicationLog log, StageLog stage, Links links, boolean isLive) {

    private static final int PAGE_SIZE = 100;

    /** The sort orders; their names in lower case are the values of the parameter {@code sort}. */
    private enum Order {
        TIME("Duration"),
        ROWS("Records Read"),
        BYTES("Bytes Read"),
        TASK("Index"),
        STATUS("Status");

        private final String title;

        Order(String title) {
            this.title = title;
        }

        static Order of(String key) {
            return Arrays.stream(values())
                    .filter(order -> order.key().equals(key))
                    .findFirst()
                    .orElse(TIME);
        }

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        Comparator<Integer> of(TaskTable tasks) {
            return switch (this) {
                case TIME -> Comparator.comparingLong(tasks::durationMillis).reversed();
                case ROWS ->
                    Comparator.comparingLong((Integer row) -> records(tasks, row))
                            .reversed();
                case BYTES ->
                    Comparator.comparingLong((Integer row) ->
                                    tasks.get(row, Measure.INPUT_BYTES) + tasks.get(row, Measure.SHUFFLE_READ_BYTES))
                            .reversed();
                case TASK -> Comparator.comparingInt(tasks::index);
                case STATUS ->
                    Comparator.comparing((Integer row) -> tasks.outcome(row).name());
            };
        }
    }

    /** Returns how many records a task read from its input and from shuffles. */
    static long records(TaskTable tasks, int row) {
        return tasks.get(row, Measure.INPUT_RECORDS) + tasks.get(row, Measure.SHUFFLE_READ_RECORDS);
    }

    void write(Html html, Request request) {
        Order order = Order.of(request.value("sort").orElse(""));
        int from = request.number("from", 0);
        TaskTable tasks = stage.tasks();
        html.element("h3", "Tasks (" + tasks.rows() + ")").raw("<p class=\"links\">Sort by ");
        for (Order each : Order.values()) {
            html.raw("<a href=\"" + links.stage(stage) + "?sort=" + each.key()
                            + (each == order ? "\" aria-current=\"true\">" : "\">"))
                    .text(each.title)
                    .raw("</a> ");
        }
        html.raw("</p>\n");
        rows(
                html,
                IntStream.range(0, tasks.rows())
                        .boxed()
                        .sorted(order.of(tasks))
                        .skip(from)
                        .limit(PAGE_SIZE)
                        .toList());
        Cells.pager(html, links.stage(stage) + "?sort=" + order.key() + "&", from, PAGE_SIZE, tasks.rows());
    }

    private void rows(Html html, List<Integer> rows) {
        TaskTable tasks = stage.tasks();
        List<TaskMetric> metrics = TaskMetric.presentIn(tasks);
        boolean hasUpdates = rows.stream().anyMatch(row -> !updates(row).isEmpty());
        boolean hasErrors = !stage.failures().isEmpty();
        List<Table.Column> columns = new ArrayList<>(List.of(
                Table.word("Index"),
                Table.word("Attempt"),
                Table.word("Status"),
                Table.word("Executor ID"),
                Table.number("Duration")));
        metrics.forEach(metric -> columns.add(Table.number(metric.title())));
        if (hasUpdates) {
            columns.add(Table.text("Accumulators"));
        }
        if (hasErrors) {
            columns.add(Table.text("Error"));
        }
        Table table = new Table(html, columns);
        for (int row : rows) {
            String executor = log.executors().get(tasks.executor(row)).id();
            table.cells(
                            String.valueOf(tasks.index(row)),
                            tasks.attempt(row) + (tasks.speculative(row) ? " (speculative)" : ""))
                    .cell(cell -> status(cell, row, executor))
                    .cells(executor, Words.time(tasks.durationMillis(row)));
            metrics.forEach(metric -> table.cells(metric.format(measure -> tasks.get(row, measure))));
            if (hasUpdates) {
                table.cells(updates(row));
            }
            if (hasErrors) {
                table.cells(error(log, stage, row).map(Failure::summary).orElse(""));
            }
        }
        table.end();
    }

    private void status(Html html, int row, String executor) {
        TaskOutcome outcome = stage.tasks().outcome(row);
        Cells.status(html, outcome == TaskOutcome.RUNNING && log.endSeen() ? "incomplete" : outcome.name());
        if (isLive && outcome == TaskOutcome.RUNNING) {
            Links.write(
                    html.raw(" "),
                    links.thread(executor, stage.id(), stage.tasks().index(row)),
                    "Thread Dump");
        }
    }

    private String updates(int row) {
        return updates(log, stage, row).stream()
                .map(update -> update.name() + ": " + update.update())
                .collect(Collectors.joining(", "));
    }

    /** Returns what a task attempt added to the program's accumulators. */
    static List<UiDetails.Update> updates(ApplicationLog log, StageLog stage, int row) {
        return stage.tasks().outcome(row) == TaskOutcome.SUCCEEDED
                ? log.details().ui().updates(stage.tasks().get(row, Measure.TASK_ID))
                : List.of();
    }

    /** Returns the error of a failed task attempt: in full if it is retained, else its first line. */
    static Optional<UiError> error(ApplicationLog log, StageLog stage, int row) {
        TaskTable tasks = stage.tasks();
        if (tasks.outcome(row) != TaskOutcome.FAILED) {
            return Optional.empty();
        }
        return log.details().ui().taskErrors(stage).stream()
                .filter(each -> each.index() == tasks.index(row) && each.attempt() == tasks.attempt(row))
                .map(UiDetails.TaskError::error)
                .findFirst()
                .or(() -> stage.failures().stream()
                        .filter(each -> each.index() == tasks.index(row) && each.attempt() == tasks.attempt(row))
                        .map(each -> new UiError(each.problem(), "", ""))
                        .findFirst());
    }
}
