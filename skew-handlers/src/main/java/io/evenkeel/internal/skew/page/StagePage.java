package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.HotKeyLog;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.ShuffleLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.UiDetails;
import io.evenkeel.internal.skew.diagnosis.log.UiError;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import io.evenkeel.internal.skew.diagnosis.report.PageParts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The page of one stage attempt: its failure, metrics, operators, accumulators and tasks. Stateless. */
final class StagePage {

    private static final int MAX_KEYS = 5;

    private StagePage() {}

    /** Returns the page; empty if there is no such stage. */
    static Optional<String> of(ShownApplication application, Request request) {
        int id = Request.count(request.part(0));
        int attempt = Math.max(0, Request.count(request.part(1)));
        if (!application.look(log -> find(log, id, attempt).isPresent())) {
            return Optional.empty();
        }
        ApplicationVerdict verdict = application.verdict();
        Links links = application.links();
        boolean isLive = application.entry().isLive();
        return Optional.of(PageFrame.of(
                application,
                "stages",
                (html, log) -> find(log, id, attempt)
                        .ifPresentOrElse(
                                stage -> {
                                    write(html, log, stage, verdict, links);
                                    new TaskList(log, stage, links, isLive).write(html, request);
                                },
                                () -> html.element("p", "This stage is no longer retained."))));
    }

    private static Optional<StageLog> find(ApplicationLog log, int id, int attempt) {
        return log.stages().stream()
                .filter(stage -> stage.id() == id && stage.attempt() == attempt)
                .findFirst();
    }

    private static void write(Html html, ApplicationLog log, StageLog stage, ApplicationVerdict verdict, Links links) {
        heading(html, log, stage, links);
        if (!stage.failureReason().isEmpty()) {
            Failure failure = Failure.of(log, stage);
            new Failure(failure.reason(), failure.error(), null)
                    .write(html, links, title -> title.text("Stage " + StageTable.label(stage) + " failed"), true);
        }
        taskErrors(html, log.details().ui().taskErrors(stage));
        verdict.stages().stream()
                .filter(each -> each.stageId() == stage.id() && each.attempt() == stage.attempt())
                .filter(StageVerdict::isFinding)
                .findFirst()
                .ifPresent(finding -> {
                    html.raw("<details>")
                            .element(
                                    "summary",
                                    "Diagnosis: " + finding.stageClass().label());
                    PageParts.finding(html, finding);
                    html.raw("</details>\n");
                });
        operators(html, stage);
        log.shuffleOf(stage.id())
                .filter(shuffle -> !shuffle.hotKeys().isEmpty())
                .ifPresent(shuffle -> {
                    html.element("h3", "Hot Keys in the Shuffle Write");
                    hotKeys(html, stage, shuffle);
                });
        SummaryMetrics.write(html, stage.tasks());
        if (stage.tasks().rows() > 1) {
            Chart.distribution(stage).write(html);
        }
        Cells.accumulators(html, "h3", log.details().ui().accumulators(stage));
    }

    private static void heading(Html html, ApplicationLog log, StageLog stage, Links links) {
        html.element("h2", "Stage " + StageTable.label(stage) + ": " + stage.name())
                .raw("<p>");
        Cells.status(html, StageTable.status(log, stage));
        log.jobs().stream()
                .filter(job -> job.stages().contains(stage.id()) && JobState.ranFor(stage, job))
                .forEach(job -> Links.write(html.raw(" "), links.job(job.id()), "Job " + job.id())
                        .raw(" ·"));
        html.text(" Duration " + Cells.duration(log, stage.submitted(), stage.completed()) + " · Tasks ");
        Cells.progress(html, stage);
        html.raw("</p>\n");
    }

    /** Writes each distinct message once, with the attempts that had it and the stack trace of the first. */
    private static void taskErrors(Html html, List<UiDetails.TaskError> errors) {
        Map<String, List<UiDetails.TaskError>> byMessage = errors.stream()
                .collect(Collectors.groupingBy(
                        each -> Failure.summary(each.error()), LinkedHashMap::new, Collectors.toList()));
        html.raw(errors.isEmpty() ? "" : "<h3>Task Errors</h3>\n");
        byMessage.forEach((message, attempts) -> {
            html.raw("<details class=\"attempts\">").element("summary", message).raw("<dl>");
            for (UiDetails.TaskError attempt : attempts) {
                String row = attempt.error().inputRow();
                html.element("dt", "Task " + attempt.index() + ", attempt " + attempt.attempt())
                        .element("dd", row.isEmpty() ? "" : "Input row: " + row);
            }
            html.raw("</dl>\n");
            UiError first = attempts.get(0).error();
            StackTraces.write(
                    html,
                    (first.stackTrace().isEmpty() ? first.message() : first.stackTrace())
                            .lines()
                            .toList());
            html.raw("</details>\n");
        });
    }

    private static void operators(Html html, StageLog stage) {
        if (stage.rdds().isEmpty()) {
            return;
        }
        html.element("h3", "Operators");
        Table table =
                new Table(html, Table.word("ID"), Table.text("Name"), Table.text("Call Site"), Table.word("Cached"));
        stage.rdds().stream()
                .sorted(Comparator.comparingInt(RddInfo::id))
                .forEach(rdd -> table.cells(
                        String.valueOf(rdd.id()), rdd.name(), rdd.callSite(), rdd.persisted() ? "yes" : ""));
        table.end();
    }

    static void hotKeys(Html html, StageLog stage, ShuffleLog shuffle) {
        double all = Math.max(1, shuffle.records());
        List<PageParts.Bar> bars = new ArrayList<>();
        for (HotKeyLog key : shuffle.hotKeys().stream().limit(MAX_KEYS).toList()) {
            double share = Math.min(1, key.atLeast() / all);
            String words = Words.percent(share) + ", " + Words.count(key.atLeast()) + " records";
            bars.add(new PageParts.Bar(key.key(), share, Math.min(1, key.atMost() / all), words));
        }
        PageParts.bars(html, "Hot keys in the shuffle write of stage " + stage.id(), bars);
    }
}
