package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.stats.LongAccumulator;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job on five uneven splits keeps two slots busy, unless something depends on its partitions. */
@Tag("large")
final class TaskWavesTest {
    private static final long[] BOUNDS = {0, 300_000, 1_100_000, 2_200_000, 3_300_000, 4_400_000};
    private static final int KEYS = 100;

    record Sale(long id, long key) {}

    record Total(long key, long sales) {}

    @TempDir
    private static Path directory;

    private final List<TaskAttemptId> started = new CopyOnWriteArrayList<>();
    private final EngineSession session = open("");
    private final Dataset<Sale> sales = read(session);

    @BeforeAll
    static void writeInput() {
        try (EngineSession writing = EngineSession.builder().master("local[2]").build()) {
            Dataset<Long> ids = IntStream.range(1, BOUNDS.length)
                    .mapToObj(file ->
                            writing.range(BOUNDS[file - 1], BOUNDS[file]).coalesce(1))
                    .reduce((one, other) -> one.union(other))
                    .orElseThrow();
            ParquetFiles.write(
                            ids.map(id -> new Sale(id, id % KEYS)),
                            directory.resolve("sales").toString())
                    .compression(ParquetCompression.NONE)
                    .saveRecords(Sale.class);
        }
    }

    @AfterEach
    void stop() {
        session.close();
    }

