package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys that have most of a partition get tasks of their own without another shuffle, and no row changes or moves. */
@SuppressWarnings("NullAway") // keys may be null
final class IsolatedKeysTest {

    private static final int ROWS = 3_000;

    /** The numbers 0 to 2 are those of hot keys. */
    private static final List<SerializableFunction<Long, Object>> KEY_TYPES = List.of(
            number -> number,
            number -> "key " + number,
            number -> number == 0 ? null : "key " + number,
            number -> number == 0 ? Double.NaN : number / 8.0,
            number -> Pair.of(number % 2, "key " + number / 2));

    /** Sort keys with many ties. The last have no prefixes, and a rare null widens the type of the others late. */
    private static final List<SerializableFunction<Long, Object>> FIELDS = List.of(
            value -> value % 50,
            value -> value % 2_000 == 0 ? null : value % 3 == 0 ? "\uD83D\uDE00" : value % 3 == 1 ? "\uFF21" : "a",
            value -> value % 2_000 == 0 ? null : (Integer) (int) (value % 7),
            value -> value % 5 * 0.0);

    private static TestCluster cluster;

    @TempDir
    private static Path directory;

    private static TestCluster oversubscribed(int executors) {
        return TestCluster.of(
                executors,
                8 / executors,
                directory,
                "evenkeel.default.parallelism",
                "6",
                "evenkeel.adaptive.split.minRecords",
                "100",
                "evenkeel.adaptive.split.minSize",
                "1k",
                "evenkeel.adaptive.cores",
                "2");
    }

