package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Distribution;
import io.evenkeel.internal.skew.diagnosis.judge.Failure;
import io.evenkeel.internal.skew.diagnosis.judge.Finding;
import io.evenkeel.internal.skew.diagnosis.judge.FindingKind;
import io.evenkeel.internal.skew.diagnosis.judge.PlanGraph;
import io.evenkeel.internal.skew.diagnosis.judge.Remedy;
import io.evenkeel.internal.skew.diagnosis.judge.Severity;
import io.evenkeel.internal.skew.diagnosis.judge.SlowTask;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Writes a report as one self-contained HTML file: the verdict, then the stage timeline, the problems of each stage,
 * and the supporting numbers. Has light and dark themes, is printable, and supports keyboards and screen readers.
 */
public final class HtmlReport {

    private static final int MAX_FINDINGS = 20;
    private static final int MAX_STAGES = 1_000;
    private static final int MAX_APPLICATIONS = 200;
    private static final int MAX_LABELS = 12;

    private final Html html;

    private HtmlReport(Html html) {
        this.html = html;
    }

    /** Returns the page. */
    public static String of(Report report) {
        HtmlReport writer = new HtmlReport(new Html());
        writer.page(report);
        return writer.html.toString();
    }

    private void page(Report report) {
        List<ApplicationVerdict> ranked = report.overview() ? report.ranked() : report.applications();
        head(html, "Diagnosis: " + (ranked.size() == 1 ? name(ranked.get(0)) : ranked.size() + " applications"));
        if (ranked.size() > 1) {
            overview(report, ranked);
        }
        for (int i = 0; i < Math.min(ranked.size(), MAX_APPLICATIONS); i++) {
            application(ranked.get(i), i, ranked.size() == 1 ? "h1" : "h2");
        }
        html.raw("</main>\n<script>\n" + resource("report.js") + "</script>\n</body>\n</html>\n");
    }

    /** Writes the page up to its first heading. */
    static void head(Html html, String title) {
        html.raw("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n")
                .raw("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n")
                .raw("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none';"
                        + " style-src 'unsafe-inline'; script-src 'unsafe-inline'\">\n")
                .element("title", title)
                .raw("<style>\n" + resource("report.css") + "</style>\n</head>\n<body>\n<main>\n");
    }

    private void overview(Report report, List<ApplicationVerdict> ranked) {
        html.element("h1", Words.plural(ranked.size(), "application"));
        html.raw("<div class=\"scroll\"><table class=\"overview\"><thead>");
        html.raw("<tr><th scope=\"col\">application</th><th scope=\"col\" class=\"left\">id, start and file</th><th"
                + " scope=\"col\">severity</th><th scope=\"col\">could save</th><th scope=\"col\">of</th><th"
                + " scope=\"col\" class=\"left\">verdict</th></tr>");
        html.raw("</thead><tbody>\n");
        for (int i = 0; i < ranked.size(); i++) {
            ApplicationVerdict application = ranked.get(i);
            html.raw("<tr><td>")
                    .raw(i < MAX_APPLICATIONS ? "<a href=\"#a" + i + "\">" : "")
                    .text(name(application));
            html.raw(i < MAX_APPLICATIONS ? "</a>" : "")
                    .raw("</td><td class=\"left\">")
                    .text(application.id())
                    .raw("<br>")
                    .text(application.began())
                    .raw("<br>")
                    .text(application.source())
                    .raw("</td><td>")
                    .text(application.severity().key());
            html.raw("</td><td>").text(Words.time(application.recoverableMillis()));
            html.raw("</td><td>").text(Words.time(application.millis()));
            html.raw("</td><td class=\"left\">").text(application.headline()).raw("</td></tr>\n");
        }
        html.raw("</tbody></table></div>\n");
        for (Report.Refusal refusal : report.refused()) {
            html.element("p class=\"soft\"", "Skipped: " + refusal.reason());
        }
    }

