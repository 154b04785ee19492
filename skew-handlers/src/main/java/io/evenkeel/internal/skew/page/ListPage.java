package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The history server's list of applications. Stateless. */
final class ListPage {

    private static final int PAGE_SIZE = 100;

    private ListPage() {}

    static String of(Applications applications, List<Applications.Entry> entries, Request request) {
        int from = request.number("from", 0);
        List<Applications.Entry> shown =
                entries.stream().skip(from).limit(PAGE_SIZE).toList();
        Map<String, Long> failedJobs = applications.failedJobs(shown);
        return PageFrame.of("History Server: " + Words.plural(entries.size(), "application"), html -> {
            Table table = new Table(
                    html,
                    Table.text("App Name"),
                    Table.text("App ID"),
                    Table.word("Status"),
                    Table.word("Started"),
                    Table.number("Duration"),
                    Table.word("User"));
            for (Applications.Entry entry : shown) {
                table.cell(cell -> Links.write(
                                cell,
                                new Links(entry.id()).tab(""),
                                entry.name().isEmpty() ? entry.id() : entry.name()))
                        .cells(entry.id())
                        .cell(cell -> status(cell, entry, failedJobs.get(entry.source())))
                        .cells(
                                Cells.time(entry.started()),
                                entry.isRunning() ? "" : Words.time(Math.max(0, entry.ended() - entry.started())),
                                entry.user());
            }
            table.end();
            Cells.pager(html, "/applications?", from, PAGE_SIZE, entries.size());
        });
    }

    private static void status(Html html, Applications.Entry entry, @Nullable Long failedJobs) {
        if (failedJobs != null && failedJobs > 0) {
            html.element("span class=\"status failed\"", Words.plural(failedJobs, "failed job"));
        } else {
            Cells.status(html, entry.isRunning() ? "incomplete" : failedJobs == null ? "finished" : "succeeded");
        }
    }
}
