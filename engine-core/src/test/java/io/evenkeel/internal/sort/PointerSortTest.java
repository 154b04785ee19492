package io.evenkeel.internal.sort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PointerSortTest {

    private record Row(long prefix, int body, int reference) {}

    @Test
    void sortsStablyAsANaiveSortDoes() {
        Seeds.each("PointerSortTest", 60, seed -> {
            Random random = new Random(seed);
            int count = random.nextInt(5) == 0 ? random.nextInt(9) : random.nextInt(3000);
            int variant = random.nextInt(3);
            int from = variant == 2 ? random.nextInt(count + 1) : 0;
            int prefixes = random.nextInt(7);
            List<Row> rows = new ArrayList<>();
            long[] pairs = new long[4 * count + random.nextInt(3)];
            for (int i = 0; i < count; i++) {
                rows.add(new Row(prefix(random, prefixes), random.nextInt(5), i));
                pairs[2 * i] = rows.get(i).prefix;
                pairs[2 * i + 1] = i;
            }
            Comparator<Row> order = (a, b) -> Long.compareUnsigned(a.prefix, b.prefix);
            if (variant == 0) {
                PointerSort.sort(pairs, count);
            } else if (variant == 1) {
                PointerSort.sort(pairs, count, new long[2 * count]);
            } else {
                PointerSort.Ties ties = (a, b) -> rows.get((int) a).body - rows.get((int) b).body;
                PointerSort.sort(pairs, from, count, new long[2 * (count - from)], ties);
                order = order.thenComparingInt(Row::body);
            }
            rows.subList(from, count).sort(order);
            for (int i = 0; i < count; i++) {
                assertThat(pairs[2 * i]).isEqualTo(rows.get(i).prefix);
                assertThat(pairs[2 * i + 1]).isEqualTo(rows.get(i).reference);
            }
        });
    }

    private static long prefix(Random random, int kind) {
        return switch (kind) {
            case 0 -> random.nextLong();
            case 1 -> random.nextInt(3);
            case 2 -> (long) random.nextInt(300) << 56;
            case 3 -> 7;
            case 4 -> random.nextBoolean() ? -1 : random.nextInt(1000) - 500;
            // Three values that differ in all bits of the upper half, so that each range is sorted again by the lower
            // half.
            case 5 -> 0x5A96_C3E1_0000_0000L * random.nextInt(3) + random.nextInt();
            default -> (long) random.nextInt(1000) << 20;
        };
    }

    @Test
    void rejectsArraysWithoutRoomToSortIn() {
        assertThatThrownBy(() -> PointerSort.sort(new long[7], 2)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> PointerSort.sort(new long[8], 2, new long[3]))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void comparesEqualKeysLessThanOncePerRow() {
        int count = 100_000;
        int[] comparisons = new int[1];
        PointerSort.sort(new long[2 * count], 0, count, new long[2 * count], (left, right) -> {
            comparisons[0]++;
            return 0;
        });
        assertThat(comparisons[0]).isLessThan(count);
    }
}
