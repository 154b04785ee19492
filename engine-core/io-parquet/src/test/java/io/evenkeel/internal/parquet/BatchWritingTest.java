package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.format.csv.CsvFormat;
import io.evenkeel.internal.format.csv.CsvWriteOptions;
import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.format.json.JsonFormat;
import io.evenkeel.internal.format.json.JsonText;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.parquet.ParquetCompression;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.Seeds;
import io.evenkeel.text.Malformed;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are written from columns give the same files as rows that are written as objects. */
@Tag("large")
class BatchWritingTest {
    private static final List<String> TEXTS = List.of(
            "",
            " a",
            "a,b",
            "a;b",
            "say \"hi\"",
            "two\nlines",
            "\\N",
            "a\\b/c",
            "#x",
            "Total",
            "=1",
            "\uFEFFa",
            "\t",
            "é€😀",
            "\u007F");

    private static EngineSession session;

    @TempDir
    private Path directory;

    record Mixed(
            @Nullable String text,
            long id,
            @Nullable Integer few,
            short small,
            boolean flag,
            double real,
            @Nullable String code,
            @Nullable LocalDate day,
            @Nullable Instant time,
            LocalDateTime local,
            @Decimal(precision = 9, scale = 2) @Nullable BigDecimal price,
            BigDecimal wide,
            UUID uuid,
            DayOfWeek weekday) {

        /** The codes repeat at first and are distinct later, so that a chunk's dictionary fills up. */
        static Mixed random(Random random, int row) {
            return new Mixed(
                    orNull(random, random.nextInt(3) == 0 ? TEXTS.get(random.nextInt(TEXTS.size())) : "t" + row),
                    random.nextLong() >> random.nextInt(64),
                    row / 700 % 2 == 0 ? null : random.nextInt(9) - 4,
                    (short) random.nextInt(),
                    row / 40 % 2 == 0 || random.nextBoolean(),
                    random.nextInt(50) == 0 ? Double.NaN : random.nextInt(100) / 8.0,
                    orNull(random, row < 21_000 ? "c" + random.nextInt(300) : "-".repeat(400) + row),
                    orNull(random, LocalDate.ofEpochDay(random.nextInt() >> (9 + random.nextInt(20)))),
                    orNull(
                            random,
                            Instant.ofEpochSecond(
                                    random.nextLong() >> (25 + random.nextInt(30)),
                                    random.nextInt(3) * 1_000L * (random.nextBoolean() ? 1_000 : 7))),
                    LocalDateTime.ofEpochSecond(random.nextInt(), 1_000 * random.nextInt(9), ZoneOffset.UTC),
                    orNull(random, BigDecimal.valueOf(random.nextInt(2_000_000) - 1_000_000, random.nextInt(3))),
                    BigDecimal.valueOf(
                            random.nextLong() >> (row == 900 ? 0 : 5 + random.nextInt(58)), random.nextInt(19)),
                    new UUID(random.nextLong(), random.nextLong()),
                    DayOfWeek.of(1 + random.nextInt(7)));
        }

        Mixed withoutScales() {
            return new Mixed(
                    text,
                    id,
                    few,
                    small,
                    flag,
                    real,
                    code,
                    day,
                    time,
                    local,
                    price == null ? null : price.stripTrailingZeros(),
                    wide.stripTrailingZeros(),
                    uuid,
                    weekday);
        }
    }

    record Timed(long id, Instant time) {}

    record Shouted(long id, String text) {
        @Override
        public String text() {
            return text.toUpperCase(Locale.ROOT);
        }
    }

    /** A format that is given either only batches or only objects. */
    private record Only<T>(RowFormat<T> format, boolean encodesColumns) implements RowFormat<T> {
        @Override
        public String suffix() {
            return format.suffix();
        }

