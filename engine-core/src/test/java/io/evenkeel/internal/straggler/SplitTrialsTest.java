package io.evenkeel.internal.straggler;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a split that returns rows ends, and when the next may start. */
class SplitTrialsTest {

    private static final long MILLIS = 1_000_000;
    private static final int SLOTS = 8;

    private final SplitTrials splits = new SplitTrials();

    private boolean ends(long taskMillis, long subtaskMillis, long rows) {
        splits.start();
        splits.addSlice(subtaskMillis * MILLIS, rows);
        return splits.endsSplit(taskMillis * MILLIS, SLOTS);
    }

    @Test
    void costlyRowsStayWithTheSubtasks() {
        assertThat(splits.allowsSplit(0, 0)).isTrue();
        assertThat(ends(1_000, 60_000, 1_000_000)).isFalse();
    }

    @Test
    void aSplitEndsIfTheTaskDoesMostOfTheWork() {
        assertThat(ends(40, 1, 1_000)).isFalse();
        assertThat(ends(60, 1, 0)).isFalse();
        assertThat(ends(60, 1, 1_000)).isTrue();
    }

    @Test
    void theNextSplitNeedsATaskThatIsSlowerAloneOnceItIsWarm() {
        assertThat(ends(100, 200, 100_000)).isTrue(); // the task needs 1,000 ns for each row

        assertThat(splits.allowsSplit(10 * MILLIS, 50_000)).isFalse();
        assertThat(splits.allowsSplit(300 * MILLIS, 900)).isFalse();
        assertThat(splits.allowsSplit(300 * MILLIS, 2_500)).isTrue();
        assertThat(splits.allowsSplit(10_000 * MILLIS, 900)).isTrue();
    }

    @Test
    void aSplitThatPaysIsSeldomInterrupted() {
        int ended = 0;
        long millis = 0;
        for (int step = 0; step < 36_000; step++) { // an hour
            millis += 100;
            if (ends(millis, 2 * millis, 1_000 * millis)) {
                ended++;
                millis = 0;
            }
        }
        assertThat(ended).isBetween(1, 10);
    }
}
