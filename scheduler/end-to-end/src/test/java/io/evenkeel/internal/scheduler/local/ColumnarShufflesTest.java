package io.evenkeel.internal.scheduler.local;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Computed strings, selected rows, numeric states and beans stay in columns around a shuffle. Plain Java is the oracle. */
class ColumnarShufflesTest {

    private static final int ROWS = 12_000;

    record Item(int id, String name, @Nullable String color) {}

    public static class ItemBean {
        private int id;

        public int getId() {
            return id;
        }

        public void setId(int id) {
            this.id = id;
        }
    }

    @TempDir
    Path directory;

    private final List<Item> expected = new ArrayList<>();
    private TestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = TestCluster.of(1, 1, Files.createDirectory(directory.resolve("local")));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Most names are distinct, and the first null comes late. */
    private <T> Dataset<T> items(int rows, Class<T> type) throws IOException {
        Random random = new Random(7);
        StringBuilder text = new StringBuilder("id,name,color\n");
        for (int id = 0; id < rows; id++) {
            String color = id > rows - 3_000 && random.nextBoolean() ? null : "color " + random.nextInt(5);
            Item item = new Item(id, "näme " + random.nextInt(20 * rows), color);
            expected.add(item);
            text.append(id + "," + item.name() + "," + Objects.toString(color, "") + "\n");
        }
        Path file = Files.writeString(directory.resolve("items.csv"), text);
        return cluster.session().csv(file.toString()).minPartitions(1).records(type);
    }

    /** Returns the vectorised rows of the first task since the events were last forgotten. */
    private long vectorizedRows() {
        return cluster.events(EngineEvent.TaskRowsCounted.class)
                .findFirst()
                .orElseThrow()
                .vectorizedRows();
    }

    private static Item upperCase(Item item) {
        return new Item(item.id(), item.name().toUpperCase(Locale.ROOT), item.color());
    }

    @Test
    void computedStringsAreShuffledFromColumns() throws IOException {
        List<Item> rows = items(ROWS, Item.class).map(ColumnarShufflesTest::upperCase).repartition(3).collect().stream()
                .sorted(Comparator.comparing(Item::id))
                .toList();

        assertThat(rows)
                .isEqualTo(
                        expected.stream().map(ColumnarShufflesTest::upperCase).toList());
        assertThat(vectorizedRows()).isGreaterThan(ROWS / 2);
    }

    /** There are enough rows for the partial aggregation to give up. */
    @Test
    void aSelectionPassesDistinctRowsThrough() throws IOException {
        var latest = items(160_000, Item.class)
                .filter(item -> item.id() % 50 != 0)
                .map(ColumnarShufflesTest::upperCase)
                .keyBy(Item::name)
                .reduceByKey((a, b) -> a.id() > b.id() ? a : b)
                .collectAsMap();

        assertThat(latest)
                .isEqualTo(expected.stream()
                        .filter(item -> item.id() % 50 != 0)
                        .map(ColumnarShufflesTest::upperCase)
                        .collect(toMap(Item::name, item -> item, (a, b) -> b)));
        assertThat(cluster.events(EngineEvent.TaskEnded.class)
                        .mapToLong(task -> task.metrics().shuffleRecordsWritten())
                        .sum())
                .as("rows that the only map task did not combine")
                .isGreaterThan(latest.size());
    }

    @Test
    void sumsOfIntegersLeaveTheAggregationInBatches() throws IOException {
        var sums = items(ROWS, Item.class)
                .mapToPair(item -> Pair.of(item.name(), item.id()))
                .reduceByKey(Integer::sum);
        assertThat(sums.collectAsMap()).isEqualTo(expected.stream().collect(toMap(Item::name, Item::id, Integer::sum)));

        cluster.forgetEvents();
        assertThat(sums.cache().count()).isEqualTo(sums.collectAsMap().size());
        assertThat(vectorizedRows()).isGreaterThan(ROWS / 4);
    }

    @Test
    void sumsOfDecimalsKeepTheirScales() throws IOException {
        assertThat(items(4 * ROWS, Item.class)
                        .mapToPair(item -> Pair.of(item.name(), BigDecimal.valueOf(item.id(), item.id() % 4)))
                        .reduceByKey(BigDecimal::add)
                        .collectAsMap())
                .isEqualTo(expected.stream()
                        .collect(toMap(
                                Item::name, item -> BigDecimal.valueOf(item.id(), item.id() % 4), BigDecimal::add)));
    }

    @Test
    void onlyImpureFunctionsOfBeansAreCachedForASort() throws IOException {
        Dataset<ItemBean> beans = items(ROWS, ItemBean.class);
        assertThat(beans.filter(bean -> bean.getId() > 5)
                        .sortBy(ItemBean::getId)
                        .explain())
                .doesNotContain("persist");

        LongAccumulator calls = cluster.session().longAccumulator("calls");
        Dataset<ItemBean> counted = beans.filter(bean -> {
                    calls.add(1);
                    return bean.getId() > 5;
                })
                .sortBy(ItemBean::getId);
        assertThat(counted.explain()).contains("persist");
        assertThat(counted.map(ItemBean::getId).collect()).hasSize(ROWS - 6).isSorted();
        assertThat(calls.value()).isEqualTo(ROWS);
    }

    /** Another job could change the cached beans between the sample and the sort. */
    @Test
    void gettersOfPersistedBeansAreNotPure() throws IOException {
        Dataset<ItemBean> beans = items(ROWS, ItemBean.class);
        Dataset<ItemBean> filtered = beans.filter(bean -> bean.getId() > 5);
        beans.cache();

        Dataset<ItemBean> sorted = filtered.sortBy(ItemBean::getId);
        assertThat(sorted.explain()).contains("persist DISK_ONLY");
        assertThat(sorted.map(ItemBean::getId).collect()).hasSize(ROWS - 6).isSorted();
    }
}
