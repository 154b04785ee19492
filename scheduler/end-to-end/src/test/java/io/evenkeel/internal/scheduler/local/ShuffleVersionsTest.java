package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumDouble;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A shuffle of pruned records and the one of whole records are read in different orders. No row is lost or doubled if a job that needs
 * whole records comes between jobs that identify rows by position.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
final class ShuffleVersionsTest {

    private static final int ROWS = 9_000;
    private static final int SHOPS = 300;

    record Sale(int id, int shop, double amount, String note) {}

    /** Plans that return distinct numbers, in places that depend on the order of a join. */
    @SuppressWarnings("ImmutableEnumChecker") // the functions hold nothing
    enum Plan {
        REPARTITION(ROWS, joined -> joined.repartition(3).map(Sale::id)),
        LIMIT(ROWS / 4, joined -> joined.map(Sale::id).limit(ROWS / 4).repartition(3)),
        TIES(ROWS, joined -> joined.map(Sale::id).sortBy(id -> id % 2)),
        ROUNDED_SUMS(
                SHOPS,
                joined -> joined.aggregateBy(key(Sale::shop), sumDouble(Sale::amount), Pair::of)
                        .sortBy(Pair::value)
                        .map(Pair::key));

        final int rows;
        final Function<Dataset<Sale>, Dataset<Integer>> numbers;

        Plan(int rows, Function<Dataset<Sale>, Dataset<Integer>> numbers) {
            this.rows = rows;
            this.numbers = numbers;
        }
    }

    private TestCluster cluster;
    private String sales;
    private String notes;

    /** The sides are in opposite orders. The notes are the smaller side only if they are pruned, so the build side changes. */
    @BeforeAll
    void writeSales(@TempDir(factory = MemoryDirectory.class) Path directory) {
        cluster = TestCluster.of(1, 2, directory);
        Dataset<Integer> ids = cluster.session().range(0, 3 * ROWS).map(Long::intValue);
        sales = write(ids, directory.resolve("sales"));
        notes = write(ids.filter(id -> id < ROWS).map(id -> ROWS - 1 - id), directory.resolve("notes"));
    }

