package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.PlainText;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.UiDetails;
import io.evenkeel.internal.skew.diagnosis.log.UiError;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a job or a stage failed, assembled from the errors of the job, its failed stage and that stage's last failed task. Logs of
 * Spark and of earlier releases have only some of these.
 *
 * @param reason the scheduler's message
 * @param error the exception
 * @param stage the failed stage; null if there is none
 */
record Failure(String reason, UiError error, @Nullable StageLog stage) {

    private static final String CAUSED_BY = "Caused by: ";

    static Failure of(ApplicationLog log, StageLog stage) {
        UiDetails details = log.details().ui();
        String reason = details.failureReason(stage);
        List<UiDetails.TaskError> errors = details.taskErrors(stage);
        if (!errors.isEmpty()) {
            return new Failure(reason, errors.get(errors.size() - 1).error(), stage);
        }
        // Spark includes the stack trace in the reason.
        return new Failure(reason, new UiError(reason, reason.contains("\n") ? reason : "", ""), stage);
    }

    static Failure of(ApplicationLog log, JobLog job) {
        UiError own = log.details().ui().jobError(job.id());
        Optional<Failure> ofStage = log.stages().stream()
                .filter(stage -> job.stages().contains(stage.id()) && JobState.ranFor(stage, job))
                .filter(stage -> !stage.failureReason().isEmpty())
                .max(Comparator.comparing((StageLog stage) -> stage.count(TaskOutcome.FAILED) > 0)
                        .thenComparingLong(StageLog::completed))
                .map(stage -> of(log, stage));
        if (ofStage.isEmpty()) {
            return new Failure(own.message(), own, null);
        }
        Failure found = ofStage.get();
        boolean isOnlyErrorCode = own.message().matches("[A-Z_]*");
        String reason = isOnlyErrorCode ? found.reason() : own.message();
        if (own.message().startsWith("JOB_CANCELLED") || own.message().matches("(?s)Job \\d+ cancelled.*")) {
            // A task that failed earlier, and was retried, is not the cause.
            return new Failure(reason, new UiError(reason, "", ""), found.stage());
        }
        if (!own.stackTrace().isEmpty() && !log.engineVersion().isEmpty()) {
            // This engine records the attempt that ended the job, which need not be the last one to fail.
            return new Failure(reason, new UiError(own.stackTrace(), own.stackTrace(), own.inputRow()), found.stage());
        }
        return new Failure(reason, found.error(), found.stage());
    }

    /** Returns the exception in one line. */
    String summary() {
        return error.message().isBlank() ? "The event log has no failure reason." : summary(error);
    }

    /** Returns the first line of an error, or the last line of a Python traceback, which names the exception. */
    static String summary(UiError error) {
        List<String> lines = error.message().strip().lines().toList();
        boolean isPython = !lines.isEmpty() && lines.get(0).contains("Traceback (most recent call last)");
        return Cells.firstLine(isPython ? lines.get(lines.size() - 1) : error.message());
    }

    /** Returns the innermost cause in the stack trace; empty if the exception has no cause. */
    String rootCause() {
        return error.stackTrace()
                .lines()
                .filter(line -> line.startsWith(CAUSED_BY))
                .reduce((outer, inner) -> inner)
                .map(line -> line.substring(CAUSED_BY.length()))
                .orElse("");
    }

    /** Returns the innermost frame of the user's code, preferably in the root cause; empty if there is none. */
    String userFrame() {
        String trace = error.stackTrace();
        return Stream.of(trace.substring(Math.max(0, trace.lastIndexOf("\n" + CAUSED_BY))), trace)
                .flatMap(String::lines)
                .filter(StackTraces::isUserFrame)
                .findFirst()
                .map(line -> line.strip().substring("at ".length()))
                .orElse("");
    }

    /**
     * Writes it as a box.
     *
     * @param isExpanded whether the stack trace is visible without a click
     */
    void write(Html html, Links links, Consumer<Html> title, boolean isExpanded) {
        html.raw("<section class=\"failure\"><h2>");
        title.accept(html);
        html.raw("</h2>\n").element("p class=\"cause\"", summary()).raw("<dl>\n");
        fact(html, "Root cause", rootCause());
        fact(html, "User code", userFrame());
        fact(html, "Input row", error.inputRow());
        if (stage != null) {
            html.raw("<dt>Failed stage</dt><dd>");
            Links.write(html, links.stage(stage), "Stage " + StageTable.label(stage) + ": " + stage.name());
            html.raw("</dd>\n");
        }
        if (!reason.equals(error.message()) || reason.length() > summary().length()) {
            html.raw("<dt>Failure reason</dt>")
                    .element("dd", PlainText.line(reason.lines().findFirst().orElse(""), 2_000));
        }
        html.raw("</dl>\n");
        if (!error.stackTrace().isEmpty()) {
            html.raw(isExpanded ? "<details open>" : "<details>").element("summary", "Stack trace");
            StackTraces.write(html, error.stackTrace().lines().toList());
            html.raw("</details>\n");
        }
        html.raw("</section>\n");
    }

    static void fact(Html html, String name, String value) {
        if (!value.isEmpty()) {
            html.element("dt", name).raw("<dd>").element("code", value).raw("</dd>\n");
        }
    }
}
