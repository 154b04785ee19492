package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RowContainerTest {

    record Row(
            int number,
            String repeated,
            long wide,
            @Nullable String text) {}

    @Test
    void returnsTheRowsAtAnyPositions() {
        Seeds.each("RowContainerTest", 8, seed -> {
            Random random = new Random(seed);
            RowType type = TestBatches.typeOf(new Row(0, "", 0, ""));
            long[] allocated = {0};
            IntFunction<byte[]> allocator = length -> {
                allocated[0] += length;
                byte[] page = new byte[length];
                Arrays.fill(page, (byte) 0xA5);
                return page;
            };
            RowContainer container = new RowContainer(type, allocator, 64 << random.nextInt(16));
            List<Row> rows = new ArrayList<>();
            while (rows.size() < 6000) {
                int from = rows.size();
                for (String text : TestBatches.strings(random, 1 + random.nextInt(1500), 20_000)) {
                    String repeated = "r" + random.nextInt(9);
                    rows.add(new Row(
                            random.nextInt(), repeated, random.nextLong(), random.nextInt(9) == 0 ? null : text));
                }
                Batch batch = TestBatches.batch(type, rows.subList(from, rows.size()));
                batch = random.nextBoolean() ? batch : withDictionaries(batch);
                long estimate = container.bytes(batch);
                container.add(batch);
                assertThat(allocated[0]).isLessThan(estimate + estimate / 2);
            }
            Batch taken = new Batch(type);
            for (int count : new int[] {1, 3, 2000}) {
                int[] positions = random.ints(count, 0, rows.size()).toArray();
                container.take(positions, count, taken);
                assertThat(TestBatches.rows(taken))
                        .isEqualTo(Arrays.stream(positions).mapToObj(rows::get).toList());
            }
        });
    }

    @Test
    void aColumnTakesNoMemoryUntilItVaries() {
        Seeds.each("RowContainerTest.constants", 12, seed -> {
            Random random = new Random(seed);
            RowType type = TestBatches.typeOf(new Row(0, "", 0, ""));
            RowContainer container = new RowContainer(type, byte[]::new, 1 << 16);
            int[] variesFrom = random.ints(3, 0, 12_000).toArray();
            List<Row> rows = new ArrayList<>();
            Batch taken = new Batch(type);
            while (rows.size() < 10_000) {
                int from = rows.size();
                for (int row = from + 1 + random.nextInt(2000); rows.size() < row; ) {
                    rows.add(new Row(
                            rows.size() < variesFrom[0] ? -7 : random.nextInt(),
                            "same",
                            rows.size() < variesFrom[1] ? Long.MIN_VALUE : random.nextLong(),
                            rows.size() < variesFrom[2] ? null : "t" + random.nextInt(9)));
                }
                Batch batch = TestBatches.batch(type, rows.subList(from, rows.size()));
                batch.settle();
                container.add(batch);
                int[] positions = random.ints(300, 0, rows.size()).toArray();
                container.take(positions, positions.length, taken);
                assertThat(TestBatches.rows(taken))
                        .isEqualTo(Arrays.stream(positions).mapToObj(rows::get).toList());
            }
        });

        Batch sevens = new Batch(RowType.LONG);
        sevens.column(0).fill(7);
        sevens.size(1000);
        RowContainer numbers = new RowContainer(RowType.LONG, byte[]::new, 1 << 16);
        numbers.add(sevens);
        assertThat(numbers.bytes(sevens)).isZero();
        sevens.column(0).fill(8);
        assertThat(numbers.bytes(sevens)).isGreaterThanOrEqualTo(2000L * Long.BYTES);
    }

    /** Returns the rows with dictionaries that are not flat. */
    private static Batch withDictionaries(Batch flat) {
        for (int column = 0; column < flat.columns(); column++) {
            if (flat.isEncoded(column)) {
                DistinctValues distinct = new DistinctValues(flat.codecOf(column));
                long[] ids =
                        distinct.ids(flat.column(column), flat.size(), true).words(flat.size());
                System.arraycopy(ids, 0, flat.column(column).open(flat.size()), 0, flat.size());
                flat.column(column).use(distinct.dictionary());
            }
        }
        return flat;
    }
}