        @Override
        public RowWriter<T> open(OutputStream target, TaskContext context) throws IOException {
            RowWriter<T> writer = format.open(target, context);
            return new RowWriter<>() {
                @Override
                public void write(T row) throws IOException {
                    assertThat(encodesColumns).as("takes only batches").isFalse();
                    writer.write(row);
                }

                @Override
                public void writeAll(SelectedRows rows) throws IOException, FailedRowException {
                    assertThat(encodesColumns).as("takes batches").isTrue();
                    writer.writeAll(rows);
                }

                @Override
                public void finish() throws IOException {
                    writer.finish();
                }

                @Override
                public void close() throws IOException {
                    writer.close();
                }
            };
        }
    }

    @BeforeAll
    static void open() {
        session = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.default.parallelism", "1")
                .build();
    }

    @AfterAll
    static void close() {
        session.close();
    }

    private static <T> @Nullable T orNull(Random random, T value) {
        return random.nextInt(8) == 0 ? null : value;
    }

    private static List<Mixed> rows(long seed, int count) {
        Random random = new Random(seed);
        return IntStream.range(0, count)
                .mapToObj(row -> Mixed.random(random, row))
                .toList();
    }

    private <T> Path save(Dataset<T> rows, RowFormat<T> format, boolean inColumns, String... partitionColumns) {
        Path output = directory.resolve("out-" + inColumns);
        rows.saveFiles(output.toString(), new Only<>(format, inColumns), true, List.of(partitionColumns));
        return output;
    }

