package io.evenkeel.internal.exec.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.error.FetchFailedException;
import io.evenkeel.function.Partitioner;
import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.shuffle.read.Chunk;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PairBatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each reducer reads exactly the pairs that the partition rule assigns to it, in order, however they were written. */
@SuppressWarnings("NullAway") // keys and values may be null
final class ExchangeTest {

    record Point(int x, double y) implements Comparable<Point> {
        @Override
        public int compareTo(Point other) {
            return Comparator.comparingInt(Point::x)
                    .thenComparingDouble(Point::y)
                    .compare(this, other);
        }
    }

    private record ByLength(int partitions) implements Partitioner<Object> {
        @Override
        public int partition(Object key) {
            return String.valueOf(key).length() % partitions;
        }
    }

    private static final List<IntFunction<Object>> KEYS = List.of(
            n -> (long) n << 40,
            n -> n,
            n -> n == 1 ? -0.0 : n == 2 ? Double.NaN : n / 4.0,
            n -> "key " + n,
            n -> LocalDate.ofEpochDay(n),
            n -> new Point(n / 3, n % 3),
            n -> BigInteger.valueOf(n));

    @TempDir
    private Path directory;

    private final RecordedTask task = new RecordedTask(0, 0);
    private final CodecRegistry codecs = task.codecs();

    /** A shuffle in memory that packs a random number of batches into each chunk. */
    private static final class Shuffle implements ShuffleRecords {

        private final Map<Integer, List<Chunk>> chunks = new HashMap<>();
        private final Random random;
        private RecordLayout layout = new RecordLayout("none", "none");

        Shuffle(Random random) {
            this.random = random;
        }

        @Override
        public void layout(RecordLayout next) {
            layout = next;
        }

        @Override
        public void write(int reducer, byte[] bytes, int offset, int length, int rows) {
            List<Chunk> written = chunks.computeIfAbsent(reducer, any -> new ArrayList<>());
            ByteWriter out = new ByteWriter(length);
            int total = rows;
            if (!written.isEmpty()
                    && written.get(written.size() - 1).layout().equals(layout)
                    && random.nextInt(8) > 0) {
                Chunk last = written.remove(written.size() - 1);
                out.writeBytes(last.bytes(), 0, last.length());
                total += last.records();
            }
            out.writeBytes(bytes, offset, length);
            written.add(new Chunk(new MapIndex(0), layout, out.array(), 0, out.position(), total, 0, total));
        }

        /** Returns a reducer's chunks, each as two parts of a split partition. */
        ChunkReader reader(int reducer) {
            Queue<Chunk> parts = new ArrayDeque<>();
            for (Chunk all : chunks.getOrDefault(reducer, List.of())) {
                int split = random.nextInt(all.records());
                if (split > 0) {
                    parts.add(part(all, 0, split));
                }
                parts.add(part(all, split, all.records()));
            }
            return new ChunkReader() {
                @Override
                public @Nullable Chunk next() {
                    return parts.poll();
                }

                @Override
                public FetchFailedException failure(Chunk damaged, String problem, @Nullable Throwable cause) {
                    throw new AssertionError(problem);
                }

                @Override
                public void close() {}
            };
        }

        private static Chunk part(Chunk all, int from, int to) {
            return new Chunk(all.map(), all.layout(), all.bytes(), 0, all.length(), all.records(), from, to);
        }
    }

    /** A rule, and a naive version of it that returns -1 for a dropped row. */
    private record Rule(PartitionRule rule, Function<Object, Integer> oracle) {}

