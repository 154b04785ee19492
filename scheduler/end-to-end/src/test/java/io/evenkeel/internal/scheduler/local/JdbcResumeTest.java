package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which interrupted runs with a shuffle are resumed, with and without checksums in the ledger. */
@Timeout(300)
@Tag("integration")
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

    record Line(long n) {}

    @BeforeEach
    void start() throws SQLException {
        database = TestDatabase.all(directory).get(0);
        database.execute("CREATE TABLE numbers (n BIGINT)");
        cluster = TestCluster.of(
                1, 1, directory, "evenkeel.default.parallelism", "3", "evenkeel.text.minSplitSize", "100b");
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

    private long interruptWithoutSplits(Dataset<Carrier> rows) throws SQLException {
        long written = interruptWithoutChecksums(rows);
        database.execute("DELETE FROM evenkeel_commits WHERE part BETWEEN -536870912 AND -268435457");
        return written;
    }

    private void assertRefused(Dataset<Carrier> rows, long written) throws SQLException {
        assertThatThrownBy(() -> write(rows, false)).hasMessageContaining("may have partitioned differently");
        assertThat(database.number("SELECT count(*) FROM numbers")).isEqualTo(written);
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
            assertRefused(plain(rows), interruptWithoutChecksums(plain(rows)));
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

    /** Writes the numbers into partition directories, and returns their root. */
    private String files(String name, int count, String header, String format) throws IOException {
        for (int file = 0; file < count; file++) {
            Path parent = Files.createDirectories(directory.resolve(name).resolve("k=" + file));
            Files.writeString(
                    parent.resolve("part"),
                    LongStream.range(file * ROWS / count, (file + 1) * ROWS / count)
                            .mapToObj(format::formatted)
                            .collect(Collectors.joining("\n", header, "\n")));
        }
        return directory.resolve(name).toString();
    }

    private Dataset<Long> json(int files) throws IOException {
        String root = files("json" + files, files, "", "{\"n\":%-2d}");
        return cluster.session().json(root).records(Line.class).map(Line::n);
    }

    @Test
    @SuppressWarnings("NullAway") // keys may be null
    void inputThatAnEarlierReleaseMayHaveSplitDifferentlyIsRefused() throws Exception {
        Dataset<Long> cut = json(1);
        Dataset<Long> pruned = cluster.session()
                .csv(files("csv", 3, "n\n", "%d"))
                .where(Condition.column("k").atLeast(0))
                .records(Line.class)
                .map(Line::n);
        Dataset<Long> withNullKeys = cut.keyBy(n -> n % 2 == 0 ? null : n)
                .leftOuterJoin(numbers.keyBy(n -> n))
                .map(row -> row.value().key());
        for (Dataset<Long> rows : List.of(cut, pruned, withNullKeys)) {
            assertRefused(plain(rows), interruptWithoutSplits(plain(rows)));
        }
        assertResumes(plain(cut), interrupt(plain(cut)));
        for (Dataset<Long> rows : List.of(cut.distinct(), json(3))) {
            assertResumes(plain(rows), interruptWithoutSplits(plain(rows)));
        }
    }

    private Dataset<Carrier> selected(String root, int first) {
        Condition where = Condition.column("k").between(first, first + 2);
        Dataset<Line> lines = root.endsWith("csv")
                ? cluster.session().csv(root).where(where).records(Line.class)
                : cluster.session().json(root).where(where).records(Line.class);
        return plain(lines.map(Line::n));
    }

    @Test
    void aConditionThatSelectsOtherFilesOfTheSameSizeIsRefused() throws Exception {
        for (String root : List.of(files("csv", 3, "n\n", "%08d"), files("json", 3, "", "{\"n\":%-2d}"))) {
            Path extra = Files.createDirectory(Path.of(root, "k=3"));
            Files.copy(Path.of(root, "k=0", "part"), extra.resolve("part"));
            long written = interrupt(selected(root, 0));
            assertThatThrownBy(() -> write(selected(root, 1), false)).hasMessageContaining("split differently");
            assertResumes(selected(root, 0), written);
        }
    }

    /** A ledger has only the byte offsets of the cuts, so no release may move a line across one. */
    @Test
    void theLinesAtACutStayInTheirPartitions() throws IOException {
        String text = files("text", 1, "", "%08d");
        assertThat(cluster.session().textFile(text).glom().map(List::size).collect())
                .containsExactly(20, 20, 20);
        String csv = files("csv", 1, "n\n", "%08d");
        assertThat(cluster.session()
                        .csv(csv)
                        .records(Line.class)
                        .glom()
                        .map(List::size)
                        .collect())
                .containsExactly(20, 20, 20);
        assertThat(json(1).glom().map(List::size).collect()).containsExactly(21, 20, 19);
    }

    private Dataset<Carrier> groupsIn(int partition) {
        long key =
                numbers.groupBy(n -> n).keys().glom().collect().get(partition).get(0);
        return numbers.groupBy(n -> key).map(group -> new Carrier(0, group.value()));
    }

    @Test
    void aGroupThatHasMovedToAnEmptyWrittenPartitionIsRefused() throws SQLException {
        assertThat(write(groupsIn(2), false)).isOne();
        database.execute("DELETE FROM evenkeel_commits WHERE part = 2"); // Only the empty partitions are written.
        assertThatThrownBy(() -> write(groupsIn(0), false)).hasMessageContaining("has other rows now");
    }

    @Test
    void aSetThatCannotBeSerialisedIsComparedByContent() throws SQLException {
        Dataset<Carrier> rows = numbers.distinct().map(n -> {
            Set<Long> set = new TreeSet<>(Comparator.comparing(element -> -element));
            set.add(n);
            return new Carrier(n, set);
        });
        assertResumes(rows, interrupt(rows));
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
