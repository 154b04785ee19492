package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.Seeds;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What keeps many values of a group, against sorted lists and hash sets. */
@SuppressWarnings("NullAway") // values may be null
final class ManyValuesTest {
    record Sums(int few, long many, double share, boolean isOdd, char letter) {}

    @Test
    void theMedianIsThatOfSortedNumbers() {
        Seeds.each("ManyValuesTest#theMedianIsThatOfSortedNumbers", 500, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int different = 1 << random.nextInt(12);
            double[] numbers = random.ints(1 + random.nextInt(300), -different, different)
                    .mapToDouble(n -> n % 17 == 3 ? Double.NaN : n == -1 ? -0.0 : n)
                    .toArray();
            double[] all = {0};
            for (double number : numbers) {
                all = AllNumbers.with(all, number);
            }
            Arrays.sort(numbers);
            double lower = numbers[(numbers.length - 1) / 2];
            Double expected = numbers.length % 2 == 1 ? lower : lower + (numbers[numbers.length / 2] - lower) / 2;
            assertThat((Object) AllNumbers.median(all)).isEqualTo(expected);
        });
    }

    @Test
    void differentValuesAreThoseOfAHashSet() {
        Seeds.each("ManyValuesTest#differentValuesAreThoseOfAHashSet", 100, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            Set<Object> expected = new HashSet<>(Arrays.asList(null, 5));
            Object[][] sets = {DistinctSet.of(null), DistinctSet.of(5)};
            random.ints(random.nextInt(2_000), -200, 200).forEach(number -> {
                Object value =
                        List.<Object>of(number, (long) number, "" + number).get(random.nextInt(3));
                expected.add(value);
                DistinctSet.add(sets[random.nextInt(2)], value);
            });
            Object[] all = DistinctSet.merge(sets[0], sets[1]);
            assertThat(DistinctSet.size(all)).isEqualTo(expected.size());
            assertThat(DistinctSet.values(all)).hasSameSizeAs(expected);
            assertThat(new HashSet<>(DistinctSet.values(all))).isEqualTo(expected);
        });
    }

    @Test
    void objectsThatLieAsWordsComeBackAlsoBehindOneThatDoesNot() {
        List<IntFunction<Object>> kinds = List.of(
                i -> -i,
                i -> (long) i << 40,
                i -> i / -3.0,
                i -> new Sums(-i, (long) i << 40, i / 3.0, i % 2 == 1, (char) -i));
        for (IntFunction<Object> kind : kinds) {
            for (Object stranger : Arrays.asList(null, "text")) {
                ObjectSlots slots = new ObjectSlots();
                int count = 20_000;
                for (int i = 0; i < count; i++) {
                    if (Integer.bitCount(i) <= 1) {
                        slots.resize(Math.max(1, 2 * i));
                    }
                    slots.set(i, kind.apply(i));
                }
                assertThat(slots.hasObjects()).isFalse();
                slots.set(count, stranger);
                assertThat(slots.get(count)).isEqualTo(stranger);
                assertThat(IntStream.range(0, count).mapToObj(slots::get).toList())
                        .isEqualTo(IntStream.range(0, count).mapToObj(kind).toList());
            }
        }
    }
}
