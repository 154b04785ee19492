package io.evenkeel.internal.sort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ObjectSortTest {

    private static final List<List<Object>> VALUES = List.of(
            List.of(Long.MIN_VALUE, -1L, 0L, 1L, 256L, Long.MAX_VALUE),
            List.of(Integer.MIN_VALUE, -1, 0, 7, Integer.MAX_VALUE),
            List.of(Double.NEGATIVE_INFINITY, -2.5, -1.0, -0.0, 0.0, Double.MIN_VALUE, Double.MAX_VALUE, Double.NaN),
            List.of(
                    LocalDate.MIN,
                    LocalDate.of(-1, 12, 31),
                    LocalDate.of(0, 1, 1),
                    LocalDate.of(2024, 1, 31),
                    LocalDate.of(2024, 2, 1),
                    LocalDate.MAX),
            List.of(
                    Instant.MIN,
                    Instant.ofEpochSecond(-1, 999_999_999),
                    Instant.EPOCH,
                    Instant.ofEpochSecond(0, 1),
                    Instant.ofEpochSecond(0, 999_999_999),
                    Instant.ofEpochSecond(1),
                    Instant.MAX),
            List.of(
                    LocalDateTime.MIN,
                    LocalDateTime.of(1969, 12, 31, 23, 59, 59, 1),
                    LocalDateTime.of(1970, 1, 1, 0, 0),
                    LocalDateTime.MAX),
            decimals(
                    "-999999999999999",
                    "-1.5",
                    "-1.50",
                    "0",
                    "0.00",
                    "1E-15",
                    "0.1",
                    "0.100000000000001",
                    "0.3",
                    "0.30",
                    "7"),
            decimals("-1E+400", "-1", "0", "1E-400", "1", "1.00000000000000000001", "1E+3", "1000"),
            List.of("", "\0", "a", "a\0", "ab", "abcdefgh", "abcdefghi", "b", "éz", "ÿz", "Āa", "āA", "😀", "\uFFFD"));

    private static List<Object> decimals(String... values) {
        return Stream.of(values).<Object>map(BigDecimal::new).toList();
    }

    @Test
    @SuppressWarnings("NullAway") // fields may be null
    void sortsAsAStableSortWithTheComparatorDoes() {
        Seeds.each("ObjectSortTest", 300, seed -> {
            Random random = new Random(seed);
            List<Object> values = VALUES.get(random.nextInt(VALUES.size()));
            KeyOrder order = new KeyOrder(
                    Stream.generate(() -> new KeyOrder.Direction(random.nextBoolean(), random.nextBoolean()))
                            .limit(1 + random.nextInt(2))
                            .toList());
            ObjectSort sort = new ObjectSort(order);
            for (int count : new int[] {random.nextInt(40), random.nextInt(600), random.nextInt(3)}) {
                Object[] keys = new Object[count];
                Arrays.setAll(keys, i -> {
                    Object field = random.nextInt(8) == 0 ? null : values.get(random.nextInt(values.size()));
                    return order.fields().size() == 1 ? field : new Pair<>(field, random.nextInt(3));
                });

                assertThat(sort.order(keys))
                        .isEqualTo(IntStream.range(0, count)
                                .boxed()
                                .sorted(Comparator.comparing(i -> keys[i], order))
                                .mapToInt(i -> i)
                                .toArray());
            }
        });
    }

    @Test
    void keysOfDifferentClassesFailAsInTheComparator() {
        assertThatThrownBy(() -> new ObjectSort(KeyOrder.ASCENDING).order(new Object[] {1L, 2.0}))
                .isInstanceOf(ClassCastException.class);
    }
}
