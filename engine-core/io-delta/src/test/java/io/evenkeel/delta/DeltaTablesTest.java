package io.evenkeel.delta;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.Fingerprints;
import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Decimal;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tables that the engine writes and reads. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
class DeltaTablesTest {

    record Sale(long id, @Nullable String shop) {}

    record Mixed(
            byte tiny,
            short small,
            @Decimal(precision = 20, scale = 3) BigDecimal amount,
            UUID uuid,
            LocalDate day,
            LocalDateTime local,
            Instant instant,
            boolean flag,
            double price,
            Map<String, List<Sale>> sales) {}

    record Counts(Map<String, Integer> counts) {}

    record CountsByDuration(Map<Duration, Integer> counts) {}

    record Times(long id, LocalDate day, LocalDateTime local, Instant at) {}

    private EngineSession session;
    private Path root;

    @BeforeAll
    void start(@TempDir Path directory) {
        root = directory;
        session = EngineSession.builder().master("local[2]").build();
    }

    @AfterAll
    void stop() {
        session.close();
    }

    private String newLocation() {
        return root + "/a b%41/" + UUID.randomUUID();
    }

    private static Sale sale(long id) {
        return new Sale(id, Arrays.asList("a", "b/c=%3A ü", null).get((int) id % 3));
    }

    private DeltaOutput<Sale> write(String table, long from, long to) {
        return DeltaTables.write(session.range(from, to).map(DeltaTablesTest::sale), table);
    }

    private static List<Sale> sales(long from, long to) {
        return LongStream.range(from, to).mapToObj(DeltaTablesTest::sale).toList();
    }

    @Test
    void mapKeysThatAreParsedToOneValueAreRejected() {
        String table = newLocation();
        DeltaTables.write(session.of(List.of(new Counts(Map.of("PT1H", 1, "PT60M", 2)))), table)
                .saveRecords(Counts.class);
        assertThatThrownBy(() -> DeltaTables.read(session, table)
                        .records(CountsByDuration.class)
                        .collect())
                .hasMessageContainingAll("counts", "the same Duration");
    }

    @Test
    void versionsOfTheSameTimeAndSizeHaveOtherFingerprints() throws IOException {
        String table = newLocation();
        write(table, 0, 1).saveRecords(Sale.class);
        List<Integer> first = fingerprint(DeltaTables.read(session, table));
        write(table, 3, 4).mode(SaveMode.OVERWRITE).saveRecords(Sale.class);
        Path log = Path.of(table, "_delta_log");
        FileTime time = Files.getLastModifiedTime(log.resolve("%020d.json".formatted(0)));
        Files.setLastModifiedTime(log.resolve("%020d.json".formatted(1)), time);

        List<Integer> second = fingerprint(DeltaTables.read(session, table));
        assertThat(second).startsWith(first.get(0)).isNotEqualTo(first);
        assertThat(fingerprint(DeltaTables.read(session, table).version(0))).isEqualTo(first);
    }

    private static List<Integer> fingerprint(DeltaInput input) {
        return Fingerprints.of(input.records(Sale.class));
    }

    @Test
    void everyVersionIsReadAlsoFromACheckpoint() throws IOException {
        String table = newLocation();
        for (long version = 0; version < 4; version++) {
            write(table, 10 * version, 10 * version + 10)
                    .mode(SaveMode.APPEND)
                    .partitionBy("shop")
                    .tableProperty("delta.checkpointInterval", "2")
                    .saveRecords(Sale.class);
        }
        write(table, 100, 103).mode(SaveMode.OVERWRITE).saveRecords(Sale.class);
        DeltaInput input = DeltaTables.read(session, table);
        assertThat(input.version(0).records(Sale.class).collect()).containsExactlyInAnyOrderElementsOf(sales(0, 10));

        Files.delete(Path.of(table, "_delta_log/00000000000000000000.json"));
        Files.delete(Path.of(table, "_delta_log/00000000000000000001.json"));
        assertThat(input.version(3).records(Sale.class).collect()).containsExactlyInAnyOrderElementsOf(sales(0, 40));
        assertThat(input.records(Sale.class).collect()).containsExactlyInAnyOrderElementsOf(sales(100, 103));
        assertThat(input.asOf(Instant.now().plusSeconds(60)).records().count()).isEqualTo(3);
        assertThatThrownBy(() -> input.version(9).rows()).hasMessageContaining(table);

        Dataset<Sale> some = input.version(3)
                .where(column("shop").isNull().and(column("id").between(12, 18)))
                .records(Sale.class);
        assertThat(some.collect()).containsExactlyInAnyOrder(sale(14), sale(17));
        assertThat(some.explain()).contains("version 3, 1 data files are read");
        assertThat(input.version(3)
                        .where(column("shop").notEqualTo("a"))
                        .rows("id")
                        .count())
                .isEqualTo(13);
    }

