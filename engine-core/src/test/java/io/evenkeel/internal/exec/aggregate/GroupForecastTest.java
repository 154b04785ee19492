package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.BitSet;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The prediction after a quarter of the rows, against the number of keys at their end. */
final class GroupForecastTest {
    private static final int ROWS = 1 << 20;

    private final BitSet seen = new BitSet();

    private int predict(IntUnaryOperator keyOfRow) {
        GroupForecast forecast = new GroupForecast(() -> ROWS);
        int expected = 0;
        for (int row = 0; row < ROWS; row++) {
            if (row % 4_096 == 0 && row <= ROWS / 4) {
                expected = forecast.next(seen.cardinality(), 4_096);
            }
            seen.set(keyOfRow.applyAsInt(row));
        }
        return expected;
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, 1_000_000, 20_000_000})
    void randomKeysArePredictedWithinATenth(int keys) {
        Random random = new Random(keys);
        assertThat(predict(row -> random.nextInt(keys))).isCloseTo(seen.cardinality(), withinPercentage(10));
    }

    @Test
    void theGroupsOfTheFirstMapTaskPredictNothing() {
        assertThat(predict(row -> row % (ROWS / 3))).isZero();
    }
}
