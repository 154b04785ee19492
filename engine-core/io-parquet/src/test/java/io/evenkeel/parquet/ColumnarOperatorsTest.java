package io.evenkeel.parquet;

import static io.evenkeel.dataset.WindowFunctions.denseRank;
import static io.evenkeel.dataset.WindowFunctions.lag;
import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.dataset.WindowFunctions.running;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.Frame;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.sort.Ordering;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators that keep rows in columns return what plain Java does. {@link #inColumns} also asserts that path, by the task events. */
@SuppressWarnings("NullAway") // values may be null
final class ColumnarOperatorsTest {
    private static final int ROWS = 12_000;
    private static final Duration GAP = Duration.ofMillis(2_500);

    record Visit(long id, int user, Instant time, Integer score, String page) {}

    record Result(long id, long number, long rank, long dense, String previous, Long total) {}

    record Key(int user, String page) {}

    @TempDir
    private static Path directory;

    private static final LongAdder ROW_WISE = new LongAdder();
    private static final List<Visit> ALL = generate();
    private static EngineSession session;
    private static Dataset<Visit> visits;
    private static Dataset<Row> rows;

    /** User 0 has more rows than a batch, and the others about 20. */
    private static List<Visit> generate() {
        SplittableRandom random = new SplittableRandom(1);
        return LongStream.range(0, ROWS)
                .mapToObj(id -> new Visit(
                        id,
                        id % 5 < 2 ? 0 : 1 + random.nextInt(350),
                        Instant.ofEpochMilli(500L * random.nextInt(-50, 50)),
                        id % 7 == 0 ? null : random.nextInt(9),
                        id % 11 == 0 ? null : "é" + random.nextInt(40)))
                .toList();
    }

    @BeforeAll
    static void start() {
        session = CountingSession.start(ROW_WISE);
        String input = directory.resolve("visits").toString();
        ParquetFiles.write(session.of(ALL).coalesce(1), input).saveRecords(Visit.class);
        visits = ParquetFiles.read(session, input).records(Visit.class);
        rows = ParquetFiles.read(session, input).records();
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    /** Writes and reads a result. Short batches at the start of an input are processed row by row. */
    private static <T> List<T> inColumns(Dataset<T> result, Class<T> type) {
        String output = directory.resolve("output").toString();
        ROW_WISE.reset();
        ParquetFiles.write(result, output).overwrite(true).saveRecords(type);
        assertThat(ROW_WISE.sum()).isLessThan(ROWS / 5);
        return ParquetFiles.read(session, output).records(type).collect();
    }

    private static Collection<List<Visit>> groups(Comparator<Visit> order) {
        return ALL.stream()
                .sorted(order)
                .collect(Collectors.groupingBy(Visit::user))
                .values();
    }

    private static void assertSameRows(List<?> actual, List<?> expected) {
        assertThat(actual.stream().map(String::valueOf).sorted().toList())
                .isEqualTo(expected.stream().map(String::valueOf).sorted().toList());
    }

    private static List<Result> windowResults(boolean hasPrevious) {
        List<Result> expected = new ArrayList<>();
        for (List<Visit> group :
                groups(Comparator.comparing(Visit::score, Comparator.nullsLast(Comparator.<Integer>reverseOrder())))) {
            long rank = 0;
            long dense = 0;
            long total = 0;
            for (int i = 0; i < group.size(); i++) {
                Visit visit = group.get(i);
                if (i == 0 || !Objects.equals(visit.score(), group.get(i - 1).score())) {
                    rank = i + 1L;
                    dense++;
                    total += group.stream()
                            .filter(peer -> Objects.equals(peer.score(), visit.score()))
                            .mapToLong(Visit::id)
                            .sum();
                }
                expected.add(new Result(
                        visit.id(),
                        i + 1L,
                        rank,
                        dense,
                        hasPrevious && i > 0 ? group.get(i - 1).page() : null,
                        total));
            }
        }
        return expected;
    }

    private static Dataset<Result> window(Dataset<Visit> input, SerializableFunction<Visit, String> shifted) {
        return input.window(Visit::user, Ordering.descending(Visit::score))
                .select(
                        rowNumber(),
                        rank(),
                        denseRank(),
                        lag(shifted),
                        running(FieldAggregators.sumLong(Visit::id)),
                        (visit, number, rank, dense, previous, total) ->
                                new Result(visit.id(), number, rank, dense, previous, total));
    }

    @Test
    void smallWindowPartitions() {
        assertSameRows(
                inColumns(window(visits.filter(visit -> visit.user() > 0), Visit::page), Result.class),
                windowResults(true).stream().filter(row -> row.id() % 5 >= 2).toList());
    }

    @Test
    void movingAveragesOfIntegersAndOfOtherNumbers() throws Exception {
        record Mean(long id, Double mean) {}
        List<SerializableFunction<Visit, Number>> fields = List.of(
                Visit::score,
                visit -> 5 - visit.id(),
                visit -> visit.id() < 9_000 ? visit.id() : visit.id() / 4.0,
                visit -> visit.id() % 500 == 3 ? Double.NaN : 0.0,
                visit -> (double) (visit.id() << 36));
        for (SerializableFunction<Visit, Number> field : fields) {
            List<Mean> expected = new ArrayList<>();
            for (List<Visit> group : groups(Comparator.comparing(Visit::id))) {
                for (int i = 0; group.get(0).user() > 0 && i < group.size(); i++) {
                    double sum = 0;
                    int count = 0;
                    for (Visit earlier : group.subList(Math.max(0, i - 2), i)) {
                        Number number = field.apply(earlier);
                        sum += number == null ? 0 : number.doubleValue();
                        count += number == null ? 0 : 1;
                    }
                    expected.add(new Mean(group.get(i).id(), count == 0 ? null : sum / count));
                }
            }
            Dataset<Mean> means = visits.filter(visit -> visit.user() > 0)
                    .window(Visit::user, Ordering.ascending(Visit::id))
                    .select(
                            WindowFunctions.over(FieldAggregators.average(field), Frame.rowsBetween(-2, -1)),
                            (visit, mean) -> new Mean(visit.id(), mean));
            assertSameRows(inColumns(means, Mean.class), expected);
        }
    }

    /** Its properties are in another order than its fields. */
    public static class Bean {
        private String page;
        private long id;

        public long getId() {
            return id;
        }

        public void setId(long id) {
            this.id = id;
        }

        public String getPage() {
            return page;
        }

        public void setPage(String page) {
            this.page = page;
        }
    }

    public static final class PagelessBean extends Bean {
        @Override
        public String getPage() {
            return "é1";
        }
    }

    @Test
    void beansAreShuffledToTheirDirectoriesInColumns() {
        String output = directory.resolve("beans").toString();
        Dataset<Bean> beans = ParquetFiles.read(
                        session, directory.resolve("visits").toString())
                .records(Bean.class);
        Dataset<Bean> mixed = beans.map(bean -> {
            Bean copy = bean.getId() % 2 == 0 ? new PagelessBean() : new Bean();
            copy.setId(bean.getId());
            copy.setPage(bean.getPage());
            return copy;
        });
        for (boolean isMixed : new boolean[] {false, true}) {
            ROW_WISE.reset();
            ParquetFiles.write(isMixed ? mixed : beans, output)
                    .overwrite(true)
                    .partitionBy("page")
                    .saveRecords(Bean.class);
            assertThat(isMixed || ROW_WISE.sum() < ROWS / 5).isTrue();
            assertSameRows(
                    ParquetFiles.read(session, output)
                            .records(Bean.class)
                            .map(bean -> Pair.of(bean.getId(), bean.getPage()))
                            .collect(),
                    ALL.stream()
                            .map(visit -> Pair.of(visit.id(), isMixed && visit.id() % 2 == 0 ? "é1" : visit.page()))
                            .toList());
        }
    }

    @Test
    void aLargePartitionContinuesRowByRowFromItsFirstString() {
        assertSameRows(window(visits, Visit::page).collect(), windowResults(true));
        assertSameRows(window(visits, visit -> null).collect(), windowResults(false));
    }

    @Test
    void aFieldThatFailsOnlyForRowsThatNoOffsetReachesDoesNotFailTheJob() {
        Dataset<Visit> small = visits.filter(visit -> visit.user() > 0);
        assertThat(small.window(Visit::id, Ordering.ascending(Visit::time))
                        .select(lag((Visit visit) -> visit.page().length()), (visit, length) -> length)
                        .collect())
                .hasSize(ROWS * 3 / 5)
                .containsOnlyNulls();
    }

    @Test
    void sessionsOfSmallAndLargePartitions() {
        List<Visit> expected = new ArrayList<>();
        for (List<Visit> group : groups(Comparator.comparing(Visit::time))) {
            Instant start = Instant.MIN;
            Instant last = Instant.MIN;
            for (Visit visit : group) {
                start = last.plus(GAP).isBefore(visit.time()) ? visit.time() : start;
                last = visit.time();
                expected.add(new Visit(visit.id(), visit.user(), start, visit.score(), visit.page()));
            }
        }
        assertSameRows(
                inColumns(
                        visits.keyBy(Visit::user)
                                .sessions(Visit::time, GAP)
                                .map(row -> new Visit(
                                        row.value().id(),
                                        row.key().left(),
                                        row.key().right(),
                                        row.value().score(),
                                        row.value().page())),
                        Visit.class),
                expected);
    }

    @Test
    void sortedGroupsKeepTheOrderOfTies() {
        assertSameRows(
                visits.keyBy(Visit::user)
                        .sortedGroups(Visit::page)
                        .map(group -> StreamSupport.stream(group.value().spliterator(), false)
                                .toList())
                        .collect(),
                List.copyOf(groups(
                        Comparator.comparing(Visit::page, Comparator.nullsFirst(Comparator.<String>naturalOrder())))));
    }

    @Test
    void aJoinKeyWithANullComponentMatchesNothing() {
        Set<Key> keys = ALL.stream()
                .filter(visit -> visit.id() % 3 == 0 && visit.page() != null)
                .map(visit -> new Key(visit.user(), visit.page()))
                .collect(Collectors.toSet());
        List<Visit> expected = ALL.stream()
                .filter(visit -> !keys.contains(new Key(visit.user(), visit.page())))
                .toList();
        List<SerializableFunction<Visit, ?>> functions =
                List.of(visit -> new Key(visit.user(), visit.page()), visit -> Pair.of(visit.user(), visit.page()));
        for (SerializableFunction<Visit, ?> key : functions) {
            assertSameRows(
                    inColumns(visits.antiJoin(visits.filter(visit -> visit.id() % 3 == 0), key, key), Visit.class),
                    expected);
        }
        SerializableFunction<Row, Row> columns = row -> row.select("user", "page");
        assertSameRows(
                rows.antiJoin(rows.filter(row -> row.getLong("id") % 3 == 0), columns, columns)
                        .toRecords(Visit.class)
                        .collect(),
                expected);
    }

    @Test
    void selectedColumnsAreTheirOwnKeys() {
        List<Key> expected = ALL.stream()
                .map(visit -> new Key(visit.user(), visit.page()))
                .distinct()
                .toList();
        Dataset<Key> distinct = rows.map(row -> row.drop("id", "time", "score"))
                .distinct()
                .map(row -> new Key(row.getInt("user"), row.getString("page")));
        assertSameRows(inColumns(distinct, Key.class), expected);
        Dataset<Key> grouped = rows.aggregateBy(
                FieldAggregators.key(row -> row.select("page", "user")),
                FieldAggregators.count(),
                (key, count) -> key.to(Key.class));
        assertThat(grouped.explain()).doesNotContain("original keys");
        assertSameRows(grouped.collect(), expected);
        assertThatThrownBy(() ->
                        rows.map(row -> row.select("id", "id")).repartition(1).count())
                .hasMessageContaining("two columns named 'id'");
        assertThatThrownBy(
                        () -> rows.map(row -> row.drop("other")).repartition(1).count())
                .hasMessageContaining("no column 'other'");
    }

    @Test
    void joinKeysOfRowsMayDifferInTheirNamesAndIntegerTypes() {
        Dataset<Row> others = rows.filter(row -> row.getLong("id") % 3 == 0)
                .map(row -> row.select("user", "page").rename("page", "url").rename("user", "page"))
                .map(row -> row.with("page", ColumnType.LONG, row.get("page")));
        Set<Key> keys = ALL.stream()
                .filter(visit -> visit.id() % 3 == 0 && visit.page() != null)
                .map(visit -> new Key(visit.user(), visit.page()))
                .collect(Collectors.toSet());
        assertSameRows(
                inColumns(
                        rows.semiJoin(others, row -> row.select("user", "page"), row -> row.select("page", "url"))
                                .toRecords(Visit.class),
                        Visit.class),
                ALL.stream()
                        .filter(visit -> keys.contains(new Key(visit.user(), visit.page())))
                        .toList());

        Set<Long> scores = ALL.stream()
                .filter(visit -> visit.score() != null)
                .map(visit -> (long) visit.score())
                .collect(Collectors.toSet());
        assertSameRows(
                inColumns(visits.antiJoin(rows, Visit::id, row -> row.get("score")), Visit.class),
                ALL.stream().filter(visit -> !scores.contains(visit.id())).toList());
    }

    @Test
    void theSchemaAfterAJoinAndAMapNeedsNoRows() {
        Dataset<Row> none = rows.filter(row -> row.getLong("id") < 0)
                .join(
                        rows,
                        row -> row.get("id"),
                        row -> row.get("user"),
                        (left, right) ->
                                left.select("id", "score").with("other", ColumnType.STRING, right.getString("page")));

        assertThat(none.schema()).hasToString("(id Long, score Integer, other String)");
        assertThat(none.toRows().collect()).isEmpty();
    }

    @Test
    void theSchemaOfAFunctionThatMayReturnSeveralIsSampled() {
        Dataset<Row> mixed = rows.map(row -> row.getLong("id") % 2 == 0 ? row.select("id") : row.select("id", "user"));

        assertThat(mixed.schema().names()).containsExactly("id", "user");
    }

    @Test
    void aLimitPassesWholeBatches() {
        assertThat(inColumns(visits.limit(ROWS + 1), Visit.class)).isEqualTo(ALL);
        for (int limit : new int[] {5_119, 5_120, 5_121}) {
            assertThat(visits.limit(limit).collect()).isEqualTo(ALL.subList(0, limit));
        }
    }

    @Test
    void aDistinctCountBesideOtherAggregatesGroupsByItsValues() {
        KeyedDataset<Integer, Pair<Long, Long>> counts = visits.keyBy(Visit::user)
                .mapValues(Visit::page)
                .aggregate(Aggregators.both(Aggregators.count(), Aggregators.countDistinct()));
        assertThat(counts.explain().lines().filter(line -> line.strip().startsWith("exchange")))
                .hasSize(2);
        assertSameRows(
                counts.withPartitions(3).collect(),
                groups(Comparator.comparing(Visit::id)).stream()
                        .map(group -> Pair.of(
                                group.get(0).user(),
                                Pair.of(
                                        group.size(),
                                        group.stream()
                                                .map(Visit::page)
                                                .distinct()
                                                .count())))
                        .toList());
    }

    @Test
    void firstKeepsItsRowsInColumns() {
        assertSameRows(
                inColumns(
                        visits.keyBy(visit -> visit.id() % 5_000)
                                .aggregate(Aggregators.first())
                                .values(),
                        Visit.class),
                ALL.subList(0, 5_000));
    }

    @Test
    void columnsThatAreCopiedRenamedOrComputedAsDecimals() {
        record Priced(long id, String copy, BigDecimal price) {}
        Dataset<Priced> priced = rows.map(row -> row.with("other", ColumnType.STRING, row.getString("page"))
                        .drop("page")
                        .rename("other", "copy"))
                .map(row -> row.with("price", ColumnType.decimal(9, 2), BigDecimal.valueOf(row.getLong("id"), 1)))
                .repartition(1)
                .map(row -> new Priced(row.getLong("id"), row.getString("copy"), row.getDecimal("price")));
        ROW_WISE.reset();
        assertThat(priced.filter(row -> row.price().scale() == 2).summarize(Aggregators.count()))
                .contains((long) ROWS);
        assertThat(ROW_WISE.sum()).isLessThan(ROWS / 5);
        assertSameRows(
                priced.collect(),
                ALL.stream()
                        .map(visit -> new Priced(visit.id(), visit.page(), BigDecimal.valueOf(10 * visit.id(), 2)))
                        .toList());
        assertThatThrownBy(() ->
                        rows.map(row -> row.rename("id", "user")).repartition(1).count())
                .hasMessageContaining("two columns named 'user'");
        assertThatThrownBy(() -> rows.map(row -> row.with("id", row.getString("page")))
                        .repartition(1)
                        .count())
                .hasMessageContaining("'id'");
    }

    @Test
    void peersOfAnUnorderedInputHaveOneOrderOnEveryPath() {
        Dataset<Visit> reversed = session.of(
                ALL.stream().sorted(Comparator.comparing(Visit::id).reversed()).toList());
        List<Result> expected = inColumns(window(visits.distinct(), visit -> null), Result.class);
        assertSameRows(window(reversed.distinct(), visit -> null).collect(), expected);
        assertSameRows(
                window(reversed.distinct(), visit -> null)
                        .mapPartitions(pulled -> pulled)
                        .collect(),
                expected);
    }

    record Amount(int user, BigDecimal total) {}

    @Test
    void computedDecimalsAreSummedWhateverTheirScaleAndSize() throws Exception {
        List<SerializableFunction<Visit, BigDecimal>> amounts = List.of(
                visit -> visit.score() == null
                        ? BigDecimal.valueOf(-1, 2)
                        : BigDecimal.valueOf(visit.id() * visit.score(), 2),
                visit -> BigDecimal.valueOf(visit.id(), (int) (visit.id() / 5_000)),
                visit -> BigDecimal.valueOf(visit.id()).movePointRight(12),
                visit -> BigDecimal.valueOf(visit.id()).movePointRight(14));
        for (SerializableFunction<Visit, BigDecimal> amount : amounts) {
            Map<Integer, BigDecimal> totals = new HashMap<>();
            for (Visit visit : ALL) {
                totals.merge(visit.user(), amount.apply(visit), BigDecimal::add);
            }
            List<Amount> expected = totals.entrySet().stream()
                    .map(total -> new Amount(total.getKey(), total.getValue()))
                    .toList();

            assertSameRows(
                    visits.keyBy(Visit::user)
                            .mapValues(amount)
                            .reduceByKey(BigDecimal::add)
                            .map(total -> new Amount(total.key(), total.value()))
                            .collect(),
                    expected);
            assertSameRows(
                    visits.aggregateBy(
                                    FieldAggregators.key(Visit::user), FieldAggregators.sumDecimal(amount), Amount::new)
                            .collect(),
                    expected);
        }
    }

    @Test
    void anIntersectionIsAJoinInWhichNullMatches() {
        Dataset<String> pages = visits.repartition(3).map(Visit::page);
        Dataset<String> common = pages.intersection(session.of(Arrays.asList(null, "é1", "é1", "none")));

        assertThat(common.collect()).containsExactlyInAnyOrder(null, "é1");
        assertThat(common.explain()).contains("in place").doesNotContain("cogroup");
        for (Dataset<String> resized : List.of(
                common.withPartitions(1),
                common.withPartitions(5),
                common.withPartitions(2).withPartitions(3))) {
            assertThat(resized.collect()).containsExactlyInAnyOrder(null, "é1");
            assertThat(resized.explain()).contains("in place");
        }
    }

    @Test
    void aShortLastBatchOfAScanOrCacheStaysInColumns() {
        List<Visit> some = ALL.subList(0, 1_030);
        String input = directory.resolve("some").toString();
        ParquetFiles.write(session.of(some).coalesce(1), input).saveRecords(Visit.class);
        ROW_WISE.reset();

        assertThat(ParquetFiles.read(session, input).records(Visit.class).summarize(Aggregators.sumLong(Visit::id)))
                .contains(some.stream().mapToLong(Visit::id).sum());
        assertThat(ROW_WISE.sum()).isZero();

        Dataset<Visit> cached = session.of(ALL.subList(0, 4_100)).coalesce(1).cache();
        assertThat(cached.count()).isEqualTo(4_100);
        ROW_WISE.reset();
        assertThat(cached.summarize(Aggregators.sumLong(Visit::id))).contains(4_099L * 4_100 / 2);
        assertThat(ROW_WISE.sum()).isZero();
    }
}
