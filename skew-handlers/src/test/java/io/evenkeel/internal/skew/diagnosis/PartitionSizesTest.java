package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.StageClass;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import org.junit.jupiter.api.Test;

/** Stages with very few tasks, and with very little in each. */
class PartitionSizesTest {

    @Test
    void aHotKeyShowsInThreeTasks() {
        LogBuilder log = new LogBuilder("three").executor("1", "host1", 4);
        log.task(0, 0).took(6_000).read(10_500, 1 << 20).add();
        log.task(0, 1).took(203_000).read(134, 17 << 20).add();
        log.task(0, 2).took(14_500).read(14_000, 1_400_000).add();
        StageVerdict stage =
                Verdicts.stage(log.stage(0, "groupByKey", 3, 203_000).end(204_000));

        assertThat(stage.stageClass()).isEqualTo(StageClass.DATA_SKEW);
        assertThat(stage.explanation()).contains("task 1 reads 17.0 MB in 3 min 23 s");
    }

    /** The rows of a hot key are few long lists by now, beside many short ones of other keys. */
    @Test
    void aHotKeyShowsInTwoMergedTasks() {
        assertThat(twoTasks(2_800).stageClass()).isEqualTo(StageClass.DATA_SKEW);
    }

    /** What adaptive execution merges last is smaller, in all that it has. */
    @Test
    void theRestOfMergedPartitionsIsNoSkew() {
        assertThat(twoTasks(60_000).stageClass()).isEqualTo(StageClass.TOO_FEW_TASKS);
    }

    private static StageVerdict twoTasks(long records) {
        LogBuilder log = new LogBuilder("two").executor("1", "host1", 16);
        log.task(0, 0).took(8_500).read(25_800, 2_000_000).add();
        log.task(0, 1).took(21_500).read(records, 4_750_000).add();
        return Verdicts.stage(log.stage(0, "groupByKey", 2, 21_500).end(22_000));
    }

    @Test
    void aFewPartialResultsAreNoReasonForMorePartitions() {
        LogBuilder log = new LogBuilder("merge").executor("1", "host1", 4);
        log.task(0, 0).took(12_200).read(32, 4_000).add();
        StageVerdict stage =
                Verdicts.stage(log.stage(0, "groupByKey", 1, 12_300).end(12_400));

        assertThat(stage.stageClass()).isEqualTo(StageClass.SINGLE_MERGE);
        assertThat(stage.remedy().orElseThrow().rddCode())
                .contains("treeReduce")
                .doesNotContain("partitions");
    }

    @Test
    void partitionsWithNextToNothingAreTooMany() {
        LogBuilder log = new LogBuilder("near-empty").executor("1", "host1", 8);
        for (int i = 0; i < 400; i++) {
            log.task(0, i)
                    .at(i / 8 * 180L)
                    .took(160 + i % 5 * 10)
                    .read(i % 9, i % 9 * 120L)
                    .saved(i % 9)
                    .add();
        }
        StageVerdict stage =
                Verdicts.stage(log.stage(0, "reduceByKey", 400, 9_000).end(10_000));

        assertThat(stage.stageClass()).isEqualTo(StageClass.TOO_MANY_TASKS);
        assertThat(stage.explanation()).contains("read 4 records each and write a file each");
        assertThat(stage.remedy().orElseThrow().title()).contains("1 partition");
    }

    @Test
    void theHeadlineNamesTheStageThatCostsMost() {
        LogBuilder log = new LogBuilder("two").executor("1", "host1", 16);
        for (int i = 0; i < 16; i++) {
            log.task(0, i)
                    .took(i == 3 ? 2_600 : 800)
                    .read(i == 3 ? 86_000 : 7_000, 1 << 17)
                    .add();
        }
        log.stage(0, "join", 16, 2_600);
        log.task(1, 0).at(3_000).took(720_000).read(600_000, 1 << 24).add();
        ApplicationVerdict application =
                Verdicts.of(log.sqlStage(1, 1, 3_000, 723_000, "[]").end(730_000));

        assertThat(application.headline())
                .isEqualTo(
                        "Too few tasks in stage 1 (collect at Job.scala:12): 11 min 15 s of 12 min 10 s could be saved.");
        assertThat(application.stages().get(0).stageClass()).isEqualTo(StageClass.DATA_SKEW);
    }
}
