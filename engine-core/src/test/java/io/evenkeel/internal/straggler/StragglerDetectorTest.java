package io.evenkeel.internal.straggler;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.StageId;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** The rules that find stragglers, on simulated clocks. The typical task takes 20 ms for 10,000 rows. */
class StragglerDetectorTest {

    private static final long ROWS = 10_000;
    private static final long USUAL_NANOS = 2_000;

    private final ExecutorLoad load = new ExecutorLoad(StragglerSettings.from(Configuration.empty()), 8);
    private final StageHistory history = load.start(new StageId(0));
    private long wallNanos;
    private long cpuNanos;

    private void finishOthers() {
        for (int task = 0; task < 15; task++) {
            load.start(new StageId(0))
                    .finished(new StageHistory.Sample(ROWS * USUAL_NANOS, ROWS * USUAL_NANOS, List.of(ROWS)));
            load.release();
        }
    }

    /** Returns the row at which a task is found to be a straggler, or -1. */
    private long foundAt(long rows, double share, boolean waits, LongFunction<Long> cpuOfRow, long waitOfRow) {
        StragglerDetector detector = new StragglerDetector(load, history, 0, share, () -> wallNanos, () -> cpuNanos);
        for (long row = 1, next = 1; row <= rows; row++) {
            cpuNanos += cpuOfRow.apply(row);
            wallNanos += cpuOfRow.apply(row) + waitOfRow;
            if (row == next) {
                if (detector.observe(row, rows - row)
                        && detector.diagnose(waits).isPresent()) {
                    return row;
                }
                next += detector.interval();
            }
        }
        return -1;
    }

    @Test
    void pausesAndABusyMachineMakeNoStraggler() {
        finishOthers();
        assertThat(foundAt(ROWS, 0, false, row -> 2 * USUAL_NANOS, 0)).isEqualTo(-1);
        assertThat(foundAt(ROWS, 0, false, row -> row == 2 || row == 5_000 ? 300_000_000 : USUAL_NANOS, 0))
                .isEqualTo(-1);
        assertThat(foundAt(ROWS, 0, false, row -> USUAL_NANOS, 1_000_000)).isEqualTo(-1);
    }

    @Test
    void expensiveRowsAreFoundEarly() {
        finishOthers();
        assertThat(foundAt(ROWS, 0, false, row -> 100 * USUAL_NANOS, 0)).isBetween(1L, 200L);
        assertThat(foundAt(ROWS, 0, false, row -> row < 5_000 ? USUAL_NANOS : 100 * USUAL_NANOS, 0))
                .isBetween(5_000L, 5_500L);
        assertThat(foundAt(ROWS, 0, true, row -> USUAL_NANOS, 1_000_000)).isBetween(1L, 50L);
    }

    @Test
    void cheapRowsRarelyReadTheCpuClock() {
        int[] reads = {0};
        StragglerDetector detector = new StragglerDetector(load, history, 0, 0, () -> wallNanos, () -> {
            reads[0]++;
            return wallNanos;
        });
        int news = 0;
        for (long row = 1; row <= 300_000; row += detector.interval()) {
            wallNanos = 50 * row;
            news += detector.observe(row, -1) ? 1 : 0;
        }
        assertThat(reads[0]).isEqualTo(1);
        assertThat(news).isGreaterThan(10);
    }

    @Test
    void expensiveRowsAfterCheapOnesAreFoundEarly() {
        finishOthers();
        assertThat(foundAt(3 * ROWS, 0, false, row -> row < 25_000 ? 50 : 100 * USUAL_NANOS, 0))
                .isBetween(25_000L, 26_500L);
    }

    @Test
    void aLargeInputIsFoundAtItsFirstRow() {
        assertThat(foundAt(ROWS, 0.25, false, row -> USUAL_NANOS, 0)).isEqualTo(1);
        assertThat(foundAt(ROWS, 0.125, false, row -> USUAL_NANOS, 0)).isEqualTo(-1);
        finishOthers();
        assertThat(foundAt(100 * ROWS, 0, false, row -> USUAL_NANOS, 0)).isEqualTo(1);
    }

    @Test
    void mostOfTheInputIsLargeOnTwoSlots() {
        ExecutorLoad two = new ExecutorLoad(load.settings(), 2);
        assertThat(new StragglerDetector(two, history, 0, 0.8, () -> 0, () -> 0).diagnose(false))
                .contains("it has 80 % of the input of its stage");
        assertThat(new StragglerDetector(two, history, 0, 0.6, () -> 0, () -> 0).diagnose(false))
                .isEmpty();
    }

    @Test
    void aLongTaskThatRunsAloneIsFoundAfterAWhile() {
        assertThat(foundAt(ROWS, 0, false, row -> 100_000L, 0)).isBetween(2_500L, 3_000L);
    }
}
