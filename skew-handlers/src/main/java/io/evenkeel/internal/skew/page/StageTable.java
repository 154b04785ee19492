package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The table of stages, and the Stages tab that consists of it. Stateless. */
final class StageTable {

    private static final int PAGE_SIZE = 200;

    private StageTable() {}

    /** Returns the stage id, with the attempt if it is a retry. */
    static String label(StageLog stage) {
        return stage.attempt() == 0 ? String.valueOf(stage.id()) : stage.id() + "." + stage.attempt();
    }

    /** Returns active stages first, then failed ones, then the latest. */
    static List<StageLog> sorted(Collection<StageLog> stages) {
        return stages.stream()
                .sorted(Comparator.comparing((StageLog stage) -> stage.completed() > 0)
                        .thenComparing(stage -> stage.failureReason().isEmpty())
                        .thenComparing(Comparator.comparingInt(StageLog::id)
                                .thenComparingInt(StageLog::attempt)
                                .reversed()))
                .toList();
    }

    static String page(ShownApplication application, Request request) {
        ApplicationVerdict verdict = application.verdict();
        Links links = application.links();
        int from = request.number("from", 0);
        return PageFrame.of(application, "stages", (html, log) -> {
            List<StageLog> stages = sorted(log.stages());
            html.element("h2", "Stages (" + stages.size() + ")");
            write(
                    html,
                    log,
                    verdict,
                    links,
                    stages.stream().skip(from).limit(PAGE_SIZE).toList());
            Cells.pager(html, links.tab("stages?"), from, PAGE_SIZE, stages.size());
        });
    }

    static void write(Html html, ApplicationLog log, ApplicationVerdict verdict, Links links, List<StageLog> stages) {
        Map<String, StageVerdict> findings = new HashMap<>();
        verdict.stages().stream().filter(StageVerdict::isFinding).forEach(stage -> findings.put(stage.label(), stage));
        Table table = new Table(
                html,
                Table.word("Stage ID"),
                Table.text("Description"),
                Table.word("Status"),
                Table.number("Duration"),
                Table.word("Tasks: Succeeded/Total"),
                Table.number("Longest Task"),
                Table.number("Input Size / Records"),
                Table.number("Output"),
                Table.number("Shuffle Read"),
                Table.number("Shuffle Write"),
                Table.number("Spill (Disk)"));
        for (StageLog stage : stages) {
            long longest = IntStream.range(0, stage.tasks().rows())
                    .mapToLong(stage.tasks()::durationMillis)
                    .max()
                    .orElse(0);
            table.cells(label(stage))
                    .cell(cell -> description(cell, log, links, stage, findings.get(label(stage))))
                    .cell(cell -> Cells.status(cell, status(log, stage)))
                    .cells(Cells.duration(log, stage.submitted(), stage.completed()))
                    .cell(cell -> Cells.progress(cell, stage))
                    .cells(
                            Words.time(longest),
                            Cells.sizeAndRecords(
                                    StageState.sum(stage, Measure.INPUT_BYTES),
                                    StageState.sum(stage, Measure.INPUT_RECORDS)),
                            Cells.bytes(StageState.sum(stage, Measure.OUTPUT_BYTES)),
                            Cells.bytes(StageState.sum(stage, Measure.SHUFFLE_READ_BYTES)),
                            Cells.bytes(StageState.sum(stage, Measure.SHUFFLE_WRITE_BYTES)),
                            Cells.bytes(StageState.sum(stage, Measure.DISK_SPILL_BYTES)));
        }
        table.end();
    }

    static String status(ApplicationLog log, StageLog stage) {
        return stage.completed() == 0 && log.endSeen()
                ? "incomplete"
                : StageState.of(stage).name();
    }

    private static void description(
            Html html, ApplicationLog log, Links links, StageLog stage, @Nullable StageVerdict finding) {
        Links.write(html, links.stage(stage), stage.name().isEmpty() ? "Stage " + label(stage) : stage.name());
        if (finding != null) {
            html.raw(" <span class=\"tag " + finding.stageClass().key() + "\">")
                    .text(finding.stageClass().label())
                    .raw("</span>");
        }
        List<String> names = Datasets.namesIn(stage);
        if (!names.isEmpty()) {
            html.element(
                    "div class=\"soft\"", (names.size() == 1 ? "Dataset: " : "Datasets: ") + String.join(", ", names));
        }
        if (!stage.failureReason().isEmpty()) {
            html.element("div class=\"error\"", Failure.of(log, stage).summary());
        }
    }
}
