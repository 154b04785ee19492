package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.report.HtmlReport;
import io.evenkeel.internal.skew.diagnosis.report.PageParts;
import io.evenkeel.internal.skew.diagnosis.report.Report;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Routes a request to a page, an asset, the metrics or the REST API. Immutable. */
final class Site implements Function<Request, Answer> {

    private final Applications applications;
    private final RestInterface rest;

    Site(Applications applications) {
        this.applications = applications;
        this.rest = new RestInterface(applications);
    }

    @Override
    public Answer apply(Request request) {
        return switch (request.part(0)) {
            case "" -> front(request);
            case "applications" ->
                request.path().size() == 1
                        ? Answer.page(ListPage.of(applications, applications.list(), request))
                        : applications
                                .find(request.part(1))
                                .map(application -> page(application, request.below(2)))
                                .orElseGet(() -> Answer.notFound("Application " + request.part(1) + " not found."));
            case "assets" -> asset(request.part(1));
            case "metrics" -> Metrics.of(applications);
            case "api" ->
                request.part(1).equals("v1")
                        ? rest.apply(request.below(2))
                        : Answer.notFound("The REST API is at /api/v1.");
            default -> Answer.notFound("Page not found.");
        };
    }

    private Answer front(Request request) {
        List<Applications.Entry> all = applications.list();
        Optional<ShownApplication> only =
                all.size() == 1 ? applications.find(all.get(0).id()) : Optional.empty();
        return Answer.page(only.map(application -> JobsPage.of(application, request))
                .orElseGet(() -> ListPage.of(applications, all, request)));
    }

    private static Answer page(ShownApplication application, Request request) {
        boolean isTab = request.path().size() <= 1;
        return switch (request.part(0)) {
            case "", "jobs" ->
                isTab
                        ? Answer.page(JobsPage.of(application, request))
                        : found(JobPage.of(application, Request.count(request.part(1))), "Job");
            case "stages" ->
                isTab
                        ? Answer.page(StageTable.page(application, request))
                        : found(StagePage.of(application, request.below(1)), "Stage");
            case "executors" ->
                Answer.page(
                        request.part(2).equals("threads")
                                ? ThreadDumps.page(application, request.part(1))
                                : TablePages.executors(application));
            case "datasets" -> Answer.page(TablePages.storage(application));
            case "settings" -> Answer.page(TablePages.environment(application));
            case "metrics" -> Metrics.of(application, new Exposition());
            case "report" ->
                Answer.pageAlone(PageFrame.withTabs(
                        application.links(),
                        HtmlReport.of(new Report(List.of(application.verdict()), List.of(), false))));
            default -> Answer.notFound("Page not found.");
        };
    }

    private static Answer found(Optional<String> page, String kind) {
        return page.map(Answer::page).orElseGet(() -> Answer.notFound(kind + " not found, or no longer retained."));
    }

    private static Answer asset(String name) {
        return switch (name) {
            case "page.css" ->
                Answer.file(
                        "text/css; charset=utf-8",
                        joined(PageParts.style().getBytes(StandardCharsets.UTF_8), read("uplot.css"), read(name)));
            case "page.js", "uplot.js" -> Answer.file("text/javascript; charset=utf-8", read(name));
            default -> Answer.notFound("File not found.");
        };
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static byte[] read(String name) {
        try (InputStream in = Site.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the distribution lacks " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }
}
