package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.report.HtmlReport;
import io.evenkeel.internal.skew.diagnosis.report.JsonReport;
import io.evenkeel.internal.skew.diagnosis.report.Report;
import io.evenkeel.internal.skew.diagnosis.report.TextReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;

/** The skew report for a whole application, worded as {@code diagnose} would for its event log. Immutable. */
final class SkewReport {

    private static final int COLUMNS = 110;

    private final ApplicationVerdict application;

    SkewReport(ApplicationVerdict application) {
        this.application = application;
    }

    /** Returns whether there is a hot key or any other finding that costs time. */
    boolean isWorthReading() {
        return !application.findings().isEmpty()
                || !application.rewrites().isEmpty()
                || !application.unharmedByHotKeys().isEmpty();
    }

    String text() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
            out.println("Evenkeel's skew report");
            new TextReport(out, false, COLUMNS).write(report());
        }
        return bytes.toString(StandardCharsets.UTF_8).stripTrailing();
    }

    private Report report() {
        return new Report(List.of(application), List.of(), false);
    }

    /** Writes the report as HTML and as JSON, named after the application. Returns the path of the HTML file. */
    Path write(String directory, Configuration hadoop) throws IOException {
        String name = application.id().isEmpty() ? "application" : application.id();
        Path page = new Path(directory, name + ".html");
        write(page, HtmlReport.of(report()), hadoop);
        write(new Path(directory, name + ".json"), JsonReport.of(report()), hadoop);
        return page;
    }

    private static void write(Path file, String text, Configuration hadoop) throws IOException {
        try (OutputStream out = file.getFileSystem(hadoop).create(file, true)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
