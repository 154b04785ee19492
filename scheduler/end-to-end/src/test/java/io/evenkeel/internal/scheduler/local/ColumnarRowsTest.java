package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumDouble;
import static io.evenkeel.aggregate.FieldAggregators.sumLong;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.WindowedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.file.Condition;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on {@code Row}s stay in columns, and return what plain Java does. */
@SuppressWarnings("NullAway") // values may be null
final class ColumnarRowsTest {
    private static final int ROWS = 3_000;
    private static final Schema SALE = Schema.of()
            .with("id", ColumnType.INT)
            .with("shop", ColumnType.STRING)
            .with("units", ColumnType.INT)
            .with("price", ColumnType.decimal(12, 2));
    private static final Schema ITEM = Schema.of().with("units", ColumnType.INT);
    private static final Schema ORDER = Schema.of()
            .with("sale", ColumnType.struct(SALE.drop("price")))
            .with("items", ColumnType.list(ColumnType.struct(ITEM)));

    record Shop(String shop, long id) {}

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private EngineSession session;

    @BeforeEach
    void start() {
        cluster = TestCluster.of(
                1,
                1,
                directory,
                "evenkeel.default.parallelism",
                "1",
                "evenkeel.optimizer.poisonPrunedColumns",
                "true",
                "evenkeel.join.broadcast.minOtherFiles",
                "0",
                "evenkeel.skew.broadcast.threshold",
                "80k");
        session = cluster.session();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private long vectorizedRows() {
        return cluster.events(EngineEvent.TaskRowsCounted.class)
                .mapToLong(EngineEvent.TaskRowsCounted::vectorizedRows)
                .sum();
    }

    private static List<Row> sales(long seed, int count) {
        Random random = new Random(seed);
        String[] shops = {null, "a", "Zürich", "日本"};
        return IntStream.range(0, count)
                .mapToObj(id -> Row.of(
                        SALE,
                        id,
                        shops[random.nextInt(shops.length)],
                        random.nextInt(5) == 0 ? null : random.nextInt(200),
                        random.nextInt(5) == 0 ? null : BigDecimal.valueOf(25L * random.nextInt(-999, 999), 2)))
                .toList();
    }

    private String path() throws IOException {
        return Files.createTempDirectory(directory, "rows").resolve("data").toString();
    }

    private Dataset<Row> scan(List<Row> rows) throws IOException {
        String path = path();
        session.of(rows).writeCsv(path).saveRecords();
        return session.csv(path).records(SALE);
    }

    /** Strings also show the names of the columns. */
    private static List<String> sorted(Collection<?> rows) {
        return rows.stream().map(String::valueOf).sorted().toList();
    }

    private static String decimal(Random random) {
        List<String> unusual =
                List.of("", "1.005", "1e3", "-0.000", "abc", "7.500000000000000000000000", "9".repeat(19), "1e-9");
        return random.nextInt(40) == 0
                ? unusual.get(random.nextInt(unusual.size()))
                : BigDecimal.valueOf(random.nextLong(-1_010_000, 1_010_000), random.nextInt(3))
                        .toString();
    }

    @Test
    void theDecimalsOfCsvGetTheirScaleOrMakeBadRows() {
        Seeds.each("ColumnarRowsTest", 1, seed -> {
            Random random = new Random(seed);
            List<String> texts =
                    IntStream.range(0, ROWS).mapToObj(id -> decimal(random)).toList();
            String path = path();
            Files.writeString(
                    Path.of(path),
                    IntStream.range(0, ROWS)
                            .mapToObj(id -> id + "," + texts.get(id) + "\n")
                            .collect(Collectors.joining("", "id,price\n", "")));
            CsvReader reader = session.csv(path).decimalMark('.');
            for (ColumnType type : List.of(ColumnType.decimal(8, 2), ColumnType.decimal(38, 20))) {
                Schema schema = Schema.of().with("id", ColumnType.INT).with("price", type);
                List<Row> expected = new ArrayList<>();
                for (int id = 0; id < ROWS; id++) {
                    String text = texts.get(id);
                    if (text.isEmpty() || fits(text, type)) {
                        expected.add(Row.of(
                                schema, id, text.isEmpty() ? null : new BigDecimal(text).setScale(type.scale())));
                    }
                }
                Dataset<Row> rows = reader.skipBadRows().records(schema);
                long before = vectorizedRows();
                assertThat(rows.keyBy(row -> row.getInt("id"))
                                .sortByKey()
                                .values()
                                .collect())
                        .isEqualTo(expected);
                assertThat(vectorizedRows() - before).isGreaterThan(ROWS / 2);
                assertThat(rows.explain()).doesNotContain("Row by row");
                assertThat(rows.count()).isEqualTo(expected.size());
                assertThat(reader.skipBadRows()
                                .where(Condition.column("price").greaterThan(BigDecimal.TEN))
                                .records(schema)
                                .collect())
                        .isEqualTo(expected.stream()
                                .filter(row -> !row.isNull("price") && row.getDouble("price") > 10)
                                .toList());
                int firstBad = IntStream.range(0, ROWS)
                        .filter(id -> expected.get(id).getInt("id") != id)
                        .findFirst()
                        .orElseThrow();
                assertThatThrownBy(reader.records(schema)::count).hasMessageContaining("line " + (firstBad + 2));
            }
        });
    }

    @Test
    void theDecimalsOfJsonGetTheirScaleOrMakeBadRows() throws IOException {
        List<String> texts = List.of("1", "-2.5", "null", "0.125", "999999.99", "1000000", "1.500", "1E2");
        Schema schema = Schema.of().with("id", ColumnType.INT).with("price", ColumnType.decimal(8, 2));
        StringBuilder lines = new StringBuilder();
        List<Row> expected = new ArrayList<>();
        for (int id = 0; id < ROWS; id++) {
            String text = id % 50 < texts.size() ? texts.get(id % 50) : id + ".5";
            lines.append("{\"id\":")
                    .append(id)
                    .append(",\"price\":")
                    .append(text)
                    .append("}\n");
            if (text.equals("null") || fits(text, schema.typeOf("price"))) {
                expected.add(Row.of(schema, id, text.equals("null") ? null : new BigDecimal(text).setScale(2)));
            }
        }
        String path = path();
        Files.writeString(Path.of(path), lines);

        Dataset<Row> rows = session.json(path).skipBadRows().records(schema);
        long before = vectorizedRows();
        assertThat(rows.keyBy(row -> row.getInt("id")).sortByKey().values().collect())
                .isEqualTo(expected);
        assertThat(vectorizedRows() - before).isGreaterThan(ROWS / 2);
        assertThatThrownBy(session.json(path).records(schema)::count).hasMessageContaining("can't hold '0.125'");
    }

    @Test
    void decimalsInListsAndMapsOfJsonMakeBadRowsAlthoughTheyAreNotRead() throws IOException {
        ColumnType price = ColumnType.decimal(5, 2);
        Map<String, ColumnType> columns = Map.of(
                "[%s]", ColumnType.list(price),
                "[[%s]]", ColumnType.list(ColumnType.list(price)),
                "{\"a\":%s}", ColumnType.map(ColumnType.STRING, price),
                "[{\"a\":%s}]", ColumnType.list(ColumnType.struct(Schema.of().with("a", price))));
        for (Map.Entry<String, ColumnType> column : columns.entrySet()) {
            String line = "{\"prices\":" + column.getKey() + "}\n";
            String path = path();
            Files.writeString(Path.of(path), line.replace("%s", "1.5").repeat(ROWS) + line.replace("%s", "1.234"));
            Schema schema = Schema.of().with("prices", column.getValue());
            assertThat(session.json(path).skipBadRows().records(schema).count())
                    .as(line)
                    .isEqualTo(ROWS);
        }
    }

    @Test
    void theDecimalsOfAVeryWideCsvAreCheckedToo() throws IOException {
        Schema schema = Schema.of(IntStream.range(0, 600)
                .mapToObj(column -> new Schema.Column("c" + column, ColumnType.decimal(3, 1)))
                .toList());
        String path = path();
        Files.writeString(
                Path.of(path),
                String.join(",", schema.names()) + "\n" + "1,".repeat(599) + "2\n" + "1,".repeat(599) + "100\n");
        assertThat(session.csv(path)
                        .skipBadRows()
                        .records(schema)
                        .map(row -> row.get("c599"))
                        .collect())
                .containsExactly(new BigDecimal("2.0"));
    }

    private static boolean fits(String text, ColumnType type) {
        try {
            return new BigDecimal(text).setScale(type.scale()).precision() <= type.precision();
        } catch (ArithmeticException | NumberFormatException e) {
            return false;
        }
    }

    @Test
    void theFunctionAfterAWindowIsAsPureAsItsOwnCode() throws IOException {
        WindowedDataset<Row> window =
                scan(sales(1, ROWS)).window(row -> row.getString("shop"), ascending(row -> row.getInt("id")));
        assertThat(window.select(rowNumber(), (row, number) -> row.with("n", ColumnType.LONG, number))
                        .explain())
                .doesNotContain("Row by row");
        assertThat(window.select(rowNumber(), (row, number) -> number + System.nanoTime())
                        .explain())
                .contains("Row by row", "nanoTime");
    }

    @Test
    void changedRowsAreTheirOwnKeysUnlessTheirNumbersMayDifferInScale() throws IOException {
        List<Row> sales = sales(1, ROWS);
        Dataset<Row> rows = scan(sales);
        Dataset<Row> typed = rows.map(
                        row -> row.with("id", row.getInt("id") % 3).rename("shop", "store"))
                .map(row ->
                        row.drop("units").with("price", ColumnType.decimal(5, 1), BigDecimal.valueOf(row.getInt("id"))))
                .distinct();
        assertThat(typed.explain()).contains("rows of keys");
        assertThat(typed.map(row -> row.get("id") + " " + row.get("store") + " " + row.get("price"))
                        .collect())
                .containsExactlyInAnyOrderElementsOf(sales.stream()
                        .map(sale ->
                                sale.getInt("id") % 3 + " " + sale.get("shop") + " " + sale.getInt("id") % 3 + ".0")
                        .collect(Collectors.toSet()));

        Dataset<Row> ones =
                rows.map(row -> row.with("one", ColumnType.DECIMAL, BigDecimal.ONE.setScale(row.getInt("id") % 3))
                        .select("one"));
        assertThat(sorted(ones.distinct().collect())).containsExactly("{one=1.00}");
        Dataset<Row> ints = rows.map(row -> row.with("one", ColumnType.INT, 1).select("one"));
        Dataset<Row> longs =
                rows.map(row -> row.with("one", ColumnType.LONG, 1L).select("one"));
        assertThat(ints.union(longs).distinct().count()).isOne();
    }

    @Test
    void rowsAreReducedAndSummed() {
        List<SerializableBiFunction<Row, Row, Row>> functions = List.of(
                (a, b) -> a.with("id", a.getLong("id") + b.getInt("id")),
                (a, b) -> a.isNull("price") || b.isNull("price")
                        ? b.with("shop", a.get("shop"))
                        : a.with("price", a.getDecimal("price").add(b.getDecimal("price"))),
                (a, b) -> b.getInt("id") == 2_500 ? a.with("late", ColumnType.INT, 1) : a.with("shop", b.get("shop")));
        Seeds.each("ColumnarRowsTest", 1, seed -> {
            List<Row> sales = sales(seed, ROWS);
            Dataset<Row> rows = scan(sales);
            for (SerializableBiFunction<Row, Row, Row> function : functions) {
                Map<Integer, Row> expected = new HashMap<>();
                for (Row sale : sales) {
                    Row state = expected.get(sale.getInt("id") % 7);
                    expected.put(sale.getInt("id") % 7, state == null ? sale : function.apply(state, sale));
                }
                assertThat(sorted(rows.keyBy(row -> row.getInt("id") % 7)
                                .reduceByKey(function)
                                .values()
                                .collect()))
                        .isEqualTo(sorted(expected.values()));
            }
            List<Row> priced =
                    sales.stream().filter(row -> !row.isNull("price")).toList();
            assertThat(rows.aggregateBy(
                                    key(row -> 0),
                                    sumLong(row -> row.get("units", Long.class)),
                                    sumDouble(row -> row.getDecimal("price")),
                                    (zero, units, price) -> Pair.of(units, price))
                            .collect())
                    .containsExactly(Pair.of(
                            sales.stream()
                                    .filter(row -> !row.isNull("units"))
                                    .mapToLong(row -> row.getLong("units"))
                                    .sum(),
                            priced.stream()
                                    .mapToDouble(row -> row.getDouble("price"))
                                    .sum()));
        });
    }

    @Test
    void theSchemaDoesNotCountTowardsTheSizeOfABroadcastSide() {
        Seeds.each("ColumnarRowsTest", 1, seed -> {
            List<Row> sales = sales(seed, ROWS);
            List<Row> small = sales(seed + 1, 150);
            Dataset<Row> joined = scan(sales)
                    .leftOuterJoin(
                            scan(small),
                            row -> row.get("units"),
                            row -> row.get("id"),
                            (left, right) -> right == null ? left : right.with("id", left.get("id")));
            assertThat(joined.explain()).contains("side broadcast");
            assertThat(sorted(joined.collect()))
                    .isEqualTo(sorted(sales.stream()
                            .map(row -> row.isNull("units") || row.getInt("units") >= small.size()
                                    ? row
                                    : small.get(row.getInt("units")).with("id", row.get("id")))
                            .toList()));
        });
    }

    @Test
    void conversionsReadOnlyTheColumnsThatAreUsed() {
        Seeds.each("ColumnarRowsTest", 1, seed -> {
            List<Row> sales = sales(seed, ROWS);
            Dataset<Row> rows = scan(sales);
            Dataset<Shop> shops = rows.toRecords(Shop.class);
            assertThat(shops.explain()).contains("reads id, shop\n");
            assertThat(shops.collect())
                    .isEqualTo(sales.stream()
                            .map(row -> new Shop(row.getString("shop"), row.getInt("id")))
                            .toList());

            Dataset<Pair<Object, Object>> pairs = rows.mapToPair(row -> Pair.of(row, row))
                    .toRows()
                    .map(row -> Pair.of(row.get("shop"), row.get("price_2")));
            assertThat(pairs.explain()).contains("reads shop, price\n");
            assertThat(pairs.collect())
                    .isEqualTo(sales.stream()
                            .map(row -> Pair.of(row.get("shop"), row.get("price")))
                            .toList());
            assertThat(shops.toRows().map(row -> row.getLong("id")).collect())
                    .isEqualTo(sales.stream().map(row -> row.getLong("id")).toList());
        });
    }

    @Test
    void nestedRowsAndListsAreReadFromTheirVectors() {
        SerializableFunction<Row, Pair<String, Integer>> function = row -> Pair.of(
                row.isNull("sale") ? "" : row.getRow("sale").getString("shop"),
                row.isNull("items")
                        ? -1
                        : row.getList("items", Row.class).stream()
                                .mapToInt(item -> item.getInt("units"))
                                .sum());
        Seeds.each("ColumnarRowsTest", 1, seed -> {
            List<Row> orders = sales(seed, ROWS).stream()
                    .map(sale -> Row.of(
                            ORDER,
                            sale.isNull("price") ? null : sale.drop("price"),
                            sale.isNull("units")
                                    ? null
                                    : IntStream.range(0, sale.getInt("units") % 4)
                                            .mapToObj(i -> Row.of(ITEM, i))
                                            .toList()))
                    .toList();
            String path = path();
            session.of(orders).writeJson(path).saveRecords();
            List<Pair<String, Integer>> expected = new ArrayList<>();
            for (Row order : orders) {
                expected.add(function.apply(order));
            }
            Dataset<Row> rows = session.json(path).records(ORDER);
            assertThat(rows.collect()).isEqualTo(orders);
            Dataset<Pair<String, Integer>> results = rows.map(function).repartition(1);
            long before = vectorizedRows();
            assertThat(results.collect()).isEqualTo(expected);
            assertThat(vectorizedRows() - before).isGreaterThan(ROWS / 2);
            assertThat(results.explain()).doesNotContain("is called for every row");
        });
    }
}
