package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sums that are rounded differently when they are recomputed are neither lost nor duplicated (SPARK-51756). */
class RecomputedValuesTest {
    private static final int KEYS = 400;
    private static final List<Long> ALL = LongStream.range(0, KEYS).boxed().toList();
    private static final AtomicLong ROUNDING = new AtomicLong();
    private static final AtomicInteger COMPUTED = new AtomicInteger();

    /** What a release that did not round doubles stored for the first partition of {@link #writeRepartitioned}. */
    private static final int UNROUNDED_CHECKSUM = -64670108;

    @TempDir
    private Path directory;

    record Row(long n) {}

    enum Routing {
        REPARTITION,
        SALTED_JOIN,
        SAMPLE,
        ROW_NUMBERS,
        SORT,
        KEY,
        AGGREGATION,
        AGGREGATION_BY_BITS,
        SWAP_IN_SORT,
        SWAP_IN_SHUFFLE,
        SWAP_IN_AGGREGATION;

        Dataset<Long> keys(EngineSession session) {
            return switch (this) {
                case REPARTITION, SALTED_JOIN -> byContent(session);
                case SAMPLE -> joined(session).sample(false, 1, 1).map(Pair::key);
                case ROW_NUMBERS ->
                    joined(session)
                            .window(row -> row.key() % 8, Ordering.ascending(row -> 0))
                            .select(WindowFunctions.rowNumber(), (row, number) -> Pair.of(number, row.key()))
                            .keyBy(Pair::key)
                            .partitionByHash()
                            .values()
                            .map(Pair::value);
                case SORT -> sums(session).sortBy(Pair::value).map(Pair::key);
                case KEY ->
                    sums(session).keyBy(Pair::value).partitionByHash().values().map(Pair::key);
                case AGGREGATION ->
                    sums(session)
                            .mapToPair(sum -> Pair.of(sum.value(), sum.key()))
                            .reduceByKey(Long::sum)
                            .values();
                case AGGREGATION_BY_BITS ->
                    sums(session)
                            .mapToPair(sum -> Pair.of(Double.doubleToLongBits(sum.value()), sum.key()))
                            .reduceByKey(Long::sum)
                            .values();
                case SWAP_IN_SORT -> swapping(session).sortByKey().values();
                case SWAP_IN_SHUFFLE -> swapping(session).partitionByHash().values();
                case SWAP_IN_AGGREGATION ->
                    swapping(session).reduceByKey(Long::sum).values();
            };
        }

        private Dataset<Long> byContent(EngineSession session) {
            Dataset<Pair<Double, Long>> sums = session.range(0, KEYS)
                    .mapToPair(key -> Pair.of(key, 0.1 + Math.ulp(0.1) * (key * ROUNDING.get() % 5)))
                    .reduceByKey(Double::sum)
                    .map(sum -> Pair.of(sum.value(), sum.key()));
            Dataset<Pair<Double, Long>> moved = this == SALTED_JOIN
                    ? sums.keyBy(sum -> 0L)
                            .withSkew(Skew.saltAndReplicate(SkewStep.Side.LEFT, 8))
                            .join(session.range(0, 1).keyBy(key -> key))
                            .values()
                            .map(match -> match.left())
                    : sums.repartition(4);
            return moved.map(Pair::value);
        }
    }

    /** Returns rows without a deterministic order, whose content depends on {@link #ROUNDING}. */
    private static Dataset<Pair<Long, Long>> joined(EngineSession session) {
        return session.range(0, KEYS)
                .keyBy(key -> key)
                .join(session.range(0, KEYS).keyBy(key -> key))
                .map(row -> Pair.of(row.key(), ROUNDING.get()));
    }

    /** Returns another sum for each key, whose last digit depends on {@link #ROUNDING}. */
    private static KeyedDataset<Long, Double> sums(EngineSession session) {
        return session.range(0, KEYS)
                .mapToPair(key -> Pair.of(key, key + 1 + Math.ulp(key + 1.0) * ROUNDING.get()))
                .reduceByKey(Double::sum);
    }

    /** Returns rows that trade their keys in pairs when the rounding changes, so that each task has the same keys as before. */
    private static KeyedDataset<Double, Long> swapping(EngineSession session) {
        return sums(session).filter(sum -> sum.key() < KEYS / 2).flatMapToPair(sum -> {
            long shift = (Double.doubleToLongBits(sum.value()) & 1) * KEYS;
            return List.of(
                    Pair.of(sum.key() + 0.5 + shift, sum.key()),
                    Pair.of(sum.key() + 0.5 + KEYS - shift, sum.key() + KEYS / 2));
        });
    }

