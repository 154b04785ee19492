package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.event.PlainText;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.CounterLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats values that appear on several pages. Stateless. */
final class Cells {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private Cells() {}

    /** Returns a point in time in the server's time zone; empty if it is unknown. */
    static String time(long millis) {
        return millis <= 0 ? "" : TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    /** Returns the duration of a job or stage, up to now if it has not ended. */
    static String duration(ApplicationLog log, long start, long end) {
        return start == 0 ? "" : Words.time(Math.max(0, (end > 0 ? end : log.lastSeen()) - start));
    }

    /** Returns a size; empty for 0, as in the Spark UI. */
    static String bytes(long bytes) {
        return bytes == 0 ? "" : Words.bytes(bytes);
    }

    /** Returns "size / records". Generated and cached rows have no size. */
    static String sizeAndRecords(long bytes, long records) {
        if (bytes == 0) {
            return records == 0 ? "" : Words.count(records) + (records == 1 ? " record" : " records");
        }
        return Words.bytes(bytes) + " / " + Words.count(records);
    }

    /** Writes a status such as {@code FAILED} as a coloured badge. */
    static void status(Html html, String status) {
        String word = status.toLowerCase(Locale.ROOT);
        html.raw("<span class=\"status ").text(word).raw("\">").text(word).raw("</span>");
    }

    static void progress(Html html, int succeeded, int running, int failed, int total) {
        html.raw("<progress max=\"" + Math.max(1, total) + "\" value=\"" + Math.min(succeeded, total)
                        + "\"></progress> ")
                .text(succeeded + "/" + total + (running == 0 ? "" : ", " + running + " running"));
        if (failed > 0) {
            html.raw(", <span class=\"error\">" + failed + " failed</span>");
        }
    }

    static void progress(Html html, StageLog stage) {
        int succeeded = stage.count(TaskOutcome.SUCCEEDED);
        progress(
                html,
                succeeded,
                stage.runningTasks(),
                stage.count(TaskOutcome.FAILED),
                Math.max(stage.declaredTasks(), succeeded));
    }

    /** Returns the first line of a message, truncated for a table cell. */
    static String firstLine(String message) {
        return PlainText.line(message.strip().lines().findFirst().orElse(""), 200);
    }

    static void accumulators(Html html, String heading, List<CounterLog> accumulators) {
        if (!accumulators.isEmpty()) {
            html.element(heading, "Accumulators").raw("<div class=\"narrow\">");
            Table table = new Table(html, Table.text("Accumulator"), Table.number("Value"));
            accumulators.forEach(each -> table.cells(each.name(), each.value()));
            table.end();
            html.raw("</div>\n");
        }
    }

    /** Writes links to the neighbouring pages of a table; {@code address} ends where a query parameter can follow. */
    static void pager(Html html, String address, int from, int pageSize, int total) {
        if (total <= pageSize) {
            return;
        }
        html.raw("<p class=\"links\">")
                .text("Rows " + Math.min(total, from + 1) + " to " + Math.min(total, from + pageSize) + " of " + total
                        + " ");
        if (from > 0) {
            Links.write(html, address + "from=" + Math.max(0, from - pageSize), "Previous");
        }
        if (from + pageSize < total) {
            Links.write(html, address + "from=" + (from + pageSize), "Next");
        }
        html.raw("</p>\n");
    }
}