    private Rule rule(Random random, int partitions, IntFunction<Object> keys) {
        int[] next = {0};
        switch (random.nextInt(4)) {
            case 0 -> {
                return new Rule(new PartitionRule.ByOrdinal(partitions, false), key -> next[0]++ % partitions);
            }
            case 1 -> {
                ByLength custom = new ByLength(partitions);
                return new Rule(new PartitionRule.ByFunction(custom), custom::partition);
            }
            case 2 -> {
                List<NullKeys> choices = List.of(NullKeys.values());
                NullKeys nulls = choices.get(random.nextInt(choices.size()));
                return new Rule(
                        new PartitionRule.ByHash(partitions, nulls),
                        key -> key != null || nulls == NullKeys.TOGETHER
                                ? StructuralHash.reducer(StructuralHash.hash(key), partitions)
                                : nulls == NullKeys.SPREAD ? next[0]++ % partitions : -1);
            }
            default -> {
                boolean isDescending = random.nextBoolean();
                Comparator<Object> order = NaturalOrder.of(isDescending);
                List<Object> bounds = random.ints(random.nextInt(Math.min(partitions, 40)), -20, 20)
                        .mapToObj(keys)
                        .sorted(order)
                        .toList();
                return new Rule(
                        new PartitionRule.ByRange(
                                partitions, EncodedRows.encode(bounds, codecs), KeyOrder.natural(isDescending)),
                        key -> (int) bounds.stream()
                                        .filter(bound -> order.compare(bound, key) < 0)
                                        .count()
                                + (bounds.stream()
                                                        .filter(bound -> order.compare(bound, key) == 0)
                                                        .count()
                                                > 1
                                        ? 1
                                        : 0));
            }
        }
    }

    @Test
    void onlyTheMostFrequentLongKeysStayWholeInTheSketch() throws Exception {
        List<Pair<Object, Object>> pairs = new ArrayList<>();
        for (int key = 0; key < 10; key++) {
            pairs.addAll(Collections.nCopies(20 - key, new Pair<>(key + "x".repeat(1_000), 0L)));
        }
        KeyTracker tracker = new KeyTracker(256);
        try (SpillScene scene = new SpillScene(directory, 1 << 26, SpillScene.small(4));
                ExchangeWriter writer = new ExchangeWriter(
                        PartitionFunction.of(new PartitionRule.ByHash(2, NullKeys.TOGETHER), 0, codecs),
                        new Shuffle(new Random(1)),
                        tracker,
                        codecs,
                        scene.memory(),
                        1 << 25)) {
            write(pairs, false, writer);
            writer.flush();
        }
        List<KeyEntry> entries = tracker.sketch().entries();
        assertThat(entries).hasSize(10);
        assertThat(entries.subList(0, 4)).allMatch(entry -> entry.sample() instanceof KeySample.Whole);
        assertThat(entries.subList(4, 10)).allMatch(entry -> entry.sample() instanceof KeySample.Shortened);
    }

    /** The ways in which a frequent key, or null, is placed among 60,000 rows of rare keys. */
    private enum Placement {
        NONE(row -> false),
        SPREAD(row -> row % 200 == 0),
        EARLY_RUN(row -> row < 1_000),
        LATE_RUN(row -> row >= 48_500 && row < 50_500),
        LAST_ROWS(row -> row >= 59_000),
        LATE_EVERY_EIGHTH(row -> row > 40_000 && row % 8 == 3),
        LATE_EVERY_64TH(row -> row > 25_000 && row % 64 == 5),
        TOO_RARE(row -> row > 30_000 && row % 500 == 0);

        @SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
        private final IntPredicate isHot;

        Placement(IntPredicate isHot) {
            this.isHot = isHot;
        }
    }

    @Test
    void skippingUniformBatchesKeepsTheBoundsAndFindsLateKeys() throws Exception {
        List<Object> bounds =
                IntStream.range(-7, 8).<Object>mapToObj(i -> (long) i << 60).toList();
        PartitionRule ranges = new PartitionRule.ByRange(16, EncodedRows.encode(bounds, codecs), KeyOrder.ASCENDING);
        for (Placement placement : Placement.values()) {
            checkSketch(placement, -1L, new PartitionRule.ByHash(16));
            checkSketch(placement, -1L, ranges);
        }
        checkSketch(Placement.LATE_RUN, null, new PartitionRule.ByHash(16, NullKeys.SPREAD));
        checkSketch(Placement.LATE_RUN, null, new PartitionRule.ByHash(16, NullKeys.DROPPED));
    }

