package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.file.Compression;
import io.evenkeel.file.Condition;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Multisets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Outputs with columns in the paths of their files, in every format, there and back. */
@Timeout(120)
class PartitionedOutputTest {

    private static final List<@Nullable String> COUNTRIES = Arrays.asList(
            "DE",
            null,
            "a/b:c=d%20",
            "",
            "__HIVE_DEFAULT_PARTITION__",
            "\u00C5land",
            ".",
            "100% \"x\"",
            "_",
            "\uD83D\uDE00");

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    @TempDir(factory = MemoryDirectory.class)
    private Path scratch;

    private EngineSession session = EngineSession.builder().build();

    record Sale(int id, LocalDate dt, @Nullable String country) {}

    @BeforeEach
    void start() {
        session.close();
        session = EngineSession.builder()
                .config("evenkeel.master", "local[2]")
                .config("evenkeel.local.dirs", scratch.toString())
                .build();
    }

    @AfterEach
    void end() {
        session.close();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    record Tagged(int id, @Nullable String region, @Nullable String city) {}

    @Test
    void emptyStringsGoToTheNullPartitionAndComeBackEmpty() throws IOException {
        List<Tagged> rows = List.of(
                new Tagged(1, "", null),
                new Tagged(2, null, ""),
                new Tagged(3, "", ""),
                new Tagged(4, null, null),
                new Tagged(5, "a=", ""));
        session.of(rows).writeCsv(path("out")).partitionBy("region", "city").saveRecords(Tagged.class);
        try (Stream<Path> all = Files.walk(directory.resolve("out"))) {
            assertThat(all.map(Path::toString)).noneMatch(name -> name.endsWith("="));
        }
        assertThat(session.csv(path("out")).records(Tagged.class).collect()).containsExactlyInAnyOrderElementsOf(rows);
        assertThat(session.csv(path("out/region=__HIVE_DEFAULT_PARTITION__"))
                        .where(Condition.column("city").equalTo(""))
                        .rows("id")
                        .collect())
                .containsExactlyInAnyOrder(List.of("2"), List.of("3"));
    }

    private static List<Sale> sales(int count) {
        List<Sale> sales = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sales.add(new Sale(
                    i, LocalDate.of(2026, 12, 1 + i % 3), COUNTRIES.get(i % 2 == 0 ? 0 : i / 2 % COUNTRIES.size())));
        }
        return sales;
    }

