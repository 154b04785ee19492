package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CountingSortTest {
    @ParameterizedTest
    @ValueSource(ints = {7, 5_000})
    void theOrderIsStableForFewNumbersAndMany(int bound) {
        Seeds.each("CountingSortTest", 2, seed -> {
            int[] numbers = new Random(seed).ints(10_001, -1, bound).toArray();
            int[] order = new int[numbers.length];
            int[] starts = CountingSort.order(numbers, numbers.length, bound, order);
            assertThat(order)
                    .isEqualTo(IntStream.range(0, numbers.length)
                            .boxed()
                            .sorted(Comparator.comparingInt(row -> numbers[row]))
                            .mapToInt(row -> row)
                            .toArray());
            assertThat(starts[3])
                    .isEqualTo(
                            IntStream.of(numbers).filter(number -> number < 3).count());
        });
    }
}