    @Test
    void everyTypeIsReadBackEqualAlsoAsAPartition() {
        Mixed row = new Mixed(
                (byte) -3,
                (short) 300,
                new BigDecimal("-12.345"),
                new UUID(-1, 2),
                LocalDate.of(1500, 1, 1),
                LocalDateTime.of(1969, 12, 31, 23, 59, 59, 1000),
                Instant.ofEpochSecond(1, 1000),
                true,
                0.1,
                Map.of("a", sales(0, 3)));
        for (String[] partitioning : List.of(
                new String[0],
                new String[] {"tiny", "small", "amount", "uuid", "day", "local", "instant", "flag", "price"})) {
            String table = newLocation();
            DeltaTables.write(session.of(List.of(row)), table)
                    .partitionBy(partitioning)
                    .saveRecords(Mixed.class);
            Condition exact = column("local")
                    .atLeast(row.local())
                    .and(column("instant").atLeast(row.instant()))
                    .and(column("amount").equalTo(row.amount()))
                    .and(column("tiny").lessThan(0))
                    .and(column("price").equalTo(0.1));
            assertThat(DeltaTables.read(session, table)
                            .where(exact)
                            .records(Mixed.class)
                            .collect())
                    .containsExactly(row);
        }
    }

    private static Times times(long id, String text) {
        LocalDateTime local = LocalDateTime.parse(text);
        return new Times(id, local.toLocalDate(), local, local.toInstant(ZoneOffset.UTC));
    }

    private void assertEachIsFound(List<Times> rows, String... partitioning) {
        String table = newLocation();
        DeltaTables.write(session.of(rows), table).partitionBy(partitioning).saveRecords(Times.class);
        for (Times row : rows) {
            Dataset<Times> found = DeltaTables.read(session, table)
                    .where(column("day")
                            .equalTo(row.day())
                            .and(column("local").equalTo(row.local()))
                            .and(column("at").equalTo(row.at())))
                    .records(Times.class);
            assertThat(found.collect()).containsExactly(row);
            if (partitioning.length > 1) {
                assertThat(found.explain()).contains(" 1 data files are read");
            }
        }
    }

