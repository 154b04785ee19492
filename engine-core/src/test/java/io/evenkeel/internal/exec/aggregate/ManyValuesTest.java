package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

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

    @Test
    void fewStringsAreListedAndKeepTheirOrderInASet() {
        for (int count = 1; count < 30; count++) {
            Object[] first = DistinctSet.empty();
            Object[] second = DistinctSet.empty();
            for (int i = 0; i < 2 * count; i++) {
                DistinctSet.add(first, "s" + i / 4);
                DistinctSet.add(second, "s" + i % count);
            }
            Object[] all = DistinctSet.merge(first, second);
            assertThat(all[2] instanceof String[]).isEqualTo(count <= 8);
            assertThat(DistinctSet.values(all))
                    .isEqualTo(IntStream.range(0, count).mapToObj(i -> "s" + i).toList());
            assertThat(DistinctSet.size(all)).isEqualTo(count);
            assertThat(DistinctSet.size(DistinctSet.add(all, null))).isEqualTo(count + 1L);
        }
    }

    @Test
    void aSparseSketchHasTheRegistersAndTheEstimateOfADenseOne() {
        Seeds.each("ManyValuesTest#aSparseSketchHasTheRegistersAndTheEstimateOfADenseOne", 100, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] dense = new byte[4096];
            byte[] merged = HyperLogLog.empty();
            for (int part = 0; part < 3; part++) {
                int count = random.nextInt(1 << random.nextInt(11));
                byte[] sketch = HyperLogLog.empty();
                for (int value : random.ints(count, 0, 2_000).toArray()) {
                    sketch = HyperLogLog.add(sketch, value);
                    dense = HyperLogLog.add(dense, value);
                }
                assertThat(sketch.length).isLessThanOrEqualTo(16 * (count + 1));
                merged = HyperLogLog.merge(merged, sketch);
            }
            assertThat(HyperLogLog.estimate(merged)).isEqualTo(HyperLogLog.estimate(dense));
            assertThat(HyperLogLog.merge(new byte[4096], merged)).isEqualTo(dense);
        });
    }

    @Test
    void quantileSummariesOfDifferentHeightsMerge() {
        for (int split : new int[] {1, 1_023, 1_024, 4_096, 9_000, 19_999}) {
            double[][][] parts = {QuantileSummary.empty(), QuantileSummary.empty()};
            for (int i = 0; i < 20_000; i++) {
                int part = i < split ? 0 : 1;
                parts[part] = QuantileSummary.add(parts[part], i * 7_919 % 20_000);
            }
            assertThat(parts[0].length == 1).isEqualTo(split < 1_024);
            assertThat(QuantileSummary.quantiles(
                            QuantileSummary.merge(parts[0], parts[1]), new double[] {0, 0.1, 0.5, 0.9999, 1}))
                    .containsExactly(new double[] {0, 2_000, 10_000, 19_998, 19_999}, within(100.0));
        }
    }
}
