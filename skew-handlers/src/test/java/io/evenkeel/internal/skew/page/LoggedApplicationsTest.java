package io.evenkeel.internal.skew.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.log.GrowingLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Event logs as a site shows them. */
final class LoggedApplicationsTest {

    @TempDir
    private Path directory;

    private static String page(Applications applications, String... path) {
        Answer answer = new Site(applications).apply(new Request(List.of(path), Map.of()));
        return answer.status() + " " + new String(answer.body(), StandardCharsets.UTF_8);
    }

    @Test
    void allLogsOfADirectoryAreListedAndOpened() throws IOException {
        SkewedRun.written(directory).runMaps().runToTheHotKey().fail().end();
        SkewedRun.written(directory).runMaps().end();
        Files.writeString(directory.resolve("notes.txt"), "no log\n");
        LoggedApplications applications = new LoggedApplications(directory);

        assertThat(applications.list()).hasSize(2).noneMatch(Applications.Entry::isRunning);
        assertThat(page(applications)).startsWith("200 ").contains("2 applications", "&lt;img", "1 failed job");
        String id = "local-" + SkewedRun.START;
        assertThat(page(applications, "applications", id)).contains("60 %", "failed", "stages/1/0");
        assertThat(page(applications, "applications", id, "stages", "1", "0")).contains("a task failed", "200 k");
        assertThat(page(applications, "applications", "other")).startsWith("404 ");
    }

    @Test
    void aLogWithoutFailureDetailsShowsTheTaskErrorWithoutCredentials() throws IOException {
        String stage =
                "'Stage Info':{'Stage ID':0,'Stage Name':'count at A.java:1','Number of Tasks':1,'Submission Time':5";
        String log = String.join(
                "\n",
                "{'Event':'SparkListenerApplicationStart','App ID':'old','Timestamp':1}",
                "{'Event':'SparkListenerEnvironmentUpdate','Spark Properties':{'url':'ftp://ann:hunter2@host'}}",
                "{'Event':'SparkListenerJobStart','Job ID':0,'Submission Time':5,'Stage IDs':[0]}",
                "{'Event':'SparkListenerTaskEnd','Stage ID':0,'Task End Reason':{'Reason':'ExceptionFailure',"
                        + "'Class Name':'a.Bad','Description':'a.Bad: ftp://ann:hunter2@host','Stack Trace':[{"
                        + "'Declaring Class':'a.A','Method Name':'f','File Name':'A.java','Line Number':7}]},"
                        + "'Task Info':{'Task ID':0,'Index':0,'Launch Time':5,'Finish Time':6,'Executor ID':'1'}}",
                "{'Event':'SparkListenerStageCompleted'," + stage + ",'Completion Time':9,'Failure Reason':'gave up'}}",
                "{'Event':'SparkListenerJobEnd','Job ID':0,'Completion Time':9,'Job Result':{'Result':'JobFailed',"
                        + "'Exception':{'Message':'JOB_FAILED','Stack Trace':[]}}}\n");
        Files.writeString(directory.resolve("old"), log.replace('\'', '"'));
        LoggedApplications applications = new LoggedApplications(directory);

        assertThat(page(applications))
                .contains("Job 0 failed", ">a.Bad: ftp://ann:***", "a.A.f(A.java:7)", "gave up")
                .doesNotContain("hunter2", "a.Bad: a.Bad");
        assertThat(page(applications, "applications", "old", "settings"))
                .contains("ftp://ann:***")
                .doesNotContain("hunter2");
        assertThat(page(applications, "applications", "old", "executors", "1", "threads"))
                .contains("not available through the history server");
        assertThat(page(applications, "metrics")).containsPattern("evenkeel_jobs_total\\{.*\"failed\"} 1\n");
    }

    @Test
    void aLogThatGrowsIsReadAgain() {
        SkewedRun run = SkewedRun.written(directory).runMaps();
        LoggedApplications applications = new LoggedApplications(directory);
        Awaitility.await().untilAsserted(() -> assertThat(page(applications)).contains("60 %"));
        assertThat(applications.list()).allMatch(Applications.Entry::isRunning);
        run.runToTheHotKey().fail().end();
        assertThat(page(applications)).contains("stages/1/0");
        assertThat(applications.list()).noneMatch(Applications.Entry::isRunning);
    }

    @Test
    void whatIsOldestIsForgottenWhereAnApplicationRunsForLong() {
        GrowingLog log = new GrowingLog();
        int stages = 5_000;
        for (int id = 0; id < stages; id++) {
            String info = "\"Stage Info\":{\"Stage ID\":" + id + ",\"Number of Tasks\":1,\"Submission Time\":5";
            String lines = "{\"Event\":\"SparkListenerJobStart\",\"Job ID\":" + id
                    + ",\"Submission Time\":5,\"Stage IDs\":["
                    + id + "]}\n{\"Event\":\"SparkListenerStageSubmitted\"," + info + "}}\n"
                    + (id == 0
                            ? ""
                            : "{\"Event\":\"SparkListenerStageCompleted\"," + info + ",\"Completion Time\":9}}\n"
                                    + "{\"Event\":\"SparkListenerJobEnd\",\"Job ID\":" + id
                                    + ",\"Completion Time\":9}\n");
            byte[] bytes = lines.getBytes(StandardCharsets.UTF_8);
            log.add(bytes, bytes.length);
        }
        List<Integer> kept =
                log.look(10, all -> all.stages().stream().map(StageLog::id).toList());
        assertThat(kept).hasSizeBetween(1_000, 2_000).contains(0, stages - 1).doesNotContain(1);
        int jobs = log.look(10, all -> all.jobs().size());
        assertThat(jobs).isBetween(1_000, 2_000);
    }
}
