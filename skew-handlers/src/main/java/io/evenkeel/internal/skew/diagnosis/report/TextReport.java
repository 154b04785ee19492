package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.event.PlainText;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Distribution;
import io.evenkeel.internal.skew.diagnosis.judge.Failure;
import io.evenkeel.internal.skew.diagnosis.judge.Finding;
import io.evenkeel.internal.skew.diagnosis.judge.FindingKind;
import io.evenkeel.internal.skew.diagnosis.judge.Remedy;
import io.evenkeel.internal.skew.diagnosis.judge.Severity;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a report as text for people. Confined to one thread. */
public final class TextReport {

    private static final int MAX_WIDTH = 110;
    private static final int HOT_KEYS = 5;
    private static final int FINDINGS_IN_FULL = 3;
    private static final int BAR_WIDTH = 60;
    private static final int FINDINGS_IN_LINES = 10;
    private static final String INDENT = "  ";
    private static final String DEEPER = "    ";

    private final PrintStream out;
    private final Ink ink;
    private final int width;

    /**
     * Prepares writing.
     *
     * @param colours whether {@code out} is a terminal that shows them
     * @param columns width of a line
     */
    public TextReport(PrintStream out, boolean colours, int columns) {
        this.out = out;
        this.ink = new Ink(colours);
        this.width = Math.max(60, Math.min(columns, MAX_WIDTH));
    }

    /** Writes all applications, or the ranked overview of many. */
    public void write(Report report) {
        if (report.overview() && report.applications().size() > 1) {
            overview(report);
            return;
        }
        boolean first = true;
        for (ApplicationVerdict application : report.applications()) {
            if (!first) {
                out.println();
            }
            first = false;
            application(application);
        }
    }

    private void overview(Report report) {
        out.println(ink.strong(Words.plural(report.applications().size(), "application") + ", most severe first"));
        TextTable table = new TextTable(2);
        table.row("severity", "application", "could save", "of", "verdict");
        List<ApplicationVerdict> ranked = report.ranked();
        for (ApplicationVerdict application : ranked) {
            table.row(
                    application.severity().key(),
                    PlainText.line(title(application), 44),
                    Words.time(application.recoverableMillis()),
                    Words.time(application.millis()),
                    "");
        }
        List<String> lines = table.lines(INDENT);
        out.println(ink.faint(lines.get(0)));
        for (int i = 0; i < ranked.size(); i++) {
            ApplicationVerdict application = ranked.get(i);
            out.println(ink.severity(application.severity(), lines.get(i + 1)) + "  " + verdictOf(application));
            String which = PlainText.line(whichOne(application));
            int room = width - DEEPER.length();
            // The end of a path is more informative than its beginning.
            out.println(DEEPER
                    + ink.faint(which.length() <= room ? which : "…" + which.substring(which.length() - room + 1)));
        }
        if (!report.refused().isEmpty()) {
            out.println(INDENT + Words.plural(report.refused().size(), "file") + " skipped: not an event log");
        }
    }

