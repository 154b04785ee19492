package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import org.junit.jupiter.api.Test;

/** Where the wall time goes, and which part becomes the headline. */
class TimelineTest {

    private static LogBuilder wave(LogBuilder log, int stage, long start) {
        for (int i = 0; i < 4; i++) {
            log.task(stage, i).at(start).add();
        }
        return log.sqlStage(stage, 4, start, start + 1_000, "[]");
    }

    private static ApplicationVerdict judge(LogBuilder log) {
        ApplicationVerdict verdict = Verdicts.of(log);
        assertThat(verdict.timeline().millis()).isEqualTo(verdict.millis());
        return verdict;
    }

    @Test
    void gapsBetweenJobsAreDriverTimeUnlessAShellWaitsForItsUser() {
        ApplicationVerdict job = judge(wave(wave(new LogBuilder("job").executor("1", "host1", 4), 0, 2_000), 1, 19_000)
                .end(20_000));
        ApplicationVerdict shell =
                judge(wave(wave(new LogBuilder("Spark shell").executor("1", "host1", 4), 0, 2_000), 1, 19_000)
                        .end(20_000));

        assertThat(job.headline())
                .isEqualTo("Driver time: no stage ran for 18.0 s of 20.0 s, of which 16.0 s could be saved.");
        assertThat(job.findings().get(0).text()).contains("16.0 s between stage 0 (Job.scala:12) and stage 1");
        assertThat(shell.findings()).isEmpty();
        assertThat(shell.timeline().millis(TimePart.IDLE)).isEqualTo(16_000);
    }

    @Test
    void failedAttemptsCostTheTimeByWhichTheyDelayTheStage() {
        LogBuilder log = new LogBuilder("retries").executor("1", "host1", 4);
        for (int i = 0; i < 3; i++) {
            log.task(0, i).add();
        }
        log.task(0, 3)
                .took(10_000)
                .ended("{\"Reason\":\"ExceptionFailure\",\"Class Name\":\"Timeout\"}")
                .add();
        log.task(0, 3).attempt(1).at(10_000).add();
        ApplicationVerdict verdict = judge(log.stage(0, "map", 4, 11_000).end(11_000));

        assertThat(verdict.headlineKind()).isEqualTo("failed-attempts");
        assertThat(verdict.recoverableMillis()).isEqualTo(10_000);
        assertThat(verdict.timeline().millis(TimePart.FAILED_ATTEMPTS)).isEqualTo(10_000);
    }

    @Test
    void aStageWithoutExecutorsWaitsForThem() {
        LogBuilder log = new LogBuilder("queued").executor("1", 4, 30_000);
        for (int i = 0; i < 4; i++) {
            log.task(0, i).at(30_000).add();
        }
        ApplicationVerdict verdict = judge(log.stage(0, "map", 4, 31_000).end(31_000));

        assertThat(verdict.headline()).isEqualTo("Waiting for executors: 30.0 s of 31.0 s could be saved.");
    }

    @Test
    void similarStagesAreOneFinding() {
        LogBuilder log = new LogBuilder("loop").executor("1", "host1", 4);
        for (int stage = 0; stage < 3; stage++) {
            log.task(stage, 0).at(stage * 8_000L).took(8_000).add();
            log.sqlStage(stage, 1, stage * 8_000L, stage * 8_000L + 8_000, "[]");
        }

        assertThat(judge(log.end(24_000)).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.stages()).containsExactly(0, 1, 2);
            assertThat(finding.savingMillis()).hasValue(18_000);
        });
    }

    @Test
    void tinyGapsAreNotNamedBesideALongOne() {
        ApplicationVerdict job = judge(wave(wave(new LogBuilder("job").executor("1", "host1", 4), 0, 2_000), 1, 19_000)
                .end(20_020));

        assertThat(job.findings().get(0).text()).contains("16.0 s between").doesNotContain("20 ms");
    }

    @Test
    void idleTimeIsNotCalledStartUp() {
        LogBuilder log = new LogBuilder("Spark shell").executor("1", "host1", 4);

        assertThat(judge(wave(log, 0, 6_000).end(7_000)).headline()).contains("idle or starting for 6.0 s");
    }

    @Test
    void stagesOutsideTheTimeOfTheApplicationDoNotBlameTheDriver() {
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 4);

        assertThat(judge(wave(log, 0, -50_000).end(20_000)).findings()).isEmpty();
    }

    @Test
    void theBarShowsWhatAStragglerCostsEvenIfItCollectsGarbage() {
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 4);
        for (int i = 0; i < 4; i++) {
            log.task(0, i)
                    .took(i == 0 ? 60_000 : 2_000)
                    .collected(i == 0 ? 15_000 : 500)
                    .add();
        }
        ApplicationVerdict verdict = judge(log.stage(0, "map", 4, 60_000).end(60_000));

        assertThat(verdict.findings().get(0).savingMillis()).hasValue(58_000);
        assertThat(verdict.timeline().millis(TimePart.STRAGGLERS)).isEqualTo(58_000);
        assertThat(verdict.timeline().millis(TimePart.USEFUL_WORK)).isEqualTo(1_500);
        assertThat(Run.of(log.bytes(), false, "-").out()).contains("overlap: together they save at least 58.0 s");
    }

    @Test
    void aNestedLoopIsNotUsefulWork() {
        PlanText plan =
                PlanText.of("CartesianProduct", "CartesianProduct (a#1 < b#2)").with("number of output rows=3");
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 4).query(0, plan, 0);
        for (int i = 0; i < 4; i++) {
            log.task(0, i).took(20_000).add();
        }
        ApplicationVerdict verdict =
                judge(log.sqlStage(0, 4, 0, 20_000, "[]", 3).end(20_000));

        assertThat(verdict.timeline().millis(TimePart.NESTED_LOOPS))
                .isEqualTo(verdict.recoverableMillis())
                .isEqualTo(18_000);
    }

    @Test
    void tasksThatStartPythonWorkersAreNotCountedAsStragglers() {
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 4);
        for (int i = 0; i < 16; i++) {
            log.task(0, i)
                    .at(i < 4 ? 0 : 2_000 + i / 4 * 1_000L)
                    .took(i < 4 ? 3_000 : i == 15 ? 12_000 : 1_000)
                    .add();
        }
        log.rddStage(0, "count at job.py:3", 16, 17_000, "PythonRDD||count at job.py:3");

        assertThat(judge(log.end(17_000)).findings().get(0).text()).startsWith("task 15 took 12.0 s");
    }

    @Test
    void recomputationIsNotUsefulWorkAndIsPersistedWhereTheRddIsCreated() {
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 4);
        for (int stage = 0; stage < 2; stage++) {
            for (int i = 0; i < 4; i++) {
                log.task(stage, i).at(stage * 10_000L).took(10_000).add();
            }
            log.rddStage(
                    stage,
                    "count at Job.scala:3" + stage,
                    4,
                    (stage + 1) * 10_000L,
                    "ParallelCollectionRDD|parallelize|parallelize at Job.scala:10",
                    "MapPartitionsRDD|map|map at Job.scala:20");
        }
        ApplicationVerdict verdict = judge(log.end(20_000));

        assertThat(verdict.timeline().millis(TimePart.RECOMPUTED))
                .isEqualTo(verdict.recoverableMillis())
                .isEqualTo(10_000);
        assertThat(verdict.findings().get(0).remedy().orElseThrow().code())
                .startsWith("// at Job.scala:20\nrdd.persist(");
    }
}
