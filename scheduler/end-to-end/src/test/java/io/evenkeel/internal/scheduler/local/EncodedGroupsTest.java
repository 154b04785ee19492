package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import io.evenkeel.testing.MemoryDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of a group are copied when their row is encoded, also as a sort key or inside a record. */
final class EncodedGroupsTest {

    private static final List<Basket> BASKETS = List.of(
            new Basket(2, List.of(2L, 5L, 8L)), new Basket(1, List.of(1L, 4L, 7L)), new Basket(0, List.of(0L, 3L, 6L)));

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    record Basket(long id, Iterable<Long> items) {}

    /** Not a record, so Kryo encodes it. */
    static final class Holder {
        final Iterable<Long> items;

        Holder(Iterable<Long> items) {
            this.items = items;
        }
    }

    @Test
    void aGroupIsAKeyAsItsListIs() {
        try (TestCluster cluster = TestCluster.of(1, 1, directory)) {
            Dataset<Iterable<Long>> groups =
                    cluster.session().range(0, 90).groupBy(n -> n % 30).map(Pair::value);
            List<List<Long>> lists = LongStream.range(0, 30)
                    .mapToObj(n -> List.of(n, n + 30, n + 60))
                    .toList();
            Dataset<Iterable<Long>> sorted = groups.orderBy(Ordering.ascending(group -> group));
            assertThat(sorted.collect()).isEqualTo(lists);
            assertThat(sorted.limit(2).collect()).isEqualTo(lists.subList(0, 2));
            assertThat(groups.union(groups).distinct().collect()).containsExactlyInAnyOrderElementsOf(lists);
            assertThatThrownBy(groups.map(Holder::new)::collect).hasMessageContaining("copy them to a list");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "CollectSmallSort"})
    void sortsGroupsByAComparator(String excludedRules) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.optimizer.excludedRules", excludedRules)) {
            Dataset<Pair<Long, Iterable<Long>>> groups =
                    cluster.session().range(0, 9).groupBy(n -> n % 3);
            Dataset<Pair<Long, Iterable<Long>>> sorted = groups.orderBy((a, b) -> Long.compare(b.key(), a.key()));
            assertThat(sorted.collect().stream().map(group -> new Basket(group.key(), group.value())))
                    .isEqualTo(BASKETS);

            Dataset<Basket> baskets = groups.map(group -> new Basket(group.key(), group.value()));
            assertThat(baskets.collect()).containsExactlyInAnyOrderElementsOf(BASKETS);
            assertThat(baskets.repartition(2).collect()).containsExactlyInAnyOrderElementsOf(BASKETS);
            assertThat(baskets.sortByDescending(Basket::id).collect()).isEqualTo(BASKETS);
            assertThat(baskets.orderBy((a, b) -> Long.compare(b.id(), a.id())).collect())
                    .isEqualTo(BASKETS);
            assertThat(baskets.sortByDescending(Basket::id).limit(2).collect()).isEqualTo(BASKETS.subList(0, 2));
            assertThat(baskets.top(2, Basket::id)).isEqualTo(BASKETS.subList(0, 2));
            // An object cache does not copy its rows.
            assertThatThrownBy(baskets.cache()::collect).hasMessageContaining("valid until the next key");
        }
    }
}
