package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.testing.MemoryDirectory;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Append and dynamic partition overwrite in every format. */
@Timeout(120)
class SaveModeTest {

    private static final List<@Nullable String> CITIES =
            Arrays.asList(null, "", "a/b:c=d%20 e", "__HIVE_DEFAULT_PARTITION__");
    private static final String SPARK_FILE = "part-00000-0b7e5c1a-6f0e-4c57-9a55-3d1f0c2b9e11.c000.csv";

    @TempDir(factory = MemoryDirectory.class)
    private Path table;

    private final EngineSession session = EngineSession.builder()
            .master("local[2]")
            .config("spark.sql.sources.partitionOverwriteMode", "DYNAMIC")
            .build();

    record Sale(int id, int dt, @Nullable String city) {}

    record Event(int id, Instant at) {}

    @AfterEach
    void close() {
        session.close();
    }

    private static void write(String format, Dataset<Sale> rows, Path path, SaveMode mode, String... columns) {
        String directory = path.toString();
        switch (format) {
            case "csv" ->
                rows.writeCsv(directory).partitionBy(columns).mode(mode).saveRecords(Sale.class);
            case "json" ->
                rows.writeJson(directory).partitionBy(columns).mode(mode).save();
            default ->
                ParquetFiles.write(rows, directory)
                        .partitionBy(columns)
                        .mode(mode)
                        .saveRecords(Sale.class);
        }
    }

    private Dataset<Sale> readBefore(String format, int day) {
        Condition where = column("dt").atLeast(day).not();
        return switch (format) {
            case "csv" -> session.csv(table.toString()).where(where).records(Sale.class);
            case "json" -> session.json(table.toString()).where(where).records(Sale.class);
            default -> ParquetFiles.read(session, table.toString()).where(where).records(Sale.class);
        };
    }

    private List<Sale> read(String format) {
        return readBefore(format, 100).collect();
    }

    private Dataset<Sale> sales(Sale... rows) {
        return session.of(List.of(rows));
    }