    private EngineSession open(String excludedRules) {
        return EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.optimizer.excludedRules", excludedRules)
                .config("evenkeel.stragglers.enabled", "false")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskStarted start) {
                        started.add(start.task());
                    }
                })
                .build();
    }

    private static Dataset<Sale> read(EngineSession from) {
        return ParquetFiles.read(from, directory.resolve("sales").toString()).records(Sale.class);
    }

    private static KeyedDataset<Long, Long> counts(Dataset<Sale> rows) {
        return rows.keyBy(Sale::key).aggregate(Aggregators.count());
    }

    private static Dataset<Total> totals(KeyedDataset<Long, Long> counts) {
        return counts.map(count -> new Total(count.key(), count.value()));
    }

    /** Writes the totals, checks them, and returns the number of tasks in each stage. */
    private List<Long> write(Dataset<Total> totals) {
        String output = directory.resolve("totals").toString();
        started.clear();
        ParquetFiles.write(totals, output).overwrite(true).saveRecords(Total.class);
        List<Long> tasks = tasksPerStage();
        assertThat(ParquetFiles.read(session, output).records(Total.class).collect())
                .containsExactlyInAnyOrderElementsOf(LongStream.range(0, KEYS)
                        .mapToObj(key -> new Total(key, 44_000))
                        .toList());
        started.clear();
        return tasks;
    }

    private List<Long> tasksPerStage() {
        return List.copyOf(started.stream()
                .collect(Collectors.groupingBy(TaskAttemptId::stage, LinkedHashMap::new, Collectors.counting()))
                .values());
    }

    @Test
    void bothStagesFillTheirWavesAndLaterActionsReuseTheShuffle() {
        Dataset<Total> totals = totals(counts(sales));
        assertThat(write(totals)).containsExactly(2L, 6L);
        assertThat(totals.collect()).hasSize(KEYS);
        assertThat(tasksPerStage()).hasSize(1);
        assertThat(write(totals(counts(sales.filter(sale -> sale.id() >= 0))))).containsExactly(4L, 6L);
    }

    @Test
    void aJoinWithARuntimeFilterFillsItsWaves() {
        try (EngineSession shuffling = open("BroadcastSmallSide")) {
            Dataset<Sale> some = read(shuffling).filter(sale -> sale.key() == 0);
            Dataset<Sale> joined = read(shuffling).join(some, Sale::id, Sale::id, (sale, same) -> sale);

            ParquetFiles.write(joined, directory.resolve("joined").toString()).saveRecords(Sale.class);
            assertThat(tasksPerStage()).endsWith(6L);
            started.clear();

            assertThat(joined.collect()).hasSize(44_000).allMatch(sale -> sale.key() == 0);
            assertThat(tasksPerStage()).hasSize(1);
            assertThat(joined.explain()).contains("FillLastWave", "AddRuntimeFilter");
        }
    }

    @Test
    void aShuffleThatHasRunKeepsItsPartitions() {
        Dataset<Total> totals = totals(counts(sales));
        assertThat(totals.collect()).hasSize(KEYS);
        assertThat(write(totals)).containsExactly(5L);
    }

    @Test
    void noLaterActionRepeatsAnImpureFunction() {
        LongAccumulator calls = session.longAccumulator("calls");
        Dataset<Total> totals = totals(counts(sales))
                .map(total -> {
                    calls.add(1);
                    return total;
                })
                .distinct();
        assertThat(write(totals)).endsWith(5L);
        assertThat(totals.cache().collect()).hasSize(KEYS);
        assertThat(tasksPerStage()).containsExactly(5L);
        assertThat(calls.value()).isEqualTo(KEYS);
        assertThat(write(totals(sales.keyBy(Sale::key).mapValues(sale -> 1L).reduceByKey((one, other) -> {
                    calls.add(1);
                    return one + other;
                }))))
                .endsWith(5L);
    }

    @Test
    void rowsThatDependOnAnOrderAreTheSameInLaterActions() {
        String output = directory.resolve("chosen").toString();
        for (Dataset<Total> rows : List.of(
                totals(counts(sales)).distinctBy(total -> total.key() % 30),
                totals(counts(sales))
                        .map(Total::key)
                        .distinct()
                        .zipWithUniqueId()
                        .map(row -> new Total(row.key(), row.value())))) {
            ParquetFiles.write(rows, output).overwrite(true).saveRecords(Total.class);
            assertThat(rows.cache().collect())
                    .containsExactlyInAnyOrderElementsOf(ParquetFiles.read(session, output)
                            .records(Total.class)
                            .collect());
        }
    }

    @Test
    void observedPartitionsStay() {
        assertThat(write(totals(counts(sales).withPartitions(5)))).containsExactly(2L, 5L);
        assertThat(write(totals(counts(sales)).mapPartitions(rows -> rows))).containsExactly(2L, 5L);
        assertThat(write(totals(counts(sales).semiJoin(counts(sales))))).endsWith(5L);
        totals(counts(sales)).foreachPartition(rows -> {});
        assertThat(tasksPerStage()).containsExactly(5L, 5L);
    }

    @Test
    void theRulesCanBeExcluded() {
        try (EngineSession plain = open("FillLastWave,CoalesceScans")) {
            assertThat(write(totals(counts(read(plain))))).containsExactly(5L, 5L);
        }
    }

    @Test
    void theLargestSplitsStartFirst() {
        ParquetFiles.write(
                        sales.filter(sale -> sale.id() < 0),
                        directory.resolve("none").toString())
                .saveRecords(Sale.class);
        assertThat(started).map(task -> task.partition().value()).containsExactly(2, 3, 4, 1, 0);
    }

    @Test
    void anImpureInputOfAnAggregateIsNotRepeated() {
        LongAccumulator calls = session.longAccumulator("calls");
        Dataset<Total> totals = sales.aggregateBy(
                FieldAggregators.key(Sale::key),
                FieldAggregators.sumLong(sale -> {
                    calls.add(1);
                    return 1;
                }),
                Total::new);
        assertThat(write(totals)).endsWith(5L);
        assertThat(totals.cache().collect()).hasSize(KEYS);
        assertThat(calls.value()).isEqualTo(4_400_000);
    }

    @Test
    void aScanKeepsTheTasksThatWereAskedFor() {
        Dataset<Sale> rows = ParquetFiles.read(
                        session, directory.resolve("sales").toString())
                .minPartitions(4)
                .records(Sale.class);
        assertThat(write(totals(counts(rows)))).startsWith(5L);
    }
}
