package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.RandomRows;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Rows of random schemas come back equal from every format, and from shuffles and caches. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaRoundTripTest {

    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    @TempDir(factory = MemoryDirectory.class)
    Path directory;

    enum Status {
        OPEN,
        PAID
    }

    record Item(
            String name, @Decimal(precision = 9, scale = 2) BigDecimal price) {}

    record Order(long id, Status status, Optional<LocalDate> day, List<Item> items, Set<Integer> tags) {}

    @AfterAll
    void close() {
        session.close();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    @Tag("scaled")
    void randomSchemas() {
        Seeds.each("SchemaRoundTripTest#randomSchemas", Scale.of(1, 2), seed -> roundTrips(seed, 300));
    }

    @Test
    @Tag("fuzz")
    void manyRandomSchemas() {
        Seeds.each("SchemaRoundTripTest#manyRandomSchemas", 40, seed -> roundTrips(seed, seed % 8 == 0 ? 12_000 : 300));
    }

    private void roundTrips(long seed, int count) {
        Random random = new Random(seed);
        RandomRows all = new RandomRows(random, RandomRows.ALL);
        Schema flat = all.schema(2 + random.nextInt(8), 0);
        List<Row> rows = all.rows(flat, count);
        session.of(rows).writeCsv(path("csv" + seed)).saveRecords();
        assertSame(session.csv(path("csv" + seed)).records(flat), flat, rows);

        Schema nested = all.schema(random.nextInt(10) == 0 ? 140 : 1 + random.nextInt(8), 3);
        rows = all.rows(nested, nested.size() > 100 ? 300 : count);
        Dataset<Row> source = session.of(rows).toRows(nested);
        source.writeJson(path("json" + seed)).saveRecords();
        assertSame(session.json(path("json" + seed)).records(nested), nested, rows);
        ParquetFiles.write(source, path("parquet" + seed)).saveRecords();
        assertSame(ParquetFiles.read(session, path("parquet" + seed)).records(nested), nested, rows);
        source.saveAsObjectFile(path("objects" + seed));
        assertSame(session.objectFile(path("objects" + seed)), nested, rows);
        passesThroughTheEngine(source, nested, rows);

        RandomRows ofParquet = new RandomRows(random, RandomRows.NATIVE);
        Schema stored = ofParquet.schema(1 + random.nextInt(8), 3);
        rows = ofParquet.rows(stored, count);
        ParquetFiles.write(session.of(rows), path("unknown" + seed)).saveRecords();
        Dataset<Row> unknown =
                ParquetFiles.read(session, path("unknown" + seed)).records();
        ParquetFiles.write(unknown.filter(row -> true), path("copy" + seed)).saveRecords();
        assertSame(ParquetFiles.read(session, path("copy" + seed)).records(), stored, rows);
    }

    @SuppressWarnings("NullAway") // a pair may hold null
    private void passesThroughTheEngine(Dataset<Row> source, Schema schema, List<Row> rows) {
        assertSame(source.repartition(3), schema, rows);
        assertSame(source.distinct(), schema, new HashSet<>(rows));
        for (StorageLevel level : List.of(StorageLevel.MEMORY_ONLY, StorageLevel.DISK_ONLY)) {
            Dataset<Row> cached = source.filter(row -> true).persist(level);
            cached.count();
            assertSame(cached, schema, rows);
            cached.unpersist();
        }
        assertThat(source.countByValue()).isEqualTo(counts(rows));
        String first = schema.column(0).name();
        Set<Row> keys = rows.stream().limit(5).map(row -> row.select(first)).collect(Collectors.toSet());
        List<Pair<Row, @Nullable Row>> joined = source.keyBy(row -> row.select(first))
                .leftOuterJoin(session.of(keys).keyBy(key -> key.rename(first, "other")))
                .values()
                .collect();
        assertThat(counts(joined))
                .isEqualTo(counts(rows.stream()
                        .map(row -> Pair.of(row, keys.contains(row.select(first)) ? row.select(first) : null))
                        .toList()));
    }

    private static void assertSame(Dataset<Row> actual, Schema schema, Collection<Row> expected) {
        List<Row> rows = actual.collect();
        assertThat(actual.schema()).isEqualTo(schema);
        assertThat(rows.stream().map(Row::schema).distinct()).containsExactly(schema);
        assertThat(counts(rows)).isEqualTo(counts(expected));
    }

    private static <T> Map<T, Long> counts(Collection<T> rows) {
        return rows.stream().collect(Collectors.groupingBy(row -> row, Collectors.counting()));
    }

    @Test
    void recordsAndRowsConvertBothWays() {
        List<Order> orders = List.of(
                new Order(
                        1,
                        Status.PAID,
                        Optional.of(LocalDate.of(2026, 1, 31)),
                        List.of(new Item("pen", new BigDecimal("1.50"))),
                        Set.of(7)),
                new Order(2, Status.OPEN, Optional.empty(), List.of(), Set.of()));
        ParquetFiles.write(session.of(orders), path("orders"))
                .partitionBy("day")
                .saveRecords(Order.class);
        ParquetInput input = ParquetFiles.read(session, path("orders"));

        assertThat(input.schema())
                .hasToString("(id Long, status String, items List<Row(name String, price BigDecimal(9,2))>,"
                        + " tags List<Integer>, day LocalDate)");
        assertThat(input.records().toRecords(Order.class).collect()).containsExactlyInAnyOrderElementsOf(orders);
        assertThat(input.where(Condition.column("id").greaterThan(1)).records().collect())
                .extracting(row -> row.getString("status"))
                .containsExactly("OPEN");

        ParquetFiles.write(input.records(), path("again")).partitionBy("status").saveRecords();
        assertThat(ParquetFiles.read(session, path("again"))
                        .records(Order.class)
                        .collect())
                .containsExactlyInAnyOrderElementsOf(orders);
    }

    @Test
    void anEmptyResultHasTheSchemaOfItsSource() {
        Schema schema = Schema.of().with("amount", ColumnType.decimal(12, 2));
        Dataset<Row> none =
                session.of(List.of(Row.of(schema, 1))).toRows(schema).filter(row -> false);
        ParquetFiles.write(none.distinct().sortBy(row -> row.getDouble("amount")), path("none"))
                .saveRecords();
        assertThat(ParquetFiles.read(session, path("none")).schema()).isEqualTo(schema);
        assertThat(none.map(row -> row.rename("amount", "sum")).schema().names())
                .containsExactly("sum");
        assertThatThrownBy(() -> none.map(row -> row.drop(row.toString())).schema())
                .hasMessageContaining("toRows(schema)");
    }

    record City(String name, int people) {}

    record Size(long people) {}

    record Total(String name, long cities) {}

    @Test
    void anEmptyResultHasTheColumnsOfItsClass() {
        ParquetFiles.write(session.of(List.of(new City("Bern", 1))), path("cities"))
                .saveRecords(City.class);
        Dataset<City> cities = ParquetFiles.read(session, path("cities")).records(City.class);
        Dataset<City> none = cities.filter(city -> city.people() > 5);

        assertThat(none.toRows().count()).isZero();
        assertThat(none.schema()).isEqualTo(cities.schema());
        assertThat(cities.antiJoin(cities, City::name, City::name).schema()).isEqualTo(cities.schema());
        assertThat(none.map(city -> new Size(city.people())).schema()).isEqualTo(Schema.of(Size.class));
        assertThat(none.aggregateBy(FieldAggregators.key(City::name), FieldAggregators.count(), Total::new)
                        .schema())
                .isEqualTo(Schema.of(Total.class));
        assertThat(none.keyBy(City::name).latestByKey(City::people).values().schema())
                .isEqualTo(cities.schema());
        assertThat(none.keyBy(City::name)
                        .reduceByKey((one, other) -> one)
                        .values()
                        .schema())
                .isEqualTo(cities.schema());
        assertThat(none.join(none, City::name, City::name, (one, other) -> new Size(1))
                        .schema())
                .isEqualTo(Schema.of(Size.class));
        assertThat(none.describe().count()).isEqualTo(2);
        ParquetFiles.write(none, path("no cities")).saveRecords();
        assertThat(ParquetFiles.read(session, path("no cities")).schema()).isEqualTo(cities.schema());
    }

    @Test
    void theSchemasOfFilesAreMerged() {
        Schema old = Schema.of().with("n", ColumnType.INT).with("price", ColumnType.decimal(5, 1));
        Schema wide = old.with("n", ColumnType.LONG)
                .with("price", ColumnType.decimal(5, 3))
                .with("note", ColumnType.STRING);
        ParquetFiles.write(session.of(List.of(Row.of(old, 1, 1000))), path("a")).saveRecords();
        ParquetFiles.write(session.of(List.of(Row.of(wide, 2, 0.125, "x"))), path("b"))
                .saveRecords();
        Schema both = wide.with("price", ColumnType.decimal(7, 3));
        assertSame(
                ParquetFiles.read(session, path("a") + "," + path("b")).records(),
                both,
                List.of(Row.of(both, 1, 1000, null), Row.of(both, 2, 0.125, "x")));

        ParquetFiles.write(session.of(List.of(Map.of("n", "one"))), path("c")).saveRecords();
        assertThatThrownBy(ParquetFiles.read(session, path("a") + "," + path("c"))::schema)
                .hasMessageContaining("column 'n' has the type String");
    }
}