    private void application(ApplicationVerdict application, int number, String heading) {
        html.raw("<article id=\"a" + number + "\">\n").element(heading, name(application));
        html.element("p class=\"soft\"", application.id() + "  " + application.engine() + ", " + application.source());
        Severity severity = application.severity();
        html.element(
                "p class=\"verdict " + severity.key() + "\"",
                application.headline() + (severity == Severity.NONE ? "" : " [" + severity.key() + "]"));
        List<Finding> findings = application.findings();
        application.failure().ifPresent(failure -> failure(failure, findings.get(0)));
        if (!application.stages().isEmpty()) {
            TimeBar.html(html, application.timeline());
            FindingText.overlap(application).ifPresent(text -> html.element("p", text));
            if (application.failure().isEmpty()) {
                html.element("p", Estimates.of(application));
            }
        }
        findings.stream()
                .filter(finding -> finding.kind() != FindingKind.FAILED)
                .limit(MAX_FINDINGS)
                .forEach(this::finding);
        if (!application.stages().isEmpty()) {
            html.element("h3", "Stage timeline");
            Charts.timeline(html, application);
            ExecutorCharts.busy(html, application);
        }
        unharmed(application.unharmedByHotKeys());
        notes(application);
        graphs(application);
        stages(application);
        html.raw("</article>\n");
    }

    /** Writes the verdict on a stage, with its charts. */
    static void finding(Html html, StageVerdict stage) {
        new HtmlReport(html).finding(stage);
    }

    private void finding(StageVerdict stage) {
        html.raw("<section class=\"finding\">\n");
        html.element("h3", "Stage " + stage.label() + ": " + stage.stageClass().label());
        html.element("p class=\"soft\"", FindingText.origin(stage));
        html.element("p", Words.sentence(stage.explanation()));
        stage.remedy().ifPresent(this::remedy);
        metrics(stage);
        html.raw("</section>\n");
    }

    private void finding(Finding finding) {
        html.raw("<section class=\"finding\">\n").element("h3", FindingText.title(finding));
        finding.worst().ifPresent(stage -> html.element("p class=\"soft\"", FindingText.origin(stage)));
        html.element("p", Words.sentence(finding.text()));
        finding.remedy().ifPresent(this::remedy);
        finding.worst().ifPresent(this::metrics);
        html.raw("</section>\n");
    }

    private void failure(Failure failure, Finding finding) {
        html.raw("<section class=\"finding\">\n").element("h3", finding.title()).raw("<ol>\n");
        failure.chain().forEach(step -> html.element("li", step));
        html.raw("</ol>\n");
        FindingText.remarks(failure).forEach(remark -> html.element("p", remark));
        finding.remedy().ifPresent(this::remedy);
        html.raw("</section>\n");
    }

    private void metrics(StageVerdict stage) {
        html.element("h3", "Tasks of stage " + stage.label());
        ExecutorCharts.tasks(html, stage);
        Charts.tasks(html, stage);
        Charts.makespan(html, stage);
        quantiles(stage);
        Charts.hotKeys(html, stage);
        stage.writer()
                .ifPresent(writer ->
                        html.element("p", "Shuffle writer " + writer.name() + ": " + Words.sentence(writer.reason())));
        slowest(stage);
    }

    private void quantiles(StageVerdict stage) {
        html.raw("<div class=\"scroll\"><table><thead>");
        html.row(
                "th",
                Words.plural(stage.tasks().measured(), "task"),
                "min",
                "p25",
                "median",
                "p75",
                "p95",
                "max",
                "max/median",
                "max/p75",
                "Gini");
        html.raw("</thead><tbody>\n");
        String verb = stage.reads() ? " read" : " written";
        quantileRow("duration", stage.durations(), Words::time);
        quantileRow("bytes" + verb, stage.bytes(), Words::bytes);
        quantileRow("records" + verb, stage.records(), Words::count);
        html.raw("</tbody></table></div>\n");
    }

    private void quantileRow(String name, Distribution spread, java.util.function.DoubleFunction<String> words) {
        if (spread.sum() > 0) {
            html.row(
                    "td",
                    name,
                    words.apply(spread.min()),
                    words.apply(spread.lowerQuartile()),
                    words.apply(spread.median()),
                    words.apply(spread.upperQuartile()),
                    words.apply(spread.p95()),
                    words.apply(spread.max()),
                    Words.ratio(spread.maxOverMedian()),
                    Words.ratio(spread.maxOverUpperQuartile()),
                    String.format(Locale.ROOT, "%.2f", spread.gini()));
        }
    }

    private void remedy(Remedy remedy) {
        if (!remedy.extensionFlags().isEmpty()) {
            html.element("h3", "Try first: " + FindingText.EXTENSION_TITLE);
            html.element("p", FindingText.EXTENSION_REASON);
            html.code("spark-submit", remedy.extensionFlags());
        }
        if (!remedy.warning().isEmpty()) {
            html.element("p class=\"warning\"", "Warning: " + remedy.warning());
        }
        html.element("h3", "What to do: " + remedy.title());
        html.element("p", Words.sentence(remedy.reason()));
        html.code(remedy.codeLabel(), remedy.code());
        if (!remedy.limits().isEmpty()) {
            html.raw("<ul>\n");
            remedy.limits().forEach(limit -> html.element("li", limit));
            html.raw("</ul>\n");
        }
    }

