package io.evenkeel.perf.peers;

import static io.evenkeel.aggregate.FieldAggregators.average;
import static io.evenkeel.aggregate.FieldAggregators.combine;
import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.max;
import static io.evenkeel.aggregate.FieldAggregators.maxBy;
import static io.evenkeel.aggregate.FieldAggregators.min;
import static io.evenkeel.aggregate.FieldAggregators.standardDeviation;
import static io.evenkeel.aggregate.FieldAggregators.sumDecimal;
import static io.evenkeel.aggregate.FieldAggregators.sumDouble;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static io.evenkeel.dataset.Frame.rangeBetween;
import static io.evenkeel.dataset.Frame.rowsBetween;
import static io.evenkeel.dataset.WindowFunctions.cumeDist;
import static io.evenkeel.dataset.WindowFunctions.denseRank;
import static io.evenkeel.dataset.WindowFunctions.lag;
import static io.evenkeel.dataset.WindowFunctions.lead;
import static io.evenkeel.dataset.WindowFunctions.ntile;
import static io.evenkeel.dataset.WindowFunctions.over;
import static io.evenkeel.dataset.WindowFunctions.overPartition;
import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.dataset.WindowFunctions.running;
import static io.evenkeel.sort.Ordering.ascending;
import static io.evenkeel.sort.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JoinCondition;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares operations with DuckDB on values that SQL and Java treat differently: decimals of two scales, numbers of two
 * classes, both zeros, NaN, instants at several offsets, and nulls within keys. Half of the left rows have one key. With
 * {@code -Devenkeel.test.rows=40000} and a heap of 300 MB the operators spill.
 */
@SuppressWarnings("NullAway") // the fields are nullable
final class SqlSemanticsTest {

    private static final int ROWS = Integer.getInteger("evenkeel.test.rows", 2_500);

    private static final boolean IS_LARGE = ROWS > 10_000;
    private static final LongAdder SPILLS = new LongAdder();

    @TempDir
    private static Path directory;

    private static EngineSession session;
    private static DuckDbRows duckDb;

    private final List<String> failures = new ArrayList<>();

    record Item(int id, Long k, BigDecimal d, Double x, String s, Long n) {

        /** Returns the instant {@code n} at an offset that differs between rows. */
        OffsetDateTime time() {
            return n == null ? null : Instant.ofEpochSecond(n).atOffset(ZoneOffset.ofHours(id % 3));
        }
    }

    record Price(String s, BigDecimal d) {}

