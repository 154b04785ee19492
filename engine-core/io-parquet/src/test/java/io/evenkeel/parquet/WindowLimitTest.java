package io.evenkeel.parquet;

import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.stats.LongAccumulator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A top-n per group shuffles few rows, and the same ones however a task receives them. */
@Tag("large")
final class WindowLimitTest {
    private static final int ROWS = 100_000;
    private static final int CONFIGURED_RANKS = Integer.getInteger("evenkeel.test.ranks", 4);

    record Sale(long id, String shop, double amount, String note) {}

    record Ranked(long id, String note, long rank) {}

    @TempDir
    private static Path directory;

    private static final List<Sale> SALES =
            LongStream.range(0, ROWS).mapToObj(WindowLimitTest::sale).toList();
    private static final List<Ranked> EXPECTED = topFour();

    private final AtomicLong shuffled = new AtomicLong();

    private static Sale sale(long id) {
        SplittableRandom random = new SplittableRandom(id);
        return new Sale(id, "s" + random.nextInt(id % 20 == 0 ? ROWS : 5), random.nextInt(9_000), "n" + id);
    }

    @BeforeAll
    static void writeInput() {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            ParquetFiles.write(
                            session.of(SALES).coalesce(1),
                            directory.resolve("sales").toString())
                    .saveRecords(Sale.class);
        }
    }

    private EngineSession open(String excludedRules) {
        shuffled.set(0);
        return EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.optimizer.excludedRules", excludedRules)
                .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskEnded end) {
                        shuffled.addAndGet(end.metrics().shuffleRecordsWritten());
                    }
                })
                .build();
    }

    private static Dataset<Sale> read(EngineSession session) {
        return ParquetFiles.read(session, directory.resolve("sales").toString()).records(Sale.class);
    }

    private static Dataset<Ranked> ranked(Dataset<Sale> sales) {
        return sales.window(Sale::shop, descending(Sale::amount))
                .select(rank(), (sale, rank) -> new Ranked(sale.id(), sale.note(), rank));
    }

    private static List<Ranked> topFour() {
        List<Ranked> top = new ArrayList<>();
        for (List<Sale> shop :
                SALES.stream().collect(Collectors.groupingBy(Sale::shop)).values()) {
            List<Double> best = shop.stream()
                    .map(Sale::amount)
                    .sorted(Comparator.reverseOrder())
                    .limit(4)
                    .toList();
            shop.stream()
                    .filter(sale -> best.contains(sale.amount()))
                    .forEach(sale -> top.add(new Ranked(sale.id(), sale.note(), 1L + best.indexOf(sale.amount()))));
        }
        return byId(top);
    }

    private static List<Ranked> byId(List<Ranked> rows) {
        return rows.stream().sorted(Comparator.comparingLong(Ranked::id)).toList();
    }

    private long rowsShuffledWithout(String rules) {
        try (EngineSession session = open(rules)) {
            Dataset<Ranked> top = ranked(read(session)).filter(row -> row.rank() <= 4);
            assertThat(byId(top.collect())).isEqualTo(EXPECTED);
            assertThat(top.count()).isEqualTo(EXPECTED.size());
        }
        return shuffled.get();
    }

    @Test
    void theSameRowsAreDroppedInBatchesAndSingly() {
        assertThat(rowsShuffledWithout("PushWindowLimit")).isEqualTo(ROWS);
        assertThat(rowsShuffledWithout(""))
                .isLessThan(ROWS * 2 / 5)
                .isEqualTo(rowsShuffledWithout("Vectorize"))
                .isEqualTo(rowsShuffledWithout("EliminatePureCalls"));
    }

    private static Dataset<Row> top(EngineSession session, SerializableBiFunction<Row, Long, Row> select) {
        return ParquetFiles.read(session, directory.resolve("sales").toString())
                .records()
                .window(row -> row.select("shop"), descending((Row row) -> row.getDouble("amount")))
                .select(rank(), select)
                .filter(row -> row.getLong("rank") <= 4);
    }

    @Test
    void aRankThatIsAddedToARowIsALimit() {
        try (EngineSession session = open("")) {
            Dataset<Row> top =
                    top(session, (row, rank) -> row.drop("shop", "amount").with("rank", ColumnType.LONG, rank));

            assertThat(top.schema().names()).containsExactly("id", "note", "rank");
            assertThat(shuffled).as("the schema needs no job").hasValue(0);
            assertThat(byId(top.toRecords(Ranked.class).collect())).isEqualTo(EXPECTED);
            assertThat(shuffled).hasValueLessThan(ROWS * 2 / 5);
        }
    }

    @Test
    void aColumnThatNoLongerHoldsTheRankIsNoLimit() {
        try (EngineSession session = open("")) {
            assertThat(top(
                                    session,
                                    (row, rank) -> row.with("rank", ColumnType.LONG, rank)
                                            .with("rank", 1L))
                            .count())
                    .isEqualTo(ROWS);
            assertThat(top(
                                    session,
                                    (row, rank) -> row.with("rank", ColumnType.LONG, rank)
                                            .rename("rank", "old")
                                            .rename("id", "rank"))
                            .count())
                    .isEqualTo(5);
        }
    }

    /** Most ranges have only unique keys and are not tested, and a few have a hot one. */
    @Test
    void eachRangeOfKeysIsLimitedByItself() {
        for (String excludedRules : List.of("", "PushWindowLimit")) {
            try (EngineSession session = EngineSession.builder()
                    .master("local[1]")
                    .config("evenkeel.optimizer.excludedRules", excludedRules)
                    .config("evenkeel.optimizer.subpartitions", "16")
                    .build()) {
                Dataset<Ranked> top = ranked(read(session)).withPartitions(2).filter(row -> row.rank() <= 4);
                assertThat(top.explain()).contains("in 16 subpartitions");
                assertThat(byId(top.collect())).isEqualTo(EXPECTED);
            }
        }
    }

    @Test
    void otherReadersOfTheWindowGetAllRows() {
        try (EngineSession session = open("")) {
            Dataset<Ranked> all = ranked(read(session));
            Dataset<Ranked> top = all.filter(row -> row.rank() <= 4);

            assertThat(top.explain()).contains("partial top 4 per key", "PushWindowLimit");
            assertThat(top.count()).isEqualTo(EXPECTED.size());
            assertThat(all.count()).isEqualTo(ROWS);
            assertThat(top.union(all).explain()).doesNotContain("PushWindowLimit");
        }
    }

    @Test
    void laterActionsReuseTheShuffleOfAnImpureFunction() {
        try (EngineSession session = open("")) {
            LongAccumulator calls = session.longAccumulator("calls");
            Dataset<Ranked> all = ranked(read(session));
            Dataset<Ranked> top = all.filter(row -> row.rank() <= 4)
                    .map(row -> {
                        calls.add(1);
                        return row;
                    })
                    .repartition(2);

            assertThat(top.collect()).hasSameSizeAs(EXPECTED);
            assertThat(top.union(all).collect()).hasSize(ROWS + EXPECTED.size());
            assertThat(calls.value()).isEqualTo(EXPECTED.size());
        }
    }

    @Test
    void aLimitThatExecutorsMayNotShareIsNotPushed() {
        try (EngineSession session = open("")) {
            Dataset<Ranked> top = ranked(read(session)).filter(row -> row.rank() <= CONFIGURED_RANKS);

            assertThat(top.explain()).doesNotContain("PushWindowLimit");
            assertThat(byId(top.collect())).isEqualTo(EXPECTED);
        }
    }

    @Test
    void impureOrUnorderedInputIsShuffledInFull() {
        try (EngineSession session = open("")) {
            for (Dataset<Sale> sales :
                    List.of(read(session).distinct(), read(session).filter(sale -> System.nanoTime() != 0))) {
                assertThat(ranked(sales).filter(row -> row.rank() <= 4).explain())
                        .doesNotContain("PushWindowLimit");
            }
        }
    }
}