    private void slowest(StageVerdict stage) {
        html.raw("<details>").element("summary", "Slowest tasks").raw("<div class=\"scroll\"><table><thead>");
        html.row("th", "task", "executor", "host", "duration", "bytes", "records", "GC time");
        html.raw("</thead><tbody>\n");
        for (SlowTask task : stage.slowest()) {
            html.row(
                    "td",
                    task.index() + (task.attempt() == 0 ? "" : " (attempt " + task.attempt() + ")"),
                    task.executor(),
                    task.host(),
                    Words.time(task.millis()),
                    Words.bytes(task.bytes()),
                    Words.count(task.records()),
                    Words.time(task.gcMillis()));
        }
        html.raw("</tbody></table></div></details>\n");
    }

    private void unharmed(List<StageVerdict> stages) {
        if (!stages.isEmpty()) {
            html.element("h3", "Hot keys that cost little here");
            for (StageVerdict stage : stages.subList(0, Math.min(MAX_FINDINGS, stages.size()))) {
                html.element("p", HotKeyLine.of(stage) + ".");
            }
        }
    }

    private void notes(ApplicationVerdict application) {
        List<String> minor = FindingText.minor(application);
        if (minor.isEmpty()
                && application.notes().isEmpty()
                && application.warnings().isEmpty()) {
            return;
        }
        html.element("h3", "Notes").raw("<ul>\n");
        minor.forEach(line -> html.element("li", line));
        application.notes().forEach(note -> html.element("li", Words.sentence(note.text())));
        for (String warning : application.warnings()) {
            html.element("li", "About the log: " + warning + ".");
        }
        html.raw("</ul>\n");
    }

    private void graphs(ApplicationVerdict application) {
        for (int i = 0; i < application.graphs().size(); i++) {
            PlanGraph graph = application.graphs().get(i);
            String labels = graph.boxes().stream()
                    .map(box -> box.stage().label())
                    .limit(MAX_LABELS)
                    .collect(Collectors.joining(", "));
            html.raw(i == 0 ? "<details open>" : "<details>")
                    .element(
                            "summary",
                            "Plan of " + (graph.title().isEmpty() ? "" : graph.title() + ": ")
                                    + (graph.boxes().size() == 1 ? "stage " : "stages ") + labels
                                    + (graph.boxes().size() > MAX_LABELS ? ", …" : ""));
            GraphChart.draw(html, graph);
            if (!graph.whole()) {
                html.element("p class=\"soft\"", "The longest stages of the query; the others are left out.");
            }
            html.raw("</details>\n");
        }
    }

    private void stages(ApplicationVerdict application) {
        if (application.stages().isEmpty()) {
            return;
        }
        html.raw("<details>")
                .element("summary", "All " + Words.plural(application.stages().size(), "stage"));
        html.raw("<div class=\"scroll\"><table><thead>");
        html.row(
                "th",
                "stage",
                "class",
                "tasks",
                "failed",
                "duration",
                "longest task",
                "max/median",
                "bytes",
                "records",
                "recoverable");
        html.raw("</thead><tbody>\n");
        List<StageVerdict> stages = application.stages();
        for (StageVerdict stage : stages.subList(0, Math.min(MAX_STAGES, stages.size()))) {
            html.row(
                    "td",
                    stage.label() + " " + stage.name(),
                    stage.stageClass().label(),
                    String.valueOf(stage.tasks().succeeded()),
                    String.valueOf(stage.tasks().failed()),
                    Words.time(stage.millis()),
                    Words.time(stage.durations().max()),
                    Words.ratio(stage.durations().maxOverMedian()),
                    Words.ratio(stage.bytes().maxOverMedian()),
                    Words.ratio(stage.records().maxOverMedian()),
                    Words.time(stage.recoverableMillis()));
        }
        html.raw("</tbody></table></div>\n");
        if (stages.size() > MAX_STAGES) {
            html.element("p", "and " + (stages.size() - MAX_STAGES) + " more");
        }
        html.raw("</details>\n");
    }

    private static String name(ApplicationVerdict application) {
        if (!application.name().isEmpty()) {
            return application.name();
        }
        return application.id().isEmpty() ? application.source() : application.id();
    }

    static String resource(String name) {
        try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the distribution lacks " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }
}
