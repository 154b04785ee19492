package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.Observation;
import io.evenkeel.internal.skew.diagnosis.judge.StageClass;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.StragglerCause;
import org.junit.jupiter.api.Test;

/** Executors that come while a stage runs, tasks that wait for one, and tasks that never end. */
class ExecutorsOverTimeTest {

    @Test
    void executorsThatComeForTheLastSecondAreNoCoresOfTheStage() {
        LogBuilder log = new LogBuilder("late").executor("1", 8, 0);
        for (int i = 0; i < 48; i++) {
            log.task(0, i)
                    .at(i / 8 * 10_000L)
                    .took(10_000)
                    .read(12_000, 1 << 17)
                    .add();
        }
        log.executor("2", 80, 57_000);
        StageVerdict stage =
                Verdicts.stage(log.stage(0, "reduceByKey", 48, 60_000).end(61_000));

        assertThat(stage.cores()).isEqualTo(8);
        assertThat(stage.stageClass()).isEqualTo(StageClass.NONE);
    }

    @Test
    void theFirstTasksOfANewExecutorAreStartUp() {
        LogBuilder log = new LogBuilder("new").executor("1", 8, 0).executor("2", 4, 8_000);
        for (int i = 0; i < 64; i++) {
            boolean isNew = i >= 16 && i % 4 == 0;
            boolean first = isNew && i < 32;
            log.task(0, i)
                    .at(isNew ? first ? 8_000 : 18_000 + i * 10L : i / 8 * 3_000L)
                    .took(first ? 10_000 : 3_000)
                    .loaded(first ? 4_000 : 0)
                    .read(9_000, 1 << 19)
                    .on(isNew ? "2" : "1")
                    .add();
        }
        StageVerdict stage =
                Verdicts.stage(log.stage(0, "reduceByKey", 64, 28_000).end(29_000));

        assertThat(stage.stragglerCause()).contains(StragglerCause.FIRST_WAVE);
        assertThat(stage.isFinding()).isFalse();
    }

    /** With one core it takes several tasks until all is compiled; a slow machine stays slow. */
    @Test
    void anExecutorThatBecomesQuickerIsWarmingUp() {
        assertThat(onLateExecutor(4).stragglerCause()).contains(StragglerCause.FIRST_WAVE);
        assertThat(onLateExecutor(4).isFinding()).isFalse();
        assertThat(onLateExecutor(20).stragglerCause()).contains(StragglerCause.HOST);
    }

    /** A stage whose executor that came late takes 1.5 s for each of its tasks, the other one 0.2 s. */
    private static StageVerdict onLateExecutor(int slowTasks) {
        LogBuilder log = new LogBuilder("late").executor("1", 1, 0);
        for (int i = 0; i < 10; i++) {
            log.task(0, i).at(i * 500L).took(500).read(1_000, 1 << 16).add();
        }
        log.stage(0, "map", 10, 5_000).executor("2", 1, 6_000);
        int quick = slowTasks * 7;
        for (int i = 0; i < quick + slowTasks; i++) {
            boolean isLate = i >= quick;
            log.task(1, i)
                    .at(isLate ? 6_000 + (i - quick) * 1_500L : 6_000 + i * 200L)
                    .took(isLate ? 1_500 : 200)
                    .read(9_000, 1 << 19)
                    .on(isLate ? "2" : "1")
                    .add();
        }
        int end = 6_000 + slowTasks * 1_500;
        return Verdicts.of(log.stage(1, "reduceByKey", quick + slowTasks, end).end(end + 1_000))
                .stages()
                .get(1);
    }

    /** A core is given its next task a little before the end of the last one is written. */
    @Test
    void aFirstWaveHasOneTaskForEachCore() {
        LogBuilder log = new LogBuilder("first").executor("1", 4, 0).executor("2", 4, 0);
        for (int i = 0; i < 8; i++) {
            log.task(0, i).took(500).read(1_000, 1 << 16).on(i < 4 ? "1" : "2").add();
        }
        log.stage(0, "map", 8, 500);
        for (int i = 0; i < 64; i++) {
            log.task(1, i)
                    .at(i < 8 ? 1_000 : i == 8 ? 4_800 : 5_000 + i / 8 * 2_000L)
                    .took(i < 4 ? 3_900 : i < 8 ? 10_000 : 2_000)
                    .read(9_000, 1 << 19)
                    .on(i % 8 < 4 ? "1" : "2")
                    .add();
        }
        StageVerdict stage = Verdicts.of(log.stage(1, "reduceByKey", 64, 24_000).end(25_000))
                .stages()
                .get(1);

        assertThat(stage.stragglerCause()).contains(StragglerCause.FIRST_WAVE);
        assertThat(stage.isFinding()).isFalse();
    }

    /** All first tasks take a little longer, but those of one machine far longer than the others. */
    @Test
    void aSlowMachineIsNoStartUp() {
        LogBuilder log =
                new LogBuilder("slow").executor("1", 4, 0).executor("2", 4, 0).executor("3", 4, 0);
        for (int i = 0; i < 12; i++) {
            log.task(0, i)
                    .took(500)
                    .read(1_000, 1 << 16)
                    .on(Integer.toString(1 + i / 4))
                    .add();
        }
        log.stage(0, "map", 12, 500);
        for (int i = 0; i < 60; i++) {
            log.task(1, i)
                    .at(i < 12 ? 1_000 : 3_500 + (i - 12) / 8 * 1_000L)
                    .took(i < 4 ? 14_000 : i < 12 ? 2_500 : 1_000)
                    .read(9_000, 1 << 19)
                    .on(i < 4 ? "3" : Integer.toString(1 + i / 4 % 2))
                    .add();
        }
        StageVerdict stage = Verdicts.of(log.stage(1, "reduceByKey", 60, 20_000).end(21_000))
                .stages()
                .get(1);

        assertThat(stage.stragglerCause()).contains(StragglerCause.HOST);
    }