    @Test
    void timesDependNeitherOnTheZoneOfTheJvmNorOnTheJulianCalendar() {
        List<Times> skipped = List.of(times(1, "2026-03-08T02:30"), times(2, "1582-10-10T00:00"));
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            assertEachIsFound(skipped, "day", "local", "at");
            assertEachIsFound(skipped, "id");
        } finally {
            TimeZone.setDefault(before);
        }
        List<Times> distant = List.of(times(1, "-0044-03-15T12:00"), times(2, "+10000-01-01T00:00"));
        assertEachIsFound(distant, "id");
        assertThatThrownBy(() -> assertEachIsFound(distant, "at")).hasMessageContaining("years 1 to 9999");
    }

    @Test
    void aPartitionTimestampWithoutAnOffsetIsInTheZoneOfTheSession() throws IOException {
        String table = newLocation();
        Times row = times(1, "2026-01-01T00:00");
        DeltaTables.write(session.of(List.of(row)), table).partitionBy("at").saveRecords(Times.class);
        Path commit = Path.of(table, "_delta_log/00000000000000000000.json");
        Files.writeString(
                commit, Files.readString(commit).replace("\"2026-01-01T00:00:00.000000Z\"", "\"2026-01-01 09:00:00\""));
        try (EngineSession tokyo = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.session.timeZone", "Asia/Tokyo")
                .build()) {
            assertThat(DeltaTables.read(tokyo, table)
                            .where(column("at").equalTo(row.at()))
                            .records(Times.class)
                            .collect())
                    .containsExactly(row);
        }
    }

    @Test
    void anOverwriteKeepsTheRunsOfTheTable() {
        String table = newLocation();
        DeltaOutput<Sale> run = write(table, 0, 3).mode(SaveMode.APPEND).runId("first");
        run.saveRecords(Sale.class);
        write(table, 3, 6).mode(SaveMode.OVERWRITE).saveRecords(Sale.class);
        assertThat(run.saveRecords(Sale.class)).isFalse();
        assertThat(DeltaTables.read(session, table).records(Sale.class).collect())
                .containsExactlyInAnyOrderElementsOf(sales(3, 6));
    }

    @Test
    void overwritesReplaceRowsAndNotTheTable() throws IOException {
        String table = newLocation();
        write(table, 0, 6)
                .partitionBy("shop")
                .tableProperty("delta.columnMapping.mode", "name")
                .saveRecords(Sale.class);
        DeltaOutput<Sale> twoShops =
                write(table, 7, 9).mode(SaveMode.OVERWRITE_PARTITIONS).runId("shops");
        assertThat(twoShops.saveRecords(Sale.class)).isTrue();
        assertThat(DeltaTables.read(session, table).records(Sale.class).collect())
                .containsExactlyInAnyOrder(sale(0), sale(3), sale(7), sale(8));
        write(table, 9, 10).mode(SaveMode.OVERWRITE).saveRecords(Sale.class);
        assertThat(twoShops.saveRecords(Sale.class)).isFalse();
        assertThat(DeltaTables.read(session, table).records(Sale.class).collect())
                .containsExactly(sale(9));
        assertThat(Files.readString(Path.of(table, "_delta_log/00000000000000000002.json")))
                .doesNotContain("metaData");
    }

    @Test
    void anOverwriteAlsoReplacesWhatWasAppendedDuringItsJob() {
        String table = newLocation();
        write(table, 0, 3).saveRecords(Sale.class);
        Dataset<Sale> slow = session.range(9, 10).map(id -> {
            Path first = Path.of(table, "_delta_log/00000000000000000000.json");
            Files.write(
                    first.resolveSibling("00000000000000000001.json"),
                    Files.readAllLines(first).stream()
                            .filter(action -> action.startsWith("{\"add\""))
                            .map(action -> action.replace("part-", "other-"))
                            .toList());
            return sale(id);
        });
        DeltaTables.write(slow, table).mode(SaveMode.OVERWRITE).saveRecords(Sale.class);
        assertThat(DeltaTables.read(session, table).records(Sale.class).collect())
                .containsExactly(sale(9));
    }

    /** Some versions of Spark copy them from the table that a new one is selected from. */
    @Test
    void physicalNamesAreIgnoredWithoutColumnMappingAndSoIsAWrongFileSize() throws IOException {
        String table = newLocation();
        write(table, 0, 6).partitionBy("shop").saveRecords(Sale.class);
        Path commit = Path.of(table, "_delta_log/00000000000000000000.json");
        String metadata = "\\\"metadata\\\":{";
        assertThat(Files.readString(commit)).contains(metadata, "\"size\":");
        Files.writeString(
                commit,
                Files.readString(commit)
                        .replace(metadata, metadata + "\\\"delta.columnMapping.physicalName\\\":\\\"col-1\\\"")
                        .replaceAll("\"size\":\\d+", "\"size\":0"));
        assertThat(DeltaTables.read(session, table)
                        .where(column("shop").equalTo("a"))
                        .records(Sale.class)
                        .collect())
                .containsExactlyInAnyOrder(sale(0), sale(3));
    }

    @Test
    void concurrentWritersLoseNothingAndARunIsCommittedOnce() throws Exception {
        String table = newLocation();
        List<Callable<Boolean>> writers = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            long id = i;
            writers.add(
                    () -> write(table, 0, 1).mode(SaveMode.APPEND).runId("same").saveRecords(Sale.class));
            writers.add(() -> write(table, id, id + 1).mode(SaveMode.APPEND).saveRecords(Sale.class));
        }
        ExecutorService threads = Executors.newFixedThreadPool(writers.size());
        int committed = 0;
        try {
            for (Future<Boolean> result : threads.invokeAll(writers)) {
                committed += result.get() ? 1 : 0;
            }
        } finally {
            threads.shutdown();
        }
        assertThat(committed).isEqualTo(4);
        assertThat(DeltaTables.read(session, table).records(Sale.class).collect())
                .containsExactlyInAnyOrderElementsOf(sales(0, 4));
    }

    @Test
    void whatIsNotSupportedIsRejectedByName() throws IOException {
        String table = newLocation();
        write(table, 0, 3).saveRecords(Sale.class);
        assertThatThrownBy(() -> write(table, 0, 3).saveRecords(Sale.class)).hasMessageContaining("exists");
        assertThatThrownBy(() ->
                        write(table, 0, 3).mode(SaveMode.OVERWRITE_PARTITIONS).saveRecords(Sale.class))
                .hasMessageContaining("dynamic partition overwrite");
        assertThatThrownBy(() -> ParquetFiles.read(session, table).records(Sale.class))
                .hasMessageContaining("DeltaTables.read");
        assertThatThrownBy(() -> DeltaTables.read(session, newLocation()).rows())
                .hasMessageContaining("there is no Delta table");

        List<@Nullable Object> values = new ArrayList<>();
        assertThat(new DeltaFormat().matches(table)).isTrue();
        new DeltaFormat().read(table, "id", values::add);
        assertThat(values).containsExactlyInAnyOrder(0L, 1L, 2L);

        Files.writeString(Path.of(table, "_delta_log/00000000000000000001.json"), """
                {"protocol":{"minReaderVersion":3,"minWriterVersion":7,"readerFeatures":["future"],"writerFeatures":["future"]}}
                """);
        assertThatThrownBy(() -> DeltaTables.read(session, table).rows()).hasMessageContaining("future");
        assertThatThrownBy(() -> write(table, 0, 3).mode(SaveMode.APPEND).saveRecords(Sale.class))
                .hasMessageContaining("future");
    }
}
