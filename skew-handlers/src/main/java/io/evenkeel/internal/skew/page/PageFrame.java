package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;

/** The header and the tabs around the content of every page. Stateless. */
final class PageFrame {

    private record Tab(String path, String title) {}

    private static final List<Tab> TABS = List.of(
            new Tab("", "Jobs"),
            new Tab("stages", "Stages"),
            new Tab("datasets", "Storage"),
            new Tab("settings", "Environment"),
            new Tab("executors", "Executors"),
            new Tab("report", "Diagnosis"));

    private PageFrame() {}

    /** Returns a page that belongs to no application. */
    static String of(String title, Consumer<Html> content) {
        Html html = new Html();
        head(html, title, false);
        html.raw("<header>").element("h1", title).raw("</header>\n<main>\n");
        content.accept(html);
        return end(html);
    }

    /** Returns a page that shows an application's log, and refreshes while the application runs. */
    static String of(ShownApplication application, String tab, BiConsumer<Html, ApplicationLog> content) {
        Html html = begin(application, tab, true);
        return application.look(log -> {
            content.accept(html, log);
            return end(html);
        });
    }

    /** Returns a page of an application that does not refresh. */
    static String snapshot(ShownApplication application, String tab, Consumer<Html> content) {
        Html html = begin(application, tab, false);
        content.accept(html);
        return end(html);
    }

    /** Adds links to the other tabs to the report, which is a complete page with its own style. */
    static String withTabs(Links links, String report) {
        Html html = new Html().raw("<body>\n<nav><p>");
        for (Tab tab : TABS.subList(0, TABS.size() - 1)) {
            Links.write(html, links.tab(tab.path()), tab.title()).raw(" · ");
        }
        return report.replaceFirst(
                "<body>",
                Matcher.quoteReplacement(html.raw("Diagnosis</p></nav>").toString()));
    }

    private static Html begin(ShownApplication application, String tab, boolean refreshes) {
        Applications.Entry entry = application.entry();
        Links links = application.links();
        String name = entry.name().isEmpty() ? entry.id() : entry.name();
        long failed = application.look(log -> log.details().ui().totals().failedJobs());
        Html html = new Html();
        head(html, (failed > 0 ? "(" + failed + " failed) " : "") + name, refreshes && entry.isRunning());
        html.raw("<header>").element("h1", name).raw("<p class=\"soft\">");
        if (failed > 0) {
            html.raw("<a class=\"status failed\" href=\"" + links.tab("") + "\">" + Words.plural(failed, "failed job")
                    + "</a> ");
        }
        html.text(entry.id() + " · " + uptime(application, entry));
        if (!entry.source().isEmpty()) {
            Links.write(html.text(" · " + entry.source() + " · "), "/applications", "All applications");
        }
        html.raw("</p>\n<p id=\"state\" role=\"status\"></p>\n<nav>");
        for (Tab each : TABS) {
            html.raw("<a href=\"" + links.tab(each.path()))
                    .raw(each.path().equals(tab) ? "\" aria-current=\"page\">" : "\">")
                    .text(each.title())
                    .raw("</a> ");
        }
        return html.raw("</nav></header>\n<main>\n");
    }

    private static String uptime(ShownApplication application, Applications.Entry entry) {
        if (!entry.isRunning()) {
            return "Duration " + Words.time(Math.max(0, entry.ended() - entry.started()));
        }
        long lastSeen = application.look(ApplicationLog::lastSeen);
        return entry.source().isEmpty()
                ? "Running for " + Words.time(Math.max(0, lastSeen - entry.started()))
                : "Incomplete: running or killed, last event at " + Cells.time(Math.max(lastSeen, entry.started()));
    }

    private static void head(Html html, String title, boolean refreshes) {
        html.raw("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n")
                .raw("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n")
                .element("title", title)
                .raw("<link rel=\"stylesheet\" href=\"/assets/page.css\">\n")
                .raw("<link rel=\"icon\" href=\"data:,\">\n")
                .raw("<script src=\"/assets/uplot.js\" defer></script>\n")
                .raw("<script src=\"/assets/page.js\" defer></script>\n</head>\n")
                .raw(refreshes ? "<body data-running>\n" : "<body>\n");
    }

    private static String end(Html html) {
        return html.raw("</main>\n</body>\n</html>\n").toString();
    }
}