    /** Returns the details that distinguish runs of the same name. */
    private static String whichOne(ApplicationVerdict application) {
        return Stream.of(application.id(), application.began(), application.source())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String verdictOf(ApplicationVerdict application) {
        String headline = PlainText.line(application.headline());
        return headline;
    }

    private void application(ApplicationVerdict application) {
        out.println(ink.strong(PlainText.line(title(application), width))
                + ink.faint("  " + PlainText.line(application.engine(), 30)
                        + (application.id().isEmpty() ? "" : ", " + PlainText.line(application.id(), 60))));
        Severity severity = application.severity();
        String headline =
                PlainText.line(application.headline()) + (severity == Severity.NONE ? "" : " [" + severity.key() + "]");
        wrap(headline, width - INDENT.length()).forEach(line -> out.println(INDENT + ink.severity(severity, line)));
        if (!application.stages().isEmpty() && application.millis() > 0) {
            out.println();
            TimeBar.text(application.timeline(), Math.min(BAR_WIDTH, width - 20))
                    .forEach(line -> out.println(INDENT + line));
            FindingText.overlap(application).ifPresent(text -> paragraph(INDENT, text));
            if (application.failure().isEmpty()) {
                paragraph(INDENT, Estimates.of(application));
            }
        }
        List<Finding> findings = application.findings();
        for (int i = 0; i < Math.min(findings.size(), FINDINGS_IN_FULL + FINDINGS_IN_LINES); i++) {
            if (i <= FINDINGS_IN_FULL) {
                out.println();
            }
            Finding finding = findings.get(i);
            if (i < FINDINGS_IN_FULL) {
                finding(finding, application);
            } else {
                paragraph(
                        INDENT,
                        FindingText.title(finding)
                                + finding.remedy()
                                        .flatMap(FindingText::summary)
                                        .map(summary -> " > " + summary)
                                        .orElse(""));
            }
        }
        int left = findings.size() - FINDINGS_IN_FULL - FINDINGS_IN_LINES;
        if (left > 0) {
            out.println(INDENT + "and " + Words.plural(left, "finding") + " more (--format json lists all)");
        }
        unharmed(application.unharmedByHotKeys());
        notes(application);
    }

    private static String title(ApplicationVerdict application) {
        if (!application.name().isEmpty()) {
            return application.name();
        }
        return application.id().isEmpty() ? application.source() : application.id();
    }

    private void finding(Finding finding, ApplicationVerdict application) {
        wrap(PlainText.line(FindingText.title(finding)), width - INDENT.length())
                .forEach(line -> out.println(INDENT + ink.strong(line)));
        if (finding.kind() == FindingKind.FAILED) {
            application.failure().ifPresent(this::failure);
        } else {
            finding.worst()
                    .map(FindingText::origin)
                    .filter(origin -> !origin.isEmpty())
                    .ifPresent(origin -> paragraph(DEEPER, origin));
            paragraph(DEEPER, Words.sentence(finding.text()));
        }
        finding.worst().ifPresent(stage -> {
            if (stage.tasks().measured() > 1) {
                distribution(stage);
            }
            hotKeys(stage);
            stage.writer()
                    .ifPresent(writer -> paragraph(DEEPER, "Shuffle writer " + writer.name() + ": " + writer.reason()));
        });
        finding.remedy().ifPresent(this::remedy);
    }

    private void failure(Failure failure) {
        for (int i = 0; i < failure.chain().size(); i++) {
            paragraph(DEEPER, (i + 1) + ". " + failure.chain().get(i));
        }
        FindingText.remarks(failure).forEach(remark -> paragraph(DEEPER, remark));
    }

    private void hotKeys(StageVerdict stage) {
        if (stage.hotKeys().isEmpty()) {
            return;
        }
        TextTable table = new TextTable(1);
        table.row("hot key", "share of the records");
        stage.hotKeys().stream().limit(HOT_KEYS).forEach(key -> table.row(PlainText.line(key.key(), 50), key.share()));
        boolean head = true;
        for (String line : table.lines(DEEPER)) {
            out.println(head ? ink.faint(line) : line);
            head = false;
        }
    }

    private void distribution(StageVerdict stage) {
        TextTable table = new TextTable(1);
        table.row(
                Words.plural(stage.tasks().measured(), "task"), "median", "p75", "p95", "max", "max/median", "max/p75");
        Distribution time = stage.durations();
        table.row(
                "duration",
                Words.time(time.median()),
                Words.time(time.upperQuartile()),
                Words.time(time.p95()),
                Words.time(time.max()),
                Words.ratio(time.maxOverMedian()),
                Words.ratio(time.maxOverUpperQuartile()));
        Distribution bytes = stage.bytes();
        String verb = stage.reads() ? " read" : " written";
        if (bytes.sum() > 0) {
            table.row(
                    "bytes" + verb,
                    Words.bytes(bytes.median()),
                    Words.bytes(bytes.upperQuartile()),
                    Words.bytes(bytes.p95()),
                    Words.bytes(bytes.max()),
                    Words.ratio(bytes.maxOverMedian()),
                    Words.ratio(bytes.maxOverUpperQuartile()));
        }
        Distribution records = stage.records();
        if (records.sum() > 0) {
            table.row(
                    "records" + verb,
                    Words.count(records.median()),
                    Words.count(records.upperQuartile()),
                    Words.count(records.p95()),
                    Words.count(records.max()),
                    Words.ratio(records.maxOverMedian()),
                    Words.ratio(records.maxOverUpperQuartile()));
        }
        boolean head = true;
        for (String line : table.lines(DEEPER)) {
            out.println(head ? ink.faint(line) : line);
            head = false;
        }
    }

    private void remedy(Remedy remedy) {
        if (!remedy.extensionFlags().isEmpty()) {
            out.println(DEEPER + ink.strong("> " + FindingText.EXTENSION_TITLE));
            paragraph(DEEPER + INDENT, FindingText.EXTENSION_REASON);
            out.println(DEEPER + INDENT + "spark-submit:");
            out.println(DEEPER + DEEPER + ink.code(PlainText.line(remedy.extensionFlags())));
        }
        if (!remedy.warning().isEmpty()) {
            paragraph(DEEPER, "Warning: " + remedy.warning());
        }
        out.println(DEEPER + ink.strong("> " + PlainText.line(remedy.title())));
        paragraph(DEEPER + INDENT, Words.sentence(remedy.reason()));
        if (!remedy.code().isEmpty()) {
            out.println(DEEPER + INDENT + remedy.codeLabel() + ":");
            remedy.code().lines().forEach(line -> out.println(DEEPER + DEEPER + ink.code(PlainText.line(line))));
        }
        remedy.limits().forEach(limit -> paragraph(DEEPER + INDENT, "- " + limit));
    }

    private void unharmed(List<StageVerdict> stages) {
        if (stages.isEmpty()) {
            return;
        }
        out.println();
        out.println(INDENT + "Hot keys that cost little here:");
        for (StageVerdict stage : stages.subList(0, Math.min(FINDINGS_IN_LINES, stages.size()))) {
            out.println(DEEPER + HotKeyLine.of(stage) + ".");
        }
    }

    private void notes(ApplicationVerdict application) {
        List<String> notes = new ArrayList<>(FindingText.minor(application));
        application.notes().forEach(note -> notes.add("Note: " + PlainText.line(note.text(), 400) + "."));
        application.warnings().forEach(warning -> notes.add("Log: " + PlainText.line(warning, 400) + "."));
        if (!notes.isEmpty()) {
            out.println();
        }
        notes.forEach(note -> paragraph(INDENT, note));
    }

    /** Writes untrusted text, without control characters and wrapped at spaces. */
    private void paragraph(String indent, String text) {
        wrap(PlainText.line(text), width - indent.length()).forEach(line -> out.println(indent + line));
    }

    private static List<String> wrap(String text, int room) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > room) {
            int cut = rest.lastIndexOf(' ', room);
            cut = cut <= 0 ? room : cut;
            lines.add(rest.substring(0, cut));
            rest = rest.substring(cut).stripLeading();
        }
        lines.add(rest);
        return lines;
    }
}
