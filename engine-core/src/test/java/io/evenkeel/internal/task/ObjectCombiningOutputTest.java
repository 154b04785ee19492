package io.evenkeel.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.exchange.KeyTracker;
import io.evenkeel.internal.exec.exchange.PartitionFunction;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.sketch.KeySketch;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is written for each key against a hash map, with any amount of memory. */
final class ObjectCombiningOutputTest {

    private static final int REDUCERS = 7;
    private static final long PLENTY = 256 << 20;

    /** Keeps all values in order, and changes what it was given. */
    @SuppressWarnings("unchecked") // it is given what it gave
    private static final Combiner<Object, Object> COLLECTING = new ObjectCombiner<>(
            value -> {
                List<Object> list = new ArrayList<>();
                list.add(value);
                return list;
            },
            (list, value) -> {
                ((List<Object>) list).add(value);
                return list;
            },
            (first, second) -> {
                ((List<Object>) first).addAll((List<Object>) second);
                return first;
            });

    @TempDir
    private Path directory;

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    /** A task whose output is kept as it is decoded again, and whose memory somebody else asks for now and then. */
    private final class Scene implements ShuffleWriter, AutoCloseable {

        private final SpillScene task;
        private final Random random;
        private final int often;
        private final KeyTracker watch = new KeyTracker(256);
        private final ObjectCombiningOutput output;
        private final Map<@Nullable Object, List<Object>> written = new HashMap<>();
        private int records;
        private RecordLayout layout = new RecordLayout("none", "none");

        /** @param often somebody asks at one of so many rows; 0 for never */
        Scene(long memoryBytes, Combiner<Object, Object> combiner, Random random, int often) throws IOException {
            this.task = new SpillScene(directory, memoryBytes, SpillScene.small(4));
            this.random = random;
            this.often = often;
            PlainOutput plain = new PlainOutput(
                    PartitionFunction.of(new PartitionRule.ByHash(REDUCERS), 0, codecs),
                    new RecordEncoder(codecs, false, false),
                    this,
                    watch);
            this.output = new ObjectCombiningOutput(combiner, codecs.tagged(), task.context(), plain);
        }

        @SuppressWarnings("NullAway") // null is a key and a value like others
        void combine(@Nullable Object key, @Nullable Object value) throws Exception {
            disturb();
            output.combine(key, value);
        }

        private void disturb() throws IOException {
            if (often > 0 && random.nextInt(often) == 0) {
                task.takeAllAndGiveBack();
            }
        }

        @Override
        public void layout(RecordLayout newLayout) {
            layout = newLayout;
        }

        @Override
        public void write(int reducer, byte[] bytes, int offset, int length, int rows) throws IOException {
            disturb();
            ByteReader in = new ByteReader();
            in.reset(bytes, offset, length);
            Object key = codecs.fromDescriptor(layout.keyCodec()).read(in);
            Object combined = codecs.fromDescriptor(layout.valueCodec()).read(in);
            if (in.remaining() != 0 || reducer != StructuralHash.reducer(StructuralHash.hash(key), REDUCERS)) {
                throw new AssertionError(key + " went to reducer " + reducer + ", " + in.remaining() + " bytes left");
            }
            written.computeIfAbsent(key, any -> new ArrayList<>()).add(combined);
            records++;
        }

        @Override
        public MapOutput commit() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void abort(Throwable cause) {
            throw new UnsupportedOperationException();
        }

        long spills() {
            return task.counters().snapshot(0).spills();
        }

        /** Ends the output: nothing is held any more, and all records were looked at. */
        KeySketch finish() throws Exception {
            output.finish();
            task.assertNothingLeft();
            KeySketch sketch = watch.sketch();
            assertThat(sketch.records()).isEqualTo(records);
            return sketch;
        }

        @Override
        public void close() throws IOException {
            output.close();
            task.assertNothingLeft();
            task.close();
        }
    }

    private static @Nullable Object key(int number) {
        return number == 0 ? null : number % 3 == 0 ? (Object) (long) number : "key" + number;
    }

