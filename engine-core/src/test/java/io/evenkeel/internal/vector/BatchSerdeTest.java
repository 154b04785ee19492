package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows come out of blocks as they went in, with the hashes and the encodings that they have as objects. */
@SuppressWarnings("NullAway") // components may be null
final class BatchSerdeTest {
    private static final int PARTITIONS = 3;

    record Inner(boolean truth, byte tiny, short small, char letter, float ratio, Inner next) {}

    record Row(int number, long large, double share, String text, Double boxed, Inner inner, List<String> list) {}

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    private static Row row(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double share = List.of(0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, 3.0, random.nextDouble())
                .get(random.nextInt(6));
        long bits = random.nextLong() >> random.nextInt(64);
        Inner inner = null;
        while (random.nextBoolean()) {
            inner = new Inner(bits < 0, (byte) bits, (short) bits, (char) bits, (float) share, inner);
        }
        return new Row(
                (int) bits,
                bits,
                share,
                random.nextInt(4) == 0 ? null : (random.nextBoolean() ? "a" : "\ud800").repeat(random.nextInt(20)),
                random.nextBoolean() ? null : (Double) share,
                inner,
                List.of("x" + bits % 3));
    }

    @Test
    void eachPartitionGetsItsRowsInOrder() {
        RowType rowType = RowType.of(codecs.forValue(row(0)));
        Seeds.each("BatchSerdeTest", 100, seed -> {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Map<Integer, List<Object>> expected = new HashMap<>();
            Map<Integer, List<Object>> actual = new HashMap<>();
            PartitionBuffer scatter =
                    new PartitionBuffer(rowType, PARTITIONS, 1 << random.nextInt(22), (partition, block, count) -> {
                        int cut = random.nextInt(count + 1);
                        List<Object> rows = actual.computeIfAbsent(partition, any -> new ArrayList<>());
                        rows.addAll(read(rowType, block, count, 0, cut));
                        rows.addAll(read(rowType, block, count, cut, count));
                    });
            Batch rows = new Batch(rowType);
            for (int round = 0; round < 10; round++) {
                int different = random.nextBoolean() ? 1 : 1 << random.nextInt(10);
                long first = 100 * seed + random.nextInt(2);
                int[] partitions = random.ints(1 + random.nextInt(100), PartitionBuffer.NOWHERE, PARTITIONS)
                        .toArray();
                rows.size(0);
                for (int partition : partitions) {
                    Row row = row(first + random.nextInt(different));
                    rows.add(row, new ByteWriter(0));
                    expected.computeIfAbsent(partition, any -> new ArrayList<>())
                            .add(row);
                }
                rows.settle();
                scatter.add(rows, partitions);
            }
            scatter.flush();
            expected.remove(PartitionBuffer.NOWHERE);
            assertThat(actual).isEqualTo(expected);
        });
    }