    private static Map<Path, String> files(Path output) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(output)) {
            for (Path file : all.filter(path -> path.getFileName().toString().startsWith("part-"))
                    .toList()) {
                files.put(output.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        assertThat(files).isNotEmpty();
        return files;
    }

    @Test
    void parquetHasTheRowsThatPassTheFilter() {
        Seeds.each("BatchWritingTest", 1, seed -> {
            List<Mixed> rows = rows(seed, 27_000);
            List<Mixed> expected = rows.stream()
                    .filter(row -> row.small() % 50 != 0)
                    .map(Mixed::withoutScales)
                    .toList();
            Dataset<Mixed> kept = session.of(rows).cache().filter(row -> row.small() % 50 != 0);
            kept.count();
            for (boolean inColumns : List.of(false, true)) {
                Path output =
                        save(kept, new ParquetFormat<>(Mixed.class, ParquetCompression.SNAPPY, 4 << 20), inColumns);
                assertThat(GroupFile.read(output, Mixed.class).stream()
                                .map(Mixed::withoutScales)
                                .toList())
                        .isEqualTo(expected);
            }
        });
    }

    @Test
    void csvAndJsonHaveTheSameBytes() {
        Seeds.each("BatchWritingTest", 1, seed -> {
            Dataset<Mixed> rows = session.of(rows(seed, 1_500)).repartition(1);
            for (RowFormat<Mixed> format : List.of(
                    new JsonFormat<Mixed>(Malformed.REFUSE),
                    csv(List.of(), ',', StandardCharsets.UTF_8, false),
                    csv(List.of("text"), ';', StandardCharsets.ISO_8859_1, false),
                    csv(List.of(), '-', StandardCharsets.ISO_8859_1, false),
                    csv(List.of(), ',', StandardCharsets.UTF_8, true))) {
                assertThat(files(save(rows, format, true))).isEqualTo(files(save(rows, format, false)));
            }
            RowFormat<Mixed> partitioned = csv(List.of("few", "flag"), ',', StandardCharsets.UTF_8, false);
            assertThat(files(save(rows, partitioned, true, "few", "flag")))
                    .hasSizeGreaterThan(10)
                    .isEqualTo(files(save(rows, partitioned, false, "few", "flag")));
        });
    }

    @Test
    void rowsOfASchemaHaveTheSameBytesUnlessTheirValuesNeedAConversion() throws IOException {
        Schema schema = session.of(rows(1, 9)).schema();
        List<Row> all = session.of(rows(2, 1_500)).toRows(schema).collect();
        Dataset<Row> plain = session.of(all.stream()
                        .map(row -> row.select("text", "id", "few", "flag", "real", "day", "time", "local", "uuid"))
                        .toList())
                .repartition(1);
        CsvWriteOptions look = look(',', StandardCharsets.UTF_8, false);
        for (List<String> leftOut : List.of(List.<String>of(), List.of("few", "flag"))) {
            String[] columns = leftOut.toArray(String[]::new);
            RowClass type = RowClass.of(plain.schema());
            for (RowFormat<Row> format : List.<RowFormat<Row>>of(
                    CsvFormat.ofRecords(type, leftOut, look),
                    new ParquetFormat<>(type, ParquetCompression.NONE, 1 << 20, leftOut, false, DecimalTypes.NONE))) {
                assertThat(files(save(plain, format, true, columns)))
                        .isEqualTo(files(save(plain, format, false, columns)));
            }
        }
        RowFormat<Row> withDecimals = CsvFormat.ofRecords(RowClass.of(schema), List.of(), look);
        Dataset<Row> whole = session.of(all).repartition(1);
        assertThat(files(save(whole, withDecimals, true))).isEqualTo(files(save(whole, withDecimals, false)));
        Schema wide = Schema.of().with("amount", ColumnType.decimal(38, 30));
        RowFormat<Row> converting = CsvFormat.ofRecords(RowClass.of(wide), List.of(), look);
        assertThatThrownBy(() -> save(
                        whole.map(row -> Row.of(wide, new BigDecimal("7.000000000000000000001")))
                                .repartition(1),
                        converting,
                        true))
                .hasStackTraceContaining("takes only batches");
    }

    private static RowFormat<Mixed> csv(
            List<String> leftOut, char separator, Charset charset, boolean isSpreadsheetSafe) {
        return CsvFormat.ofRecords(Mixed.class, leftOut, look(separator, charset, isSpreadsheetSafe));
    }

    private static CsvWriteOptions look(char separator, Charset charset, boolean isSpreadsheetSafe) {
        return new CsvWriteOptions(
                separator, true, charset, Malformed.REPLACE, false, isSpreadsheetSafe, TimeFormats.NONE);
    }

    @Test
    void aValueThatDoesNotFitIsReportedWithItsRow() {
        Dataset<Timed> rows = session.range(0, 2_000)
                .map(id -> new Timed(id, Instant.ofEpochSecond(id, id == 1_234 ? 1 : 0)))
                .repartition(1);
        assertThatThrownBy(() -> save(rows, new ParquetFormat<>(Timed.class, ParquetCompression.SNAPPY, 1 << 20), true))
                .hasMessageContainingAll("row 1234 of the partition", "microseconds");
    }

    @Test
    void anUnpairedSurrogateIsRefused() {
        Dataset<Pair<Long, String>> rows = session.range(0, 2_000)
                .map(id -> Pair.of(id, id == 1_234 ? "a\uD800" : "a"))
                .repartition(1);
        assertThatThrownBy(() -> save(rows, new JsonFormat<>(Malformed.REFUSE), true))
                .hasMessageContaining("row 1234 of the partition");
    }

    record Defaulted(long id, @Nullable String text, boolean flag) {
        @Override
        public String text() {
            return text == null ? "none" : text;
        }

        @Override
        public boolean flag() {
            return !flag;
        }
    }

    @Test
    void anAccessorThatOnlyBranchesIsCalled() throws IOException {
        Dataset<Defaulted> rows = session.range(0, 2_000)
                .map(id -> new Defaulted(id, id % 2 == 0 ? null : "none", false))
                .repartition(1);
        Path output = directory.resolve("defaults");
        rows.writeCsv(output.toString()).partitionBy("text").saveRecords(Defaulted.class);
        assertThat(files(output).keySet()).allMatch(file -> file.startsWith("text=none"));
        rows.writeJson(output.toString()).overwrite(true).save();
        assertThat(String.join("", files(output).values()).lines())
                .hasSize(2_000)
                .allMatch(line -> line.endsWith("\"text\":\"none\",\"flag\":true}"));
    }

    record Nested(
            @Nullable Nested next,
            Mixed row,
            List<Mixed> rows,
            Map<String, List<Double>> byName,
            Map<Integer, String> byNumber) {}

    @Test
    void jsonIsThatOfTheGenerator() throws IOException {
        List<Nested> all = new ArrayList<>();
        for (Mixed row : rows(3, 600)) {
            Nested next = all.size() % 50 < 39 ? null : all.get(all.size() - 1);
            all.add(new Nested(
                    next,
                    row,
                    row.flag() ? List.of() : List.of(row, row),
                    Map.of(row.text() + "\u0001", List.of(row.real(), 1e-9)),
                    Map.of(1, "a")));
        }
        for (boolean inColumns : List.of(true, false)) {
            Path output = save(session.of(all).repartition(1), new JsonFormat<Nested>(Malformed.REFUSE), inColumns);
            assertThat(session.textFile(output.toString()).collect().stream()
                            .sorted()
                            .toList())
                    .isEqualTo(all.stream().map(JsonText::of).sorted().toList());
        }
    }

    @Test
    void timeFormatsAndAnyFirstColumnGiveTheSameBytes() throws IOException {
        Dataset<Mixed> rows = session.of(rows(4, 700)).repartition(1);
        List<String> names = RecordColumns.of(Mixed.class).names();
        for (int first = 0; first < names.size(); first++) {
            TimeFormats times = first % 2 == 0
                    ? TimeFormats.NONE.withDates("d,M,y")
                    : TimeFormats.NONE.withZone(ZoneOffset.ofHours(2));
            RowFormat<Mixed> format = CsvFormat.ofRecords(
                    Mixed.class,
                    List.copyOf(names.subList(0, first)),
                    new CsvWriteOptions(',', true, StandardCharsets.UTF_8, Malformed.REPLACE, first > 0, false, times));
            assertThat(files(save(rows, format, true))).isEqualTo(files(save(rows, format, false)));
        }
    }

    record Plain(long id, @Nullable String text, @Nullable LocalDate day) {}

    @Test
    void conversionsAndChangesOfRowsStayInColumns() throws IOException {
        Dataset<Plain> records = session.of(rows(5, 900))
                .map(row -> new Plain(row.id(), row.text(), row.day()))
                .repartition(1);
        Dataset<Row> rows = records.toRows();
        Dataset<Row> changed =
                rows.map(row -> row.with("half", ColumnType.DOUBLE, (double) (row.getLong("id") % 100) / 2)
                        .with("text", row.isNull("day") ? null : row.getString("text") + "!")
                        .rename("id", "key"));
        for (Dataset<Row> each : List.of(rows, changed, records.keyBy(Plain::id).toRows())) {
            RowFormat<Row> format = new JsonFormat<>(Malformed.REFUSE);
            assertThat(files(save(each, format, true))).isEqualTo(files(save(each, format, false)));
        }
    }

    record Note(String text) {}

    @Test
    void csvAndJsonReplaceCharactersOnlyOnRequest() throws IOException {
        Dataset<Note> half = session.of(List.of(new Note("a\uD83D"))).repartition(1);
        Dataset<Note> euro = session.of(List.of(new Note("5 €"))).repartition(1);
        String output = directory.resolve("notes").toString();
        assertThatThrownBy(() -> half.writeJson(output).overwrite(true).save()).hasMessageContaining("U+D83D");
        assertThatThrownBy(() -> half.writeCsv(output).overwrite(true).saveRecords(Note.class))
                .hasMessageContaining("U+D83D");
        var latin = euro.writeCsv(output).overwrite(true).charset(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> latin.saveRecords(Note.class)).hasMessageContaining("U+20AC");
        latin.malformed(Malformed.REPLACE).saveRecords(Note.class);
        assertThat(files(Path.of(output)).values()).containsExactly("text\n5 ?\n");
    }

    @Test
    void anAccessorOfTheUserIsCalled() throws IOException {
        Dataset<Shouted> rows =
                session.range(0, 2_000).map(id -> new Shouted(id, "quiet")).repartition(1);
        rows.writeJson(directory.resolve("json").toString()).save();
        assertThat(files(directory.resolve("json")).values())
                .singleElement()
                .asString()
                .contains("QUIET")
                .doesNotContain("quiet");
    }
}