    @Test
    void writesEachKeyOnceWithAnyAmountOfMemory() {
        long[] spills = new long[1];
        Seeds.each("ObjectCombiningOutputTest#writesEachKeyOnceWithAnyAmountOfMemory", 40, seed -> {
            Random random = new Random(seed);
            int longest = random.nextInt(5) == 0 ? 4_000 : 40;
            int rows = random.nextInt(longest > 40 ? 40 : 4_000);
            int keys = 1 + random.nextInt(List.of(1, 30, 1_500, 1_000_000).get(random.nextInt(4)));
            boolean isSkewed = random.nextInt(3) == 0;
            boolean isShort = random.nextBoolean();
            long memory = isShort ? 400_000 + random.nextInt(500_000) : PLENTY;
            try (Scene scene = new Scene(memory, COLLECTING, random, isShort ? 1 + random.nextInt(1_000) : 0)) {
                Map<@Nullable Object, List<@Nullable Object>> expected = new HashMap<>();
                for (int row = 0; row < rows; row++) {
                    Object key = key(isSkewed && random.nextInt(10) > 0 ? 1 : random.nextInt(keys));
                    Object value = random.nextInt(20) == 0 ? null : row + "v".repeat(random.nextInt(longest));
                    expected.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
                    scene.combine(key, value);
                }
                scene.finish();
                expected.replaceAll((key, values) -> List.of(values));
                assertThat(scene.written).isEqualTo(expected);
                spills[0] += scene.spills();
            }
        });
        assertThat(spills[0]).isGreaterThan(100);
    }

    /** Where most keys come once they are written as they come, and so the one that doesn't shows. */
    @Test
    void givesUpCombiningWhereItDoesNotReduceAndTellsOfTheHotKey() throws Exception {
        for (long memory : new long[] {PLENTY, 16 << 20}) {
            try (Scene scene = new Scene(memory, COLLECTING, new Random(2), 0)) {
                Map<@Nullable Object, List<Object>> expected = new HashMap<>();
                for (int row = 0; row < 160_000; row++) {
                    Object key = row % 10 == 0 ? "hot" : key(row);
                    expected.computeIfAbsent(key, any -> new ArrayList<>()).add(row);
                    scene.combine(key, row);
                }
                assertThat(scene.output.isCombining()).isFalse();
                KeySketch sketch = scene.finish();
                assertThat(sketch.entries().get(0).hash()).isEqualTo(StructuralHash.hash("hot"));
                assertThat(sketch.entries().get(0).recordsAtLeast()).isGreaterThan(2_000);
                Map<@Nullable Object, List<Object>> found = new HashMap<>();
                scene.written.forEach((key, parts) -> {
                    List<Object> all = new ArrayList<>();
                    parts.forEach(part -> all.addAll((List<?>) part));
                    found.put(key, all);
                });
                assertThat(found).isEqualTo(expected);
                assertThat(scene.spills() > 0).isEqualTo(memory < PLENTY);
            }
        }
    }

    @Test
    void goesOnCombiningWhereItReduces() throws Exception {
        Combiner<Object, Object> adding =
                new ObjectCombiner<>(value -> value, (a, b) -> (Long) a + (Long) b, (a, b) -> (Long) a + (Long) b);
        Random random = new Random(3);
        try (Scene scene = new Scene(4 << 20, adding, random, 0)) {
            Map<@Nullable Object, List<Object>> expected = new HashMap<>();
            for (int row = 0; row < 300_000; row++) {
                int number = random.nextInt(40_000);
                Object key = "key" + (long) number * number / 40_000;
                expected.merge(key, List.of(1L), (a, b) -> List.of((Long) a.get(0) + 1));
                scene.combine(key, 1L);
            }
            assertThat(scene.output.isCombining()).isTrue();
            scene.finish();
            assertThat(scene.written).isEqualTo(expected);
            assertThat(scene.spills()).isGreaterThan(1);
        }
    }

    /** What the user's function throws comes out as it is, while rows come and while spills are merged. */
    @Test
    void whatTheFunctionThrowsComesOutAsItIs() throws Exception {
        IllegalStateException mine = new IllegalStateException("not these two");
        Combiner<Object, Object> failing = new ObjectCombiner<>(
                value -> value,
                (a, b) -> {
                    throw mine;
                },
                (a, b) -> {
                    throw mine;
                });
        try (Scene scene = new Scene(1 << 20, failing, new Random(4), 0)) {
            scene.combine("a", "x");
            assertThatThrownBy(() -> scene.combine("a", "y")).isSameAs(mine);
        }
        try (Scene scene = new Scene(1 << 20, failing, new Random(4), 0)) {
            scene.combine("a", "x");
            scene.task.takeAllAndGiveBack();
            scene.combine("a", "y");
            assertThat(scene.spills()).isEqualTo(1);
            assertThatThrownBy(scene.output::finish).isSameAs(mine);
        }
    }
}
