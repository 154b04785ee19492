package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.config.ConfigurationLayer;
import io.evenkeel.record.ColumnName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Spark setting that changes results fails the operation that it would change, and no other. */
class SparkResultSettingsTest {

    @TempDir
    Path directory;

    record Row(long id) {}

    record Rich(long id, List<Instant> times, Row inner) {}

    record Upper(@ColumnName("ID") long id) {}

    record NestedUpper(Upper inner) {}

    private static EngineSession session(String name, String value) {
        return EngineSession.builder().master("local[1]").config(name, value).build();
    }

    @ParameterizedTest
    @CsvSource({
        "spark.hadoop.textinputformat.record.delimiter, ;, read text",
        "spark.sql.caseSensitive, true, other case",
        "spark.sql.parquet.binaryAsString, true, nothing",
        "spark.sql.parquet.int96TimestampConversion, true, nothing",
        "spark.sql.parquet.datetimeRebaseModeInRead, LEGACY, read instants",
        "spark.sql.parquet.datetimeRebaseModeInRead, corrected, nothing",
        "spark.sql.legacy.nullValueWrittenAsQuotedEmptyStringCsv, true, write csv",
        "spark.sql.parquet.outputTimestampType, TIMESTAMP_MILLIS, write instants",
        "spark.sql.files.ignoreCorruptFiles, true, nothing"
    })
    void onlyTheAffectedOperationFails(String name, String value, String rejected) throws Exception {
        String json = Files.writeString(directory.resolve("a.json"), "{\"id\":1,\"Id\":2,\"inner\":{\"id\":3}}\n")
                .toString();
        String plain = directory + "/plain";
        String rich = directory + "/rich";
        List<Rich> richRows = List.of(new Rich(1, List.of(Instant.EPOCH), new Row(2)));
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            ParquetFiles.write(session.of(List.of(new Row(1))), plain).saveRecords(Row.class);
            ParquetFiles.write(session.of(richRows), rich).saveRecords(Rich.class);
        }
        Map<String, Consumer<EngineSession>> operations = Map.of(
                "read text", session -> session.textFile(json),
                "read records", session -> session.json(json).records(Row.class),
                "other case in JSON", session -> session.json(json).records(NestedUpper.class),
                "other case in Parquet",
                        session -> ParquetFiles.read(session, plain).records(Upper.class),
                "read parquet", session -> ParquetFiles.read(session, plain).records(Row.class),
                "read instants", session -> ParquetFiles.read(session, rich).records(Rich.class),
                "write instants",
                        session -> ParquetFiles.write(session.of(richRows), directory + "/instants")
                                .saveRecords(Rich.class),
                "write csv",
                        session -> session.of(List.of(new Row(1)))
                                .writeCsv(directory + "/csv")
                                .saveRecords(Row.class),
                "write parquet",
                        session -> ParquetFiles.write(session.of(List.of(new Row(1))), directory + "/parquet")
                                .saveRecords(Row.class));
        try (EngineSession session = session(name, value)) {
            operations.forEach((operation, run) -> {
                if (operation.startsWith(rejected)) {
                    assertThatThrownBy(() -> run.accept(session))
                            .hasMessageContaining(name + "=" + value + " is not supported: ");
                } else {
                    run.accept(session);
                }
            });
        }
    }

    @Test
    void aJobThatFailsOnInputThatSparkWouldSkipNamesTheSetting() throws Exception {
        Path file = Files.write(directory.resolve("a.gz"), new byte[] {0x1f, (byte) 0x8b, 8, 0});
        try (EngineSession session = session("spark.files.ignoreCorruptFiles", "true")) {
            assertThatThrownBy(() -> session.textFile(file.toString()).count())
                    .hasMessageContainingAll("a.gz", "spark.files.ignoreCorruptFiles=true is not supported");
            assertThatThrownBy(() -> ParquetFiles.read(session, file.toString()).maps())
                    .hasMessageContainingAll("a.gz", "spark.files.ignoreCorruptFiles=true is not supported");
        }
    }

    @Test
    void systemPropertiesCountOnlyIfTheyChangeAnOperation() {
        Properties properties = new Properties();
        properties.setProperty("spark.sql.sources.partitionOverwriteMode", "dynamic");
        properties.setProperty("spark.sql.caseSensitive", "true");
        properties.setProperty("spark.hadoop.fs.defaultFS", "hdfs://node");
        properties.setProperty("spark.executor.memory", "8g");

        assertThat(ConfigurationLayer.ofSparkProperties(properties).values())
                .containsOnlyKeys("spark.sql.sources.partitionOverwriteMode", "spark.sql.caseSensitive");
    }
}