    private TestCluster cluster() {
        return TestCluster.of(2, 1, directory, "evenkeel.default.parallelism", "4");
    }

    private static void loseAnExecutor(TestCluster cluster) {
        cluster.kill(cluster.executors().get(0));
        cluster.addExecutor();
    }

    private static void assertCompleteAfterLosses(TestCluster cluster, Dataset<Long> keys) {
        for (int loss = 0; loss < 3; loss++) {
            assertThat(keys.collect().stream().sorted().toList()).isEqualTo(ALL);
            ROUNDING.incrementAndGet();
            loseAnExecutor(cluster);
        }
    }

    @ParameterizedTest
    @EnumSource
    void rowsThatAreDistributedByTheirValuesStayComplete(Routing routing) {
        try (TestCluster cluster = cluster()) {
            Dataset<Long> keys = routing.keys(cluster.session());
            assertCompleteAfterLosses(
                    cluster, keys.keyBy(key -> key).partitionByHash().values());
        }
    }

    @ParameterizedTest
    @EnumSource
    void cachedRowsStayComplete(Routing routing) {
        try (TestCluster cluster = cluster()) {
            assertCompleteAfterLosses(cluster, routing.keys(cluster.session()).cache());
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"REPARTITION", "SALTED_JOIN", "SAMPLE", "ROW_NUMBERS", "KEY", "AGGREGATION", "SWAP_IN_AGGREGATION"
            })
    void anIteratorFailsOnlyIfRowsHaveMoved(Routing routing) {
        try (TestCluster cluster = cluster()) {
            Dataset<Long> keys = routing.keys(cluster.session());
            Iterator<Long> same = keys.toLocalIterator();
            List<Long> read = new ArrayList<>(List.of(same.next()));
            loseAnExecutor(cluster);
            loseAnExecutor(cluster);
            same.forEachRemaining(read::add);
            assertThat(read.stream().sorted().toList()).isEqualTo(ALL);

            Iterator<Long> moved = keys.toLocalIterator();
            assertThat(moved.next()).isNotNull();
            ROUNDING.incrementAndGet();
            loseAnExecutor(cluster);
            loseAnExecutor(cluster);
            assertThatThrownBy(() -> moved.forEachRemaining(read::add))
                    .hasMessageContaining("cannot be recomputed consistently");
        }
    }

    record Sum(long key, double sum) {}

    /** The checksum rejects the first batch of such keys, whose rows are then aggregated one by one. */
    @Test
    void rowsInColumnsAreCountedOnceByAFractionalKey() {
        try (TestCluster cluster = cluster()) {
            assertThat(cluster.session()
                            .range(0, 12_000)
                            .aggregateBy(
                                    FieldAggregators.key(n -> n),
                                    FieldAggregators.sumDouble(n -> n % 3 + 0.5),
                                    Sum::new)
                            .filter(sum -> sum.key() % 2 == 0)
                            .keyBy(Sum::sum)
                            .countByKey())
                    .isEqualTo(Map.of(0.5, 2_000L, 1.5, 2_000L, 2.5, 2_000L));
        }
    }