    @BeforeAll
    static void start() throws SQLException {
        session = EngineSession.builder()
                .master("local[4]")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskEnded ended) {
                        SPILLS.add(ended.metrics().spills());
                    }
                })
                .config("evenkeel.adaptive.split.minRecords", "100")
                .config("evenkeel.memory.fraction", IS_LARGE ? "0.05" : "0.6")
                .build();
        duckDb = new DuckDbRows();
        duckDb.execute("CREATE MACRO draw(i, c, m) AS CASE WHEN hash(i, c) % 9 > 0 THEN (hash(c, i, 1) % m)::INT END");
        table("l", 0, ROWS, "INT", "DECIMAL(12, 2)");
        table("r", ROWS, ROWS / 4, "BIGINT", "DECIMAL(10, 3)");
        duckDb.execute("CREATE VIEW u AS FROM l UNION ALL FROM r");
    }

    private static void table(String name, int from, int rows, String integer, String decimal) throws SQLException {
        String isHot = "i < " + ROWS + " AND i % 2 = 0";
        duckDb.execute("CREATE TABLE " + name + " AS SELECT i::INT AS id,"
                + " if(" + isHot + ", 4, draw(i, 1, " + ROWS / 4 + "))::" + integer + " AS k,"
                + " (if(" + isHot + ", 6, draw(i, 2, " + ROWS / 4 + ")) * 0.25)::" + decimal + " AS d,"
                + " ['-0.0', '0.0', 'nan', '0.5', '-1', '4'][draw(i, 3, 6) + 1]::DOUBLE AS x,"
                + " 's' || draw(i, 4, 4) AS s, draw(i, 5, " + ROWS / 3 + ")::BIGINT AS n"
                + " FROM range(" + from + ", " + (from + rows) + ") t(i)");
        duckDb.execute("COPY " + name + " TO '" + directory.resolve(name + ".parquet") + "'");
        duckDb.execute("COPY " + name + " TO '" + directory.resolve(name + ".csv") + "'");
        duckDb.execute("COPY (SELECT * EXCLUDE x FROM " + name + ") TO '" + directory.resolve(name + ".json") + "'");
    }

    @AfterAll
    static void stop() throws SQLException {
        session.close();
        duckDb.close();
        assertThat(SPILLS.sum()).isGreaterThanOrEqualTo(IS_LARGE ? 10 : 0);
    }

    @AfterEach
    void nothingDiffers() {
        assertThat(failures).isEmpty();
    }

    private static Dataset<Item> items(String name) {
        return ParquetFiles.read(session, directory.resolve(name + ".parquet").toString())
                .records(Item.class);
    }

    private static Dataset<Row> rows(String name) {
        return ParquetFiles.read(session, directory.resolve(name + ".parquet").toString())
                .records();
    }

    private static Dataset<Item> both() {
        return items("l").union(items("r"));
    }

    private void check(String sql, Supplier<Dataset<?>> rows) {
        try {
            duckDb.assertAnyOrder(rows.get().collect(), sql);
        } catch (AssertionError | SQLException | ReflectiveOperationException | RuntimeException e) {
            failures.add("\n" + sql + ": "
                    + String.valueOf(e.getMessage()).replace(sql, "").replace('\n', ' '));
        }
    }

    private void checkJoins(String on, SerializableFunction<Item, ?> key) {
        check(
                "SELECT l.id, r.id FROM l FULL JOIN r ON " + on,
                () -> items("l")
                        .fullOuterJoin(
                                items("r"),
                                key,
                                key,
                                (l, r) -> Pair.of(l == null ? null : l.id(), r == null ? null : r.id())));
        check(
                "SELECT l.id FROM l ANTI JOIN r ON " + on + " AND l.n < r.n",
                () -> items("l")
                        .antiJoin(items("r"), key, key, (l, r) -> l.n() != null && r.n() != null && l.n() < r.n())
                        .map(Item::id));
    }

    private void checkRowJoin(String on, SerializableFunction<Row, ?> left, SerializableFunction<Row, ?> right) {
        check(
                "SELECT l.id FROM l SEMI JOIN r ON " + on,
                () -> rows("l").semiJoin(rows("r"), left, right).map(row -> row.getInt("id")));
    }

    @Test
    void joins() {
        checkJoins("l.d = r.d", Item::d);
        checkJoins("l.n = r.n", Item::time);
        checkJoins("l.s = r.s AND l.d = r.d", item -> new Price(item.s(), item.d()));
        checkJoins("l.x = r.x AND l.k = r.k", item -> Pair.of(item.x(), item.k()));
        checkJoins("l.k = r.k AND l.s = r.s AND l.x = r.x", item -> Arrays.asList(item.k(), item.s(), item.x()));
        checkRowJoin("l.d = r.d", row -> row.get("d"), row -> row.get("d"));
        checkRowJoin("l.k = r.d", row -> row.get("k"), row -> row.get("d"));
        checkRowJoin("l.k = r.x", row -> row.get("k"), row -> row.get("x"));
        checkRowJoin("l.x = r.d", row -> row.get("x"), row -> row.get("d"));
        checkRowJoin("l.k = r.k AND l.s = r.s", row -> row.select("k", "s"), row -> row.select("k", "s"));
        check(
                "SELECT l.id, r.d FROM l ASOF LEFT JOIN (FROM r WHERE d IS NOT NULL) r ON l.s = r.s AND l.d >= r.d",
                () -> items("l")
                        .leftOuterJoin(
                                items("r"),
                                Item::s,
                                Item::s,
                                JoinCondition.asOf(Item::d, Item::d),
                                (l, r) -> Pair.of(l.id(), r == null ? null : r.d())));
        check(
                "SELECT r.id FROM r SEMI JOIN l ON l.k = r.k AND r.x BETWEEN l.x AND l.d",
                () -> items("r")
                        .semiJoin(
                                items("l"),
                                Item::k,
                                Item::k,
                                JoinCondition.between(
                                        Item::x, Item::x, l -> l.d() == null ? null : (Double) l.d().doubleValue()))
                        .map(Item::id));
    }

    @Test
    void groups() {
        check(
                "SELECT d, count(*), sum(n) FROM u GROUP BY d",
                () -> both().aggregateBy(key(Item::d), count(), sumLong(Item::n), Arrays::<Object>asList));
        check(
                "SELECT x, d, count(DISTINCT n), min(s) FROM u GROUP BY x, d",
                () -> both().aggregateBy(
                                key(Item::x),
                                key(Item::d),
                                countDistinct(Item::time),
                                min(Item::s),
                                Arrays::<Object>asList));
        check(
                "SELECT s, d, max(id) FROM u GROUP BY s, d",
                () -> both().aggregateBy(
                                key(item -> new Price(item.s(), item.d())),
                                max(Item::id),
                                (price, id) -> Arrays.<Object>asList(price.s(), price.d(), id)));
        check(
                "SELECT n, count(*) FROM u GROUP BY n",
                () -> both().aggregateBy(
                                key(Item::time),
                                count(),
                                (time, rows) -> Pair.of(time == null ? null : time.toEpochSecond(), rows)));
        check(
                "SELECT k, count(*) FROM u GROUP BY k",
                () -> rows("l").union(rows("r")).aggregateBy(key(row -> row.get("k")), count(), Pair::of));
        check(
                "SELECT s, count(DISTINCT d), count(DISTINCT x), count(DISTINCT d) FILTER (id % 2 = 1) FROM u GROUP BY s",
                () -> both().aggregateBy(
                                key(Item::s),
                                countDistinct(Item::d),
                                countDistinct(Item::x),
                                countDistinct(Item::d).where(item -> item.id() % 2 == 1),
                                Arrays::<Object>asList));
        check(
                "SELECT DISTINCT s, d FROM u",
                () -> both().distinctBy(item -> Pair.of(item.s(), item.d())).map(item -> Pair.of(item.s(), item.d())));
        check(
                "SELECT DISTINCT k, d FROM u",
                () -> rows("l")
                        .union(rows("r"))
                        .distinctBy(row -> row.select("k", "d"))
                        .map(row -> row.select("k", "d")));
    }

    @Test
    void aDecimalKeyKeepsItsColumnType() {
        String path = directory.resolve("prices").toString();
        ParquetFiles.write(items("l").aggregateBy(key(Item::s), key(Item::d), Price::new), path)
                .saveRecords(Price.class);
        assertThat(ParquetFiles.read(session, path).schema().typeOf("d")).isEqualTo(ColumnType.decimal(12, 2));
    }

    @Test
    void aggregates() {
        check(
                "SELECT k, min(x), max(x), sum(x), avg(x), sum(d), max_by(x, id), stddev_samp(n) FROM u GROUP BY k",
                () -> both().aggregateBy(
                                key(Item::k),
                                min(Item::x),
                                max(Item::x),
                                sumDouble(Item::x),
                                average(Item::x),
                                sumDecimal(Item::d),
                                maxBy(Item::x, Item::id),
                                standardDeviation(Item::n),
                                Arrays::<Object>asList));
        check(
                "SELECT k, count(n) FILTER (x < 0), sum(d) FILTER (x < 0), count(DISTINCT s) FROM u GROUP BY k",
                () -> both().aggregateBy(
                                key(Item::k),
                                combine(count(Item::n), sumDecimal(Item::d), Pair::of)
                                        .where(item -> item.x() != null && item.x() < 0),
                                countDistinct(Item::s),
                                (k, two, texts) -> Arrays.<Object>asList(k, two.key(), two.value(), texts)));
        check(
                "SELECT count(DISTINCT d), sum(n), count(*) FROM u WHERE id < 0",
                () -> both().filter(item -> item.id() < 0)
                        .aggregateBy(countDistinct(Item::d), sumLong(Item::n), count(), Arrays::<Object>asList));
        check(
                "SELECT count(DISTINCT n), sum(d) FROM u",
                () -> both().aggregateBy(countDistinct(Item::n), sumDecimal(Item::d), Pair::of));
    }

    @Test
    void windows() {
        check(
                "SELECT id, rank() OVER w, sum(n) OVER w, cume_dist() OVER w, count(*) OVER (PARTITION BY d) FROM u"
                        + " WINDOW w AS (PARTITION BY d ORDER BY x DESC NULLS LAST)",
                () -> both().window(Item::d, descending(Item::x))
                        .select(
                                rank(),
                                running(sumLong(Item::n)),
                                cumeDist(),
                                overPartition(count()),
                                (item, a, b, c, d) -> Arrays.<Object>asList(item.id(), a, b, c, d)));
        check(
                "SELECT id, dense_rank() OVER (PARTITION BY k ORDER BY x NULLS FIRST, s NULLS FIRST) FROM u",
                () -> both().window(Item::k, ascending((Item item) -> Pair.of(item.x(), item.s())))
                        .select(denseRank(), (item, rank) -> Pair.of(item.id(), rank)));
        check(
                "SELECT id, row_number() OVER w, ntile(7) OVER w, lag(d, 40) OVER w, lead(s, 2, 'z') OVER w,"
                        + " count(DISTINCT d) OVER (w ROWS BETWEEN 50 PRECEDING AND 3 PRECEDING) FROM u"
                        + " WINDOW w AS (PARTITION BY x ORDER BY d NULLS LAST, id)",
                () -> both().window(Item::x, ascending(Item::d).nullsLast().then(ascending(Item::id)))
                        .select(
                                rowNumber(),
                                ntile(7),
                                lag(Item::d, 40),
                                lead(Item::s, 2, "z"),
                                over(countDistinct(Item::d), rowsBetween(-50, -3)),
                                (item, a, b, c, d, e) -> Arrays.<Object>asList(item.id(), a, b, c, d, e)));
        check(
                "SELECT id, sum(d) OVER w, max(n) OVER w FROM u"
                        + " WINDOW w AS (ORDER BY d DESC NULLS FIRST RANGE BETWEEN 0.5 FOLLOWING AND 1.25 FOLLOWING)",
                () -> both().window(descending(Item::d).nullsFirst())
                        .select(
                                over(sumDecimal(Item::d), rangeBetween(0.5, 1.25)),
                                over(max(Item::n), rangeBetween(0.5, 1.25)),
                                (item, a, b) -> Arrays.<Object>asList(item.id(), a, b)));
        check(
                "SELECT id, count(*) OVER (PARTITION BY s ORDER BY x NULLS FIRST RANGE BETWEEN 1 PRECEDING AND 1 FOLLOWING) FROM u",
                () -> both().window(Item::s, ascending(Item::x))
                        .select(over(count(), rangeBetween(-1, 1)), (item, rows) -> Pair.of(item.id(), rows)));
    }

    @Test
    void sorts() {
        check(
                "SELECT id, row_number() OVER (ORDER BY x NULLS FIRST, d DESC NULLS LAST, id) - 1 FROM u",
                () -> both().orderBy(ascending(Item::x), descending(Item::d), ascending(Item::id))
                        .map(Item::id)
                        .zipWithIndex());
        check(
                "SELECT id FROM u ORDER BY n DESC NULLS LAST, id LIMIT 30",
                () -> both().orderBy(descending(Item::time), ascending(Item::id))
                        .limit(30)
                        .map(Item::id));
        check(
                "SELECT id FROM u WHERE x >= 0 ORDER BY x, id LIMIT 30",
                () -> both().filter(item -> item.x() != null && !(item.x() < 0))
                        .orderBy(ascending(Item::x), ascending(Item::id))
                        .limit(30)
                        .map(Item::id));
    }

    @Test
    void pivots() {
        check(
                "SELECT d, sum(n) FILTER (s = 's0'), sum(n) FILTER (s = 's9') FROM u GROUP BY d",
                () -> both().pivot(Item::d, Item::s, List.of("s0", "s9"), sumLong(Item::n)));
        String cells =
                "SELECT s, max(id) FILTER (d = 1.5), max(id) FILTER (d = 2) FROM u WHERE d IN (1.5, 2) GROUP BY s";
        List<BigDecimal> values = List.of(new BigDecimal("1.5"), new BigDecimal("2"));
        Dataset<Item> some = both().filter(item ->
                item.d() != null && (item.d().doubleValue() == 1.5 || item.d().doubleValue() == 2));
        check(cells, () -> some.pivot(Item::s, Item::d, max(Item::id)));
        check(cells, () -> some.pivot(Item::s, Item::d, values, max(Item::id)));
        check(
                "SELECT id, name, value FROM (SELECT id, k::DECIMAL(12, 2) AS k, d FROM l) UNPIVOT (value FOR name IN (k, d))",
                () -> rows("l").map(row -> row.select("id", "k", "d")).unpivot(List.of("k", "d"), "name", "value"));
        check(
                "SELECT 'd', count(d), count(DISTINCT d) FROM u UNION ALL SELECT 'x', count(x), count(DISTINCT x) FROM u",
                () -> both().map(item -> Pair.of(item.d(), item.x()))
                        .describe()
                        .map(row -> Arrays.<Object>asList(
                                row.getString("type").equals("Double") ? "x" : "d",
                                row.get("count"),
                                row.get("distinct"))));
    }

    @Test
    void rowsOfEveryFormat() {
        for (String format : List.of("parquet", "csv", "json")) {
            String path = directory.resolve("l." + format).toString();
            Dataset<Row> rows = switch (format) {
                case "csv" -> session.csv(path).records();
                case "json" -> session.json(path).records();
                default -> rows("l");
            };
            check(
                    "SELECT s, sum(d), count(n) FROM l WHERE k > 9 GROUP BY s -- " + format,
                    () -> rows.filter(row -> !row.isNull("k") && row.getLong("k") > 9)
                            .aggregateBy(
                                    key(row -> row.getString("s")),
                                    sumDecimal(row -> row.getDecimal("d")),
                                    count(row -> row.get("n")),
                                    Arrays::<Object>asList));
            check(
                    "SELECT l.id, r.n FROM l JOIN r USING (d, s) -- " + format,
                    () -> rows.join(
                            rows("r"),
                            l -> l.select("d", "s"),
                            r -> r.select("d", "s"),
                            (l, r) -> Pair.of(l.get("id"), r.get("n"))));
            check(
                    "SELECT id, k, d, s, n FROM l WHERE s = 's1' -- " + format,
                    () -> rows.filter(row -> "s1".equals(row.getString("s")))
                            .map(row -> row.schema().has("x") ? row.drop("x") : row));
        }
    }
}
