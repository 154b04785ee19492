package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** What the partial step decides for common key distributions. */
final class PartialAggregationControllerTest {

    private static final int ROWS = 5_000_000;

    /** @param passedAt the row from which rows pass through; 0 if they never do */
    private record Outcome(int passedAt, int largestTable) {}

    private static Outcome run(IntUnaryOperator keyOfRow, int maxGroups) {
        return run(new PartialAggregationController(), keyOfRow, maxGroups);
    }

    private static Outcome run(PartialAggregationController controller, IntUnaryOperator keyOfRow, int maxGroups) {
        BitSet table = new BitSet();
        int groups = 0;
        int largest = 0;
        for (int row = 0; row < ROWS; row++) {
            if (groups == maxGroups || controller.wantsFlush(groups)) {
                controller.flushed(groups);
                table.clear();
                groups = 0;
            }
            if (controller.passesThrough()) {
                return new Outcome(row, largest);
            }
            int key = keyOfRow.applyAsInt(row);
            groups += table.get(key) ? 0 : 1;
            table.set(key);
            largest = Math.max(largest, groups);
            controller.addRows(1, groups);
        }
        return new Outcome(0, largest);
    }

    @Test
    void keysThatWillReturnAreAggregatedAsLongAsThereIsRoom() {
        SplittableRandom random = new SplittableRandom(1);
        assertThat(run(row -> random.nextInt(100_000), 70_000).passedAt()).isZero();
        assertThat(run(row -> random.nextInt(1_000_000), ROWS).largestTable()).isGreaterThan(990_000);
        assertThat(run(row -> random.nextInt(1_000_000), 130_000).passedAt()).isBetween(1 << 17, 150_000);
        assertThat(run(row -> random.nextInt(1_000_000), 1000).passedAt()).isBetween(1 << 17, 150_000);
        assertThat(run(row -> random.nextInt(10_000_000), ROWS).passedAt()).isEqualTo(1 << 17);
    }

    @Test
    void fewerStringsThanNumbersAreAggregated() {
        SplittableRandom random = new SplittableRandom(1);
        for (int keys : new int[] {300_000, 1_000_000}) {
            PartialAggregationController controller = new PartialAggregationController();
            controller.expectDistinctStrings();

            assertThat(run(controller, row -> random.nextInt(keys), ROWS).passedAt() > 0)
                    .isEqualTo(keys > 500_000);
        }
    }

    @Test
    void runsOfEqualKeysNeedOnlyASmallTable() {
        assertThat(run(row -> row / 4, ROWS)).isEqualTo(new Outcome(0, 1 << 15));
    }

    @Test
    void aSmallTableGivesUpWhenTheRunsEnd() {
        assertThat(run(row -> row < 1_000_000 ? row / 4 : row, ROWS).passedAt()).isBetween(1_000_000, 1_300_000);
    }

    @Test
    void aLongTailBehindHotKeysNeedsOnlyASmallTable() {
        SplittableRandom random = new SplittableRandom(1);

        Outcome outcome = run(row -> random.nextInt(3) == 0 ? random.nextInt(20_000) : row, ROWS);

        assertThat(outcome.largestTable()).isLessThan(500_000);
    }
}
