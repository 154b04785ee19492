package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.dataset.CsvWriter;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.file.BadRow;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each rule fires when it is on and only then, and {@code explain()} prints what the events of the job report. */
class OptimizerRulesTest {

    private static final int SALES = 6_000;
    private static final int SHOPS = 200;
    private static final String[] SMALL_IS_LARGE = {"evenkeel.join.broadcast.minOtherFiles", "10k"};

    enum Switch {
        ON,
        EXCLUDED,
        OPTIMIZER_OFF
    }

    record Sale(int shop, long cents, String note) {}

    record Shop(int shop, String city, String owner) {}

    @TempDir
    private Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        write("sales.csv", "shop,cents,note", IntStream.range(0, SALES).mapToObj(i -> i % SHOPS + "," + i + ",n" + i));
        write("shops.csv", "shop,city,owner", IntStream.range(0, SHOPS).mapToObj(i -> i + ",c" + i % 5 + ",o" + i));
    }

    private void write(String name, String header, Stream<String> lines) throws IOException {
        Files.writeString(directory.resolve(name), lines.collect(Collectors.joining("\n", header + "\n", "\n")));
    }

    private TestCluster cluster(Switch state, String rule, String... settings) {
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of("evenkeel.optimizer.enabled", String.valueOf(state != Switch.OPTIMIZER_OFF)));
        all.addAll(List.of("evenkeel.optimizer.excludedRules", state == Switch.EXCLUDED ? rule : ""));
        return TestCluster.of(1, 2, directory, all.toArray(String[]::new));
    }

    private Dataset<Sale> sales(TestCluster cluster) {
        return cluster.session().csv(directory.resolve("sales.csv").toString()).records(Sale.class);
    }

    private Dataset<Shop> shops(TestCluster cluster) {
        return cluster.session().csv(directory.resolve("shops.csv").toString()).records(Shop.class);
    }

    private static List<Integer> shufflesIn(String explained) {
        return Pattern.compile("writes shuffle (\\d+)")
                .matcher(explained)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    private static List<Integer> shufflesWritten(TestCluster cluster) {
        return cluster.events(EngineEvent.WriterChosen.class)
                .map(event -> event.shuffle().value())
                .distinct()
                .toList();
    }

    private static List<String> jobs(TestCluster cluster) {
        return cluster.events(EngineEvent.JobStarted.class)
                .map(EngineEvent.JobStarted::description)
                .filter(description -> !description.startsWith("find splits inside"))
                .toList();
    }

    /** Explains and then collects a dataset, and compares the text with the events. */
    private static String explainAndRun(TestCluster cluster, Dataset<?> rows, int count, Switch state, String rule) {
        String explained = rows.explain();
        int earlierJobs = jobs(cluster).size();
        assertThat(rows.collect()).hasSize(count);
        assertThat(jobs(cluster)).as("the action reuses the jobs of explain").hasSize(earlierJobs + 1);
        assertThat(shufflesIn(explained)).containsExactlyInAnyOrderElementsOf(shufflesWritten(cluster));
        cluster.events(EngineEvent.JobStarted.class)
                .filter(job -> job.description().startsWith("collect"))
                .flatMap(job -> job.stages().stream())
                .flatMap(stage -> stage.operators().stream())
                .forEach(operator -> assertThat(explained).contains(operator.name() + "  [" + operator.callSite()));
        assertThat(explained.contains(rule)).as(explained).isEqualTo(state == Switch.ON);
        return explained;
    }

    @ParameterizedTest
    @EnumSource
    void broadcastSmallSide(Switch state) {
        try (TestCluster cluster = cluster(state, "BroadcastSmallSide", SMALL_IS_LARGE)) {
            Dataset<String> cities = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(shops(cluster).keyBy(Shop::shop))
                    .map(row -> row.value().right().city());
            String explained = explainAndRun(cluster, cities, SALES, state, "BroadcastSmallSide");
            assertThat(shufflesWritten(cluster)).hasSize(state == Switch.ON ? 0 : 2);
            if (state == Switch.ON) {
                assertThat(explained)
                        .contains("right side broadcast", "shops.csv", "reads shop\n", "reads shop, city\n")
                        .doesNotContain("exchange", "Row by row");
            } else {
                assertThat(explained).contains("shuffle join").doesNotContain("broadcast");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aTopNReadsOnlyTheRequiredColumns(Switch state) {
        assertPrunedOnce(state, sales -> sales.sortBy(Sale::shop).limit(2), 0, SHOPS);
    }

    @ParameterizedTest
    @EnumSource
    void aLimitReadsOnlyTheRequiredColumns(Switch state) {
        assertPrunedOnce(state, sales -> sales.filter(sale -> sale.shop() == 0).limit(2), 0, SHOPS);
    }

    @ParameterizedTest
    @EnumSource
    void aRepartitionReadsOnlyTheRequiredColumns(Switch state) {
        assertPrunedOnce(
                state, sales -> sales.repartition(3).filter(sale -> sale.shop() < 2 && sale.cents() < 2), 0, 1);
    }

    @ParameterizedTest
    @EnumSource
    void distinctByReadsOnlyTheRequiredColumns(Switch state) {
        assertPrunedOnce(state, sales -> sales.distinctBy(sale -> sale.shop() % 2), 0, 1);
    }

    @Test
    void aFailureAfterDistinctBySaysThatItsRecordIsPruned() {
        try (TestCluster cluster = cluster(Switch.ON, "PruneColumns")) {
            Dataset<Long> inverses = sales(cluster).distinctBy(Sale::shop).map(sale -> 1 / sale.cents());

            assertThatThrownBy(inverses::collect).hasMessageContaining("pruned columns are empty here");
        }
    }

    /** Reads one column of the sales that an operation selects by their shop, and then all columns. */
    private void assertPrunedOnce(Switch state, UnaryOperator<Dataset<Sale>> operation, int... indexes) {
        List<Sale> expected = IntStream.of(indexes)
                .mapToObj(i -> new Sale(i % SHOPS, i, "n" + i))
                .toList();
        try (TestCluster cluster = cluster(state, "PruneColumns", "evenkeel.optimizer.poisonPrunedColumns", "true")) {
            Dataset<Sale> selected = operation.apply(sales(cluster));
            Dataset<Long> cents = selected.map(Sale::cents);

            assertThat(explainAndRun(cluster, cents, indexes.length, state, "PruneColumns"))
                    .contains(state == Switch.ON ? "reads shop, cents\n" : "reads all columns");
            assertThat(cents.collect())
                    .containsExactlyInAnyOrderElementsOf(
                            expected.stream().map(Sale::cents).toList());
            assertThat(shufflesWritten(cluster)).hasSize(1);
            assertThat(selected.collect()).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void explainRunsTheImpureFunctionsOfNestedBroadcastSidesOnce() {
        try (TestCluster cluster = cluster(Switch.ON, "", "evenkeel.join.broadcast.minOtherFiles", "1k")) {
            LongAccumulator calls = cluster.session().longAccumulator("calls");
            KeyedDataset<Integer, Shop> shops = shops(cluster).keyBy(shop -> {
                calls.add(1);
                return shop.shop();
            });
            Dataset<?> joined = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(shops.join(shops(cluster).keyBy(Shop::shop)).mapToPair(row -> row));
            explainAndRun(cluster, joined, SALES, Switch.ON, "BroadcastSmallSide");
            assertThat(joined.count()).isEqualTo(SALES);
            assertThat(calls.value()).isEqualTo(SHOPS);
        }
    }

    @Test
    void aBroadcastThatIsTooLargeIsExplainedAsAShuffle() {
        try (TestCluster cluster = cluster(
                Switch.ON, "", SMALL_IS_LARGE[0], SMALL_IS_LARGE[1], "evenkeel.skew.broadcast.threshold", "100b")) {
            Dataset<?> joined =
                    sales(cluster).keyBy(Sale::shop).join(shops(cluster).keyBy(Shop::shop));
            assertThat(explainAndRun(cluster, joined, SALES, Switch.ON, "exceeded the memory limit"))
                    .doesNotContain("broadcast", "BroadcastSmallSide");
        }
    }

    @ParameterizedTest
    @EnumSource
    void addRuntimeFilter(Switch state) {
        try (TestCluster cluster = cluster(state, "AddRuntimeFilter", "evenkeel.join.keyFilter.minOtherFiles", "0b")) {
            Dataset<?> joined = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(shops(cluster).filter(shop -> shop.shop() == 3).keyBy(Shop::shop));
            explainAndRun(cluster, joined, SALES / SHOPS, state, "AddRuntimeFilter");
            long shuffled = cluster.events(EngineEvent.TaskEnded.class)
                    .mapToLong(task -> task.metrics().shuffleRecordsWritten())
                    .sum();
            assertThat(shuffled < SALES / 10).isEqualTo(state == Switch.ON);
        }
    }

    @ParameterizedTest
    @EnumSource
    void pruneColumns(Switch state) {
        try (TestCluster cluster = cluster(state, "PruneColumns")) {
            Dataset<Long> cents = sales(cluster)
                    .keyBy(Sale::shop)
                    .partitionByHash()
                    .map(row -> row.value().cents());
            assertThat(explainAndRun(cluster, cents, SALES, state, "PruneColumns"))
                    .contains(state == Switch.ON ? "reads shop, cents\n" : "reads all columns\n");
            assertThat(cents.reduce(Long::sum)).contains(SALES * (SALES - 1L) / 2);
        }
    }

    @Test
    void explainDoesNotKeepALaterActionFromPruning() {
        try (TestCluster cluster = cluster(Switch.ON, "")) {
            KeyedDataset<Integer, Sale> shuffled =
                    sales(cluster).keyBy(Sale::shop).partitionByHash();
            assertThat(shuffled.explain()).doesNotContain("PruneColumns");
            assertThat(shuffled.map(row -> row.value().note()).explain()).contains("reads shop, note\n");
            explainAndRun(cluster, shuffled.map(row -> row.value().cents()), SALES, Switch.ON, "reads shop, cents\n");
        }
    }

    @ParameterizedTest
    @EnumSource
    void removeRedundantExchange(Switch state) {
        try (TestCluster cluster = cluster(state, "RemoveRedundantExchange")) {
            Dataset<?> groups = cluster.session()
                    .range(0, 100)
                    .keyBy(n -> n % 10)
                    .reduceByKey(Long::sum)
                    .withPartitions(3)
                    .groupByKey();
            explainAndRun(cluster, groups, 10, state, "RemoveRedundantExchange");
            assertThat(shufflesWritten(cluster)).hasSize(state == Switch.ON ? 1 : 2);
            assertThat(groups.numPartitions()).isEqualTo(3);
        }
    }

    @Test
    void sampleOffsetsAreAssignedWithTheOptimizerOff() {
        try (TestCluster cluster = cluster(Switch.OPTIMIZER_OFF, "")) {
            Dataset<Long> sorted = cluster.session().range(0, 200).sortBy(n -> -n);
            Dataset<Long> sample = sorted.withPartitions(2).sample(false, 0.5, 1);
            assertThat(sample.explain()).contains("AssignSampleOffsets");
            assertThat(sample.collect())
                    .isNotEmpty()
                    .isEqualTo(sorted.withPartitions(5).sample(false, 0.5, 1).collect());
        }
    }

    @Test
    void takeReusesThePlanOfAnEarlierAction() {
        try (TestCluster cluster = cluster(Switch.ON, "", SMALL_IS_LARGE)) {
            KeyedDataset<String, Long> sums = sales(cluster)
                    .keyBy(Sale::shop)
                    .join(shops(cluster).keyBy(Shop::shop))
                    .keyBy(row -> row.value().right().city())
                    .mapValues(row -> 1L)
                    .reduceByKey(Long::sum);
            assertThat(sums.count()).isEqualTo(5);
            assertThat(sums.take(5)).hasSize(5);
            assertThat(sums.lookup("c1")).containsExactly(SALES / 5L);
            assertThat(shufflesWritten(cluster)).hasSize(1);
        }
    }

    @Test
    void aWriterExplainsTheShuffleOfPartitionBy() {
        try (TestCluster cluster = cluster(Switch.ON, "")) {
            CsvWriter<Shop> writer =
                    shops(cluster).writeCsv(directory.resolve("out").toString());
            assertThat(shufflesIn(writer.explain())).isEmpty();
            String explained = writer.partitionBy("city").explain();
            writer.partitionBy("city").saveRecords(Shop.class);
            assertThat(explained).containsPattern("exchange .*\\[partitionBy at");
            assertThat(shufflesIn(explained)).hasSameSizeAs(shufflesWritten(cluster));
        }
    }

    @Test
    void selectivityIsNotSampledIfThatCouldBeObserved() throws IOException {
        Path file = directory.resolve("sales.csv");
        Files.writeString(file, "shop,cents,note\n1,1,a\nbad,2,b\n", StandardOpenOption.TRUNCATE_EXISTING);
        Files.writeString(file, "2,2,c\n".repeat(5_000), StandardOpenOption.APPEND);
        try (TestCluster cluster = cluster(Switch.ON, "", SMALL_IS_LARGE)) {
            CollectionAccumulator<BadRow> bad = cluster.session().collectionAccumulator("bad");
            Dataset<Sale> some = cluster.session()
                    .csv(file.toString())
                    .collectBadRows(bad)
                    .records(Sale.class)
                    .filter(sale -> sale.shop() == 1);
            Dataset<Sale> all =
                    cluster.session().csv(file.toString()).skipBadRows().records(Sale.class);
            assertThat(all.keyBy(Sale::shop).join(some.keyBy(Sale::shop)).count())
                    .isEqualTo(1);
            assertThat(bad.value()).hasSize(1);
            assertThat(some.sortBy(Sale::cents).count()).isEqualTo(1);
            assertThat(bad.value())
                    .as("once more, though the sort samples its keys")
                    .hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theRowByRowSectionAgreesWithTheRowCounters(int table) {
        boolean capturesMutable = table == 2;
        try (TestCluster cluster = cluster(Switch.ON, "")) {
            Collection<Integer> excluded = List.of(
                            List.of(1), new ArrayList<>(List.of(1)), new ArrayDeque<>(List.of(1)))
                    .get(table);
            Dataset<?> sums = sales(cluster)
                    .filter(sale -> !excluded.contains(sale.shop()))
                    .keyBy(Sale::shop)
                    .aggregate(Aggregators.sumLong(Sale::cents));
            assertThat(sums.explain().contains("Row by row")).as(sums::explain).isEqualTo(capturesMutable);
            assertThat(sums.collect()).hasSize(SHOPS - 1);
            long vectorized = cluster.events(EngineEvent.TaskRowsCounted.class)
                    .mapToLong(EngineEvent.TaskRowsCounted::vectorizedRows)
                    .sum();
            assertThat(vectorized < SALES / 2)
                    .as("%d vectorized rows", vectorized)
                    .isEqualTo(capturesMutable);
        }
    }

    record Holder(Map<Integer, Long> table) implements Serializable {}

    /** Functions that look values up in a table that is too large for a generated loop. */
    @SuppressWarnings("NullAway") // the table has every shop
    private static Map<String, Dataset<?>> lookups(Dataset<Sale> sales) {
        Map<Integer, Long> rates = new HashMap<>();
        IntStream.range(0, 20_000).forEach(shop -> rates.put(shop, shop % 7L));
        Map<String, Dataset<?>> jobs = new LinkedHashMap<>();
        jobs.put("number", counted(sales.map(sale -> rates.get(sale.shop()))));
        jobs.put("record", counted(sales.map(sale -> new Sale(0, rates.get(sale.shop()), sale.note()))));
        jobs.put("list", sales.map(sale -> List.of(rates.get(sale.shop()))).repartition(2));
        jobs.put("array", sales.map(sale -> new long[] {rates.get(sale.shop())}).repartition(2));
        jobs.put(
                "list in record",
                sales.map(sale -> Pair.of(1, List.of(rates.get(sale.shop())))).repartition(2));
        jobs.put(
                "collapsed",
                counted(sales.map(sale -> new long[] {rates.get(sale.shop())}).map(array -> array.length)));
        jobs.put(
                "optional",
                counted(sales.map(sale -> Optional.of(rates.get(sale.shop()))).map(Optional::get)));
        jobs.put("filter", counted(sales.filter(sale -> rates.get(sale.shop()) > 1)));
        Holder holder = new Holder(rates);
        Dataset<Long> looked = sales.map(sale -> rates.get(sale.shop()));
        jobs.put("shared", counted(looked.map(rate -> holder.table() == null ? 0 : rate)));
        jobs.put("shared with a later stage", counted(looked).map(count -> holder.table() == null));
        jobs.put("aggregation key", sales.aggregateBy(key(sale -> rates.get(sale.shop())), count(), Pair::of));
        jobs.put(
                "aggregation list key",
                sales.aggregateBy(key(sale -> List.of(rates.get(sale.shop()))), count(), Pair::of));
        jobs.put("group key", sales.groupBy(sale -> rates.get(sale.shop())).map(Pair::key));
        return jobs;
    }

    private static <T> Dataset<?> counted(Dataset<T> rows) {
        return rows.keyBy(row -> row).aggregate(Aggregators.count());
    }

    @Test
    void theRowByRowSectionAgreesWithTheRowCountersForLookups() {
        try (TestCluster cluster = cluster(Switch.ON, "")) {
            lookups(sales(cluster)).forEach((name, rows) -> {
                String explained = rows.explain();
                cluster.forgetEvents();
                assertThat(rows.collect()).isNotEmpty();
                long vectorized = cluster.events(EngineEvent.TaskRowsCounted.class)
                        .mapToLong(EngineEvent.TaskRowsCounted::vectorizedRows)
                        .sum();
                // The function that reads the holder is listed in any case.
                long listed = explained
                                .lines()
                                .dropWhile(line -> !line.equals("Row by row"))
                                .skip(1)
                                .count()
                        - (name.startsWith("shared") ? 1 : 0);
                assertThat(listed > 0).as("%s: %s", name, explained).isEqualTo(vectorized < SALES / 2);
            });
        }
    }

    @Test
    void explainSaysWhyAnOperatorRunsRowByRow() {
        try (TestCluster cluster = cluster(Switch.ON, "")) {
            Collection<Integer> mutable = new ArrayDeque<>(List.of(1));
            assertThat(sales(cluster).filter(sale -> sale.shop() > 1).explain()).doesNotContain("Row by row");
            assertThat(sales(cluster).filter(sale -> Math.random() < 2).explain())
                    .containsPattern("called for every row, since it calls .*random");
            assertThat(sales(cluster)
                            .filter(sale -> mutable.contains(sale.shop()))
                            .mapPartitions(rows -> rows)
                            .explain())
                    .containsPattern("filter at .*: the predicate captures an object that may be mutable")
                    .containsPattern("mapPartitions at .*: the operator takes one row at a time");
        }
        try (TestCluster cluster = cluster(Switch.EXCLUDED, "Vectorize")) {
            assertThat(sales(cluster).explain()).contains("the rule Vectorize is off");
        }
    }
}
