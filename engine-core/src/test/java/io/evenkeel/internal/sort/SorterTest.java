package io.evenkeel.internal.sort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.error.Cleanup;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.internal.spill.SpillSettings;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.storage.FaultyBlockFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sorter against {@link List#sort}. The value of a row is its position in the input. */
final class SorterTest {

    private static final RowType STRINGS = TestBatches.typeOf("");
    private static final RowType INTS = TestBatches.typeOf(0);
    private static final SortOrder BY_STRING = SortOrder.natural(STRINGS, false);

    @TempDir(factory = MemoryDirectory.class)
    Path temp;

    /** Keys that differ may compare as equal. */
    record Version(int major, String label) implements Comparable<Version> {
        @Override
        public int compareTo(Version other) {
            return Integer.compare(major, other.major);
        }
    }

    private static final double[] DOUBLES = {0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, -1.5, 1e300};
    private static final String[] STEMS = {
        "", "a", "https://example.org/", "\0\0\0\0\0\0\0\0", "abcdefgÿ", "abcdefg€", "Москва", "東京😀"
    };

    private static List<Function<Random, Object>> keyKinds(int distinct) {
        return List.of(
                random ->
                        random.nextInt(9) == 0 ? Long.MAX_VALUE : (random.nextInt(distinct) - 3) * 0x9E3779B97F4A7C15L,
                random -> random.nextInt(distinct) - 5,
                random -> random.nextBoolean() ? DOUBLES[random.nextInt(DOUBLES.length)] : random.nextInt(distinct),
                random -> LocalDate.ofEpochDay(random.nextInt(distinct) - 5),
                random -> LocalDate.ofEpochDay(random.nextInt(3) - 1)
                        .atStartOfDay()
                        .plusSeconds(random.nextInt(distinct)),
                random -> BigDecimal.valueOf(random.nextInt(distinct) - 5, 1).setScale(random.nextInt(1, 40)),
                random -> Instant.ofEpochSecond(random.nextInt(3) - 1, random.nextInt(distinct)),
                random -> BigDecimal.valueOf(10L * random.nextInt(distinct), random.nextInt(2)),
                random -> BigDecimal.valueOf(random.nextInt(distinct) - distinct / 2, random.nextInt(5) - 2),
                random -> new BigDecimal(
                        BigInteger.valueOf(random.nextInt(201) - 100).pow(1 + 2 * random.nextInt(7)),
                        random.nextInt(161) - 80),
                random -> new Version(random.nextInt(distinct), "v" + random.nextInt(3)),
                random -> random.nextInt(distinct) + "",
                random -> STEMS[random.nextInt(STEMS.length)]
                        + STEMS[random.nextInt(STEMS.length)]
                        + (random.nextInt(9) == 0 ? "" : random.nextInt(distinct)));
    }

    private static <K> List<Integer> expected(List<K> keys, Comparator<? super K> order) {
        return IntStream.range(0, keys.size())
                .boxed()
                .sorted(Comparator.comparing(keys::get, order))
                .toList();
    }

    /** Adds keys in batches, and runs a step after each. */
    private static void add(Sorter sorter, RowType type, List<?> keys, int batchRows, Cleanup.Step step)
            throws IOException {
        for (int from = 0; from < keys.size(); from += batchRows) {
            int to = Math.min(keys.size(), from + batchRows);
            sorter.add(
                    TestBatches.batch(type, keys.subList(from, to)),
                    TestBatches.batch(INTS, IntStream.range(from, to).boxed().toList()));
            step.run();
        }
    }

    private static List<String> strings(int seed, int count) {
        List<String> keys = TestBatches.strings(new Random(seed), count, 500);
        Collections.shuffle(keys, new Random(seed));
        return keys;
    }

    @Test
    void theResultReusesTheMemoryOfARecycledBatchOnly() throws IOException {
        List<Integer> keys = IntStream.range(0, Batch.MAX_ROWS).boxed().toList();
        try (SpillScene scene = new SpillScene(temp, 8 << 20, SpillScene.small(3), SpillScene.anyPages(new Random(0)));
                Sorter sorter = new Sorter(scene.context(), SortOrder.natural(INTS, false), STRINGS)) {
            for (String copy : List.of("a", "b", "c", "d")) {
                sorter.add(
                        TestBatches.batch(INTS, keys),
                        TestBatches.batch(
                                STRINGS,
                                keys.stream().map(key -> copy + (10_000 + key)).toList()));
            }
            BatchSource sorted = sorter.sortedValues();
            Dictionary retained =
                    Objects.requireNonNull(sorted.next()).column(0).dictionary();
            byte[] recycled =
                    Objects.requireNonNull(sorted.next()).column(0).dictionary().array();
            sorted.recycle();
            Batch third = Objects.requireNonNull(sorted.next());

            assertThat(third.column(0).dictionary().array()).isSameAs(recycled);
            assertThat(third.value(1)).isEqualTo("b" + (10_000 + Batch.MAX_ROWS / 2));
            assertThat(retained.decode(1)).isEqualTo("a10000");

            Dictionary beforeSpill = third.column(0).dictionary();
            scene.takeAllAndGiveBack();
            assertThat(sorted.next()).isNotNull().isNotSameAs(third);
            sorted.recycle();
            assertThat(beforeSpill.decode(1)).isEqualTo("a" + (10_000 + Batch.MAX_ROWS / 2));
        }
    }

    /** SPARK-21907, SPARK-22713: memory may be requested at any moment, also half way through the result. */
    @Test
    void sortsEveryKeyTypeStablyWithAnyMemory() {
        int[] spilledAndNot = new int[2];
        Seeds.each("SorterTest", 90, seed -> {
            Random random = new Random(seed);
            List<Function<Random, Object>> kinds = keyKinds(1 + random.nextInt(random.nextBoolean() ? 20 : 5000));
            Function<Random, Object> kind = kinds.get(Math.min(kinds.size() - 1, random.nextInt(kinds.size() + 2)));
            boolean hasNulls = random.nextInt(4) == 0;
            RowType present = TestBatches.typeOf(kind.apply(random));
            RowType type = hasNulls ? RowType.nullable(present) : present;
            List<@Nullable Object> keys = new ArrayList<>();
            for (int i = random.nextInt(2500); i > 0; i--) {
                keys.add(hasNulls && random.nextInt(10) == 0 ? null : kind.apply(random));
            }
            boolean isDescending = random.nextBoolean();
            Comparator<Object> comparator = NaturalOrder.of(isDescending);
            SortOrder order =
                    random.nextInt(6) == 0 ? SortOrder.of(type, comparator) : SortOrder.natural(type, isDescending);
            SpillSettings settings = new SpillSettings(
                    2 + random.nextInt(6),
                    new ByteSize(2048),
                    new ByteSize(64 + random.nextInt(2000)),
                    random.nextBoolean(),
                    1 + random.nextInt(100));
            long memory = random.nextBoolean() ? 8 << 20 : 12_000L + random.nextInt(200_000);
            int rarity = random.nextBoolean() ? Integer.MAX_VALUE : 5;
            try (SpillScene scene = new SpillScene(temp, memory, settings, SpillScene.anyPages(random))) {
                Cleanup.Step disturb = () -> {
                    if (random.nextInt(rarity) == 0) {
                        scene.takeAllAndGiveBack();
                    }
                };
                Sorter sorter = new Sorter(scene.context(), order, INTS);
                add(sorter, type, keys, 20 + random.nextInt(600), disturb);
                BatchSource sorted = sorter.sortedValues();
                List<Object> result = TestBatches.drain(() -> {
                    Batch next = sorted.next();
                    disturb.run();
                    return next;
                });
                assertThat(result).isEqualTo(expected(keys, comparator));
                assertThat(sorted.next()).isNull();
                spilledAndNot[scene.counters().snapshot(0).spills() > 0 ? 0 : 1]++;
                scene.assertNothingLeft();
            }
        });
        assertThat(Seeds.isReplay() || Math.min(spilledAndNot[0], spilledAndNot[1]) > 5)
                .isTrue();
    }

    @Test
    void sortsKeysThatStopRepeating() throws IOException {
        Random random = new Random(1);
        List<String> keys = IntStream.range(0, 50_000)
                .mapToObj(row -> "customer/" + random.nextInt(row < 1000 ? 10 : 400_000))
                .toList();
        try (SpillScene scene = new SpillScene(temp, 64 << 20, SpillScene.small(4));
                Sorter sorter = new Sorter(scene.context(), BY_STRING, INTS)) {
            add(sorter, STRINGS, keys, Batch.MAX_ROWS, () -> {});
            assertThat(TestBatches.drain(sorter.sortedValues())).isEqualTo(expected(keys, String::compareTo));
        }
    }

    @Test
    void theOrderByContentDoesNotDependOnTheOrderOfTheInput() throws IOException {
        List<String> rows = strings(1, 500);
        List<List<Object>> results = new ArrayList<>();
        for (long memory : new long[] {10_000, 1 << 20}) {
            Collections.shuffle(rows, new Random(memory));
            try (SpillScene scene = new SpillScene(temp, memory, SpillScene.small(4));
                    Sorter sorter = new Sorter(scene.context(), SortOrder.byContent(STRINGS))) {
                sorter.add(TestBatches.batch(STRINGS, rows.subList(0, 200)));
                sorter.add(TestBatches.batch(STRINGS, rows.subList(200, 500)));
                results.add(TestBatches.drain(sorter.sorted()).stream()
                        .<Object>map(pair -> ((Pair<?, ?>) pair).key())
                        .toList());
            }
        }
        assertThat(results.get(0)).isEqualTo(results.get(1)).containsExactlyInAnyOrderElementsOf(rows);
    }

    @Test
    void keepsRunsOffHeapIfThatIsEnabled() throws IOException {
        List<Long> keys = new Random(1).longs(40_000).boxed().toList();
        for (MemoryMode mode : MemoryMode.values()) {
            try (SpillScene scene = new SpillScene(temp, 1 << 20, SpillSettings.from(Configuration.empty()), mode)) {
                Sorter sorter = new Sorter(scene.context(), SortOrder.natural(RowType.LONG, false), INTS);
                add(sorter, RowType.LONG, keys, 1000, () -> {});
                assertThat(TestBatches.drain(sorter.sortedValues())).isEqualTo(expected(keys, Long::compare));
                assertThat(scene.counters().snapshot(0).spills()).isEqualTo(mode == MemoryMode.OFF_HEAP ? 0 : 2);
                scene.assertNothingLeft();
            }
        }
    }

    @Test
    void aHalfReadResultGivesItsMemoryBack() throws IOException {
        List<Long> keys = new Random(1).longs(10_000).boxed().toList();
        try (SpillScene scene = new SpillScene(temp, 1 << 20, SpillScene.small(4))) {
            Sorter sorter = new Sorter(scene.context(), SortOrder.natural(RowType.LONG, false), INTS);
            add(sorter, RowType.LONG, keys, 1000, () -> {});
            BatchSource sorted = sorter.sortedValues();
            Batch first = Objects.requireNonNull(sorted.next());
            long held = scene.memory().heldBytes();

            scene.takeAllAndGiveBack();

            assertThat(scene.memory().heldBytes()).isLessThan(2000).isLessThan(held / 100);
            List<Object> result = TestBatches.rows(first);
            result.addAll(TestBatches.drain(sorted));
            assertThat(result).isEqualTo(expected(keys, Long::compare));
            assertThat(scene.counters().snapshot(0).spills()).isEqualTo(1);
            scene.assertNothingLeft();
        }
    }

    /** MAPREDUCE-7402: many runs are merged in several passes, also with the smallest factor. */
    @Test
    void mergesMoreRunsThanTheMergeFactor() throws IOException {
        for (int factor : new int[] {2, 3, 7}) {
            List<String> keys = strings(factor, 2000);
            try (SpillScene scene = new SpillScene(temp, 16_000, SpillScene.small(factor))) {
                Sorter sorter = new Sorter(scene.context(), BY_STRING, INTS);
                add(sorter, STRINGS, keys, 25, scene::takeAllAndGiveBack);
                BatchSource sorted = sorter.sortedValues();
                assertThat(scene.filesLeft()).hasSizeLessThanOrEqualTo(factor);
                assertThat(TestBatches.drain(sorted)).isEqualTo(expected(keys, String::compareTo));
                assertThat(scene.counters().snapshot(0).spills()).isEqualTo(80);
                scene.assertNothingLeft();
            }
        }
    }

    @Test
    void sortsAndSpillsRowsOfManyMegabytes() throws IOException {
        SpillSettings settings = SpillSettings.from(Configuration.empty());
        int[] sizes = {20 << 20, 10, 3 << 20, 0, 17 << 20};
        RowType arrays = TestBatches.typeOf(new byte[0]);
        try (SpillScene scene = new SpillScene(temp, 150L << 20, settings)) {
            Sorter sorter = new Sorter(scene.context(), SortOrder.natural(INTS, true), arrays);
            for (int i = 0; i < sizes.length; i++) {
                byte[] bytes = new byte[sizes[i]];
                Arrays.fill(bytes, (byte) i);
                sorter.add(TestBatches.batch(INTS, List.of(i)), TestBatches.batch(arrays, List.of(bytes)));
                scene.takeAllAndGiveBack();
            }
            List<Object> rows = TestBatches.drain(sorter.sortedValues());
            assertThat(rows).hasSize(sizes.length);
            for (int i = 0; i < sizes.length; i++) {
                byte[] expected = new byte[sizes[i]];
                Arrays.fill(expected, (byte) i);
                assertThat(Arrays.equals((byte[]) rows.get(sizes.length - 1 - i), expected))
                        .isTrue();
            }
            assertThat(scene.counters().snapshot(0).spills()).isEqualTo(sizes.length);
            scene.assertNothingLeft();
        }
    }

    @Test
    void noRowsGiveAnEmptyResult() throws IOException {
        try (SpillScene scene = new SpillScene(temp, 100_000, SpillScene.small(4))) {
            Sorter sorter = new Sorter(scene.context(), BY_STRING, INTS);
            BatchSource sorted = sorter.sorted();
            scene.takeAllAndGiveBack();
            assertThat(sorted.next()).isNull();
            scene.assertNothingLeft();
            assertThatThrownBy(() -> add(sorter, STRINGS, List.of("late"), 1, () -> {}))
                    .isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void tooLittleMemoryIsAnErrorAndNeverAWrongResult() throws IOException {
        List<String> keys = strings(5, 300);
        int refused = 0;
        int done = 0;
        for (int bytes = 100; bytes < 6000; bytes += 137) {
            try (SpillScene scene = new SpillScene(temp, bytes, SpillScene.small(3))) {
                try (Sorter sorter = new Sorter(scene.context(), BY_STRING, INTS)) {
                    add(sorter, STRINGS, keys, 30, () -> {});
                    assertThat(TestBatches.drain(sorter.sortedValues())).isEqualTo(expected(keys, String::compareTo));
                    done++;
                } catch (EngineException e) {
                    assertThat(e.code()).isEqualTo(ErrorCode.OUT_OF_MEMORY);
                    refused++;
                }
                scene.assertNothingLeft();
            }
        }
        assertThat(refused).isGreaterThan(5);
        assertThat(done).isGreaterThan(20);
    }

    @Test
    void aFullDiskAtAnyWriteIsAnErrorAndLeavesNothing() throws IOException {
        List<String> keys = strings(6, 400);
        int failures = 0;
        boolean failed = true;
        for (int write = 1; failed; write += 1 + write / 8) {
            try (SpillScene scene = new SpillScene(temp, 10_000, SpillScene.small(2))) {
                scene.failFromWrite(write);
                failed = false;
                try (Sorter sorter = new Sorter(scene.context(), BY_STRING, INTS)) {
                    add(sorter, STRINGS, keys, 100, () -> {});
                    assertThat(TestBatches.drain(sorter.sortedValues())).isEqualTo(expected(keys, String::compareTo));
                } catch (IOException e) {
                    assertThat(e).hasMessageContaining("no space left");
                    failed = true;
                    failures++;
                }
                assertThat(scene.failedWrites() > 0).isEqualTo(failed);
                scene.assertNothingLeft();
            }
        }
        assertThat(failures).isGreaterThan(15);
    }

    @Test
    void aFailedSpillLosesNoRows() throws IOException {
        List<String> keys = strings(7, 400);
        for (boolean addsMore : new boolean[] {true, false}) {
            try (SpillScene scene = new SpillScene(temp, 1 << 20, SpillScene.small(2))) {
                Sorter sorter = new Sorter(scene.context(), BY_STRING, INTS);
                add(sorter, STRINGS, keys, 100, () -> {});
                scene.failFromWrite(3);
                assertThatThrownBy(scene::takeAllAndGiveBack).hasMessageContaining("no space left");
                assertThat(scene.filesLeft()).isEmpty();
                scene.failFromWrite(Integer.MAX_VALUE);
                List<Integer> expected = new ArrayList<>(expected(keys, String::compareTo));
                if (addsMore) {
                    add(sorter, STRINGS, List.of("z"), 1, () -> {});
                    expected.add(0);
                }
                assertThat(TestBatches.drain(sorter.sortedValues())).isEqualTo(expected);
                scene.assertNothingLeft();
            }
        }
    }

    /** Two successive calls of the file system fail, anywhere. The second failure is suppressed. */
    @Test
    void reportsTheFirstOfSeveralFailures() throws IOException {
        FaultyBlockFiles counting = FaultyBlockFiles.counting();
        spillAndMerge(counting);
        for (long call = 1; call <= counting.calls(); call++) {
            FaultyBlockFiles files = new FaultyBlockFiles(new LocalBlockFiles(), call, 2, FaultyBlockFiles.Effect.NONE);
            assertThatThrownBy(() -> spillAndMerge(files))
                    .as("call %d", call)
                    .isSameAs(files.faults().get(0))
                    .satisfies(thrown -> assertThat(thrown.getSuppressed())
                            .containsAll(
                                    files.faults().subList(1, files.faults().size())));
        }
    }

    private void spillAndMerge(FaultyBlockFiles files) throws IOException {
        try (SpillScene scene = new SpillScene(temp, 1 << 20, SpillScene.small(2));
                Sorter sorter = new Sorter(scene.contextOn(files), BY_STRING, INTS)) {
            add(sorter, STRINGS, strings(8, 24), 8, scene::takeAllAndGiveBack);
            assertThat(sorter.sorted().next()).isNotNull();
        }
    }
}
