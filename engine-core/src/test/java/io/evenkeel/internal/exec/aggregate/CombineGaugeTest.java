package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** When combining before the shuffle is given up, for keys that are drawn at random. */
class CombineGaugeTest {

    /** After how many of ten million rows it is given up; 0 if never. */
    private static int givenUpAt(long seed, int keys, boolean isFull) {
        SplittableRandom random = new SplittableRandom(seed);
        CombineGauge gauge = new CombineGauge();
        BitSet seen = new BitSet();
        for (int row = 1; row <= 10_000_000; row++) {
            seen.set(random.nextInt(keys));
            if (gauge.countRow() && gauge.isInVain(seen.cardinality(), isFull)) {
                return row;
            }
        }
        return 0;
    }

    @Test
    void keysThatWillComeAgainAreCombinedAsLongAsThereIsRoom() {
        Seeds.each("CombineGaugeTest", 2, seed -> {
            assertThat(givenUpAt(seed, 100_000, true)).isZero();
            assertThat(givenUpAt(seed, 1_000_000, false)).isZero();
            assertThat(givenUpAt(seed, 1_000_000, true)).isEqualTo(1 << 17);
            assertThat(givenUpAt(seed, 10_000_000, false)).isEqualTo(1 << 17);
        });
    }
}
