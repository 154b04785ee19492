package io.evenkeel.internal.scheduler.local;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys that are copied from columns, for a partitioned output and for pairs with mutable values. Plain Java is the oracle. */
@SuppressWarnings("NullAway") // keys may be null
@Tag("large")
class ColumnarKeysTest {

    private static final int ROWS = 12_000;

    record Sale(int id, @Nullable String shop, @Nullable LocalDate day, boolean isPaid, double weight) {}

    @TempDir
    private Path directory;

    private final List<Sale> expected = new ArrayList<>();
    private TestCluster cluster;
    private Dataset<Sale> sales;

    @BeforeEach
    void start() throws IOException {
        Random random = new Random(3);
        List<String> shops = List.of("", "a", "a/b", "é", "__HIVE_DEFAULT_PARTITION__");
        for (int id = 0; id < ROWS; id++) {
            boolean hasNulls = id > ROWS / 2 && random.nextInt(9) == 0;
            expected.add(new Sale(
                    id,
                    hasNulls && random.nextBoolean() ? null : shops.get(random.nextInt(shops.size())),
                    hasNulls && random.nextBoolean() ? null : LocalDate.ofEpochDay(random.nextInt(3) - 1L),
                    random.nextBoolean(),
                    random.nextInt(2)));
        }
        cluster = TestCluster.of(1, 2, Files.createDirectory(directory.resolve("local")));
        String input = directory.resolve("sales").toString();
        cluster.session().of(expected).writeCsv(input).saveRecords(Sale.class);
        sales = cluster.session().csv(input).records(Sale.class);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aPartitionedOutputHasEachRowOnceWhateverItsKeyIs() throws IOException {
        for (List<String> columns : List.of(List.of("shop"), List.of("day", "isPaid", "shop"), List.of("weight"))) {
            Path output = directory.resolve("by " + columns.get(0));
            cluster.forgetEvents();
            sales.writeCsv(output.toString())
                    .partitionBy(columns.toArray(String[]::new))
                    .saveRecords(Sale.class);

            assertThat(cluster.events(EngineEvent.TaskRowsCounted.class)
                            .mapToLong(EngineEvent.TaskRowsCounted::vectorizedRows)
                            .sum())
                    .isGreaterThan(ROWS / 2);
            assertThat(cluster.session().csv(output.toString()).records(Sale.class).collect().stream()
                            .sorted(Comparator.comparing(Sale::id))
                            .toList())
                    .isEqualTo(expected);
        }
        try (Stream<Path> entries = Files.list(directory.resolve("by day"))) {
            assertThat(entries.map(path -> path.getFileName().toString()))
                    .contains("day=1969-12-31", "day=1970-01-01", "day=1970-01-02", "day=__HIVE_DEFAULT_PARTITION__");
        }
    }

    @Test
    void aNullRowOfAPartitionedOutputIsRefused() {
        Dataset<Sale> withNull = sales.map(sale -> sale.id() == ROWS - 1 ? null : sale);

        assertThatThrownBy(() -> withNull.writeCsv(directory.resolve("out").toString())
                        .partitionBy("shop")
                        .saveRecords(Sale.class))
                .hasMessageContaining("a row must be a record, not null");
    }

    private static @Nullable Sale corrected(Sale sale) {
        if (sale.id() % 7 == 0) {
            return null;
        }
        return sale.isPaid() ? sale : new Sale(sale.id(), sale.shop(), sale.day(), true, 2);
    }

    @Test
    void theNullResultsOfAMapAreDroppedOnlyByAFilterThatRejectsThem() {
        String output = directory.resolve("corrected").toString();
        Dataset<Sale> corrected = sales.map(ColumnarKeysTest::corrected);
        corrected.filter(Objects::nonNull).writeCsv(output).saveRecords(Sale.class);

        assertThat(cluster.session()
                        .csv(output)
                        .records(Sale.class)
                        .sortBy(Sale::id)
                        .collect())
                .isEqualTo(expected.stream()
                        .map(ColumnarKeysTest::corrected)
                        .filter(Objects::nonNull)
                        .toList());
        assertThat(corrected
                        .filter(sale -> sale == null || sale.id() < 0)
                        .keyBy(sale -> sale == null)
                        .countByKey())
                .isEqualTo(Map.of(true, (ROWS + 6L) / 7));
        assertThatThrownBy(() -> corrected
                        .filter(sale -> sale.id() > 0)
                        .keyBy(Sale::shop)
                        .countByKey())
                .hasRootCauseInstanceOf(NullPointerException.class);
        assertThat(sales.filter(sale -> sale.id() % 7 != 0)
                        .map(ColumnarKeysTest::corrected)
                        .filter(sale -> {
                            if (sale == null) {
                                throw new InternalError("no sale");
                            }
                            return true;
                        })
                        .keyBy(Sale::isPaid)
                        .countByKey())
                .isEqualTo(Map.of(true, ROWS - (ROWS + 6L) / 7));
    }

    @Test
    void aPartitionValueWithHalfACharacterIsRefused() {
        Dataset<Sale> cut = cluster.session().of(List.of(new Sale(1, "😀".substring(0, 1), null, true, 0)));

        assertThatThrownBy(() -> cut.writeCsv(directory.resolve("out").toString())
                        .partitionBy("shop")
                        .saveRecords(Sale.class))
                .hasMessageContaining("the partition column 'shop' has an unpaired surrogate");
    }

    @Test
    void pairsWithMutableValuesAreReducedByTheirKeys() {
        assertThat(sales.filter(sale -> sale.id() % 3 != 0)
                        .mapToPair(sale -> Pair.of(Pair.of(sale.shop(), sale.day()), new long[] {sale.id()}))
                        .reduceByKey((sum, more) -> new long[] {sum[0] + more[0]})
                        .mapValues(sum -> sum[0])
                        .collectAsMap())
                .isEqualTo(expected.stream()
                        .filter(sale -> sale.id() % 3 != 0)
                        .collect(groupingBy(sale -> Pair.of(sale.shop(), sale.day()), summingLong(Sale::id))));
    }

    @Test
    void computedKeysThatBecomeHugeAreNotCollectedIntoABatch() {
        cluster.forgetEvents();

        assertThat(sales.filter(sale -> sale.id() % 5 != 0)
                        .keyBy(sale -> "k".repeat(sale.id() % 3_000 < 2_500 ? 1 : 100_000) + sale.id() % 2)
                        .aggregate(Aggregators.count())
                        .map(count -> count.key().length() + ":" + count.value())
                        .collect())
                .containsExactlyInAnyOrder("2:4000", "2:4000", "100001:800", "100001:800");

        List<EngineEvent.TaskRowsCounted> counts =
                cluster.events(EngineEvent.TaskRowsCounted.class).toList();
        assertThat(counts).anyMatch(task -> task.vectorizedRows() > 1_000 && task.rowWiseRows() >= 400);
    }

    @Test
    void aValueThatFailsIsReportedAlthoughOnlyTheKeyIsCounted() {
        assertThatThrownBy(() -> sales.mapToPair(sale -> Pair.of(sale.shop(), new long[] {1 / (sale.id() - 9_000)}))
                        .countByKey())
                .hasRootCauseInstanceOf(ArithmeticException.class);
    }
}
