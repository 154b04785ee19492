package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.JsonReader;
import io.evenkeel.file.Condition;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.RandomRows;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schemas that are inferred for files, databases and computed rows. */
class SchemaInferenceTest extends SchemaRowsFixture {

    private static final Map<String, String> SQL_TYPES = Map.ofEntries(
            Map.entry("Boolean", "BOOLEAN"),
            Map.entry("Integer", "INT"),
            Map.entry("Long", "BIGINT"),
            Map.entry("Float", "REAL"),
            Map.entry("Double", "DOUBLE PRECISION"),
            Map.entry("String", "VARCHAR"),
            Map.entry("byte[]", "VARBINARY"),
            Map.entry("UUID", "UUID"),
            Map.entry("LocalDate", "DATE"),
            Map.entry("LocalTime", "TIME(6)"),
            Map.entry("LocalDateTime", "TIMESTAMP(6)"),
            Map.entry("Instant", "TIMESTAMP(6) WITH TIME ZONE"),
            Map.entry("List<Long>", "BIGINT ARRAY"),
            Map.entry("List<String>", "VARCHAR ARRAY"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 -20                                   | Long
            1 2.5 NaN 1e-3                          | Double
            1 99999999999999999999                  | BigInteger
            0.5 0.12345678901234567890123           | BigDecimal(38,23)
            0.5 9007199254740993                    | BigDecimal
            1 007                                   | String
            +4179 +4178                             | String
            192.168.100.200 192.168.100.201         | String
            1.2.10 1.3.11                           | String
            12e345 1                                | String
            nan inf                                 | String
            true FALSE                              | Boolean
            2026-01-31 2026-02-01                   | LocalDate
            2026-01-31 2026-02-31                   | String
            1/2/2026 25/2/2026                      | LocalDate
            1/2/2026 3/4/2026                       | String
            2026-01-31T10:00:00 2026-01-31          | LocalDateTime
            2026-01-31T10:00:00Z 2026-01-31T10:00:00+01:00 | Instant
            10:00:00 23:59:59                       | LocalTime
            """)
    void csvTypesLoseNothing(String values, String type) throws IOException {
        CsvReader reader = session.csv(file("name,v\na," + values.replace(" ", "\nb,") + "\nc,\n"));
        assertThat(reader.schema().typeOf("v")).hasToString(type);
        assertThat(reader.records().filter(row -> !row.isNull("v")).count()).isEqualTo(values.split(" ", -1).length);
    }

    @Test
    void csvOptionsAndPartitionsApplyToInference() throws IOException {
        Path day = Files.createDirectories(directory.resolve("sales/dt=2026-12-01"));
        Files.writeString(day.resolve("a.csv"), "shop;amount;n\nBern;1,5;NA\nGenf;22,25;3\n");
        Dataset<Row> rows = session.csv(directory.resolve("sales").toString())
                .nullWord("NA")
                .where(Condition.column("amount").greaterThan(2))
                .records();
        assertThat(rows.schema()).hasToString("(shop String, amount Double, n Long, dt LocalDate)");
        assertThat(rows.collect()).containsExactly(Row.of(rows.schema(), "Genf", 22.25, 3, LocalDate.of(2026, 12, 1)));
    }

    @ParameterizedTest
    @CsvSource({"1,1.5", "1,007", "true,1", "0.5,9007199254740993", "2026-01-31,2026-01-31T00:00:01"})
    void aLaterCsvRowThatContradictsTheSampleFails(String usual, String late) throws IOException {
        CsvReader reader = session.csv(file("name,v\n" + ("a," + usual + "\n").repeat(20_001) + "b," + late + "\n"));
        assertThatThrownBy(() -> reader.skipBadRows().records().count())
                .hasMessageContainingAll("line 20003", "column 'v'", late, "inferred", "schema(Long.MAX_VALUE)");
        assertThat(reader.records(reader.schema(Long.MAX_VALUE)).count()).isEqualTo(20_002);
    }

    @Test
    void jsonTypesAreNested() throws IOException {
        JsonReader reader = session.json(file("""
            {"id":1,"at":"2026-01-31T10:00:00Z","user":{"name":"a"},"tags":[],"any":1,"none":null,"x":"NaN"}
            {"id":2,"user":{"age":3},"tags":[{"n":1.5},null],"any":"one","empty":{},"x":2}
            not JSON
            """));
        assertThat(reader.schema())
                .hasToString("(id Long, at Instant, user Row(name String, age Long), tags List<Row(n Double)>,"
                        + " any Object, none String, x Double, empty Map<String, String>)");
        assertThat(reader.skipBadRows().records().repartition(1).collect())
                .extracting(row -> row.select("user", "any").toString())
                .containsExactlyInAnyOrder("{user={name=a, age=null}, any=1}", "{user={name=null, age=3}, any=one}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{\"a\":{\"n\":\"7\"}}|a.n", "{\"a\":{\"n\":7.5}}|a.n", "{\"a\":{\"N\":7}}|a.N", "{\"b\":1}|b"})
    void aLaterJsonRowThatContradictsTheSampleFails(String late, String field) throws IOException {
        JsonReader reader = session.json(file("{\"a\":{\"n\":1}}\n".repeat(20_001) + late + "\n"));
        assertThatThrownBy(() -> reader.skipBadRows().records().count())
                .hasMessageContainingAll("column '" + field + "'", "inferred");
        assertThat(reader.records(reader.schema(Long.MAX_VALUE)).count()).isEqualTo(20_002);
    }

    @Test
    void randomSchemasComeBackFromADatabase() {
        List<Class<?>> types = RandomRows.NATIVE.stream()
                .filter(type -> SQL_TYPES.containsKey(type.getSimpleName()))
                .toList();
        Seeds.each("SchemaInferenceTest#randomSchemasComeBackFromADatabase", 3, seed -> {
            RandomRows random = new RandomRows(new Random(seed), types);
            Schema schema = random.schema(12, 0)
                    .with("numbers", ColumnType.list(ColumnType.LONG))
                    .with("words", ColumnType.list(ColumnType.STRING));
            List<Row> rows = random.rows(schema, 40);
            String url = "jdbc:h2:mem:rows" + seed;
            ConnectionFactory database = () -> DriverManager.getConnection(url);
            try (Connection connection = database.open();
                    Statement statement = connection.createStatement()) {
                statement.execute(schema.columns().stream()
                        .map(column -> '"' + column.name() + "\" "
                                + SQL_TYPES.getOrDefault(
                                        column.type().toString(),
                                        column.type().toString().replace("Big", "")))
                        .collect(Collectors.joining(", ", "CREATE TABLE t (", ")")));
                assertThat(session.of(rows).writeJdbc(database).insert("t")).isEqualTo(rows.size());
                Dataset<Row> read = session.jdbc(database, "SELECT * FROM t").records();
                assertThat(read.schema()).isEqualTo(schema);
                assertThat(read.collect()).containsExactlyInAnyOrderElementsOf(rows);
            }
        });
    }

    @Test
    void functionsRunOncePerRowAlthoughTheSchemaIsSampled() {
        LongAccumulator calls = session.longAccumulator("calls");
        session.range(0, 50)
                .map(number -> {
                    calls.add(1);
                    return Map.of("n", number);
                })
                .writeCsv(directory.resolve("out").toString())
                .saveRecords();
        assertThat(calls.value()).isEqualTo(50);
    }

    @Test
    void aLaterRowWithOtherColumnsFails() {
        Dataset<Row> rows = session.range(0, 1_001)
                .map(n -> Map.of(n < 1_000 ? "a" : "b", n))
                .toRows();
        assertThatThrownBy(rows::collect).hasMessageContaining("has the column 'b'");
    }
}