    @Test
    void sumsThatAreOnlyValuesMayDifferHoweverTasksAreSplit() {
        try (TestCluster cluster = TestCluster.of(
                2, 2, directory, "evenkeel.default.parallelism", "4", "evenkeel.stragglers.forcedRows", "40")) {
            Iterator<Long> keys = sums(cluster.session())
                    .mapToPair(sum -> Pair.of(sum.key() / 2, sum.value()))
                    .reduceByKey(Double::sum)
                    .keys()
                    .toLocalIterator();
            List<Long> read = new ArrayList<>(List.of(keys.next()));
            ROUNDING.incrementAndGet();
            loseAnExecutor(cluster);
            loseAnExecutor(cluster);
            keys.forEachRemaining(read::add);
            assertThat(read.stream().sorted().toList()).isEqualTo(ALL.subList(0, KEYS / 2));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REPARTITION", "SALTED_JOIN", "KEY", "AGGREGATION"})
    void aRunIsResumedOnlyIfNoRowHasMoved(Routing routing) throws SQLException {
        TestDatabase database = TestDatabase.embedded("SQLite", "jdbc:sqlite:" + directory.resolve("db"));
        database.execute("CREATE TABLE numbers (n BIGINT)");
        COMPUTED.set(0);
        assertThatThrownBy(() -> write(routing, database, KEYS * 3 / 4)).hasMessageContaining("the test's");
        long written = database.number("SELECT count(*) FROM numbers");
        assertThat(written).isBetween(1L, KEYS - 1L);

        ROUNDING.incrementAndGet();
        assertThatThrownBy(() -> write(routing, database, -1))
                .hasMessageContaining("has other rows now")
                .hasMessageContaining("DELETE FROM evenkeel_commits WHERE run = 'sums-");
        assertThat(database.number("SELECT count(*) FROM numbers")).isEqualTo(written);

        ROUNDING.decrementAndGet();
        assertThat(write(routing, database, -1)).isEqualTo(KEYS - written);
        assertThat(database.number("SELECT count(DISTINCT n) FROM numbers")).isEqualTo(KEYS);
    }

    @Test
    void aRunIsResumedIfOnlyTheLastDigitsOfItsSumsDiffer() throws SQLException {
        TestDatabase database = TestDatabase.embedded("SQLite", "jdbc:sqlite:" + directory.resolve("db"));
        database.execute("CREATE TABLE totals (n BIGINT, total DOUBLE)");
        COMPUTED.set(0);
        assertThatThrownBy(() -> writeTotals(database, KEYS * 3 / 8)).hasMessageContaining("the test's");
        long written = database.number("SELECT count(*) FROM totals");
        assertThat(written).isPositive();

        ROUNDING.incrementAndGet();
        assertThat(writeTotals(database, -1)).isEqualTo(KEYS / 2 - written);
        assertThat(database.number("SELECT count(DISTINCT n) FROM totals")).isEqualTo(KEYS / 2);
    }

    @Test
    void aRunIsResumedFromChecksumsOfUnroundedDoubles() throws SQLException {
        TestDatabase database = TestDatabase.embedded("SQLite", "jdbc:sqlite:" + directory.resolve("db"));
        database.execute("CREATE TABLE totals (n BIGINT, total DOUBLE)");
        COMPUTED.set(0);
        ROUNDING.set(0);
        assertThatThrownBy(() -> writeRepartitioned(database, KEYS * 3 / 8)).hasMessageContaining("the test's");
        long written = database.number("SELECT count(*) FROM totals");
        String isChecksum = " WHERE part BETWEEN -268435456 AND -1";
        assertThat(database.number("SELECT count(*) FROM evenkeel_commits" + isChecksum))
                .isOne();

        database.execute("UPDATE evenkeel_commits SET part = " + (UNROUNDED_CHECKSUM + 4) + isChecksum);
        assertThatThrownBy(() -> writeRepartitioned(database, -1)).hasMessageContaining("has other rows now");

        database.execute("UPDATE evenkeel_commits SET part = " + UNROUNDED_CHECKSUM + isChecksum);
        assertThat(writeRepartitioned(database, -1)).isEqualTo(KEYS - written);
        assertThat(database.number("SELECT count(DISTINCT n) FROM totals")).isEqualTo(KEYS);
    }

    private static long writeRepartitioned(TestDatabase database, int failingRow) {
        try (EngineSession session = oneTaskAtATime()) {
            return sums(session)
                    .repartition(4)
                    .map(sum -> new Total(failingAt(failingRow, sum.key()), sum.value()))
                    .writeJdbc(database.connections())
                    .runId("totals")
                    .insert("totals", Total.class);
        }
    }

    record Total(long n, double total) {}

    private static long writeTotals(TestDatabase database, int failingRow) {
        try (EngineSession session = oneTaskAtATime()) {
            return sums(session)
                    .mapToPair(sum -> Pair.of(sum.key() / 2, sum.value()))
                    .reduceByKey(Double::sum)
                    .map(sum -> new Total(failingAt(failingRow, sum.key()), sum.value()))
                    .writeJdbc(database.connections())
                    .runId("totals")
                    .insert("totals", Total.class);
        }
    }

    private static long failingAt(int failingRow, long key) {
        if (COMPUTED.incrementAndGet() == failingRow) {
            throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
        }
        return key;
    }

    private static EngineSession oneTaskAtATime() {
        return EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.default.parallelism", "4")
                .build();
    }

    private static long write(Routing routing, TestDatabase database, int failingRow) {
        try (EngineSession session = oneTaskAtATime()) {
            return routing.keys(session)
                    .map(key -> new Row(failingAt(failingRow, key)))
                    .writeJdbc(database.connections())
                    .runId("sums")
                    .insert("numbers", Row.class);
        }
    }
}