    private static String write(Dataset<Integer> ids, Path path) {
        ids.map(id -> new Sale(id, id % SHOPS, 0.1 * (id / SHOPS % 7 + 1), id + "x".repeat(100)))
                .writeCsv(path.toString())
                .saveRecords(Sale.class);
        return path.toString();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private Dataset<Sale> joined() {
        Dataset<Sale> left = cluster.session().csv(sales).records(Sale.class);
        Dataset<Sale> right = cluster.session().csv(notes).records(Sale.class);
        return left.join(
                right, Sale::id, Sale::id, (one, other) -> new Sale(one.id(), one.shop(), one.amount(), other.note()));
    }

    private static void assertDistinct(List<?> rows, Plan plan) {
        assertThat(rows.size()).isEqualTo(plan.rows);
        assertThat(rows.stream().distinct().count()).isEqualTo(plan.rows);
    }

    /** Returns the numbers from a job that also reads all columns of the join. */
    private static List<Integer> besideWholeRecords(Dataset<Integer> numbers, Dataset<Sale> joined) {
        return numbers.union(joined.map(sale -> -sale.toString().length()))
                .filter(number -> number >= 0)
                .collect();
    }

    @Test
    void theVersionsDifferInOrder() {
        Dataset<Sale> joined = joined();
        Dataset<Integer> numbers = Plan.TIES.numbers.apply(joined);
        List<Integer> first = numbers.collect();

        assertThat(besideWholeRecords(numbers, joined).equals(first)).isFalse();
        assertThat(numbers.collect().equals(first))
                .as("the same action keeps its version")
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void anIteratorReturnsEachRowOnce(Plan plan) {
        Dataset<Sale> joined = joined();
        Iterator<Integer> numbers = plan.numbers.apply(joined).toLocalIterator();
        List<Integer> seen = new ArrayList<>(List.of(numbers.next()));
        assertThat(joined.collect()).hasSize(ROWS);
        numbers.forEachRemaining(seen::add);

        assertDistinct(seen, plan);
    }

    @ParameterizedTest
    @EnumSource
    void thePartsOfARandomSplitHaveEachRowOnce(Plan plan) {
        Dataset<Sale> joined = joined();
        List<Dataset<Integer>> parts = plan.numbers.apply(joined).randomSplit(new double[] {1, 1}, 1);
        List<Integer> seen = new ArrayList<>(parts.get(0).collect());
        seen.addAll(besideWholeRecords(parts.get(1), joined));

        assertDistinct(seen, plan);
    }

    @ParameterizedTest
    @EnumSource
    void numberedRowsKeepTheirNumbers(Plan plan) {
        Dataset<Sale> joined = joined();
        Dataset<Pair<Integer, Long>> numbered = plan.numbers.apply(joined).zipWithIndex();
        List<Pair<Integer, Long>> first = numbered.collect();
        assertThat(joined.collect()).hasSize(ROWS);

        assertDistinct(first.stream().map(Pair::value).toList(), plan);
        assertThat(numbered.collect().equals(first)).isTrue();
    }

    @Test
    void oneJobSeesOneChoiceAmongTies() {
        Dataset<Sale> top = joined().sortBy(sale -> sale.id() % 2).limit(1_000);
        Dataset<Integer> ids = top.map(Sale::id);
        List<Dataset<Integer>> parts = ids.randomSplit(new double[] {1, 1}, 1);
        Dataset<Integer> numbered = ids.zipWithIndex().map(Pair::key);
        assertThat(numbered.count()).isEqualTo(1_000);
        assertThat(parts.get(0).count()).isBetween(400L, 600L);

        for (Dataset<Integer> same : List.of(numbered, parts.get(0).union(parts.get(1)))) {
            assertThat(top.semiJoin(same, Sale::id, id -> id).collect().size()).isEqualTo(1_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache input", "cache join", "unpersist join"})
    void aSplitAgreesWithItsInputWhateverIsCachedLater(String later) {
        Dataset<Sale> joined = joined();
        if (later.equals("unpersist join")) {
            assertThat(joined.cache().count()).isEqualTo(ROWS);
        }
        Dataset<Integer> ids = joined.sortBy(sale -> sale.id() % 2).limit(1_000).map(Sale::id);
        Dataset<Integer> part = ids.randomSplit(new double[] {1, 1}, 1).get(0);
        if (later.equals("unpersist join")) {
            joined.unpersist();
        } else {
            assertThat((later.equals("cache join") ? joined : ids).cache().count())
                    .isPositive();
        }

        assertThat(ids.antiJoin(part, id -> id, id -> id).union(part).count()).isEqualTo(1_000);
    }

    @Test
    void aLaterCacheHoldsTheRowsThatWereCounted() {
        Dataset<Integer> ids = joined().map(Sale::id);
        Dataset<Long> indexes = ids.zipWithIndex()
                .filter(row -> row.value() % 1_000 < 500 && row.key() % 7 > 2)
                .zipWithIndex()
                .values();
        List<Long> first = indexes.collect();
        assertThat(ids.cache().count()).isEqualTo(ROWS);

        assertThat(indexes.collect().equals(first)).isTrue();
    }

    @Test
    void rowsThatWereCountedCanBeSplit() {
        Dataset<Sale> joined = joined();
        Dataset<Integer> chosen = joined.distinctBy(Sale::shop).map(Sale::id);
        Dataset<Integer> indexes =
                chosen.sortBy(id -> id).zipWithIndex().map(row -> row.value().intValue());
        List<Dataset<Integer>> parts = indexes.randomSplit(new double[] {1, 1}, 1);

        assertDistinct(besideWholeRecords(parts.get(0).union(parts.get(1)), joined), Plan.ROUNDED_SUMS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, Integer.MAX_VALUE})
    void thePartsOfASplitShareTheResultsOfAnImpureFunction(int partitions) {
        Dataset<Sale> joined = joined();
        List<Dataset<Pair<Integer, Long>>> parts = joined.map(sale -> Pair.of(sale.id(), System.nanoTime()))
                .coalesce(partitions)
                .randomSplit(new double[] {1, 1}, 1);
        List<Integer> seen = new ArrayList<>(parts.get(0).map(Pair::key).collect());
        seen.addAll(besideWholeRecords(parts.get(1).map(Pair::key), joined));

        assertDistinct(seen, Plan.TIES);
    }

    @Test
    void aSplitFixesOnlyThePlanOfWhatDependsOnOrder() {
        double[] halves = {1, 1};
        Dataset<Integer> ids = joined().map(Sale::id);

        assertThat(ids.randomSplit(halves, 1).get(0).explain()).contains("PruneColumns");
        assertThat(ids.limit(5).randomSplit(halves, 1).get(0).explain()).doesNotContain("PruneColumns");
    }
}
