package io.evenkeel.internal.sort;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the sort of packed words with a stable sort of objects. */
@SuppressWarnings("NullAway") // fields may be null
final class SegmentSortTest {
    private static final List<Function<SplittableRandom, Object>> FIELDS = List.of(
            random -> random.nextInt(-3, 3),
            random -> random.nextLong() >> random.nextInt(64),
            random -> random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE,
            random -> List.of(Double.NaN, -0.0, 0.0, -1.5, Double.NEGATIVE_INFINITY)
                    .get(random.nextInt(5)),
            random -> (float) random.nextInt(-9, 9),
            SplittableRandom::nextBoolean,
            random -> Instant.ofEpochSecond(random.nextLong(-2, 2) << 40, random.nextInt(3) * 499_999_999L),
            random -> new UUID(random.nextInt(-1, 1), random.nextLong()),
            random -> DayOfWeek.of(1 + random.nextInt(7)),
            random -> BigDecimal.valueOf(random.nextInt(-20, 20), 2),
            random -> BigDecimal.valueOf(random.nextInt(-20, 20), random.nextInt(2)),
            random -> BigDecimal.TEN.pow(random.nextInt(25)),
            random -> List.of("", "a", "\uFFFF", "😀", "abcdefghi", "abcdefghj").get(random.nextInt(6)));

    @Test
    void eachSegmentHasTheOrderAndTiesOfTheComparator() {
        Seeds.each("SegmentSortTest", 200, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            Object[] keys = new Object[1 + random.nextInt(300)];
            List<KeyOrder.Direction> directions = new ArrayList<>();
            for (int field = 0, fields = 1 + random.nextInt(3); field < fields; field++) {
                Function<SplittableRandom, Object> values = FIELDS.get(random.nextInt(FIELDS.size()));
                int nulls = random.nextInt(3);
                for (int row = 0; row < keys.length; row++) {
                    Object value = row < keys.length - 1 && random.nextInt(5) < nulls ? null : values.apply(random);
                    keys[row] = field == 0 ? value : Pair.of(value, keys[row]);
                }
                directions.add(0, new KeyOrder.Direction(random.nextBoolean(), random.nextBoolean()));
            }
            int[] starts = IntStream.rangeClosed(0, keys.length)
                    .filter(row -> row % keys.length == 0 || random.nextInt(50) == 0)
                    .toArray();
            check(keys, new KeyOrder(directions), starts);
        });
    }

    private static void check(Object[] keys, KeyOrder order, int[] starts) {
        BatchBuilder batch = BatchBuilder.ofValues(new RecordedTask(0, 0).codecs());
        Arrays.stream(keys).forEach(batch::add);
        SegmentSort sort = new SegmentSort(order);
        int[] actual = new int[keys.length];
        assertThat(sort.sort(batch.build(), starts, actual)).isTrue();
        Integer[] expected = IntStream.range(0, keys.length).boxed().toArray(Integer[]::new);
        for (int segment = 1; segment < starts.length; segment++) {
            Arrays.sort(expected, starts[segment - 1], starts[segment], Comparator.comparing(row -> keys[row], order));
        }
        assertThat(Arrays.stream(actual).boxed().toArray()).isEqualTo(expected);
        assertThat(IntStream.range(1, keys.length).filter(i -> Arrays.binarySearch(starts, i) < 0))
                .allMatch(i -> sort.equalsPrevious(i) == (order.compare(keys[actual[i - 1]], keys[actual[i]]) == 0));
    }
}
