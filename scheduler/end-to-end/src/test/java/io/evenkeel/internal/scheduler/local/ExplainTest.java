package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code explain()} shows of typical plans, to the letter but for line numbers. */
class ExplainTest {

    private TestCluster cluster;
    private EngineSession session;

    @BeforeEach
    void open(@TempDir Path directory) {
        cluster = TestCluster.of(1, 2, directory);
        session = cluster.session();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String shown(Dataset<?> rows) {
        return rows.explain().replaceAll("ExplainTest\\.java:\\d+", "L").replaceAll("by (sort|bypass): .*", "by $1: …");
    }

    @Test
    void narrowOperatorsAreOneStage() {
        assertThat(shown(session.range(0, 10).map(n -> n + 1).filter(n -> n > 3)))
                .isEqualTo("""
                    Plan
                      filter  [filter at L, 4 partitions, determinate]
                        map  [map at L, 4 partitions, determinate]
                          range 0 to 10  [range at L, 4 partitions, determinate]
                    Stages
                      stage 0: explain at the action  [4 tasks, determinate]
                        read range 0 to 10 → map → filter
                    Rules
                      none applied
                    Row by row
                      range at L: the source returns objects, not columns
                    """);
    }

    @Test
    void anAggregationIsTwoStagesAndCombinesBeforeTheShuffle() {
        assertThat(shown(session.range(0, 10)
                        .keyBy(n -> n % 3)
                        .reduceByKey(Long::sum)
                        .withPartitions(8)))
                .isEqualTo("""
                    Plan
                      aggregate sum of longs  [reduceByKey at L, 8 partitions, unordered]
                        exchange 0, hash(8), combining sum of longs  [reduceByKey at L, 8 partitions, unordered]
                          range 0 to 10  [range at L, 4 partitions, determinate]
                    Stages
                      stage 0: reduceByKey at L  [4 tasks, unordered]
                        read range 0 to 10
                        writes shuffle 0 for 8 reducers by bypass: …
                      stage 1: explain at the action  [8 tasks, unordered]
                        shuffle 0 → aggregate sum of longs
                    Rules
                      none applied
                    Row by row
                      range at L: the source returns objects, not columns
                    """.replace("exchange 0", "exchange 1").replace("shuffle 0", "shuffle 1"));
    }

    @Test
    void aJoinReadsTwoShuffles() {
        KeyedDataset<Long, Long> left = session.range(0, 10).keyBy(n -> n);
        KeyedDataset<Long, Long> right = session.range(5, 9).keyBy(n -> n);
        assertThat(shown(left.join(right))).isEqualTo("""
            Plan
              inner join  [join at L, 4 partitions, unordered]  shuffle join
                exchange 0, hash(4)  [join at L, 4 partitions, determinate]
                  range 0 to 10  [range at L, 4 partitions, determinate]
                exchange 1, hash(4)  [join at L, 4 partitions, determinate]
                  range 5 to 9  [range at L, 4 partitions, determinate]
            Stages
              stage 0: join at L  [4 tasks, determinate]
                read range 0 to 10
                writes shuffle 0 for 4 reducers by bypass: …
              stage 1: join at L  [4 tasks, determinate]
                read range 5 to 9
                writes shuffle 1 for 4 reducers by bypass: …
              stage 2: explain at the action  [4 tasks, unordered]
                shuffle 0, shuffle 1 → inner join
            Rules
              none applied
            Row by row
              range at L: the source returns objects, not columns
              range at L: the source returns objects, not columns
            """);
    }

    @Test
    void aDatasetUsedTwiceIsShownAndPlannedOnce() {
        KeyedDataset<Long, Long> sums = session.range(0, 10).keyBy(n -> n % 3).reduceByKey(Long::sum);
        String shown = shown(sums.union(sums));
        assertThat(shown)
                .contains("(its inputs are shown above)")
                .contains("stage 1")
                .doesNotContain("stage 2");
    }

    @Test
    void indeterminateRowsAreSaidToBe() {
        assertThat(shown(session.range(0, 10).map(n -> n + 1).indeterminate().repartition(3)))
                .contains("read rows  [repartition at L, 3 partitions, indeterminate]")
                .contains("round-robin(3)");
    }

    record Sale(String shop, String day, long cents) {}

    private static boolean isDear(long cents, int euros) {
        return cents > 100L * euros;
    }

    /** What programs look at is read of files, and where that may be all it says who is the cause. */
    @Test
    void theColumnsAreShownThatAreRead(@TempDir Path files) throws IOException {
        Path file = Files.writeString(files.resolve("sales.csv"), "shop,day,cents\na,2026-01-01,5\n");
        Dataset<Sale> sales = session.csv(file.toString()).records(Sale.class);
        assertThat(sales.keyBy(Sale::shop)
                        .aggregate(Aggregators.sumLong(Sale::cents))
                        .explain())
                .contains("reads shop, cents\n");
        assertThat(sales.filter(sale -> sale.cents() > 1)
                        .map(sale -> sale.day().length())
                        .explain())
                .contains("reads day, cents\n");
        assertThat(sales.keyBy(Sale::shop)
                        .join(sales.keyBy(Sale::shop))
                        .map(row ->
                                row.value().left().cents() + row.value().right().cents())
                        .explain())
                .contains("reads shop, cents\n");
        Dataset<Sale> others = session.csv(file.toString()).records(Sale.class);
        assertThat(sales.keyBy(Sale::day)
                        .semiJoin(others.filter(sale -> isDear(sale.cents(), 7)).keyBy(Sale::day))
                        .map(row -> row.value().shop())
                        .explain())
                .contains("reads shop, day\n", "reads day, cents\n");
        assertThat(shown(sales.map(sale -> sale.toString())))
                .contains("reads all columns, since map at L may read any\n");
        assertThat(shown(sales.keyBy(Sale::shop).groupByKey()))
                .contains("reads all columns, since groupByKey at L may read any\n");
    }

    @Test
    void theWriterIsShownWithItsReason() {
        KeyedDataset<Long, Long> rows = session.range(0, 10).keyBy(n -> n % 3);
        assertThat(rows.groupByKey().withPartitions(200).explain())
                .contains("for 200 reducers by bypass: few reducers, so each has a buffer and no sort is needed\n");
        assertThat(rows.groupByKey().withPartitions(2001).explain())
                .contains("for 2001 reducers by sort: ")
                .contains("(bypass: 2001 reducers are more than evenkeel.shuffle.sort.bypassMergeThreshold (2000))\n");
        assertThat(rows.reduceByKey((left, right) -> left + right).explain()).contains("by bypass: ");
    }
}