    private static List<String> files(String output) throws IOException {
        Path root = Path.of(output);
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void recordsOfEveryFormat() throws IOException {
        List<Sale> sales = sales(3_000);
        Dataset<Sale> rows = session.of(sales);
        rows.writeCsv(path("csv")).partitionBy("dt", "country").saveRecords(Sale.class);
        rows.writeJson(path("json"))
                .partitionBy("dt", "country")
                .compression(Compression.GZIP)
                .save();
        ParquetFiles.write(rows, path("parquet")).partitionBy("dt", "country").saveRecords(Sale.class);
        assertThat(Multisets.of(session.csv(path("csv")).records(Sale.class).collect()))
                .isEqualTo(Multisets.of(sales));
        assertThat(Multisets.of(session.json(path("json")).records(Sale.class).collect()))
                .isEqualTo(Multisets.of(sales));
        assertThat(Multisets.of(ParquetFiles.read(session, path("parquet"))
                        .records(Sale.class)
                        .collect()))
                .isEqualTo(Multisets.of(sales));
        long places = sales.stream()
                .map(sale -> sale.dt() + "/" + sale.country())
                .distinct()
                .count();
        for (String output : List.of("csv", "json", "parquet")) {
            assertThat(files(path(output)))
                    .as(output)
                    .contains("_SUCCESS")
                    .anyMatch(file -> file.startsWith("dt=2026-12-01/country=DE/part-"))
                    .anyMatch(file -> file.contains("country=a%2Fb%3Ac%3Dd%2520/part-"))
                    .hasSizeBetween((int) places + 1, (int) places + 1 + rows.numPartitions() * 4);
        }
        assertThat(session.csv(path("csv")).columns()).containsExactly("id", "dt", "country");
    }

    /** One directory, as a job of a day has it. */
    @Test
    void aSingleDirectoryIsWrittenBySeveralTasksInOnePass() throws IOException {
        LongAccumulator read = session.longAccumulator("read");
        AtomicInteger jobs = new AtomicInteger();
        session.addListener(event -> jobs.addAndGet(event instanceof EngineEvent.JobStarted ? 1 : 0));
        int count = 300_000;
        session.range(0, count)
                .map(id -> {
                    read.add(1);
                    return new Sale(Math.toIntExact(id), LocalDate.of(2026, 12, id < count - 3 ? 1 : 2), "DE");
                })
                .writeCsv(path("day"))
                .partitionBy("dt")
                .saveRecords(Sale.class);
        assertThat(read.value()).isEqualTo(count);
        assertThat(jobs).hasValue(1);
        assertThat(files(path("day")))
                .filteredOn(file -> file.startsWith("dt=2026-12-01"))
                .hasSizeBetween(2, 50);
        assertThat(files(path("day")))
                .filteredOn(file -> file.startsWith("dt=2026-12-02"))
                .hasSize(1);
        assertThat(session.csv(path("day"))
                        .records(Sale.class)
                        .map(Sale::id)
                        .sortBy(id -> id)
                        .collect())
                .isEqualTo(IntStream.range(0, count).boxed().toList());
    }

    @Test
    void listsAndMaps() {
        session.of(List.of(List.of("1", "x"), List.of("2", "y")))
                .writeCsv(path("lists"))
                .partitionBy("b")
                .saveRows(List.of("a", "b"));
        assertThat(session.csv(path("lists")).maps().collect())
                .containsExactlyInAnyOrder(Map.of("a", "1", "b", "x"), Map.of("a", "2", "b", "y"));
        session.of(List.of(Map.of("a", 1L, "b", "x"), Map.of("a", 2L, "b", "y")))
                .writeJson(path("maps"))
                .partitionBy("b")
                .save();
        assertThat(session.json(path("maps")).maps().collect())
                .containsExactlyInAnyOrder(Map.of("a", 1L, "b", "x"), Map.of("a", 2L, "b", "y"));
    }

    @Test
    void whatCanNotBeIsRefusedAndLeavesNothing() {
        Dataset<Sale> rows = session.of(sales(10));
        assertThatThrownBy(() -> rows.writeCsv(path("a")).partitionBy("day").saveRecords(Sale.class))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll("'day'", "id, dt, country");
        assertThatThrownBy(() ->
                        ParquetFiles.write(rows, path("a")).partitionBy("day").saveRecords(Sale.class))
                .hasMessageContainingAll("'day'", "id, dt, country");
        assertThatThrownBy(() -> rows.writeJson(path("a")).partitionBy("day").save())
                .hasMessageContaining("'day'");
        assertThatThrownBy(() -> rows.writeCsv(path("a"))
                        .partitionBy("id", "dt", "country")
                        .saveRecords(Sale.class))
                .hasMessageContaining("none is left");
        assertThat(directory.resolve("a")).doesNotExist();
    }

    @Test
    void anOutputIsReplacedWhole() throws IOException {
        session.of(sales(30)).writeCsv(path("out")).partitionBy("dt").saveRecords(Sale.class);
        session.of(sales(1))
                .writeCsv(path("out"))
                .partitionBy("dt")
                .overwrite(true)
                .saveRecords(Sale.class);
        assertThat(files(path("out"))).hasSize(2).contains("_SUCCESS");
        session.of(List.<Sale>of()).writeCsv(path("empty")).partitionBy("dt").saveRecords(Sale.class);
        assertThat(session.csv(path("empty")).records(Sale.class).collect()).isEmpty();
    }
}
