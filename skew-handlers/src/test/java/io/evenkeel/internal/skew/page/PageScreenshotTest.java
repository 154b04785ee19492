package io.evenkeel.internal.skew.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.Chromium;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages of sessions and event logs in a browser: drawn for people to look at, and shown while a job runs. */
@Tag("screenshots")
final class PageScreenshotTest {

    private static final Map<String, List<String>> PAGES = Map.of(
            "overview",
            List.of(),
            "job",
            List.of("jobs", "0"),
            "stage",
            List.of("stages", "1", "0"),
            "executors",
            List.of("executors"));

    @TempDir
    private Path directory;

    /** A page with all that it loads in it. */
    private static String whole(Site site, List<String> path) {
        String page = text(site, path);
        page = page.replaceFirst(
                "<link rel=\"stylesheet\"[^>]*>",
                Matcher.quoteReplacement("<style>" + text(site, List.of("assets", "page.css")) + "</style>"));
        String scripts = "<script>" + text(site, List.of("assets", "uplot.js")) + "</script><script>"
                + text(site, List.of("assets", "page.js")) + "</script>";
        return page.replaceAll("<script src=[^>]*></script>", "").replace("</body>", scripts + "</body>");
    }

    private static String text(Site site, List<String> path) {
        return new String(site.apply(new Request(path, Map.of())).body(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"380, light, 1", "380, dark, 0", "1600, light, 1", "1600, dark, 0"})
    void everyPageFitsItsWindow(int width, String scheme, int colours) throws Exception {
        SkewedRun.written(directory).runMaps().runToTheHotKey().fail().end();
        Site site = new Site(new LoggedApplications(directory));
        for (Map.Entry<String, List<String>> page : PAGES.entrySet()) {
            List<String> path = new ArrayList<>(List.of("applications", "local-" + SkewedRun.START));
            path.addAll(page.getValue());
            String html = whole(site, path);
            assertThat(Chromium.inTarget().troubles(html, width))
                    .as(page.getKey())
                    .endsWith("[]");
            assertThat(Chromium.inTarget().shot(html, width, page.getKey() + "-" + scheme, colours))
                    .isNotNull();
        }
    }

    @Test
    void theBrowserShowsTheHotKeyWhileItsTaskRuns() throws IOException, InterruptedException {
        try (LiveSite site = LiveSite.open(0, "")) {
            SkewedRun run = SkewedRun.shown(site).runMaps().runToTheHotKey();
            URI address = site.address();
            Awaitility.await()
                    .untilAsserted(() -> assertThat(Chromium.inTarget()
                                    .browse(address.toString(), 1600, 1, "--virtual-time-budget=5000", "--dump-dom"))
                            .contains("<canvas", "&lt;/script&gt;&lt;b&gt;hot&lt;/b&gt;", "1 running"));
            run.fail().end();
        }
    }
}
