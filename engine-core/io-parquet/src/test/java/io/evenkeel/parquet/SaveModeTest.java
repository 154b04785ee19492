package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Append and dynamic partition overwrite in every format. */
@Timeout(120)
class SaveModeTest {

    private static final List<@Nullable String> CITIES =
            Arrays.asList(null, "", "a/b:c=d%20 e", "__HIVE_DEFAULT_PARTITION__");
    private static final String SPARK_FILE = "part-00000-0b7e5c1a-6f0e-4c57-9a55-3d1f0c2b9e11.c000.csv";

    @TempDir
    private Path table;

    private final EngineSession session = EngineSession.builder()
            .master("local[2]")
            .config("spark.sql.sources.partitionOverwriteMode", "DYNAMIC")
            .build();

    record Sale(int id, int dt, @Nullable String city) {}

    record Event(int id, LocalDateTime at) {}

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
                .hasMessageContaining("holds the input");
        assertThatThrownBy(() -> write(format, readBefore(format, 0), table, SaveMode.OVERWRITE))
                .hasMessageContaining("holds the input");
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
    void aTimestampPartitionOfSparkIsNotDoubled() throws IOException {
        file("at=2026-12-01 10%3A00%3A00/" + SPARK_FILE, "id\n1\n");
        Dataset<Event> rows = session.of(List.of(new Event(1, LocalDateTime.of(2026, 12, 1, 10, 0))));
        assertThatThrownBy(() -> rows.writeCsv(table.toString())
                        .partitionBy("at")
                        .overwrite(true)
                        .saveRecords(Event.class))
                .hasMessageContaining("timestamp in Spark's format");
        assertThat(session.csv(table.toString()).maps().count()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-01 10%3A00%3A00%2B00, 2026-12-01T10:00:00Z, true",
        "2026-12-01T10%3A00%3A00, 2026-12-01T10:00, true",
        "10%3A00%3A00, 10:00, true",
        "00%3A00%3A01.25, 00:00:01.250, true",
        "1e%2B20, 1.0E20, true",
        "0.0001, 1.0E-4, true",
        "10%3A00%3A01, 10:00, false",
        "01, 1, false"
    })
    void theSameValueInAnotherNotationIsNotDoubled(String existing, String written, boolean isSame) throws IOException {
        file("city=" + existing + "/data_0.csv", "id,dt\n1,1\n");
        Runnable job = () -> write("csv", sales(new Sale(2, 1, written)), table, SaveMode.OVERWRITE_PARTITIONS, "city");
        if (isSame) {
            assertThatThrownBy(job::run).hasMessageContaining("write the column as a string");
        } else {
            job.run();
        }
        assertThat(session.csv(table.toString()).rows("id").collect())
                .containsExactlyInAnyOrderElementsOf(
                        isSame ? List.of(List.of("1")) : List.of(List.of("1"), List.of("2")));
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
                .hasMessageContaining("another format");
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
