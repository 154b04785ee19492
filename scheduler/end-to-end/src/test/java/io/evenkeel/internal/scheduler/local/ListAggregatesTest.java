package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Aggregations that collect the rows of each key along with other aggregates. */
final class ListAggregatesTest {

    private static final String GROUPED = "group";

    record Sale(int id, int shop, @Nullable String item, BigDecimal price) {}

    record Summary(int shop, long sales, long items, BigDecimal total, Integer last, Double median, List<Sale> rows) {
        static Summary of(List<Sale> rows) {
            int size = rows.size();
            return new Summary(
                    rows.get(0).shop(),
                    size,
                    rows.stream()
                            .map(Sale::item)
                            .filter(Objects::nonNull)
                            .distinct()
                            .count(),
                    rows.stream().map(Sale::price).reduce(BigDecimal::add).orElseThrow(),
                    rows.get(size - 1).id(),
                    (rows.get(size / 2).id() + rows.get((size - 1) / 2).id()) / 2.0,
                    rows);
        }
    }

    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();
    private final SplittableRandom random = new SplittableRandom(7);
    private final List<Sale> sales = IntStream.range(0, 6000)
            .mapToObj(id -> new Sale(
                    id,
                    random.nextInt(3) == 0 ? 0 : random.nextInt(2000),
                    random.nextInt(4) == 0 ? null : "item " + random.nextInt(9),
                    BigDecimal.valueOf(random.nextInt(10_000), 2)))
            .toList();
    private final Collection<List<Sale>> byShop =
            sales.stream().collect(groupingBy(Sale::shop)).values();

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    @SuppressWarnings("NullAway") // the count skips null
    void theOtherAggregatesAreComputedAfterOneShuffleOfTheRows() {
        Dataset<Summary> summaries = session.of(sales)
                .aggregateBy(
                        key(Sale::shop),
                        count(),
                        countDistinct(Sale::item),
                        sumDecimal(Sale::price),
                        max(Sale::id),
                        Aggregators.median(Sale::id),
                        Aggregators.<Sale>collectToList(),
                        Summary::new);

        assertThat(summaries.explain()).contains(GROUPED).doesNotContain("ways");
        assertThat(summaries.collect())
                .containsExactlyInAnyOrderElementsOf(
                        byShop.stream().map(Summary::of).toList());
        assertThat(summaries.withPartitions(3).numPartitions()).isEqualTo(3);
    }

    @Test
    void twoListsOfAKeyAreIndependent() {
        Dataset<Pair<Integer, Integer>> sizes = session.of(sales)
                .keyBy(Sale::shop)
                .aggregate(Aggregators.both(Aggregators.<Sale>collectToList(), Aggregators.<Sale>collectToList()))
                .map(lists -> {
                    lists.value().left().clear();
                    return Pair.of(lists.key(), lists.value().right().size());
                });

        assertThat(sizes.explain()).contains(GROUPED);
        assertThat(sizes.collect())
                .containsExactlyInAnyOrderElementsOf(byShop.stream()
                        .map(rows -> Pair.of(rows.get(0).shop(), rows.size()))
                        .toList());
    }

    @Test
    void anImpureInputRunsBeforeTheShuffle() {
        LongAccumulator calls = session.longAccumulator("calls");
        Dataset<Integer> sizes = session.of(sales)
                .aggregateBy(
                        key(Sale::shop),
                        max((Sale sale) -> {
                            calls.add(1);
                            return sale.id();
                        }),
                        Aggregators.<Sale>collectToList(),
                        (shop, last, rows) -> rows.size());

        assertThat(sizes.explain()).doesNotContain(GROUPED);
        assertThat(sizes.fold(0, Integer::sum)).isEqualTo(sales.size());
        assertThat(calls.value()).isEqualTo(sales.size());
    }
}
