package io.evenkeel.internal.straggler;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How long busy JIT compilers delay a split. */
class CompilerLoadTest {

    /** Returns the delay in milliseconds if the compilers use half of a core for some time. */
    private static long delay(int slots, long busyMillis) {
        long[] millis = {0};
        CompilerLoad load =
                new CompilerLoad(() -> millis[0] * 1_000_000, () -> Math.min(millis[0], busyMillis) * 500_000);
        while (load.occupies(slots)) {
            millis[0] += 10;
        }
        return millis[0];
    }

    @Test
    void twoSlotsWaitForTheCompilersButNotForEver() {
        assertThat(delay(2, 0)).isEqualTo(100);
        assertThat(delay(2, 700)).isEqualTo(800);
        assertThat(delay(2, 60_000)).isEqualTo(2_000);
    }

    @Test
    void moreSlotsHaveRoomForThem() {
        assertThat(delay(4, 700)).isEqualTo(100);
        assertThat(delay(5, 700)).isZero();
    }
}
