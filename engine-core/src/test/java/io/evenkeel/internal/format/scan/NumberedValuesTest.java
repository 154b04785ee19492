package io.evenkeel.internal.format.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Decimals have several vectors, some of which are the same for all values until a null or another scale appears. */
final class NumberedValuesTest {

    private static final int ENTRIES = 200;

    record Price(@Nullable BigDecimal amount) {}

    private final int[] numbers = new int[Slices.MAX_ROWS];
    private final @Nullable BigDecimal[] entries = new BigDecimal[ENTRIES];
    private int conversions;
    private int lookedUp;

    private static @Nullable BigDecimal entry(SplittableRandom random) {
        return switch (random.nextInt(150)) {
            case 0 -> null;
            case 1 -> BigDecimal.valueOf(random.nextInt(), 5);
            case 2 -> BigDecimal.TEN.pow(30);
            default -> BigDecimal.valueOf(random.nextInt(), 2);
        };
    }

    private boolean convert(int row, ComponentWriter into, int position) {
        conversions++;
        into.set(position, entries[numbers[row]]);
        return true;
    }

    private int lookUp(long[] words, int bound, long[] into, int at, int count) {
        int row = 0;
        for (; row < count && numbers[row] < bound; row++) {
            into[at + row] = words[numbers[row]];
            lookedUp++;
        }
        return row;
    }

    @Test
    void rowsHaveTheValuesOfTheirNumbers() {
        Seeds.each("NumberedValuesTest", 20, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            ScanBatch batch = ScanBatch.of(Price.class).orElseThrow();
            NumberedValues values = new NumberedValues(this::convert);
            for (int dictionary = 0; dictionary < 3; dictionary++) {
                Arrays.setAll(entries, id -> entry(random));
                values.clear();
                conversions = 0;
                List<Price> expected = new ArrayList<>();
                for (int bound = 1; batch.room() > 0; bound = Math.min(ENTRIES, bound + 20)) {
                    int count = Math.min(batch.room(), 1 + random.nextInt(200));
                    for (int row = 0; row < count; row++) {
                        numbers[row] = random.nextInt(bound);
                        expected.add(new Price(entries[numbers[row]]));
                    }
                    int known = values.writeKnown(this::lookUp, count, bound, batch.column(0), batch.size());
                    System.arraycopy(numbers, known, numbers, 0, count - known);
                    assertThat(values.write(numbers, count - known, bound, batch.column(0), batch.size() + known))
                            .isEqualTo(count - known);
                    batch.added(count);
                }
                ColumnRows rows = batch.rows();
                assertThat(IntStream.range(0, rows.size()).mapToObj(rows::row).toList())
                        .isEqualTo(expected);
                assertThat(conversions).isLessThanOrEqualTo(ENTRIES);
                batch.clear();
            }
        });
        assertThat(lookedUp).isPositive();
    }
}
