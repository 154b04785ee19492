package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is written of records that go through a shuffle, and how often. */
@Timeout(120)
class PruneColumnsTest {

    private static final int ROWS = 4_000;

    @TempDir
    private Path directory;

    @TempDir
    private Path scratch;

    record Row(int id, String text, long number) {}

    /** Partitions are so large that rows lie in columns. */
    private TestCluster cluster() {
        return TestCluster.of(1, 2, scratch, "evenkeel.default.parallelism", "2");
    }

    private Dataset<Row> file(EngineSession session) {
        String file = directory.resolve("rows").toString();
        List<Row> rows = IntStream.range(0, ROWS)
                .mapToObj(i -> new Row(i, "t".repeat(100) + i, i))
                .toList();
        session.of(rows).coalesce(1).writeCsv(file).overwrite(true).saveRecords(Row.class);
        return session.csv(file).records(Row.class);
    }

    /** How many bytes went into shuffles since it was asked last. */
    private static long written(TestCluster cluster) {
        long bytes = cluster.events(EngineEvent.TaskEnded.class)
                .mapToLong(task -> task.metrics().shuffleBytesWritten())
                .sum();
        cluster.forgetEvents();
        return bytes;
    }

    @Test
    void onlyWhatIsLookedAtIsWrittenAndAllOnlyOnce() {
        try (TestCluster cluster = cluster()) {
            Dataset<Row> rows = file(cluster.session());
            KeyedDataset<Integer, Pair<Row, Row>> joined = rows.keyBy(Row::id).join(rows.keyBy(Row::id));
            written(cluster);

            assertThat(joined.map(row -> row.value().left().number()).reduce(Long::sum))
                    .contains(ROWS * (ROWS - 1L) / 2);
            assertThat(written(cluster)).as("numbers").isBetween(1L, ROWS * 40L);
            assertThat(joined.map(row -> row.value().left().number()).reduce(Math::max))
                    .contains(ROWS - 1L);
            assertThat(joined.count()).isEqualTo(ROWS);
            assertThat(written(cluster)).as("what is there already").isZero();

            assertThat(joined.map(row -> row.value().left().text()).distinct().count())
                    .isEqualTo(ROWS);
            assertThat(written(cluster)).as("whole records").isGreaterThan(ROWS * 100L);
            assertThat(joined.collect())
                    .hasSize(ROWS)
                    .allMatch(row -> row.value().left().equals(row.value().right()));
            assertThat(written(cluster)).as("the other side").isLessThan(ROWS * 130L);
            assertThat(joined.collect()).hasSize(ROWS);
            assertThat(written(cluster)).isZero();
        }
    }

    @Test
    void whatIsKeptOfAJoinIsAllThatIsWrittenForIt() {
        try (TestCluster cluster = cluster()) {
            Dataset<Row> rows = file(cluster.session());
            Dataset<Long> kept = rows.keyBy(Row::id)
                    .join(rows.keyBy(Row::id))
                    .map(row -> row.value().left().number())
                    .cache();
            written(cluster);

            assertThat(kept.reduce(Long::sum)).contains(ROWS * (ROWS - 1L) / 2);
            assertThat(written(cluster)).isBetween(1L, ROWS * 40L);
        }
    }

    @Test
    void cogroupsAndSortedGroupsGetWhatIsLookedAt() {
        try (TestCluster cluster = cluster()) {
            KeyedDataset<Integer, Row> rows = file(cluster.session()).keyBy(Row::id);
            written(cluster);

            assertThat(rows.cogroup(rows)
                            .map(row -> row.value().second().iterator().next().number())
                            .reduce(Math::max))
                    .contains(ROWS - 1L);
            assertThat(written(cluster)).isBetween(1L, ROWS * 40L);

            assertThat(rows.sortedGroups(Row::number)
                            .map(row -> row.value().iterator().next().id())
                            .reduce(Math::max))
                    .contains(ROWS - 1);
            assertThat(written(cluster)).isBetween(1L, ROWS * 40L);

            Dataset<Long> ofLists = rows.groupByKey().map(row -> {
                List<Row> group = new ArrayList<>();
                row.value().forEach(group::add);
                group.sort(Comparator.comparing(Row::id));
                return group.get(0).number();
            });
            assertThat(rows.groupByKey()
                            .flatMapValues(group -> group)
                            .map(row -> row.value().number())
                            .explain())
                    .contains("reads id, number\n");
            assertThat(ofLists.reduce(Math::max)).contains(ROWS - 1L);
            assertThat(written(cluster)).isBetween(1L, ROWS * 40L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json"})
    void aScanBeforeARowWiseFunctionReadsOnlyItsColumns(String format) throws IOException {
        int rows = 20_000;
        String line = format.equals("csv") ? "%d,t,%s" : "{\"id\":%d,\"text\":\"t\",\"number\":%s}";
        List<String> lines = new ArrayList<>(format.equals("csv") ? List.of("id,text,number") : List.of());
        IntStream.range(0, rows).forEach(i -> lines.add(line.formatted(i, 7)));
        String file = Files.write(directory.resolve("rows." + format), lines).toString();
        try (TestCluster cluster = TestCluster.of(1, 1, scratch, "evenkeel.optimizer.poisonPrunedColumns", "true")) {
            Dataset<Row> scan = format.equals("csv")
                    ? cluster.session().csv(file).records(Row.class)
                    : cluster.session().json(file).records(Row.class);
            Dataset<Long> flat = scan.flatMap(
                    row -> LongStream.of(1, 2).mapToObj(n -> n * row.id()).toList());
            Dataset<Long> multi = scan.mapMulti((row, out) -> out.accept(3L * row.id()));

            Dataset<Long> pulled = scan.map(row -> 3L * row.id()).mapPartitions(partition -> partition);

            for (Dataset<Long> numbers : List.of(flat, multi, pulled)) {
                assertThat(numbers.explain()).contains("reads id\n");
                assertThat(numbers.reduce(Long::sum)).contains(3L * rows * (rows - 1) / 2);
            }
            assertThat(scan.flatMap(row -> List.of(row)).collect()).allMatch(row -> row.number() == 7);
            assertThatThrownBy(scan.map(row -> 1 / (row.id() - 9_000)).mapPartitions(partition -> partition)::collect)
                    .hasMessageContaining("Row[id=9000, text=null, number=0] (pruned columns are empty here)");
        }
    }

    @Test
    void aRowInAMessageSaysWhatItLacks() {
        try (TestCluster cluster = cluster()) {
            Dataset<Row> sorted = file(cluster.session()).sortBy(Row::id);
            assertThatThrownBy(() -> sorted.map(row -> 10 / (row.number() - 7)).reduce(Long::sum))
                    .hasMessageContaining("number=7")
                    .hasMessageContaining("pruned columns are empty here");
        }
    }
}