    @Test
    void tasksThatWaitForTheExecutorWithTheirDataAreFound() {
        StageVerdict stage = stageOnOneExecutor(waiting("60s").persisted());

        assertThat(stage.stageClass()).isEqualTo(StageClass.LOCALITY_WAIT);
        assertThat(stage.explanation()).contains("16 of 20 cores were idle");
        assertThat(stage.remedy().orElseThrow().title()).contains("spark.locality.wait from 60s");
        assertThat(stage.remedy().orElseThrow().rddCode()).isEqualTo("--conf spark.locality.wait=0s");
    }

    @Test
    void aWaitForOneStepAwayIsTakenBackToo() {
        LogBuilder log =
                waiting("0s").setting("spark.locality.wait.node", "30s").persisted();

        assertThat(stageOnOneExecutor(log).remedy().orElseThrow().rddCode())
                .isEqualTo("--conf spark.locality.wait=0s\n--conf spark.locality.wait.node=0s");
    }

    /** Spark calls tasks PROCESS_LOCAL also where no data lies on an executor. */
    @Test
    void tasksWithoutAPlaceForTheirDataWaitForSomethingElse() {
        assertThat(stageOnOneExecutor(waiting("60s")).stageClass()).isNotEqualTo(StageClass.LOCALITY_WAIT);
        assertThat(stageOnOneExecutor(waiting("0s").persisted()).stageClass()).isNotEqualTo(StageClass.LOCALITY_WAIT);
    }

    private static LogBuilder waiting(String wait) {
        return new LogBuilder("near")
                .setting("spark.locality.wait", wait)
                .executor("1", 4, 0)
                .executor("2", 16, 0);
    }

    private static StageVerdict stageOnOneExecutor(LogBuilder log) {
        for (int i = 0; i < 40; i++) {
            log.task(0, i)
                    .at(i / 4 * 2_500L)
                    .took(2_500)
                    .read(6_000, 1 << 18)
                    .near()
                    .add();
        }
        return Verdicts.stage(log.stage(0, "map", 40, 25_000).end(26_000));
    }

    /** A slow machine that works until copies elsewhere have ended is not idle, though nobody wrote down what became of it. */
    @Test
    void anAttemptWhoseCopyEndedFirstKeptItsCoreBusy() {
        LogBuilder log =
                new LogBuilder("copied").persisted().executor("1", 8, 0).executor("2", 4, 0);
        for (int i = 0; i < 4; i++) {
            log.started(0, i, "2", 0);
        }
        for (int i = 4; i < 90; i++) {
            log.task(0, i).at((i - 4) / 8 * 500L).took(500).near().add();
        }
        for (int i = 0; i < 4; i++) {
            log.task(0, i).at(5_500).took(500).attempt(1).copy().near().add();
        }
        StageVerdict stage = Verdicts.stage(log.stage(0, "map", 90, 6_000).end(6_100));

        assertThat(stage.stageClass()).isEqualTo(StageClass.NONE);
        assertThat(stage.tasks().measured()).isEqualTo(90);
    }

    @Test
    void aTaskThatStillRunsCountsWithItsTimeAndWhatTheOthersLeft() {
        LogBuilder log = new LogBuilder("running").executor("1", "host1", 12);
        for (int i = 0; i < 6; i++) {
            log.task(0, i).wrote(40_000).add();
        }
        log.stage(0, "map", 6, 1_000);
        log.started(1, 0, 1_000);
        for (int i = 1; i < 12; i++) {
            log.task(1, i).at(1_000).took(12_000).read(13_000, 1 << 17).add();
        }
        log.line("{\"Event\":\"SparkListenerStageSubmitted\",\"Stage Info\":{\"Stage ID\":1,\"Stage Name\":\"count at"
                + " Job.scala:3\",\"Number of Tasks\":12,\"Parent IDs\":[0],\"RDD Info\":[{\"RDD ID\":2,\"Name\":"
                + "\"ShuffledRDD\",\"Scope\":\"{\\\"name\\\":\\\"groupByKey\\\"}\",\"Parent IDs\":[1]}]}}");
        StageVerdict stage = Verdicts.of(log.end(3_600_000)).stages().get(1);

        assertThat(stage.stageClass()).isEqualTo(StageClass.DATA_SKEW);
        assertThat(stage.explanation())
                .contains("task 0 had not finished after 59 min 59 s; the other tasks left 97.0 k records for it");
        assertThat(stage.durations().max()).isEqualTo(3_599_000);
    }

    @Test
    void executorsThatNeverGotATaskAreNamed() {
        LogBuilder log = StageLogs.level("idle").executor("2", 8, 1_000).end(70_000);

        assertThat(Verdicts.of(log).observations())
                .extracting(Observation::text)
                .anyMatch(text -> text.startsWith("1 executor with 8 cores ran for a minute or more"));
    }

    @Test
    void aStageWhoseOnlyTaskNeverEndedIsJudged() {
        LogBuilder log = new LogBuilder("alone").executor("1", "host1", 16).started(0, 0, 1_000);
        StageVerdict stage = Verdicts.stage(log.end(600_000));

        assertThat(stage.stageClass()).isEqualTo(StageClass.TOO_FEW_TASKS);
    }
}
