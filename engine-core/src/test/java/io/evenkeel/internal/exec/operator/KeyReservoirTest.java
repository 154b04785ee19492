package io.evenkeel.internal.exec.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.format.scan.BatchedRows;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeyReservoirTest {

    private static KeyReservoir sample(int rows, int size, SplittableRandom random) throws Exception {
        KeyReservoir sample = new KeyReservoir(row -> row, size, random);
        sample.sample(
                new IteratorRecords<>(
                        IntStream.range(0, rows).<Object>mapToObj(row -> row).iterator()),
                null);
        return sample;
    }

    @Test
    void fewRowsAreAllTakenInTheirOrder() throws Exception {
        for (int rows = 0; rows <= 10; rows++) {
            KeyReservoir sample = sample(rows, 10, new SplittableRandom(1));
            assertThat(sample.keys()).isEqualTo(IntStream.range(0, rows).boxed().toList());
            assertThat(sample.rows()).isEqualTo(rows);
        }
    }

    @Test
    void allRowsAreCountedAndNoneIsTakenTwice() {
        Seeds.each("KeyReservoirTest", 200, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int size = 1 + random.nextInt(30);
            int rows = size + random.nextInt(5000);
            KeyReservoir sample = sample(rows, size, random);
            assertThat(sample.rows()).isEqualTo(rows);
            assertThat(sample.keys()).hasSize(size).doesNotHaveDuplicates();
        });
    }

    /** Of 20,000 draws of 20 out of 100 rows, each row is in 4,000; the bound is that of six standard deviations. */
    @Test
    void eachRowHasTheSameChance() throws Exception {
        int[] taken = new int[100];
        SplittableRandom random = new SplittableRandom(3);
        for (int draw = 0; draw < 20_000; draw++) {
            for (Object row : sample(taken.length, 20, random).keys()) {
                taken[(int) row]++;
            }
        }
        for (int row = 0; row < taken.length; row++) {
            assertThat(taken[row]).as("row %s", row).isCloseTo(4_000, within(340));
        }
    }

    record Row(int number, String word) {}

    /** Records in columns, in batches that end somewhere. */
    private static Records<Object> inColumns(int rows) {
        BatchedRows batches = new BatchedRows(ScanBatch.of(Row.class).orElseThrow(), new RecordedTask(0, 0));
        int[] next = {0};
        return new Records<>() {
            @Override
            public boolean tryAdvance(Sink<? super Object> sink) {
                throw new AssertionError("rows in columns are not pulled");
            }

            @Override
            public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
                return batches.pushAll(sink, columns -> {
                    while (next[0] < rows && columns.room() > 0) {
                        columns.add(new Row(next[0], "w" + next[0] % 7));
                        next[0]++;
                    }
                    return next[0] < rows;
                });
            }

            @Override
            public void close() {}
        };
    }

    @Test
    void rowsInColumnsAreDrawnAsOthersAre() {
        Seeds.each("KeyReservoirTest#inColumns", 50, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int size = 1 + random.nextInt(3000);
            int rows = 1024 + random.nextInt(20_000);
            SerializableFunction<Object, Object> number = row -> ((Row) row).number();
            KeyReservoir found = new KeyReservoir(number, size, new SplittableRandom(seed));
            found.sample(inColumns(rows), null);
            KeyReservoir mapped = new KeyReservoir(row -> row, size, new SplittableRandom(seed));
            mapped.sample(new MapOperator<>("map", number).open(inColumns(rows), new RecordedTask(0, 0)), null);
            KeyReservoir expected = sample(rows, size, new SplittableRandom(seed));
            KeyReservoir observed = new KeyReservoir(number, size, new SplittableRandom(seed));
            int wanted = 1 + random.nextInt(rows);
            List<Object> first = new ArrayList<>();
            observed.sample(inColumns(rows), row -> first.add(number.apply(row)) && first.size() < wanted);
            assertThat(first).isEqualTo(IntStream.range(0, wanted).boxed().toList());
            assertThat(observed.keys()).isEqualTo(expected.keys());
            assertThat(found.rows()).isEqualTo(rows).isEqualTo(mapped.rows()).isEqualTo(observed.rows());
            assertThat(found.keys()).isEqualTo(expected.keys()).isEqualTo(mapped.keys());
        });
    }
}
