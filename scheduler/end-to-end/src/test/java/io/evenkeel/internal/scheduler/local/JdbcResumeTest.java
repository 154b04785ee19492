package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which interrupted runs with a shuffle are resumed, with and without checksums in the ledger. */
@Timeout(300)
class JdbcResumeTest {

    private static final int ROWS = 60;
    private static final AtomicInteger BOUND = new AtomicInteger();

    @TempDir
    private Path directory;

    private TestDatabase database;
    private TestCluster cluster;
    private Dataset<Long> numbers;
    private int runs;

    record Carrier(long n, Object extra) {}

    @BeforeEach
    void start() throws SQLException {
        database = TestDatabase.all(directory).get(0);
        database.execute("CREATE TABLE numbers (n BIGINT)");
        cluster = TestCluster.of(1, 1, directory, "evenkeel.default.parallelism", "3");
        numbers = cluster.session().range(0, ROWS);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The last row fails if {@code fails}; the single slot has written the other partitions by then. */
    private long write(Dataset<Carrier> rows, boolean fails) {
        return rows.writeJdbc(database.connections())
                .runId("run-" + runs)
                .execute("INSERT INTO numbers VALUES (?)", (row, statement) -> {
                    if (fails && BOUND.incrementAndGet() == ROWS) {
                        throw new EngineException(ErrorCode.MALFORMED_INPUT, "the test's");
                    } else if (row.extra() instanceof List<?> list) {
                        list.clear();
                    }
                    statement.setLong(1, row.n());
                });
    }

    /** Returns the number of written rows. */
    private long interrupt(Dataset<Carrier> rows) throws SQLException {
        database.execute("DELETE FROM numbers");
        runs++;
        BOUND.set(0);
        assertThatThrownBy(() -> write(rows, true)).hasMessageContaining("the test's");
        long written = database.number("SELECT count(*) FROM numbers");
        assertThat(written).isBetween(1L, ROWS - 1L);
        return written;
    }

    private long interruptWithoutChecksums(Dataset<Carrier> rows) throws SQLException {
        long written = interrupt(rows);
        database.execute("DELETE FROM evenkeel_commits WHERE part BETWEEN -268435456 AND -1");
        return written;
    }

    private void assertResumes(Dataset<Carrier> rows, long written) throws SQLException {
        assertThat(write(rows, false)).isEqualTo(ROWS - written);
        assertThat(database.query("SELECT n FROM numbers ORDER BY n").stream()
                        .map(row -> ((Number) row.get(0)).longValue()))
                .containsExactlyElementsOf(LongStream.range(0, ROWS).boxed().toList());
    }

    private static Dataset<Carrier> plain(Dataset<Long> rows) {
        return rows.map(n -> new Carrier(n, ""));
    }

    private Dataset<Long> joined(Dataset<Long> rows, Skew hint) {
        return rows.keyBy(n -> n).withSkew(hint).join(numbers.keyBy(n -> n)).keys();
    }

    @Test
    void rowsThatAnEarlierReleaseMayHavePlacedDifferentlyAreRefused() throws SQLException {
        KeyedDataset<Long, Long> sorted = numbers.sortBy(n -> n).keyBy(n -> n);
        for (Dataset<Long> rows : List.of(
                numbers.distinct().repartition(3),
                sorted.leftOuterJoin(numbers.keyBy(n -> n)).keys(),
                sorted.repartition(3).zipWithIndex().values().distinct(),
                joined(numbers, Skew.splitKeys()),
                joined(numbers.distinct(), Skew.saltAndReplicate(SkewStep.Side.RIGHT, 2)))) {
            long written = interruptWithoutChecksums(plain(rows));
            assertThatThrownBy(() -> write(plain(rows), false))
                    .hasMessageContaining("may have partitioned differently");
            assertThat(database.number("SELECT count(*) FROM numbers")).isEqualTo(written);
        }
    }

    @Test
    void rowsThatEveryReleasePlacesAlikeNeedNoChecksums() throws SQLException {
        for (Dataset<Long> rows : List.of(
                numbers.repartition(2).repartition(3),
                numbers.distinct().repartition(3).distinct(),
                numbers.keyBy(n -> n)
                        .withSkew(Skew.twoStageOfHotKeys(2, 2))
                        .reduceByKey(Long::sum)
                        .keys(),
                numbers.distinct()
                        .keyBy(n -> n)
                        .leftOuterJoin(numbers.groupBy(n -> n).mapValues(group -> 1))
                        .keys(),
                joined(numbers, Skew.saltAndReplicate(SkewStep.Side.RIGHT, 2)))) {
            assertResumes(plain(rows), interruptWithoutChecksums(plain(rows)));
        }
    }

    private Dataset<Carrier> withCollections(String first, String second) {
        return numbers.distinct().map(n -> {
            Set<String> set = new LinkedHashSet<>(List.of(first, second));
            Map<String, Set<String>> map = new LinkedHashMap<>();
            set.forEach(key -> map.put(key, set));
            return new Carrier(n, map);
        });
    }

    @Test
    void setsAndMapsAreComparedByContent() throws SQLException {
        long written = interrupt(withCollections("a", "b"));
        assertThatThrownBy(() -> write(withCollections("a", "c"), false)).hasMessageContaining("has other rows now");
        assertResumes(withCollections("b", "a"), written);
    }

    @Test
    void aGroupInARecordOrABinderThatChangesItsRowDoesNotPreventResuming() throws SQLException {
        for (Dataset<Carrier> rows : List.of(
                numbers.groupBy(n -> n).map(group -> new Carrier(group.key(), group.value())),
                numbers.distinct().map(n -> new Carrier(n, new ArrayList<>(List.of(n)))))) {
            assertResumes(rows, interrupt(rows));
        }
    }
}
