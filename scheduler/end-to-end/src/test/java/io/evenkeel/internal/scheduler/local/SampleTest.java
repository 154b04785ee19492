package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Whether what is drawn at random is: as many rows as chance would have it, and none that go together. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("scaled")
class SampleTest {

    private static final int SEEDS = 200;
    private static final int SPREAD_SEEDS = Scale.of(40, SEEDS);
    private static final int PARTITIONS = Scale.of(5, 20);
    private static final int ROWS = 10_000;

    private TestCluster cluster;
    private EngineSession session;
    private Dataset<Long> rows;

    @BeforeAll
    void open(@TempDir(factory = MemoryDirectory.class) Path directory) {
        cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", String.valueOf(PARTITIONS));
        session = cluster.session();
        rows = session.range(0, ROWS);
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    /** How many of the rows are drawn, over all seeds: mean and variance lie within four standard errors. */
    private static void assertSpread(LongFunction<Long> countOfSeed, double mean, double variance) {
        double[] counts = LongStream.range(0, SPREAD_SEEDS)
                .mapToDouble(countOfSeed::apply)
                .toArray();
        double found = Arrays.stream(counts).average().orElseThrow();
        double spread = Arrays.stream(counts)
                        .map(count -> (count - found) * (count - found))
                        .sum()
                / (SPREAD_SEEDS - 1);
        assertThat(found).as("mean").isCloseTo(mean, within(4 * Math.sqrt(variance / SPREAD_SEEDS)));
        assertThat(spread / variance)
                .as("variance against %s", variance)
                .isCloseTo(1, within(4 * Math.sqrt(2.0 / SPREAD_SEEDS)));
    }

    @Test
    void countsSpreadAsChanceHasIt() {
        assertSpread(seed -> rows.sample(false, 0.1, seed).count(), 1000, 900);
        assertSpread(seed -> rows.sample(true, 0.1, seed).count(), 1000, 1000);
        assertSpread(seed -> rows.randomSplit(new double[] {1, 3}, seed).get(1).count(), 7500, 1875);
        KeyedDataset<Long, Long> keyed = rows.keyBy(row -> row % 2);
        assertSpread(
                seed -> keyed.sampleByKey(key -> key == 0 ? 0.1 : 0.5, seed).count(), 3000, 450 + 1250);
    }

    @Test
    void seedsAFixedDistanceApartDrawOtherRows() {
        long golden = 0x9E3779B97F4A7C15L;
        assertSpread(seed -> rows.sample(false, 0.1, seed * golden).count(), 1000, 900);
        assertThat(common(drawn(7), drawn(7 + golden))).isCloseTo(100, within(45));
        assertThat(common(drawn(7), drawn(8))).isCloseTo(100, within(45));
    }

    private BitSet drawn(long seed) {
        return set(rows.sample(false, 0.1, seed).collect());
    }

    private static BitSet set(List<Long> numbers) {
        BitSet set = new BitSet();
        numbers.forEach(number -> set.set(number.intValue()));
        return set;
    }

    private static int common(BitSet left, BitSet right) {
        BitSet both = (BitSet) left.clone();
        both.and(right);
        return both.cardinality();
    }

    /** Of a partition's places, a tenth is drawn in the next one too, however far that is shifted against it. */
    @Test
    void neighbouringPartitionsDrawOtherPlaces() {
        int length = ROWS / PARTITIONS;
        List<BitSet> samples =
                LongStream.range(0, SEEDS / 4).mapToObj(this::drawn).toList();
        for (int shift = -3; shift <= 3; shift++) {
            int pairs = 0;
            for (BitSet drawn : samples) {
                for (int partition = 0; partition + 1 < PARTITIONS; partition++) {
                    BitSet one = drawn.get(partition * length + 3, (partition + 1) * length - 3);
                    BitSet next = drawn.get((partition + 1) * length + 3 + shift, (partition + 2) * length - 3 + shift);
                    pairs += common(one, next);
                }
            }
            double expected = SEEDS / 4.0 * (PARTITIONS - 1) * (length - 6) / 100;
            assertThat((double) pairs)
                    .as("pairs at shift %d", shift)
                    .isCloseTo(expected, within(5 * Math.sqrt(expected)));
        }
    }

    @Test
    void aSecondSampleIsNoCopyOfTheFirst() {
        Dataset<Long> half = rows.sample(false, 0.5, 42);
        assertSpread(
                seed -> rows.sample(false, 0.5, seed).sample(false, 0.5, seed).count(), 2500, 1875);
        assertThat(half.sample(false, 0.5, 42).collect()).allMatch(new HashSet<>(half.collect())::contains);
        Dataset<Long> twice = rows.union(rows);
        assertSpread(seed -> twice.sample(false, 0.1, seed).count(), 2000, 1800);
        assertSpread(
                seed -> rows.flatMap(row -> List.of(row, row))
                        .sample(false, 0.1, seed)
                        .count(),
                2000,
                1800);
    }

    /** Rows that are told apart by what they are: of 2,000 there are 10 different ones. */
    @Test
    @Tag("large")
    void equalRowsInNoCertainOrderAreDrawnOneByOne() {
        KeyedDataset<Long, Long> some = session.range(0, 200).keyBy(row -> row % 10);
        Dataset<Long> joined =
                some.join(session.range(0, 100).keyBy(row -> row % 10)).keys();
        assertThat(joined.count()).isEqualTo(2000);
        assertSpread(seed -> joined.sample(false, 0.1, seed).count(), 200, 180);
        assertSpread(seed -> joined.sample(true, 0.5, seed).count(), 1000, 1000);
        assertSpread(
                seed -> joined.takeSample(false, 500, seed).stream()
                        .filter(row -> row == 3)
                        .count(),
                50,
                50 * 0.9 * 0.75);
    }

    @Test
    @Tag("large")
    void takenRowsAreAsLikelyEachAndComeInAnyOrder() {
        for (boolean withReplacement : List.of(false, true)) {
            Map<Long, Integer> counts = new TreeMap<>();
            int ascending = 0;
            for (long seed = 0; seed < SEEDS; seed++) {
                List<Long> taken = session.range(0, 40).takeSample(withReplacement, 10, seed);
                assertThat(taken).hasSize(10);
                assertThat(withReplacement || new HashSet<>(taken).size() == 10).isTrue();
                taken.forEach(row -> counts.merge(row, 1, Integer::sum));
                ascending += taken.get(0) < taken.get(9) ? 1 : 0;
            }
            assertThat(counts).hasSize(40);
            assertThat(counts.values()).allSatisfy(count -> assertThat(count).isBetween(20, 85));
            assertThat(ascending).isBetween(70, 130);
        }
    }

    @Test
    void takenWithReplacementARowComesAsOftenAsChanceHasIt() {
        List<Long> taken = session.range(0, 10).takeSample(true, 10_000, 5);
        Map<Long, Long> counts = taken.stream().collect(Collectors.groupingBy(row -> row, Collectors.counting()));
        assertThat(counts).hasSize(10);
        assertThat(counts.values()).allSatisfy(count -> assertThat(count).isBetween(850L, 1150L));
        List<Integer> repeats = new ArrayList<>(IntStream.range(1, taken.size())
                .filter(i -> taken.get(i).equals(taken.get(i - 1)))
                .boxed()
                .toList());
        assertThat(repeats.size()).as("rows behind themselves").isBetween(850, 1150);
    }
}
