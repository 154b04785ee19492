package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.SaveMode;
import io.evenkeel.record.Row;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Inferring the type of a partition column keeps the text of its values, and different partitions apart. */
class InferredPartitionsTest {

    record Event(long id, String version) {}

    private static final List<List<String>> LABELS = List.of(
            List.of("1.10"),
            List.of("1", "2.25"),
            List.of("2026-1-5"),
            List.of("1.10", "1.1"),
            List.of("1.10", "1.9"),
            List.of("1e3", "1000"),
            List.of("", "1"),
            List.of("true", "TRUE"),
            List.of("2026-1-11", "2026-01-11"));

    private static EngineSession session;

    @BeforeAll
    static void start() {
        session = EngineSession.builder().master("local[1]").build();
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    @Tag("scaled")
    void rewritingOnePartitionKeepsTheOthers(String format, @TempDir(factory = MemoryDirectory.class) Path directory) {
        for (List<String> versions :
                Scale.share(LABELS, 3, List.of("csv", "json", "parquet").indexOf(format))) {
            String table = table(format, directory, versions);

            write(format, read(format, table).filter(row -> Long.valueOf(0).equals(row.get("id"))), table);

            assertThat(read(format, table).collect())
                    .extracting(row -> row.get("version"))
                    .containsExactlyInAnyOrderElementsOf(versions);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void numbersStayNumbers(String format, @TempDir(factory = MemoryDirectory.class) Path directory) {
        assertThat(read(format, table(format, directory, List.of("1.0", "2.25")))
                        .collect())
                .extracting(row -> row.get("version"))
                .containsExactlyInAnyOrder(1.0, 2.25);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void timestampsOfSparkStayTimestampsWhenOneIsRewritten(
            String format, @TempDir(factory = MemoryDirectory.class) Path directory) {
        String table = table(format, directory, List.of("2026-01-01 10:00:00", "2026-01-01 11:00:00.5"));

        write(format, read(format, table).filter(row -> row.getLong("id") == 0), table);

        assertThat(read(format, table).collect())
                .extracting(row -> row.get("version"))
                .containsExactlyInAnyOrder(
                        LocalDateTime.parse("2026-01-01T10:00"), LocalDateTime.parse("2026-01-01T11:00:00.5"));
    }

    private static String table(String format, Path directory, List<String> versions) {
        String table =
                directory.resolve(String.join("-", versions).replace(':', '-')).toString();
        List<Event> events = IntStream.range(0, versions.size())
                .mapToObj(id -> new Event(id, versions.get(id)))
                .toList();
        write(format, session.of(events).toRows(), table);
        return table;
    }

    private static Dataset<Row> read(String format, String table) {
        return switch (format) {
            case "csv" -> session.csv(table).records();
            case "json" -> session.json(table).records();
            default -> ParquetFiles.read(session, table).records();
        };
    }

    private static void write(String format, Dataset<Row> rows, String table) {
        SaveMode mode = SaveMode.OVERWRITE_PARTITIONS;
        switch (format) {
            case "csv" -> rows.writeCsv(table).mode(mode).partitionBy("version").saveRecords();
            case "json" ->
                rows.writeJson(table).mode(mode).partitionBy("version").saveRecords();
            default ->
                ParquetFiles.write(rows, table)
                        .mode(mode)
                        .partitionBy("version")
                        .saveRecords();
        }
    }
}
