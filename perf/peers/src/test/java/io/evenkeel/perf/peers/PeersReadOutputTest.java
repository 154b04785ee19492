package io.evenkeel.perf.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.ParquetFiles;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.DataFrameReader;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spark SQL and DuckDB read what the engine writes, with the options that the manual names. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PeersReadOutputTest {

    private static final List<@Nullable String> ONE_LINE = Arrays.asList(
            "plain",
            null,
            "",
            "a,b",
            "say \"hi\"",
            "\"",
            "C:\\dir\\",
            "\\\"",
            " padded ",
            "#1",
            "it's",
            "a;b|c\td",
            "é漢",
            "\\N");

    private static final List<@Nullable String> WITH_LINE_BREAKS = Stream.concat(
                    ONE_LINE.stream(), Stream.of("two\nlines", "\"a\"\n\"b\"", "cr\r\nlf"))
            .toList();

    private static final List<@Nullable String> PARTITIONS = Arrays.asList(
            "plain",
            null,
            "",
            "a b",
            "a/b",
            "a=b",
            "50%",
            "%41",
            "a:b",
            "a+b",
            "x#?*[1]{2}^",
            "\"q\" 'r'",
            "a\\b",
            "a,b",
            "a\nb",
            "..",
            "_x");

    private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");

    private final SparkSession spark = SparkSession.builder()
            .master("local[1]")
            .config("spark.ui.enabled", "false")
            .config("spark.driver.host", "127.0.0.1")
            .config("spark.driver.bindAddress", "127.0.0.1")
            .config("spark.sql.session.timeZone", "UTC")
            .config("spark.sql.codegen.wholeStage", "false")
            .config("spark.sql.streaming.fileSink.log.compactInterval", "2")
            .getOrCreate();

    private final EngineSession session =
            EngineSession.builder().master("local[1]").build();

    @TempDir
    Path directory;

    record Text(@Nullable String text, int id) {}

    record Typed(
            int id, UUID uuid, LocalTime clock, LocalDate day, LocalDateTime local, Instant moment, BigDecimal price) {}

    record Zoned(int id, OffsetDateTime moment) {}

    @BeforeAll
    void silenceSpark() {
        spark.sparkContext().setLogLevel("ERROR");
    }

    @AfterAll
    void close() {
        session.close();
        spark.stop();
    }

    private <T> String write(String format, boolean forSpark, List<T> rows, Class<T> type, String... partitions) {
        String out = directory.resolve(format + forSpark + type.getSimpleName()).toString();
        Dataset<T> data = session.of(rows);
        switch (format) {
            case "csv" -> {
                var writer = data.writeCsv(out).partitionBy(partitions);
                (forSpark ? writer.sparkCompatible() : writer).saveRecords(type);
            }
            case "json" -> data.writeJson(out).partitionBy(partitions).save();
            default -> {
                var writer = ParquetFiles.write(data, out).partitionBy(partitions);
                (forSpark ? writer.sparkCompatible() : writer).saveRecords(type);
            }
        }
        return out;
    }

    private static List<Text> texts(List<@Nullable String> values) {
        return IntStream.range(0, values.size())
                .mapToObj(id -> new Text(values.get(id), id))
                .toList();
    }

    private static List<@Nullable String> emptyAsNull(List<@Nullable String> values) {
        List<@Nullable String> changed = new ArrayList<>(values);
        changed.set(values.indexOf(""), null);
        return changed;
    }

    private DataFrameReader reader(String format) {
        return spark.read().format(format).option("header", true).option("inferSchema", true);
    }

    /** Returns the values of the expressions as strings, row after row. */
    private static List<@Nullable String> inSpark(DataFrameReader reader, String path, String... expressions) {
        String[] casts = Stream.of(expressions)
                .map(value -> "cast(" + value + " as string)")
                .toArray(String[]::new);
        List<@Nullable String> values = new ArrayList<>();
        for (var row : reader.load(path)
                .coalesce(1)
                .sortWithinPartitions("id")
                .selectExpr(casts)
                .collectAsList()) {
            IntStream.range(0, row.size()).forEach(column -> values.add(row.getString(column)));
        }
        return values;
    }

    private static List<@Nullable String> inDuckDb(String format, String path, String options, String... expressions)
            throws SQLException {
        String query = "SELECT (" + String.join(")::VARCHAR, (", expressions) + ")::VARCHAR FROM read_" + format + "('"
                + path + "/**/part-*'" + options + ") ORDER BY id";
        List<@Nullable String> values = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement()) {
            statement.execute("SET autoinstall_known_extensions = false");
            try (ResultSet rows = statement.executeQuery(query)) {
                while (rows.next()) {
                    for (int column = 1; column <= expressions.length; column++) {
                        values.add(rows.getString(column));
                    }
                }
            }
        }
        return values;
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "parquet"})
    void strings(String format) throws SQLException {
        String out = write(format, false, texts(WITH_LINE_BREAKS), Text.class);
        assertThat(inSpark(reader(format), out, "text")).isEqualTo(WITH_LINE_BREAKS);
        assertThat(inDuckDb(format, out, "", "text")).isEqualTo(WITH_LINE_BREAKS);
    }

    @Test
    void duckDbReadsTheDefaultCsv() throws SQLException {
        String out = write("csv", false, texts(WITH_LINE_BREAKS), Text.class);
        assertThat(inDuckDb("csv", out, "", "text")).isEqualTo(emptyAsNull(WITH_LINE_BREAKS));
        assertThat(inDuckDb("csv", out, ", allow_quoted_nulls = false", "text")).isEqualTo(WITH_LINE_BREAKS);
    }

    @Test
    void sparkReadsTheDefaultCsvWithTwoOptions() {
        String out = write("csv", false, texts(WITH_LINE_BREAKS), Text.class);
        assertThat(inSpark(reader("csv").option("multiLine", true).option("escape", "\""), out, "text"))
                .isEqualTo(emptyAsNull(WITH_LINE_BREAKS));
    }

    @Test
    void sparkCompatibleCsvNeedsNoOptions() throws SQLException {
        String out = write("csv", true, texts(ONE_LINE), Text.class);
        assertThat(inSpark(reader("csv"), out, "text")).isEqualTo(emptyAsNull(ONE_LINE));
        assertThat(inDuckDb("csv", out, "", "text")).isEqualTo(emptyAsNull(ONE_LINE));
        assertThat(session.csv(out).escape('\\').records(Text.class).collect()).isEqualTo(texts(ONE_LINE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void sparkReadsPartitionValues(String format) {
        String out = write(format, false, texts(PARTITIONS), Text.class, "text");
        assertThat(inSpark(reader(format), out, "text")).isEqualTo(emptyAsNull(PARTITIONS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void duckDbReadsPartitionValues(String format) throws SQLException {
        String out = write(format, false, texts(PARTITIONS), Text.class, "text");
        assertThat(inDuckDb(format, out, "", "text")).isEqualTo(emptyAsNull(PARTITIONS));
    }

    /** The first row is on a full minute. */
    private static List<Typed> typed() {
        return Stream.of(LocalDateTime.of(2026, 1, 31, 12, 0), LocalDateTime.of(2026, 1, 31, 12, 0, 7, 250_000_000))
                .map(time -> new Typed(
                        time.getSecond(),
                        ID,
                        time.toLocalTime(),
                        time.toLocalDate(),
                        time,
                        time.toInstant(ZoneOffset.UTC),
                        new BigDecimal("19.5")))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void sparkReadsTypes(String format) {
        String out = write(format, true, typed(), Typed.class);
        DataFrameReader reader = format.equals("parquet")
                ? reader(format)
                : reader(format)
                        .schema(
                                "id int, uuid string, clock string, day date, local timestamp_ntz, moment timestamp, price double");
        assertThat(inSpark(reader, out, "uuid", "clock", "day", "local", "unix_millis(moment)", "double(price)"))
                .containsExactly(
                        ID.toString(),
                        "12:00:00",
                        "2026-01-31",
                        "2026-01-31 12:00:00",
                        "1769860800000",
                        "19.5",
                        ID.toString(),
                        "12:00:07.250",
                        "2026-01-31",
                        "2026-01-31 12:00:07.25",
                        "1769860807250",
                        "19.5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void duckDbDetectsTypes(String format) throws SQLException {
        String out = write(format, false, typed(), Typed.class);
        // In JSON, DuckDB detects a timestamp without an offset only if no value has a fraction of a second.
        String local = format.equals("json") ? "epoch_ms(local::TIMESTAMP)" : "epoch_ms(local)";
        String[] values = {"uuid", "clock + INTERVAL 1 HOUR", "day + 1", local, "epoch_ms(moment)", "price::DOUBLE * 2"
        };
        assertThat(inDuckDb(format, out, "", values))
                .containsExactly(
                        ID.toString(),
                        "13:00:00",
                        "2026-02-01",
                        "1769860800000",
                        "1769860800000",
                        "39.0",
                        ID.toString(),
                        "13:00:07.25",
                        "2026-02-01",
                        "1769860807250",
                        "1769860807250",
                        "39.0");
        String onTheMinute = write(format, true, typed().subList(0, 1), Typed.class);
        assertThat(inDuckDb(format, onTheMinute, "", "typeof(local)")).containsExactly("TIMESTAMP");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json"})
    void offsetsOnAFullMinute(String format) throws SQLException {
        String out = write(
                format, false, List.of(new Zoned(1, OffsetDateTime.parse("2026-01-31T13:00+01:00"))), Zoned.class);
        assertThat(inSpark(reader(format).schema("id int, moment timestamp"), out, "unix_millis(moment)"))
                .containsExactly("1769860800000");
        assertThat(inDuckDb(format, out, "", "epoch_ms(moment)")).containsExactly("1769860800000");
    }

    @Test
    void timesAsPartitionValues() throws SQLException {
        String out = write("parquet", true, typed(), Typed.class, "day", "local", "moment");
        String[] expected = {
            "2026-01-31",
            "2026-01-31 12:00:00",
            "1769860800000",
            "2026-01-31",
            "2026-01-31 12:00:07.25",
            "1769860807250"
        };
        assertThat(inSpark(reader("parquet"), out, "day", "timestamp(local)", "unix_millis(timestamp(moment))"))
                .containsExactly(expected);
        assertThat(inDuckDb("parquet", out, "", "day", "local::TIMESTAMP", "epoch_ms(moment::TIMESTAMP)"))
                .containsExactly(expected);
    }

    @Test
    void theOutputOfSparksStreamingSinkIsReadByItsLog() throws Exception {
        Path input = Files.createDirectory(directory.resolve("in"));
        for (int id = 0; id < 3; id++) {
            Files.writeString(input.resolve(id + ".json"), "{\"id\":" + id + ",\"text\":\"a b:%\"}");
        }
        Path out = directory.resolve("out");
        spark.readStream()
                .schema("id int, text string")
                .option("maxFilesPerTrigger", 1)
                .json(input.toString())
                .writeStream()
                .format("json")
                .partitionBy("text")
                .option("checkpointLocation", out.resolve("checkpoint").toString())
                .trigger(Trigger.AvailableNow())
                .start(out.toString())
                .awaitTermination();
        Files.writeString(out.resolve("text=a b%3A%25/part-failed.json"), "{\"id\":9}");

        assertThat(out.resolve("_spark_metadata/1.compact")).exists();
        assertThat(session.json(out.toString()).records(Text.class).collect())
                .containsExactlyInAnyOrder(new Text("a b:%", 0), new Text("a b:%", 1), new Text("a b:%", 2));
    }
}