    private void checkSketch(Placement placement, @Nullable Long hot, PartitionRule rule) throws Exception {
        Random random = new Random(placement.name().hashCode());
        List<Pair<Object, Object>> pairs = IntStream.range(0, 60_000)
                .mapToObj(row ->
                        new Pair<Object, Object>(placement.isHot.test(row) ? hot : (Object) random.nextLong(), 0L))
                .toList();
        KeyTracker tracker = new KeyTracker(256, null, true);
        Shuffle shuffle = new Shuffle(random);
        try (SpillScene scene = new SpillScene(directory, 1 << 26, SpillScene.small(4));
                ExchangeWriter writer = new ExchangeWriter(
                        PartitionFunction.of(rule, 0, codecs), shuffle, tracker, codecs, scene.memory(), 1 << 25)) {
            write(pairs, false, writer);
            writer.flush();
        }
        long[] reducerRecords = shuffle.chunks.values().stream()
                .mapToLong(chunks -> chunks.stream().mapToLong(Chunk::records).sum())
                .toArray();
        KeySketch sketch = tracker.sketch(reducerRecords);
        long placed = IntStream.range(0, pairs.size()).filter(placement.isHot).count();
        long rows = rule instanceof PartitionRule.ByHash hash && hash.nullKeys() == NullKeys.DROPPED ? 0 : placed;
        assertThat(sketch.records()).isEqualTo(pairs.size() - placed + rows);
        if (rows < 100) {
            assertThat(sketch.entries()).as("%s", placement).isEmpty();
            assertThat(sketch.untrackedRecords())
                    .as("%s was skipped", placement)
                    .isBetween(60_000L / 17, 60_000L / 14);
            assertThat(sketch.untrackedBytes()).isGreaterThanOrEqualTo(16 * (60_000L / 17));
            return;
        }
        assertThat(sketch.entries()).as("%s", placement).singleElement().satisfies(entry -> {
            assertThat(entry.hash()).isEqualTo(StructuralHash.hash(hot));
            assertThat(entry.recordsAtLeast()).isBetween(rows / 2, rows);
            assertThat(entry.recordsAtMost()).isBetween(rows, 2 * rows + 60_000 / 14);
            assertThat(entry.bytesAtMost()).isGreaterThanOrEqualTo(16 * rows);
        });
    }

    @Test
    void reducersReadTheirPairsInOrder() {
        Seeds.each("ExchangeTest", 80, seed -> {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            int partitions = List.of(1, 2, 7, 300, 100_000).get(random.nextInt(5));
            IntFunction<Object> keys = KEYS.get(random.nextInt(KEYS.size()));
            Rule rule = rule(random, partitions, keys);
            Shuffle shuffle = new Shuffle(random);
            KeyTracker tracker = new KeyTracker(256);
            Map<Integer, List<Object>> expected = new TreeMap<>();
            long memory = random.nextBoolean() ? 1 << 16 : 1 << 26;
            try (SpillScene scene = new SpillScene(directory, memory, SpillScene.small(4));
                    ExchangeWriter writer = new ExchangeWriter(
                            PartitionFunction.of(rule.rule(), 0, codecs),
                            shuffle,
                            tracker,
                            codecs,
                            scene.memory(),
                            memory / 2)) {
                for (int run = 0; run < 5; run++) {
                    List<Pair<Object, Object>> pairs = pairs(random, keys);
                    write(pairs, random.nextBoolean(), writer);
                    pairs.forEach(
                            pair -> expected.computeIfAbsent(rule.oracle().apply(pair.key()), any -> new ArrayList<>())
                                    .add(pair));
                }
                writer.flush();
                scene.assertNothingLeft();
            }
            expected.remove(-1);
            assertThat(shuffle.chunks.keySet()).isEqualTo(expected.keySet());
            for (Map.Entry<Integer, List<Object>> reducer : expected.entrySet()) {
                assertThat(objects(new ShuffleSource(shuffle.reader(reducer.getKey()), task)))
                        .isEqualTo(reducer.getValue());
            }
            assertThat(tracker.sketch().records())
                    .isEqualTo(expected.values().stream().mapToLong(List::size).sum());
        });
    }