    @Test
    void blocksThatAreSerialisedTogetherEqualThoseSerialisedAlone() {
        RowType rowType = RowType.of(codecs.forValue(row(0)));
        BatchSerde together = new BatchSerde();
        Seeds.each("BatchSerdeTest.together", 40, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            Batch rows = new Batch(rowType);
            int different = 1 << random.nextInt(10);
            random.longs(500, 0, different).forEach(number -> rows.add(row(number), new ByteWriter(0)));
            rows.settle();
            int[] positions = random.ints(500, 0, 500).toArray();
            // Some blocks are too short for columns.
            int[] bounds = random.ints(20, 0, 501).distinct().sorted().toArray();
            int first = random.nextInt(3);
            List<byte[]> blocks = new ArrayList<>();

            together.serializeAll(
                    rows, positions, bounds, first, bounds.length - 1, new ByteWriter(0), (block, bytes) -> {
                        assertThat(block).isEqualTo(first + blocks.size());
                        blocks.add(bytes.toByteArray());
                    });

            assertThat(blocks).hasSize(bounds.length - 1 - first);
            for (int block = first; block < bounds.length - 1; block++) {
                ByteWriter alone = new ByteWriter(0);
                new BatchSerde().serialize(rows, positions, bounds[block], bounds[block + 1], alone);
                assertThat(blocks.get(block - first)).isEqualTo(alone.toByteArray());
            }
        });
    }

    @Test
    @Tag("large")
    void aLongValueThatEveryPartitionRepeatsIsNotSerialisedForAllAtOnce() throws IOException {
        int partitions = 4_000; // together their blocks would not fit into the heap of the test
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        builder.add("x".repeat(200_000));
        builder.add("y");
        Batch values = builder.build();
        int rowsEach = 2 * BatchSerde.MIN_COLUMNAR_ROWS;
        int[] received = new int[partitions];
        PartitionBuffer buffer = new PartitionBuffer(
                values.rowType(), partitions, 1L << 40, (partition, block, rows) -> received[partition] += rows);
        int[] everyPartition = IntStream.range(0, partitions).toArray();

        for (int round = 0; round < rowsEach; round++) {
            int[] positions = new int[partitions];
            Arrays.fill(positions, round % 2);
            buffer.add(values.picked(positions, partitions), everyPartition);
        }
        buffer.flush();

        assertThat(received).containsOnly(rowsEach);
    }

    private static List<Object> read(RowType rowType, ByteWriter block, int count, int from, int to) {
        Batch rows = new Batch(rowType);
        ByteReader in = new ByteReader(block.toByteArray());
        Batch all = new Batch(rowType);
        new BatchSerde().deserialize(in, all);
        assertThat(all.size()).isEqualTo(count);
        rows.pick(all, IntStream.range(from, to).toArray(), 0, to - from);
        assertThat(in.remaining()).isZero();
        List<Object> values =
                IntStream.range(0, to - from).mapToObj(rows::value).toList();
        assertThat(Arrays.copyOf(new BatchHasher().of(rows), values.size()))
                .isEqualTo(values.stream().mapToLong(StructuralHash::hash).toArray());
        return values;
    }

    @Test
    void adjacentBlocksAreReadAsOneBatch() {
        RowType rowType = RowType.of(codecs.forValue(row(0)));
        int[] joined = {0};
        Seeds.each("BatchSerdeTest.adjacent", 100, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            List<Object> expected = new ArrayList<>();
            ByteWriter out = new ByteWriter(0);
            int blocks = 1 + random.nextInt(random.nextInt(10) == 0 ? 100 : 6);
            for (int block = 0; block < blocks; block++) {
                int different = random.nextBoolean() ? 1 : 1 << random.nextInt(10);
                long first = 100 * seed + random.nextInt(2);
                List<Row> rows = random.ints(14 + random.nextInt(60), 0, different)
                        .mapToObj(offset -> row(first + offset))
                        .toList();
                serialize(rowType, rows, out);
                expected.addAll(rows);
            }
            List<Object> actual = new ArrayList<>();
            ByteReader in = new ByteReader(out.toByteArray());
            BatchSerde serde = new BatchSerde();
            Batch batch = new Batch(rowType);
            joined[0] += blocks;
            for (; in.remaining() > 0; joined[0]--) {
                serde.deserialize(in, batch);
                IntStream.range(0, batch.size()).mapToObj(batch::value).forEach(actual::add);
            }
            assertThat(actual).isEqualTo(expected);
        });
        assertThat(joined[0]).isPositive();
    }

    @Test
    void joinedBlocksKeepConstantsAndTheLimitsOfABatch() {
        RowType rowType = RowType.of(codecs.forValue(""));
        for (int length : new int[] {1, 10_000}) {
            String text = "x".repeat(length);
            ByteWriter out = new ByteWriter(0);
            for (int block = 0; block < 30; block++) {
                serialize(rowType, Collections.nCopies(200, text), out);
            }
            Batch batch = new Batch(rowType);
            new BatchSerde().deserialize(out, batch);
            assertThat(batch.size()).isEqualTo(length == 1 ? 4_000 : 400);
            assertThat(batch.column(batch.columns() - 1).isConstant()).isTrue();
            assertThat(batch.value(batch.size() - 1)).isEqualTo(text);
        }
    }

    private static void serialize(RowType rowType, List<?> values, ByteWriter out) {
        Batch rows = new Batch(rowType);
        ByteWriter scratch = new ByteWriter(0);
        for (int row = 0; row < values.size(); row++) {
            rows.add(values.get(row), scratch);
        }
        for (int column = 0; column < rows.columns(); column++) {
            Vector vector = rows.column(column);
            if (rows.isEncoded(column) && values.stream().distinct().count() == 1) {
                vector.fill(vector.get(0));
            }
        }
        rows.settle();
        new BatchSerde().serialize(rows, IntStream.range(0, rows.size()).toArray(), 0, rows.size(), out);
    }

    @Test
    void distinctValuesNeedNoIdsInAnyOrder() {
        RowType rowType = RowType.of(codecs.forValue(""));
        Batch rows = new Batch(rowType);
        for (int i = 0; i < 1_000; i++) {
            rows.add(String.valueOf(1_000 + i), new ByteWriter(0));
        }
        for (int step : new int[] {1, 7}) {
            int[] order = IntStream.range(0, 1_000).map(i -> i * step % 1_000).toArray();
            ByteWriter block = new ByteWriter(0);
            new BatchSerde().serialize(rows, order, 0, 1_000, block);
            assertThat(block.position()).isBetween(4_000, 4_040);
            assertThat(read(rowType, block, 1_000, 0, 1_000))
                    .isEqualTo(Arrays.stream(order).mapToObj(rows::value).toList());
        }
    }

    @Test
    void numbersTakeTheBytesThatTheirRangeNeeds() {
        Batch rows = Batch.ofPairs(codecs.forValue(0L), codecs.forValue(""));
        for (long i = 0; i < 1_000; i++) {
            rows.add(Pair.of((1L << 50) + i % 200, ""), new ByteWriter(0));
        }
        rows.column(1).fill(1);
        ByteWriter block = new ByteWriter(0);
        new BatchSerde().serialize(rows, IntStream.range(0, 1_000).toArray(), 0, 1_000, block);
        assertThat(block.position()).isBetween(1_000, 1_040);
    }
}