    private void file(String name, String text) throws IOException {
        Path file = table.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void randomUpdatesMatchAList(String format) {
        Random random = new Random(format.hashCode());
        List<SaveMode> modes = List.of(SaveMode.APPEND, SaveMode.OVERWRITE, SaveMode.OVERWRITE_PARTITIONS);
        List<Sale> expected = new ArrayList<>();
        for (int step = 0; step < 9; step++) {
            SaveMode mode = modes.get(step % 3);
            List<Sale> rows = new ArrayList<>();
            while (step != 4 && rows.size() < 4) {
                rows.add(new Sale(step * 10 + rows.size(), random.nextInt(2), CITIES.get(random.nextInt(4))));
            }
            expected.removeIf(old -> mode != SaveMode.APPEND
                    && rows.stream().anyMatch(row -> row.dt() == old.dt() && Objects.equals(row.city(), old.city())));
            expected.addAll(rows);
            write(format, session.of(rows), table, mode, "dt", "city");
            assertThat(read(format)).as("step %s", step).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void aDayDerivedFromEarlierDaysCanBeRerun(String format) {
        write(format, sales(new Sale(1, 1, "a")), table, SaveMode.APPEND, "dt");
        for (int run = 0; run < 2; run++) {
            Dataset<Sale> second = readBefore(format, 2).map(sale -> new Sale(2, 2, "b"));
            write(format, second, table.resolve("dt=2"), SaveMode.OVERWRITE);
            Dataset<Sale> third = readBefore(format, 3).map(sale -> new Sale(sale.id(), 3, "c"));
            write(format, third, table, SaveMode.OVERWRITE_PARTITIONS, "dt");
        }
        assertThatThrownBy(() -> write(format, readBefore(format, 3), table.resolve("dt=2"), SaveMode.OVERWRITE))
                .hasMessageContaining("contains the input");
        assertThatThrownBy(() -> write(format, readBefore(format, 0), table, SaveMode.OVERWRITE))
                .hasMessageContaining("contains the input");
        assertThat(read(format))
                .containsExactlyInAnyOrder(
                        new Sale(1, 1, "a"), new Sale(2, 2, "b"), new Sale(1, 3, "c"), new Sale(2, 3, "c"));
    }

    @Test
    void anUnpartitionedTableIsAppendedToAndOverwrittenAsAWhole() {
        write("csv", sales(new Sale(1, 1, "a")), table, SaveMode.APPEND);
        write("csv", readBefore("csv", 2), table, SaveMode.APPEND);
        assertThat(read("csv")).containsExactly(new Sale(1, 1, "a"), new Sale(1, 1, "a"));
        write("csv", sales(new Sale(2, 2, "b")), table, SaveMode.OVERWRITE);
        assertThat(read("csv")).containsExactly(new Sale(2, 2, "b"));
    }

    @Test
    void partitionsOfOtherProgramsAreReplaced() throws IOException {
        file("dt=1/city=a%20b/data_0.csv", "id\n1\n");
        file("dt=1/city=__HIVE_DEFAULT_PARTITION__/" + SPARK_FILE, "id\n2\n");
        file("dt=1/city=__HIVE_DEFAULT_PARTITION__/." + SPARK_FILE + ".crc", "crc");
        file("dt=1/city=kept/" + SPARK_FILE, "id\n3\n");
        file("_SUCCESS", "");
        write("csv", sales(new Sale(4, 1, "a b"), new Sale(5, 1, "")), table, SaveMode.OVERWRITE, "dt", "city");
        assertThat(read("csv"))
                .containsExactlyInAnyOrder(new Sale(3, 1, "kept"), new Sale(4, 1, "a b"), new Sale(5, 1, ""));
        assertThat(table.resolve("dt=1/city=a%20b")).doesNotExist();
        assertThat(table.resolve("dt=1/city=__HIVE_DEFAULT_PARTITION__")).isDirectoryNotContaining("glob:**.crc");
    }

    @Test
    void aTimestampWithoutOffsetIsAmbiguousForAnInstant() throws IOException {
        file("at=2026-12-01 10%3A00%3A00/" + SPARK_FILE, "id\n1\n");
        Dataset<Event> rows = session.of(List.of(new Event(2, Instant.parse("2026-12-01T09:00:00Z"))));
        assertThatThrownBy(() -> rows.writeCsv(table.toString())
                        .partitionBy("at")
                        .overwrite(true)
                        .saveRecords(Event.class))
                .hasMessageContaining("write the column as a string");
        assertThat(session.csv(table.toString()).rows("id").collect()).containsExactly(List.of("1"));
    }

    static Stream<Arguments> roundedNumbers() {
        return Stream.of(
                arguments("16777217", 16777216f),
                arguments("52.5200095", 52.520008f),
                arguments("9007199254740993", 9007199254740992d),
                arguments("1e-400", 0.0),
                arguments("1e40", Float.POSITIVE_INFINITY));
    }

    @ParameterizedTest
    @MethodSource("roundedNumbers")
    void aNumberThatOnlyRoundsToTheWrittenOneIsNotReplaced(String existing, Object written) throws IOException {
        file("k=" + existing + "/data_0.json", "{\"id\":1}");
        assertThatThrownBy(() -> session.of(List.of(Map.of("id", 2, "k", written)))
                        .writeJson(table.toString())
                        .partitionBy("k")
                        .overwrite(true)
                        .save())
                .hasMessageContaining("is ambiguous");
        assertThat(session.json(table.toString()).maps().collect()).containsExactly(Map.of("id", 1L, "k", existing));
    }

    static Stream<Arguments> notations() {
        return Stream.of(
                arguments("inf", Double.POSITIVE_INFINITY, true),
                arguments("-inf", Float.NEGATIVE_INFINITY, true),
                arguments("nan", Double.NaN, true),
                arguments("1e%2B20", 1e20, true),
                arguments("3", 3.0, true),
                arguments("2e%2B23", Double.valueOf("2e23"), true),
                arguments("0.10000000000000001", 0.1, true),
                arguments("0.10000000149011612", 0.1f, true),
                arguments("0", 0.0, true),
                arguments("01", 1, true),
                arguments("1.50", new BigDecimal("1.5"), true),
                arguments("True", true, true),
                arguments("2026-12-01 00%3A00%3A00", LocalDate.of(2026, 12, 1), true),
                arguments("2026-12-01 10%3A00%3A00", LocalDateTime.of(2026, 12, 1, 10, 0), true),
                arguments("2026-12-01 11%3A00%3A00%2B01", Instant.parse("2026-12-01T10:00:00Z"), true),
                arguments("10%3A00%3A00", LocalTime.of(10, 0), true),
                arguments("10%3A00%3A01", LocalTime.of(10, 0), false),
                arguments("-inf", Double.POSITIVE_INFINITY, false),
                arguments("9007199254740993", 9007199254740992L, false),
                arguments("unknown", LocalDate.of(2026, 12, 1), false),
                arguments("inf", "Infinity", false),
                arguments("01", "1", false));
    }

    @ParameterizedTest
    @MethodSource("notations")
    void theSameValueInAnotherNotationIsReplaced(String existing, Object written, boolean isSame) throws IOException {
        file("k=" + existing + "/city=a/data_0.json", "{\"id\":1}");
        file("k=" + existing + "/city=b/data_0.json", "{\"id\":2}");
        session.of(List.of(Map.of("id", 3, "k", written, "city", "a")))
                .writeJson(table.toString())
                .partitionBy("k", "city")
                .overwrite(true)
                .save();
        assertThat(session.json(table.toString()).maps().collect())
                .<Object>extracting(row -> row.get("id"))
                .containsExactlyInAnyOrderElementsOf(isSame ? List.of(2L, 3L) : List.of(1L, 2L, 3L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "jsonl", "ndjson"})
    void allExtensionsOfJsonAreOneFormat(String extension) throws IOException {
        file("dt=1/data_0." + extension, "{\"id\":1}");
        Dataset<Sale> rows = sales(new Sale(2, 1, "a"));
        assertThatThrownBy(() -> write("csv", rows, table, SaveMode.APPEND, "dt"))
                .hasMessageContaining("a different format");
        write("json", rows, table, SaveMode.APPEND, "dt");
        assertThat(read("json")).containsExactlyInAnyOrder(new Sale(1, 1, null), new Sale(2, 1, "a"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "_delta_log/0.json",
                ".hoodie/hoodie.properties",
                "_spark_metadata/0",
                "metadata/v1.metadata.json"
            })
    void partitionsOfTablesWithALogAreRejectedInEveryMode(String log) throws IOException {
        Path data = log.startsWith("metadata") ? table.resolve("data") : table;
        Dataset<Sale> rows = sales(new Sale(1, 1, "a"));
        write("csv", rows, data.resolve("year=1/month=1"), SaveMode.APPEND, "dt");
        file(log, "{}");
        List<Path> before = tree();
        for (SaveMode mode : SaveMode.values()) {
            for (String partition : List.of("year=1/month=1", "year=1", "year=2/month=1")) {
                assertThatThrownBy(() -> write("csv", rows, data.resolve(partition), mode, "dt"))
                        .hasMessageContaining(data.equals(table) ? "only its own writer" : "Apache Iceberg");
            }
        }
        assertThatThrownBy(() -> rows.writeCsv(data.resolve("year=1").toString())
                        .overwrite(true)
                        .saveRecords(Sale.class))
                .hasMessageContaining(data.equals(table) ? "only its own writer" : "Apache Iceberg");
        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void directoriesOfADeltaTableAreRejectedUnlessTheyAreHidden() throws IOException {
        file("_delta_log/0.json", "{}");
        file("Xy/part-0.parquet", "rows of a table with column mapping");
        Dataset<Sale> rows = sales(new Sale(1, 1, "a"));
        List<Path> before = tree();
        for (SaveMode mode : SaveMode.values()) {
            for (String inside : List.of("Xy", "exports/today")) {
                assertThatThrownBy(() -> write("parquet", rows, table.resolve(inside), mode, "dt"))
                        .hasMessageContaining("inside the Delta Lake table");
            }
        }
        assertThat(tree()).isEqualTo(before);
        write("parquet", rows, table.resolve("_exports/today"), SaveMode.APPEND, "dt");
        assertThat(table.resolve("_exports/today/dt=1")).isDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"_delta_log/0.json", "metadata/v1.metadata.json", ".hoodie/0.commit", "_spark_metadata/0"})
    void logOfATableIsRejectedAsAnOutput(String entry) throws IOException {
        file(entry, "{}");
        Path log = table.resolve(Path.of(entry).getName(0));
        Path link = Files.createSymbolicLink(table.resolve("_link"), log);
        Dataset<Sale> rows = sales(new Sale(1, 1, "a"));
        List<Path> before = tree();
        for (SaveMode mode : SaveMode.values()) {
            for (Path output : List.of(log, log.resolve("_sidecars/new"), link.resolve("new"))) {
                assertThatThrownBy(() -> write("csv", rows, output, mode, "dt"))
                        .hasMessageContaining("the log of the table");
            }
        }
        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void directoryNamedMetadataOutsideATableIsOverwritten() throws IOException {
        Dataset<Sale> rows = sales(new Sale(1, 1, "a"));
        write("csv", rows, table.resolve("metadata"), SaveMode.APPEND, "dt");
        write("csv", sales(new Sale(2, 1, "b")), table.resolve("metadata"), SaveMode.OVERWRITE, "dt");
        assertThat(session.csv(table + "/metadata").records(Sale.class).collect())
                .containsExactly(new Sale(2, 1, "b"));
    }

    private List<Path> tree() throws IOException {
        try (Stream<Path> paths = Files.walk(table)) {
            return paths.sorted().toList();
        }
    }

    @Test
    void updatesThatDoNotFitAreRejectedBeforeTheJob() throws IOException {
        write("csv", sales(new Sale(1, 1, "a")), table, SaveMode.APPEND, "dt");
        Dataset<Sale> rows = sales(new Sale(2, 2, "b")).map(sale -> {
            throw new IllegalStateException("the job ran");
        });
        for (String[] columns : new String[][] {{}, {"city"}, {"dt", "city"}}) {
            assertThatThrownBy(() -> write("csv", rows, table, SaveMode.APPEND, columns))
                    .hasMessageContaining("does not fit");
        }
        assertThatThrownBy(() -> write("parquet", rows, table, SaveMode.OVERWRITE, "dt"))
                .hasMessageContaining("a different format");
        assertThatThrownBy(() -> write("csv", rows, table, SaveMode.OVERWRITE_PARTITIONS))
                .hasMessageContaining("needs partitionBy");
        assertThatThrownBy(() -> write("csv", rows, table, SaveMode.OVERWRITE, "dt"))
                .hasRootCauseMessage("the job ran");
        assertThat(read("csv")).containsExactly(new Sale(1, 1, "a"));
        file("_delta_log/0.json", "{}");
        assertThatThrownBy(() -> write("csv", rows, table, SaveMode.APPEND, "dt"))
                .hasMessageContaining("_delta_log");
    }
}
