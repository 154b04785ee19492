package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PositionsTest {

    @ParameterizedTest
    @ValueSource(ints = {-3, 0, 7, 16_374, 16_375, 16_384, Integer.MAX_VALUE - 10})
    void runsAscendWithinAndBeyondTheTable(int first) {
        int[] positions = new int[11];

        Positions.ascend(first, 10, positions);

        assertThat(positions)
                .startsWith(IntStream.range(first, first + 10).toArray())
                .endsWith(0);
    }

    @Test
    void theFirstAndLastPositionDoNotMakeARun() {
        assertThat(Positions.areConsecutive(new int[] {9, 4, 5, 6, 7, 0}, 1, 5)).isTrue();
        assertThat(Positions.areConsecutive(new int[] {4, 6, 5, 7}, 0, 4)).isFalse();
        assertThat(Positions.areConsecutive(new int[] {4, 4, 6, 7}, 0, 4)).isFalse();
        assertThat(Positions.areConsecutive(new int[] {-1, 0, 1}, 0, 3)).isFalse();
        assertThat(Positions.areConsecutive(new int[] {4}, 1, 1)).isFalse();
    }

    @Test
    void aVectorGathersRunsAndOtherPositionsAlike() {
        Vector vector = new Vector();
        Arrays.setAll(vector.open(8), row -> 10L * row);
        long[] gathered = new long[4];

        vector.gather(new int[] {7, 2, 3, 4, 5}, 1, 5, gathered);
        assertThat(gathered).containsExactly(20, 30, 40, 50);

        vector.gather(new int[] {7, 2, 4, 3, 5}, 1, 5, gathered);
        assertThat(gathered).containsExactly(20, 40, 30, 50);
    }
}
