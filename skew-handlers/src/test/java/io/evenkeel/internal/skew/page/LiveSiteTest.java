package io.evenkeel.internal.skew.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.testing.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What browsers and tools see of a session while it runs. */
final class LiveSiteTest {

    private static final String APPLICATION = "/applications/local-" + SkewedRun.START + "/";

    private final LiveSite site = LiveSite.open(0, "");

    @AfterEach
    void close() {
        site.close();
    }

    private String ask(String request) throws IOException {
        return ask(request, "localhost:" + site.address().getPort());
    }

    /** The whole answer, with its head. */
    private String ask(String request, String host) throws IOException {
        return ask(site, request, host, "");
    }

    private static String ask(LiveSite site, String request, String host, String headers) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), site.address().getPort())) {
            String head = request + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + "Connection: close\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Json object(String path) throws IOException {
        String answer = ask("GET /api/v1" + APPLICATION + path);
        assertThat(answer).startsWith("HTTP/1.1 200");
        return Json.of(answer.substring(answer.indexOf("\r\n\r\n") + 4));
    }

    private void await(String path, String text) {
        Awaitility.await().untilAsserted(() -> assertThat(ask("GET " + path)).contains(text));
    }

    @Test
    void theHotKeyIsThereWhileItsTaskRuns() throws IOException {
        SkewedRun run = SkewedRun.shown(site).runMaps().runToTheHotKey();
        await("/api/v1" + APPLICATION + "stages/1/0", "123456");
        assertThat(ask("GET /"))
                .contains("&lt;/script&gt;&lt;b&gt;hot&lt;/b&gt;", "60 %", "data-running", "3/4, 1 running");

        Json stage = object("stages/1/0");
        assertThat(stage.text("status")).isEqualTo("ACTIVE");
        assertThat(stage.number("numActiveTasks")).isEqualTo(1);
        assertThat(stage.number("numCompleteTasks")).isEqualTo(3);
        assertThat(stage.number("shuffleReadRecords")).isEqualTo(3 * 10 + 123_456);
        Json job = object("jobs/0");
        assertThat(job.text("status")).isEqualTo("RUNNING");
        assertThat(job.number("numCompletedTasks")).isEqualTo(7);

        run.fail().end();
        assertThat(object("jobs/0").text("status")).isEqualTo("FAILED");
        assertThat(object("stages/1/0").number("shuffleReadRecords")).isEqualTo(3 * 10 + 200_000);
        assertThat(ask("GET /")).doesNotContain("data-running");
    }

    @Test
    void textOfTheProgramIsNeverMarkup() throws IOException {
        SkewedRun.shown(site).runMaps().runToTheHotKey().fail().end();
        for (String page : List.of(
                "",
                "jobs/0",
                "stages",
                "executors/driver/threads",
                "stages/0/0",
                "stages/1/0",
                "executors",
                "datasets",
                "settings",
                "report")) {
            assertThat(ask("GET " + APPLICATION + page))
                    .as(page)
                    .startsWith("HTTP/1.1 200")
                    .contains("&lt;img src=x onerror=alert(1)&gt; &amp; co")
                    .doesNotContain("<img")
                    .doesNotContain("<b>")
                    .doesNotContain("<Main>")
                    .doesNotContain("hunter2");
        }
        assertThat(ask("GET " + APPLICATION + "stages/1/0?sort=%22%3E%3Cb%3E&from=-1"))
                .doesNotContain("<b>");
        assertThat(ask("GET /applications/%3Cb%3E/")).startsWith("HTTP/1.1 404").contains("text/plain");
        assertThat(ask("GET " + APPLICATION + "datasets"))
                .contains("3/4", "2.00 KB", "Memory Serialized 2x Replicated");
    }

    @Test
    void aFailedJobShowsItsCauseStackTraceAndInputRow() throws IOException {
        SkewedRun.shown(site).runMaps().runToTheHotKey().fail().end();
        for (String page : List.of("", "jobs/0", "stages/1/0")) {
            assertThat(ask("GET " + APPLICATION + page))
                    .as(page)
                    .contains(
                            "1 failed job",
                            "<p class=\"cause\">java.lang.Error: no &lt;b&gt;</p>",
                            "<code>java.sql.SQLException: cannot reach",
                            "<code>app//com.acme.Main.parse(Main.java:42)</code>",
                            "Row[key=&lt;b&gt;row&lt;/b&gt;]",
                            "TaskRun.java:2")
                    .doesNotContain("java.lang.Error: java.lang.Error");
        }
        assertThat(ask("GET /api/v1" + APPLICATION + "stages/1/0/taskList")).contains("Main.java:42", "\"inputRow\"");
    }

    @Test
    void accumulatorsAndMetricsAreAvailableWhileTheStageRuns() throws IOException {
        SkewedRun run = SkewedRun.shown(site).runMaps().runToTheHotKey();
        await("/api/v1" + APPLICATION + "stages/1/0", "123456");
        assertThat(ask("GET /api/v1" + APPLICATION + "stages/1/0?details=false"))
                .contains("\"value\":\"15\"", "\"name\":\"revenue\",\"value\":\"1.5\"", "\"inputRecords\":21");
        assertThat(ask("GET " + APPLICATION + "stages/1/0")).contains("revenue: 0.5", ">1.5<", "threads#task-1-3");
        assertThat(ask("GET /metrics")).containsPattern("\nevenkeel_active_tasks\\{.*} 1\n");

        run.fail().end();
        String answer = ask("GET /metrics");
        assertThat(answer)
                .contains("text/plain; version=0.0.4", "name=\"seen \\\"<b>\\\" \\\\ \\n\"} 15.0\n")
                .containsPattern("\nevenkeel_jobs_total\\{.*status=\"failed\"} 1\n")
                .containsPattern("\nevenkeel_tasks_total\\{.*status=\"succeeded\"} 7\n")
                .endsWith("\n");
        String label = "[a-z_]+=\"([^\"\\\\\n]|\\\\[\"\\\\n])*\"";
        String metric = "";
        for (String line :
                answer.substring(answer.indexOf("\r\n\r\n") + 4).lines().toList()) {
            if (line.startsWith("# ")) {
                metric = line.split(" ", -1)[2];
            } else {
                assertThat(line).matches(metric + "\\{" + label + "(," + label + ")*} [0-9.E-]+");
            }
        }
    }

    @Test
    void aRunnerWithoutThreadDumpsSaysSo() throws IOException {
        SkewedRun.shown(site).runMaps().end();
        site.takeThreadDumpsFrom(executor -> ThreadDump.unavailable("Not on this runner."));
        assertThat(ask("GET " + APPLICATION + "executors/driver/threads")).contains("Not on this runner.");
        assertThat(ask("GET /api/v1" + APPLICATION + "executors/driver/threads"))
                .startsWith("HTTP/1.1 503");
        assertThat(ask("GET /api/v1" + APPLICATION + "executors/9/threads")).startsWith("HTTP/1.1 404");
    }

    @Test
    void aTokenProtectsEveryRoute() throws IOException {
        try (LiveSite locked = LiveSite.open(0, "open:sesame")) {
            SkewedRun.shown(locked).runMaps().end();
            String basic =
                    "Basic " + Base64.getEncoder().encodeToString("ann:open:sesame".getBytes(StandardCharsets.UTF_8));
            for (String path : List.of("/", "/metrics", "/assets/page.js", "/api/v1/version", APPLICATION + "report")) {
                assertThat(ask(locked, "GET " + path, "localhost", ""))
                        .startsWith("HTTP/1.1 401")
                        .contains("Basic realm");
                for (String wrong : List.of("Bearer open", "Bearer", "Basic !", "open:sesame")) {
                    assertThat(ask(locked, "GET " + path, "localhost", "Authorization: " + wrong + "\r\n"))
                            .startsWith("HTTP/1.1 401");
                }
                for (String right : List.of("Bearer open:sesame", basic)) {
                    assertThat(ask(locked, "GET " + path, "localhost", "Authorization: " + right + "\r\n"))
                            .startsWith("HTTP/1.1 200")
                            .doesNotContain("sesame");
                }
            }
        }
    }

    @Test
    void onlyBrowsersOfThisMachineMayRead() throws IOException {
        for (String host : List.of("localhost", "127.0.0.1:8080", "[::1]:1", "LOCALHOST:65535")) {
            assertThat(ask("GET /api/v1/version", host)).as(host).startsWith("HTTP/1.1 200");
        }
        for (String host : List.of("evil.example", "localhost.evil.example", "127.0.0.1.nip.io:80", "127.0.0.2", "")) {
            assertThat(ask("GET /api/v1/version", host)).as(host).startsWith("HTTP/1.1 403");
        }
        assertThat(site.address().getHost()).isEqualTo("127.0.0.1");
    }

    @Test
    void nothingCanBeChanged() throws IOException {
        for (String method : List.of("POST", "PUT", "DELETE", "OPTIONS", "PATCH")) {
            assertThat(ask(method + " /")).as(method).startsWith("HTTP/1.1 405");
        }
        assertThat(ask("HEAD /assets/page.css")).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
    }

    @Test
    void whatIsNotThereIsRefusedInWords() throws IOException {
        SkewedRun.shown(site).runMaps().end();
        assertThat(ask("GET /api/v1/applications/x/jobs"))
                .startsWith("HTTP/1.1 404")
                .endsWith("no such app: x");
        assertThat(ask("GET /api/v1" + APPLICATION + "stages/9")).endsWith("unknown stage: 9");
        assertThat(ask("GET /api/v1" + APPLICATION + "stages/0/3")).endsWith("Found attempts: [0]");
        assertThat(ask("GET /api/v1" + APPLICATION + "jobs/9")).endsWith("unknown job: 9");
        assertThat(ask("GET /api/v1" + APPLICATION + "stages/0/0/taskSummary?quantiles=x"))
                .startsWith("HTTP/1.1 400");
        assertThat(ask("GET /%zz")).startsWith("HTTP/1.1 400");
        assertThat(ask("GET /assets/../Site.class")).startsWith("HTTP/1.1 404");
    }

    @Test
    void aPortThatIsTakenIsNoReasonToFail() {
        try (LiveSite other = LiveSite.open(site.address().getPort(), "")) {
            assertThat(other.address().getPort())
                    .isPositive()
                    .isNotEqualTo(site.address().getPort());
        }
    }
}
