package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Failure;
import io.evenkeel.internal.skew.diagnosis.judge.Outcome;
import io.evenkeel.internal.skew.diagnosis.judge.Timeline;
import io.evenkeel.internal.skew.diagnosis.log.ErrorText;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Applications that failed or were killed. */
class FailuresTest {

    private static final String HEAP = exception("java.lang.OutOfMemoryError: Java heap space");

    private static String exception(String trace) {
        return "{\"Reason\":\"ExceptionFailure\",\"Class Name\":\"Error\",\"Full Stack Trace\":\"" + trace + "\"}";
    }

    /** Eight map tasks have written 800,000 records, which the eight tasks of stage 1 read. */
    private static LogBuilder shuffled() {
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 8).job(0, 0, 0, 1);
        for (int i = 0; i < 8; i++) {
            log.task(0, i).wrote(100_000).add();
        }
        return log.stage(0, "map", 8, 1_000);
    }

    private static LogBuilder aborted(LogBuilder log, String message) {
        return log.line(
                        "{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":1,\"Number of Tasks\":8,\"Parent IDs\":[0],\"Failure Reason\":\"aborted\"}}")
                .jobEnd(0, 3_000, message);
    }

    private static Failure outOfMemory(long recordsOfOthers) {
        LogBuilder log = shuffled();
        for (int i = 0; i < 7; i++) {
            log.task(1, i).at(1_000).read(recordsOfOthers, 0).add();
        }
        log.task(1, 7).at(1_000).ended(HEAP).add();
        return Verdicts.of(aborted(log, "Job aborted").end(4_000)).failure().orElseThrow();
    }

    @Test
    void anExceptionIsTheHeadlineAndFailsThePipeline() {
        LogBuilder log = shuffled();
        log.task(1, 3)
                .at(1_000)
                .ended(
                        exception(
                                "org.apache.spark.SparkException: wrapped\\n\\tat org.apache.spark.A.b(A.scala:1)\\nCaused by: java.lang.NumberFormatException: n/a\\n\\tat java.base/java.lang.Integer.parseInt(Integer.java:668)\\n\\tat shop.Prices.parse(Prices.java:25)"))
                .add();
        aborted(log, "Job aborted").end(4_000);

        assertThat(Verdicts.of(log).headline())
                .isEqualTo("Job 0 failed in stage 1: NumberFormatException: n/a at shop.Prices.parse(Prices.java:25).");
        for (String format : List.of("text", "json", "html")) {
            Run run = Run.of(log.bytes(), false, "--fail-on", "severe", "--format", format, "-");
            assertThat(run.exitCode()).isEqualTo(4);
            assertThat(run.out()).contains("task 3 of stage 1 failed");
        }
    }

    @Test
    void whatTheOtherTasksLeftShowsWhetherSkewExhaustedTheHeap() {
        assertThat(outOfMemory(20_000).headline()).contains("out of memory", "caused by data skew");
        assertThat(outOfMemory(100_000).causedBySkew()).contains(false);
    }

    @Test
    void aFetchFailureIsTracedToTheMemoryOfALostExecutor() {
        LogBuilder log = shuffled()
                .line(
                        "{\"Event\":\"SparkListenerExecutorRemoved\",\"Timestamp\":1700000001500,\"Executor ID\":\"2\",\"Removed Reason\":\"Container killed by YARN for exceeding memory limits\"}");
        log.task(1, 0)
                .at(1_000)
                .ended("{\"Reason\":\"FetchFailed\",\"Message\":\"connection refused\"}")
                .add();
        Failure failure =
                Verdicts.of(aborted(log, "Job aborted").end(4_000)).failure().orElseThrow();

        assertThat(failure.cause()).isEqualTo(Failure.Cause.OUT_OF_MEMORY);
        assertThat(String.join("|", failure.chain()))
                .containsSubsequence("executor 2 was lost", "FetchFailed", "Job 0 failed");
    }

    @Test
    void aPythonTracebackGivesItsLastLineAndTheFrameOfTheProgram() {
        ErrorText error = ErrorText.of("""
                org.apache.spark.api.python.PythonException: Traceback (most recent call last):
                  File "/jobs/etl.py", line 12, in parse
                    return json.loads(line)
                  File "/usr/lib/python3.11/json/decoder.py", line 355, in raw_decode
                    raise JSONDecodeError
                json.JSONDecodeError: Expecting value
                """);

        assertThat(error.rootCause()).isEqualTo("json.JSONDecodeError: Expecting value");
        assertThat(error.userFrame()).isEqualTo("/jobs/etl.py:12 in parse");
    }

    @Test
    void aCancellationCountsOnlyIfNothingSucceedsAfterIt() {
        String cancelled = "Job 0 cancelled part of cancelled job group";

        assertThat(Verdicts.of(aborted(shuffled(), cancelled).end(4_000)).outcome())
                .isEqualTo(Outcome.KILLED);
        assertThat(Verdicts.of(aborted(shuffled(), cancelled)
                                .job(1, 3_500)
                                .jobEnd(1, 3_600, "")
                                .end(4_000))
                        .outcome())
                .isEqualTo(Outcome.SUCCEEDED);
        assertThat(Verdicts.of(aborted(shuffled(), "boom")
                                .job(1, 3_500)
                                .jobEnd(1, 3_600, "")
                                .end(4_000))
                        .outcome())
                .isEqualTo(Outcome.CONTINUED_AFTER_FAILURE);
    }

    @Test
    void aLogThatEndsDuringAStageSaysSoFirst() {
        LogBuilder log = shuffled().started(1, 0, 1_000);
        log.task(1, 1).at(1_000).add();

        assertThat(Verdicts.of(log).headline())
                .startsWith("The application was killed or is still running: its log ends during stage 1.");
    }

    @Test
    void aLongErrorIsCutAfterASentence() {
        String error = "SparkArithmeticException: [DIVIDE_BY_ZERO] Division by zero. Use " + "more advice ".repeat(12)
                + "SQLSTATE: 22012";

        assertThat(Verdicts.of(aborted(shuffled(), error).end(4_000)).headline())
                .endsWith("Division by zero.");
    }

    @Test
    void tasksThatAnAbortKillsDidNoUsefulWork() {
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 8).job(0, 0, 1);
        for (int i = 0; i < 8; i++) {
            log.task(1, i)
                    .took(9_000)
                    .ended(i == 0 ? exception("boom") : "{\"Reason\":\"TaskKilled\"}")
                    .add();
        }
        Timeline timeline = Verdicts.of(aborted(log, "Job aborted").end(9_000)).timeline();

        assertThat(timeline.millis(TimePart.FAILED_ATTEMPTS)).isEqualTo(9_000);
    }

    @Test
    void theFailureAndItsNoteAgreeOnSkewAndAGpuNeedsNoHeap() {
        String gpu = exception("com.nvidia.GpuRetryOOM: GPU OutOfMemory");
        LogBuilder log = shuffled();
        log.task(1, 0).at(1_000).ended(gpu).add();
        log.task(1, 1).at(1_000).read(400_000, 1 << 20).ended(gpu).add();
        ApplicationVerdict verdict = Verdicts.of(aborted(log, "Job aborted").end(4_000));

        assertThat(verdict.observations())
                .filteredOn(note -> note.text().contains("ran out of memory"))
                .singleElement()
                .satisfies(note -> assertThat(note.text())
                        .endsWith(verdict.failure().orElseThrow().skewEvidence()));
        assertThat(verdict.findings().get(0).remedy().orElseThrow().title()).contains("GPU");
    }

    @Test
    void evenkeelIsAdvisedWithItsOwnOptions() {
        LogBuilder log = shuffled().line("{\"Event\":\"io.evenkeel.event.LogStart\",\"Evenkeel Version\":\"0.1.0\"}");
        log.task(1, 0).at(1_000).ended(HEAP).add();
        aborted(log, "Job aborted").end(4_000);

        assertThat(Run.of(log.bytes(), false, "-").out())
                .contains("--driver-memory")
                .doesNotContain("memoryOverhead");
    }
}
