package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.Language;
import java.util.List;

/**
 * A recommended change to a stage.
 *
 * @param kind what it changes
 * @param title the change in one line
 * @param warning how it changes the results or their order; empty if it keeps both
 * @param keepsRows whether the result has the same rows, in whatever order
 * @param language of the job
 * @param code in that language; empty if there is none
 * @param reason why it helps here
 * @param expectedMillis what the replay saves without the cause; 0 if the log does not show it
 * @param engineCode the call in Evenkeel's API; empty if there is none
 * @param rddCode the call in Spark's RDD API; empty if there is none
 * @param sqlCode statement or settings for Spark SQL; empty if there is none
 * @param limits what it can't do, and advice that would do harm here
 * @param extensionFlags options of {@code spark-submit} to try first, since they need no change to the job; may be
 *     empty
 */
public record Remedy(
        RemedyKind kind,
        String title,
        String warning,
        boolean keepsRows,
        Language language,
        String code,
        String reason,
        long expectedMillis,
        String engineCode,
        String rddCode,
        String sqlCode,
        List<String> limits,
        String extensionFlags) {

    /** Copies the limits. */
    public Remedy {

        limits = List.copyOf(limits);
    }

    /** Returns the heading of the code: the language, unless the code is for a command line. */
    public String codeLabel() {
        return code.startsWith("--conf") ? "spark-submit" : code.startsWith("jstack") ? "Shell" : language.label();
    }

    Remedy withSaving(long millis) {
        return with(millis, extensionFlags);
    }

    Remedy withExtensionFlags(String flags) {
        return with(expectedMillis, flags);
    }

    private Remedy with(long millis, String flags) {
        return new Remedy(
                kind,
                title,
                warning,
                keepsRows,
                language,
                code,
                reason,
                millis,
                engineCode,
                rddCode,
                sqlCode,
                limits,
                flags);
    }
}
