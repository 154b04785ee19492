package io.evenkeel.internal.skew.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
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
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), site.address().getPort())) {
            String head = request + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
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
        for (String page : List.of("", "stages/0/0", "stages/1/0", "executors", "datasets", "settings", "report")) {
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
