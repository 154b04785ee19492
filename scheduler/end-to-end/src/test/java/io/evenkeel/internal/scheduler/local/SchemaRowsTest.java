package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.aggregate.GroupKey;
import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JsonReader;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.file.Condition;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.RandomRows;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schema inference, databases, and the operations that return rows with a schema. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaRowsTest {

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

    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    @TempDir
    Path directory;

    record Sale(String country, int year, long cents, String note) {}

    @AfterAll
    void close() {
        session.close();
    }

    private String file(String content) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "input", ""), content)
                .toString();
    }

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
    void setOperationsMatchTheSameColumnsInAnotherOrder() throws IOException {
        Dataset<Row> first = session.csv(file("a,b\n1,10\n2,20\n")).records();
        Dataset<Row> second = session.csv(file("b,a\n1,10\n20,2\n")).records();

        assertThat(first.union(second).schema()).isEqualTo(first.schema());
        assertThat(first.union(second).distinct().map(Row::toString).collect())
                .containsExactlyInAnyOrder("{a=1, b=10}", "{a=2, b=20}", "{a=10, b=1}");
        assertThat(first.intersection(second).map(Row::toString).collect()).containsExactly("{a=2, b=20}");
        assertThat(first.subtract(second).map(Row::toString).collect()).containsExactly("{a=1, b=10}");
    }

    @Test
    @SuppressWarnings("NullAway") // a key may be null
    void columnsAreStillMatchedByNameAfterOperationsThatKeepRows() throws IOException {
        Dataset<Row> first = session.csv(file("a,b\n1,10\n2,20\n")).records();
        Dataset<Row> second = session.csv(file("b,a\n1,10\n20,2\n")).records();
        Dataset<Row> ofStrings = session.csv(file("a,b\nx,y\n")).records();
        List<Dataset<Row>> same = List.of(
                first.intersection(first),
                first.subtract(second.filter(row -> false)),
                first.distinctBy(row -> row.get("a")),
                first.semiJoin(session.range(1, 3), row -> row.getLong("a"), n -> n),
                first.antiJoin(second, row -> row.get("a"), row -> row.get("a"), (one, other) -> false),
                first.localCheckpoint(),
                first.checkpoint(directory.resolve("checkpoint").toString()),
                first.union(ofStrings));

        for (Dataset<Row> rows : same) {
            assertThat(rows.intersection(second).map(Row::toString).collect()).containsExactly("{a=2, b=20}");
            assertThat(second.subtract(rows).map(Row::toString).collect()).containsExactly("{b=1, a=10}");
        }
    }

    @Test
    void aUnionWidensNumericColumns() throws IOException {
        Schema narrow = Schema.of().with("x", ColumnType.INT).with("y", ColumnType.decimal(4, 2));
        Dataset<Row> first = session.csv(file("x,y\n1,7\n2,0.25\n,\n")).records(narrow);
        Dataset<Row> longs = session.csv(file("y,x\n7,1\n1000,4294967298\n")).records();
        Dataset<Row> doubles = session.csv(file("x,y\n1,7\n0.5,3\n")).records();

        assertThat(first.union(longs).schema())
                .isEqualTo(Schema.of().with("x", ColumnType.LONG).with("y", ColumnType.decimal(21, 2)));
        assertThat(longs.union(first).distinct().map(Row::toString).collect())
                .containsExactlyInAnyOrder(
                        "{y=7.00, x=1}", "{y=0.25, x=2}", "{y=null, x=null}", "{y=1000.00, x=4294967298}");
        assertThat(first.union(longs)
                        .union(doubles)
                        .subtract(longs)
                        .map(Row::toString)
                        .collect())
                .containsExactlyInAnyOrder("{x=2.0, y=0.25}", "{x=null, y=null}", "{x=0.5, y=3.00}");
        Dataset<Row> inexact = session.csv(file("x,y\n9007199254740993,1\n")).records();
        assertThatThrownBy(() -> doubles.union(inexact).collect())
                .hasMessageContaining("can't hold '9007199254740993'");
    }

    private Dataset<Row> json(String objects) throws IOException {
        return session.json(file(objects.replace('\'', '"'))).records();
    }

    /** Asserts the set operations on a single object and on others that are distinct. */
    private void assertSetOperations(String single, String others, boolean isAmongThem) throws IOException {
        Dataset<Row> one = json(single);
        Dataset<Row> many = json(others);
        long common = isAmongThem ? 1 : 0;
        long rest = others.lines().count() - common;

        assertThat(List.of(
                        one.union(many).distinct().count(),
                        one.intersection(many).count(),
                        many.subtract(one).count()))
                .as("%s and %s", single, others)
                .containsExactly(rest + 1, common, rest);
    }

    @Test
    void setOperationsMatchNestedFieldsByNameAndConvertTheirNumbers() throws IOException {
        assertSetOperations("{'p':{'a':1,'b':2}}", "{'p':{'b':1,'a':2}}", false);
        assertSetOperations("{'p':{'a':1}}", "{'p':{'b':1}}", false);
        assertSetOperations("{'p':[{'a':1,'b':2}]}", "{'p':[{'b':2,'a':1}]}\n{'p':[{'b':2,'a':1.5},null]}", true);
        assertSetOperations("{'p':{'x':1,'y':null}}", "{'p':{'y':2,'x':1}}\n{'p':{'x':1}}", true);
        assertSetOperations("{'a':1,'b':2}", "{'b':2,'a':1}\n{'b':2,'a':1,'c':3}", true);

        Schema ofInts = Schema.of().with("m", ColumnType.map(ColumnType.STRING, ColumnType.INT));
        Schema ofDoubles = Schema.of().with("m", ColumnType.map(ColumnType.STRING, ColumnType.DOUBLE));
        Dataset<Row> ints = session.of(List.of(List.of(Map.of("k", 1)))).toRows(ofInts);
        Dataset<Row> doubles = session.of(List.of(List.of(Map.of("k", 1.0)), List.of(Map.of("k", 0.5))))
                .toRows(ofDoubles);
        assertThat(ints.union(doubles).schema()).isEqualTo(ofDoubles);
        assertThat(ints.intersection(doubles).map(Row::toString).collect()).containsExactly("{m={k=1}}");
    }

    @Test
    void setOperationsCompareNumbersByValueWhereTheirClassesOrScalesDiffer() throws IOException {
        String digits = "0.12345678901234567890123";
        assertSetOperations("{'x':0.5}", "{'x':0.5}\n{'x':" + digits + "}", true);
        assertSetOperations("{'p':[{'x':1}]}", "{'p':[{'x':1.0}]}\n{'p':[{'x':" + digits + "}]}", true);
        assertSetOperations("{'x':1.5}", "{'x':1.50}\n{'x':'text'}", true);
        assertSetOperations("{'x':1}", "{'y':1}\n{'y':0.5}", true);

        Dataset<Row> anyScale = session.csv(file("x,y\n1.50,\n1.5,\n2.0,b\n2.0,b\n"))
                .records(Schema.of().with("x", ColumnType.DECIMAL).with("y", ColumnType.STRING));
        Dataset<Row> wide = session.csv(file("x,y\n1.5,\n"))
                .records(Schema.of().with("x", ColumnType.decimal(38, 18)).with("y", ColumnType.STRING));
        assertThat(anyScale.subtract(wide).map(Row::toString).collect())
                .containsExactly("{x=2.0, y=b}", "{x=2.0, y=b}");
        assertThat(anyScale.intersection(wide).count()).isEqualTo(1);
        assertThat(anyScale.intersection(wide).schema()).isEqualTo(anyScale.schema());
        assertThat(wide.union(anyScale).distinct().count()).isEqualTo(2);
    }

    @Test
    @SuppressWarnings("NullAway") // a row may be null
    void setOperationsCompareNumbersByValueAfterAMapToRows() throws IOException {
        SerializableFunction<Row, Row> id = row -> row.isNull("id") ? null : row.select("id");
        Dataset<Row> ints = session.csv(file("id,s\n1,a\n2,b\n2,c\n,d\n"))
                .records(Schema.of().with("id", ColumnType.INT))
                .map(id);
        Dataset<Row> longs = json("{'id':1}\n{'id':3}\n{'id':null}").map(id);

        assertThat(ints.subtract(longs).map(Row::toString).collect()).containsExactly("{id=2}", "{id=2}");
        assertThat(ints.intersection(longs).map(row -> "" + row).collect()).containsExactlyInAnyOrder("{id=1}", "null");
        assertThat(ints.union(longs).distinct().count()).isEqualTo(4);
        assertThat(json("{'id':2}").subtract(ints).count()).isZero();
    }

    @Test
    void aSampleOfUnorderedRowsIsMatchedByName() throws IOException {
        Dataset<Row> sample = json("{'a':1,'b':2}").distinct().sample(false, 1.0, 7);
        Dataset<Row> split =
                json("{'a':1,'b':2}").limit(5).randomSplit(new double[] {1}, 7).get(0);
        Dataset<Row> swapped = json("{'b':2.0,'a':1}");

        assertThat(sample.subtract(swapped).count()).isZero();
        assertThat(split.union(swapped).distinct().map(Row::toString).collect()).containsExactly("{a=1, b=2.0}");
    }

    @Test
    void setOperationsCompareNumbersByValueAfterCheckpointsAndFurtherMaps() throws IOException {
        Dataset<Row> longs = json("{'x':1}").map(row -> row.select("x")).localCheckpoint();
        Dataset<Row> doubles = json("{'x':1.0}").map(row -> row.select("x")).checkpoint(file("") + ".checkpoint");

        assertThat(longs.subtract(doubles).count()).isZero();
        assertThat(longs.union(doubles).distinct().count()).isEqualTo(1);
        assertThat(longs.union(doubles).map(row -> row.select("x")).distinct().count())
                .isEqualTo(1);

        Dataset<Row> mixed =
                json("{'a':1,'b':2}").union(json("{'a':'one','b':2}")).checkpoint(file("") + ".mixed");
        assertThat(mixed.union(json("{'b':2.0,'a':1}")).distinct().count()).isEqualTo(2);
    }

    @Test
    void distinctComparesNumbersByValueAfterAnyFunctionThatComputesRows() throws IOException {
        Dataset<Row> parsed = json("{'x':'1.5'}\n{'x':'1.50'}")
                .map(row -> row.with("x", ColumnType.DECIMAL, new BigDecimal(row.getString("x"))));
        Dataset<Row> one = json("{'x':1}");
        Dataset<Row> mixed = json("{'x':1.0}").map(row -> row.select("x")).union(one);
        List<Dataset<Row>> equalRows = List.of(
                parsed,
                parsed.localCheckpoint(),
                mixed.zipWithIndex().map(pair -> pair.key()),
                mixed.join(one, row -> row.getLong("x"), row -> row.getLong("x"), (left, right) -> left.select("x")),
                mixed.window()
                        .select(
                                WindowFunctions.overPartition(FieldAggregators.count()),
                                (row, count) -> row.with("n", ColumnType.LONG, count)));

        assertThat(equalRows.stream().map(rows -> rows.distinct().count())).containsExactly(1L, 1L, 1L, 1L, 1L);
        assertThat(parsed.distinct().map(Row::toString).collect()).containsExactly("{x=1.50}");
    }

    @Test
    void aColumnOfLongDecimalsAndDoublesIsSavedAsDecimals() throws IOException {
        Dataset<Row> decimals = json("{'x':1.5}").toRows(Schema.of().with("x", ColumnType.decimal(18, 2)));
        Dataset<Row> mixed = decimals.union(json("{'x':0.125}").map(row -> row.select("x")));
        String saved = file("") + ".saved";
        mixed.writeCsv(saved).saveRecords();

        assertThat(mixed.schema()).isEqualTo(Schema.of().with("x", ColumnType.DECIMAL));
        assertThat(session.csv(saved).records().map(row -> row.getDouble("x")).collect())
                .containsExactly(1.5, 0.125);
    }

    @Test
    void aUnionOfOtherColumnsRenamesNothing() throws IOException {
        Dataset<Row> events = json("{'id':1,'clicks':2}").union(json("{'id':2,'price':3}"));

        assertThat(events.toRows().map(Row::toString).collect())
                .containsExactly("{id=1, clicks=2, price=null}", "{id=2, clicks=null, price=3}");
    }

    @Test
    void intersectionAndSubtractionRejectColumnsThatAreNeverEqual() throws IOException {
        Dataset<Row> numbers = json("{'p':[{'zip':8000}]}");
        Dataset<Row> strings = json("{'p':[{'zip':'8000'}]}");
        Dataset<Row> dates = json("{'t':'2026-01-05'}");
        Dataset<Row> timestamps = json("{'t':'2026-01-05T00:00:00'}");
        Dataset<Row> wider = json("{'a':1,'b':2}");

        assertThatThrownBy(() -> numbers.subtract(strings).count()).hasMessageContaining("column 'zip' has the value");
        assertThatThrownBy(() -> strings.intersection(numbers).count()).hasMessageContaining("but the type Long");
        assertThatThrownBy(() -> dates.subtract(timestamps).count()).hasMessageContaining("column 't' has the value");
        assertThatThrownBy(() -> dates.subtract(wider)).hasMessageContaining("neither by name nor by position");
        assertThat(json("{'t':null}").subtract(dates).count()).isEqualTo(1);
    }

    @Test
    void aUnionWidensNumbersNextToAColumnWithoutACommonType() throws IOException {
        Dataset<Row> cents = json("{'y':3,'x':1}")
                .toRows(Schema.of().with("y", ColumnType.LONG).with("x", ColumnType.decimal(9, 2)));
        Dataset<Row> all = json("{'x':1,'y':null}").union(cents).union(json("{'x':1,'y':3}\n{'x':0.5,'y':0.5}"));

        assertThat(all.map(Row::toString).collect())
                .containsExactly("{x=1.0, y=null}", "{x=1.0, y=3.0}", "{x=1.0, y=3.0}", "{x=0.5, y=0.5}");
        assertThat(all.distinct()
                        .subtract(json("{'y':3,'x':1}\n{'x':1}"))
                        .map(Row::toString)
                        .collect())
                .containsExactly("{x=0.5, y=0.5}");
        assertThat(json("{'x':0.5}")
                        .union(json("{'x':0.12345678901234567890123}"))
                        .map(Row::toString)
                        .collect())
                .containsExactly("{x=0.5}", "{x=0.12345678901234567890123}");
    }

    @Test
    void intersectionAndSubtractionConvertNumbersToTheTypesOfTheFirstInput() throws IOException {
        Schema narrow = Schema.of().with("x", ColumnType.INT).with("y", ColumnType.decimal(4, 2));
        Dataset<Row> first = session.csv(file("x,y\n1,0.1\n2,0.25\n3,\n")).records(narrow);
        Dataset<Row> second =
                session.csv(file("a,b\n1,0.1\n2,0.251\n3,\n4294967298,0.25\n")).records();

        assertThat(first.intersection(second).map(Row::toString).collect())
                .containsExactlyInAnyOrder("{x=1, y=0.10}", "{x=3, y=null}");
        assertThat(first.subtract(second).map(Row::toString).collect()).containsExactly("{x=2, y=0.25}");
        assertThat(second.subtract(first).map(row -> row.getLong("a")).collect())
                .containsExactlyInAnyOrder(2L, 4294967298L);
    }

    @Test
    @SuppressWarnings("NullAway") // a key may be null
    void aJoinOfColumnsThatAreNeverEqualIsRejected() throws IOException {
        Dataset<Row> rows = session.csv(file("n,s,x\n1,a,1.0\n2,b,0.5\n")).records();

        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.get("s"), row -> row.get("n")))
                .hasMessageContaining("the left key is a String and the right key a Long");
        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.select("n", "s"), row -> row.select("s", "n")))
                .hasMessageContaining("the left key is a Row[Long, String] and the right key a Row[String, Long]");
        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.select("n"), row -> row.get("n")))
                .hasMessageContaining("never equal");
        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.select("n", "s"), row -> row.select("n")))
                .hasMessageContaining("never equal");
        assertThat(rows.semiJoin(rows, row -> row.get("n"), row -> row.get("x")).count())
                .isEqualTo(1);
        assertThat(rows.semiJoin(rows, row -> row.getLong("n") > 1 ? row.get("s") : row.get("n"), row -> row.get("s"))
                        .count())
                .isEqualTo(1);
    }

    @Test
    void describeComparesNestedValuesAsSqlDoes() {
        Schema schema =
                Schema.of().with("list", ColumnType.list(ColumnType.DECIMAL)).with("any", ColumnType.ANY);
        Dataset<Row> rows = session.of(List.of(
                Row.of(schema, List.of(new BigDecimal("1.5")), 1L),
                Row.of(schema, List.of(new BigDecimal("1.50")), 1.0)));

        assertThat(rows.describe().map(column -> column.getLong("distinct")).collect())
                .containsExactly(1L, 1L);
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
        Seeds.each("SchemaRowsTest#randomSchemasComeBackFromADatabase", 3, seed -> {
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

    @Test
    void aPivotReadsOnlyItsColumnsAndIsReversed() throws IOException {
        Dataset<Sale> sales = session.csv(
                        file("country,year,cents,note\nCH,2026,1,a\nCH,2025,2,b\nCH,2026,4,c\n,2025,8,d\n"))
                .records(Sale.class);
        Dataset<Row> wide = sales.pivot(Sale::country, Sale::year, Aggregators.sumLong(Sale::cents));
        assertThat(wide.schema()).hasToString("(country String, 2025 Long, 2026 Long)");
        assertThat(wide.collect())
                .containsExactlyInAnyOrder(Row.of(wide.schema(), "CH", 2, 5), Row.of(wide.schema(), null, 8, null));
        assertThat(wide.explain()).contains("country, year, cents").doesNotContain("note");
        assertThat(wide.unpivot(List.of("2025", "2026"), "year", "cents").collect())
                .extracting(Row::toString)
                .containsExactlyInAnyOrder(
                        "{country=CH, year=2025, cents=2}",
                        "{country=CH, year=2026, cents=5}",
                        "{country=null, year=2025, cents=8}");

        assertThat(sales.pivot(Sale::country, Sale::year, List.of(2026, 1999), Aggregators.count())
                        .collect())
                .extracting(Row::toString)
                .containsExactlyInAnyOrder("{country=CH, 2026=2, 1999=null}", "{country=null, 2026=null, 1999=null}");
        assertThatThrownBy(() -> sales.pivot(Sale::country, Sale::year, List.of(2026L), Aggregators.count()))
                .hasMessageContaining("has the class Long, but the pivot column has Integer");
        assertThatThrownBy(() -> session.range(0, 10_001).pivot(n -> 0, n -> n, Aggregators.count()))
                .hasMessageContaining("more than 10000 distinct values");
        assertThatThrownBy(() -> sales.unpivot(List.of("cents", "note"), "name", "value"))
                .hasMessageContaining("column 'note' has the type String");
    }

    @Test
    void aPivotOfListedValuesAndDeclaredTypesRunsNoJobAtOnce() {
        LongAccumulator read = session.longAccumulator("read");
        Dataset<Long> numbers = session.range(0, 6).map(n -> {
            read.add(1);
            return n;
        });
        Dataset<Row> wide = numbers.pivot(
                n -> n < 3 ? "low" : "high", n -> n % 2, List.of(1L, 7L), FieldAggregators.sumDouble(n -> n));

        assertThat(wide.schema()).hasToString("(key String, 1 Double, 7 Double)");
        assertThat(read.value()).isZero();
        assertThat(wide.collect())
                .extracting(Row::toString)
                .containsExactlyInAnyOrder("{key=low, 1=1.0, 7=null}", "{key=high, 1=8.0, 7=null}");
        assertThatThrownBy(() -> numbers.pivot(n -> "all", n -> n % 2, List.of(1), FieldAggregators.sumDouble(n -> n)))
                .hasMessageContaining("has the class Integer, but the pivot column has Long");
    }

    @Test
    @SuppressWarnings("NullAway") // a field may be null
    void onlyAGroupOfNullsHasNoSumAndNoAverage() throws IOException {
        Dataset<Row> rows = session.csv(file("k,x\na,-0.0\na,-0.0\nb,\nb,\nc,1.5\nc,\nc,-1.5\nd,\nd,3.0\nd,0.0\n"))
                .records();
        SerializableFunction<Row, Double> x = row -> row.get("x", Double.class);
        GroupKey<Row, String> k = FieldAggregators.key(row -> row.getString("k"));
        Aggregator<Row, Double> sum = FieldAggregators.sumDouble(x);
        Aggregator<Row, Double> average = FieldAggregators.average(x);

        for (Dataset<Row> input : List.of(rows, rows.repartition(3), session.of(rows.collect()))) {
            assertThat(input.aggregateBy(k, sum, (key, total) -> key + " " + total)
                            .collect())
                    .containsExactlyInAnyOrder("a 0.0", "b null", "c 0.0", "d 3.0");
            assertThat(input.aggregateBy(
                                    k,
                                    sum,
                                    average,
                                    sum,
                                    (key, total, mean, again) -> key + " " + total + " " + mean + " " + again)
                            .collect())
                    .containsExactlyInAnyOrder("a 0.0 0.0 0.0", "b null null null", "c 0.0 0.0 0.0", "d 3.0 1.5 3.0");
        }
    }

    @Test
    void aCopiedColumnOfNegativeZerosHasASumAndAnAverage() throws IOException {
        record Reading(String k, double x) {}
        Dataset<Reading> rows =
                session.csv(file("k,x\na,-0.0\na,-0.0\nb,-0.0\nb,3\n")).records(Reading.class);

        assertThat(rows.aggregateBy(
                                FieldAggregators.key(Reading::k),
                                FieldAggregators.sumDouble(Reading::x),
                                FieldAggregators.average(Reading::x),
                                (key, total, mean) -> key + " " + total + " " + mean)
                        .collect())
                .containsExactlyInAnyOrder("a 0.0 0.0", "b 3.0 1.5");
    }

    @Test
    void describeCountsEveryColumn() {
        Schema schema = Schema.of().with("d", ColumnType.decimal(4, 1)).with("l", ColumnType.list(ColumnType.INT));
        List<Row> rows = List.of(
                Row.of(schema, 10, List.of(1)), Row.of(schema, 9, null), Row.of(schema, new BigDecimal("9.00"), null));
        assertThat(session.of(rows).describe().collect())
                .extracting(row -> row.values().toString())
                .containsExactly(
                        "[d, BigDecimal(4,1), 3, 0, 2, 9.0, 10.0, {9.0=2, 10.0=1}]",
                        "[l, List<Integer>, 1, 2, 1, null, null, {[1]=1}]");
    }
}