    /** Returns a run of pairs. Some runs have nulls or values of another class, and some fill several batches. */
    private static List<Pair<Object, Object>> pairs(Random random, IntFunction<Object> keys) {
        int rarity = random.nextInt(4) == 0 ? 50 : Integer.MAX_VALUE;
        String padding = "x".repeat(random.nextInt(4) == 0 ? 2_000 : 0);
        List<Pair<Object, Object>> pairs = new ArrayList<>();
        for (int row = random.nextInt(random.nextBoolean() ? 20 : 600); row >= 0; row--) {
            Object key = random.nextInt(rarity) == 0 ? null : keys.apply(random.nextInt(-25, 25));
            Object value = random.nextInt(rarity) == 0 ? (random.nextBoolean() ? null : row) : padding + row;
            pairs.add(Pair.of(key, value));
        }
        return pairs;
    }

    private void write(List<Pair<Object, Object>> pairs, boolean asBatch, ExchangeWriter writer) throws Exception {
        if (asBatch) {
            writer.write(batch(pairs));
            return;
        }
        for (Pair<Object, Object> pair : pairs) {
            writer.write(pair.key(), pair.value());
        }
    }

    private Batch batch(List<Pair<Object, Object>> pairs) {
        PairBatchBuilder builder = new PairBatchBuilder(BatchBuilder.ofValues(codecs), BatchBuilder.ofValues(codecs));
        pairs.forEach(pair -> builder.add(pair.key(), pair.value()));
        return builder.build();
    }

    private static List<Object> objects(BatchSource source) throws IOException {
        List<Object> rows = new ArrayList<>();
        for (Batch batch = source.next(); batch != null; batch = source.next()) {
            assertThat(batch.size()).isBetween(1, Batch.MAX_ROWS);
            IntStream.range(0, batch.size()).mapToObj(batch::value).forEach(rows::add);
        }
        return rows;
    }

    @Test
    void hotKeysAreMatchedByEqualityAfterWidening() throws IOException {
        List<Pair<Object, Object>> doubles = List.of(Pair.of(0.0, "a"), Pair.of(1.0, "b"), Pair.of(-0.0, "c"));
        List<Pair<Object, Object>> others = List.of(Pair.of(0L, null), Pair.of(null, "d"), Pair.of("hot", "e"));
        RowType wide = RowType.pair(RowType.of(codecs.tagged()), RowType.nullable(RowType.of(codecs.forValue(""))));
        HotPart part = new HotPart(
                List.of(entry(0.0, 0.0), entry("hot", "hot"), entry(null, "x"), entry(1.0, 2.0)), 0, 4, 6, 0, 1, false);
        HotKeyMatcher matcher = new HotKeyMatcher(part, codecs);
        Queue<Batch> batches = new ArrayDeque<>(List.of(batch(doubles), batch(others)));
        BatchSource source = new WidenedSource(batches::poll, wide);
        int[] keys = new int[3];

        matcher.match(Objects.requireNonNull(source.next()).keys(), -1, keys);
        assertThat(keys).as("1.0 only has the hash of the last key").containsExactly(0, -1, 0);
        matcher.match(Objects.requireNonNull(source.next()).keys(), -1, keys);
        assertThat(keys).containsExactly(-1, 2, 1);
    }

    private KeyEntry entry(@Nullable Object hashed, Object sample) {
        Codec<Object> codec = codecs.forValue(sample);
        ByteWriter bytes = new ByteWriter(0);
        codec.write(sample, bytes);
        return new KeyEntry(
                StructuralHash.hash(hashed), 1, 1, 1, 1, new KeySample.Whole(codec.descriptor(), bytes.toByteArray()));
    }
}
