package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.error.Credentials;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationDetails;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.DatasetLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The tabs that consist of tables: Executors, Storage and Environment. Stateless. */
final class TablePages {

    private TablePages() {}

    static String executors(ShownApplication application) {
        Links links = application.links();
        boolean isLive = application.entry().isLive();
        return PageFrame.of(application, "executors", (html, log) -> {
            ExecutorSums[] sums = ExecutorSums.of(log);
            List<ExecutorLog> executors = log.executors();
            html.element("h2", "Executors (" + executors.size() + ")");
            Table table = new Table(
                    html,
                    Table.word("Executor ID"),
                    Table.word("Address"),
                    Table.text("Status"),
                    Table.number("Cores"),
                    Table.number(log.engineVersion().isEmpty() ? "Storage Memory" : "Execution Memory"),
                    Table.number("Active Tasks"),
                    Table.number("Failed Tasks"),
                    Table.number("Complete Tasks"),
                    Table.number("Task Time (GC Time)"),
                    Table.number("Input"),
                    Table.number("Shuffle Read"),
                    Table.number("Shuffle Write"),
                    Table.number("Spill (Disk)"));
            for (int i = 0; i < executors.size(); i++) {
                ExecutorLog executor = executors.get(i);
                table.cells(executor.id(), executor.host()).cell(cell -> {
                    Cells.status(cell, executor.removed() > 0 ? "dead" : log.endSeen() ? "finished" : "active");
                    if (executor.removed() > 0) {
                        cell.element("div class=\"error\"", executor.removedReason());
                    } else if (isLive) {
                        Links.write(cell.raw(" "), links.threads(executor.id()), "Thread Dump");
                    }
                });
                metrics(table, log, executor, sums[i]);
            }
            table.end();
            if (isLive) {
                Links.write(html.raw("<p>"), links.threads(ThreadDump.DRIVER), "Thread dump of the driver")
                        .raw("</p>\n");
            } else {
                html.element(
                        "p class=\"soft\"",
                        application.threadDump(ThreadDump.DRIVER).problem());
            }
        });
    }

    private static void metrics(Table table, ApplicationLog log, ExecutorLog executor, ExecutorSums sums) {
        table.cells(
                String.valueOf(executor.cores()),
                Cells.bytes(log.details()
                        .executor(executor.id())
                        .map(ApplicationDetails.ExecutorPlace::memoryBytes)
                        .orElse(0L)),
                String.valueOf(sums.count(TaskOutcome.RUNNING)),
                String.valueOf(sums.count(TaskOutcome.FAILED)),
                String.valueOf(sums.count(TaskOutcome.SUCCEEDED)),
                Words.time(sums.millis()) + " (" + Words.time(sums.sum(Measure.GC_MILLIS)) + ")",
                Words.bytes(sums.sum(Measure.INPUT_BYTES)),
                Words.bytes(sums.sum(Measure.SHUFFLE_READ_BYTES)),
                Words.bytes(sums.sum(Measure.SHUFFLE_WRITE_BYTES)),
                Words.bytes(sums.sum(Measure.DISK_SPILL_BYTES)));
    }

    static String storage(ShownApplication application) {
        return PageFrame.of(application, "datasets", (html, log) -> {
            html.element("h2", "Cached Datasets");
            List<DatasetLog> cached = Datasets.cached(log);
            List<RddInfo> ofSpark = log.engineVersion().isEmpty() ? Datasets.persisted(log) : List.of();
            if (!ofSpark.isEmpty()) {
                Table table = new Table(html, Table.word("ID"), Table.text("RDD Name"), Table.text("Call Site"));
                ofSpark.forEach(rdd -> table.cells(String.valueOf(rdd.id()), rdd.name(), rdd.callSite()));
                table.end();
                html.element("p class=\"soft\"", "Sizes are not shown for event logs of Spark.");
            } else if (cached.isEmpty()) {
                html.element("p", "No cached datasets. Call persist() to cache a dataset that several jobs read.");
            } else {
                Table table = new Table(
                        html,
                        Table.word("ID"),
                        Table.text("Name"),
                        Table.text("Storage Level"),
                        Table.number("Cached Partitions"),
                        Table.number("Size in Memory"),
                        Table.number("Size on Disk"));
                cached.forEach(dataset -> table.cells(
                        String.valueOf(dataset.id()),
                        dataset.name(),
                        dataset.level(),
                        dataset.cached() + "/" + dataset.partitions(),
                        Words.bytes(dataset.memoryBytes()),
                        Words.bytes(dataset.diskBytes())));
                table.end();
            }
        });
    }

    static String environment(ShownApplication application) {
        return PageFrame.of(application, "settings", (html, log) -> {
            values(html, "Runtime Information", log.details().environment("JVM Information"));
            values(html, "Configuration Properties", log.details().environment("Spark Properties"));
            Map<String, String> system = log.details().environment("System Properties");
            if (!system.isEmpty()) {
                html.raw("<details>").element("summary", "System Properties");
                values(html, system);
                html.raw("</details>\n");
            }
        });
    }

    private static void values(Html html, String title, Map<String, String> values) {
        if (!values.isEmpty()) {
            values(html.element("h2", title), values);
        }
    }

    private static void values(Html html, Map<String, String> values) {
        Table table = new Table(html, new Table.Column("Name", "text key"), Table.text("Value"));
        new TreeMap<>(values).forEach((name, value) -> table.cells(name, Credentials.redactSetting(name, value)));
        table.end();
    }
}