    @BeforeAll
    static void start() {
        cluster = oversubscribed(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns pairs of which nine tenths have one of the hot keys. */
    private static List<Pair<Object, Long>> pairs(long seed, int rows, int hotKeys) throws Exception {
        Random random = new Random(seed);
        SerializableFunction<Long, Object> key = KEY_TYPES.get(Math.floorMod(seed, KEY_TYPES.size()));
        List<Pair<Object, Long>> pairs = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            long number = random.nextInt(10) > 0 ? random.nextInt(hotKeys) : 3 + random.nextInt(200);
            pairs.add(Pair.of(key.apply(number), random.nextLong()));
        }
        return pairs;
    }

    private static KeyedDataset<Object, Long> keyed(EngineSession session, List<Pair<Object, Long>> pairs) {
        return session.of(pairs).mapToPair(pair -> pair);
    }

    private static Map<Object, List<Long>> byKey(List<Pair<Object, Long>> pairs) {
        Map<Object, List<Long>> groups = new HashMap<>();
        pairs.forEach(pair ->
                groups.computeIfAbsent(pair.key(), key -> new ArrayList<>()).add(pair.value()));
        return groups;
    }

    /** Reads the values three times, which is once more than they are fetched. */
    private static List<Long> list(Iterable<Long> values) {
        List<Long> list = new ArrayList<>();
        for (int pass = 0; pass < 3; pass++) {
            List<Long> again = new ArrayList<>();
            values.forEach(again::add);
            assertThat(pass == 0 || again.equals(list)).isTrue();
            list = again;
        }
        return list;
    }

    private static <V> void assertGroups(List<Pair<Object, V>> rows, int keys, Function<Object, V> expected) {
        assertThat(rows.stream().map(Pair::key).toList()).hasSize(keys).doesNotHaveDuplicates();
        rows.forEach(row -> assertThat(row.value().equals(expected.apply(row.key())))
                .as("values of %s", row.key())
                .isTrue());
    }

    /** Also asserts that the groups come in the order of an unsplit task. */
    private static <V> void check(
            Dataset<Pair<Object, V>> plan, String change, int keys, Function<Object, V> expected) {
        Dataset<Pair<Object, V>> shuffled =
                plan.keyBy(row -> 0).partitionByHash().withPartitions(1).values();
        List<Pair<Object, V>> rows = shuffled.collect();
        assertThat(shuffled.explain()).containsPattern("hot groups: partition .*" + change);
        assertGroups(rows, keys, expected);
        assertThat(rows.equals(plan.mapPartitions(all -> all).collect())).isTrue();
    }

    @SuppressWarnings("unchecked") // each returns one comparable class
    private static SerializableFunction<Long, Comparable<Object>> field(int number) {
        return (SerializableFunction<Long, Comparable<Object>>) (SerializableFunction<Long, ?>) FIELDS.get(number);
    }

    private static void checkGroups(long seed, int rows) throws Exception {
        int hotKeys = 1 + Math.floorMod(seed, 3);
        String change = List.of("isolate its hot key", "isolate 2 hot keys", "splits first")
                .get(hotKeys - 1);
        List<Pair<Object, Long>> pairs = pairs(seed, rows, hotKeys);
        List<Pair<Object, Long>> few = pairs.subList(0, 30);
        Map<Object, List<Long>> groups = byKey(pairs);
        Map<Object, List<Long>> ofFew = byKey(few);
        KeyedDataset<Object, Long> keyed = keyed(cluster.session(), pairs);
        SerializableFunction<Long, Comparable<Object>> field = field(Math.floorMod(seed - seed / 3, FIELDS.size()));

        check(
                keyed.groupByKey().withPartitions(1).mapValues(IsolatedKeysTest::list),
                change,
                groups.size(),
                groups::get);
        check(
                keyed.sortedGroups(field).withPartitions(1).mapValues(IsolatedKeysTest::list),
                change,
                groups.size(),
                key -> groups.get(key).stream()
                        .sorted(SerializableComparator.comparing(field))
                        .toList());
        check(
                keyed(cluster.session(), few)
                        .cogroup(keyed)
                        .withPartitions(1)
                        .mapValues(both -> List.of(list(both.first()), list(both.second()))),
                change,
                groups.size(),
                key -> List.of(ofFew.getOrDefault(key, List.of()), groups.get(key)));
    }

    @Test
    void groupsAgreeWithPlainJava() throws Exception {
        for (int seed = 0; seed < KEY_TYPES.size(); seed++) {
            checkGroups(seed, ROWS);
        }
    }

    @Test
    @Tag("fuzz")
    void manyGroupsAgreeWithPlainJava() {
        Seeds.each(
                "IsolatedKeysTest#manyGroupsAgreeWithPlainJava",
                45,
                seed -> checkGroups(seed, seed % 4 == 0 ? 100_000 : ROWS));
    }

    @Test
    void noFurtherStageRunsAndALostExecutorChangesNoRow() throws Exception {
        try (TestCluster losing = oversubscribed(4)) {
            List<Pair<Object, Long>> pairs = pairs(1, ROWS, 1);
            Map<Object, List<Long>> groups = byKey(pairs);
            Dataset<Pair<Object, List<Long>>> plan =
                    keyed(losing.session(), pairs).groupByKey().mapValues(IsolatedKeysTest::list);
            assertGroups(plan.collect(), groups.size(), groups::get);
            assertThat(plan.explain()).contains("isolate its hot key");
            assertThat(losing.events(EngineEvent.StageStarted.class)).hasSize(2);
            losing.kill(losing.executors().get(0));
            assertGroups(plan.collect(), groups.size(), groups::get);
        }
    }

    /** A list of the values themselves would be grouped. With a function it has states that grow. */
    private static Dataset<Pair<Object, List<Long>>> lists(List<Pair<Object, Long>> pairs) {
        return keyed(cluster.session(), pairs)
                .aggregate(Aggregators.both(Aggregators.<Long>collectToList().on((Long id) -> id), Aggregators.count()))
                .mapValues(both -> both.key().stream().sorted().toList());
    }

    @Test
    void aStateThatIsLargeOnlyBesideTheOthersOfItsMapIsMergedAlone() throws Exception {
        Dataset<Pair<Object, List<Long>>> lists = lists(pairs(0, 6_000, 1));
        assertThat(lists.collect().stream().mapToInt(row -> row.value().size()).sum())
                .isEqualTo(6_000);
        assertThat(lists.explain()).contains("hot states: partition");
    }

    @Test
    void aLargeStateIsMergedAloneUnlessThePartitionsMatter() throws Exception {
        List<Pair<Object, Long>> pairs = pairs(0, 15_000, 1);
        Map<Object, List<Long>> groups = byKey(pairs);
        Function<Object, List<Long>> sorted =
                key -> groups.get(key).stream().sorted().toList();
        Dataset<Pair<Object, List<Long>>> lists = lists(pairs);
        assertGroups(lists.collect(), groups.size(), sorted);
        assertThat(lists.explain()).contains("hot states: partition");

        for (Dataset<Pair<Object, List<Long>>> whole :
                List.of(lists(pairs).mapPartitions(all -> all), lists(pairs).repartition(3))) {
            assertGroups(whole.collect(), groups.size(), sorted);
            assertThat(whole.explain()).doesNotContain("hot states");
        }
    }
}
