package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Directories whose names are columns, in every format. */
@Timeout(120)
class PartitionedInputTest {

    @TempDir
    private Path directory;

    @TempDir
    private Path scratch;

    private EngineSession session = EngineSession.builder().build();

    record Sale(String item, LocalDate dt, @Nullable String country) {}

    record Day(LocalDate DT, int count) {}

    record Maybe(Optional<Integer> month) {}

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

    private Path file(String path, String text) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private static Map<String, @Nullable Object> map(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return map;
    }

    @Test
    void csv() throws IOException {
        file("sales/dt=2026-01-01/country=DE/a.csv", "item,count\npen,3\n");
        file("sales/dt=2026-01-02/country=__HIVE_DEFAULT_PARTITION__/a.csv", "count,item\n4,pen\n1,ink\n");
        file("sales/dt=2026-01-02/country=%C3%85land%2Fx/a.csv", "item,count\n");
        file("sales/_SUCCESS", "");
        file("sales/dt=2026-01-02/country=AT/.a.csv.crc", "x");
        assertThat(session.csv(path("sales")).columns()).containsExactly("item", "count", "dt", "country");
        assertThat(session.csv(path("sales")).maps().collect())
                .isEqualTo(List.of(
                        map("item", "pen", "count", "3", "dt", "2026-01-01", "country", "DE"),
                        map("item", "pen", "count", "4", "dt", "2026-01-02", "country", null),
                        map("item", "ink", "count", "1", "dt", "2026-01-02", "country", null)));
        assertThat(session.csv(path("sales")).rows("country", "item").collect())
                .isEqualTo(List.of(List.of("DE", "pen"), Arrays.asList(null, "pen"), Arrays.asList(null, "ink")));
        assertThat(session.csv(path("sales")).records(Sale.class).collect())
                .containsExactly(
                        new Sale("pen", LocalDate.of(2026, 1, 1), "DE"),
                        new Sale("pen", LocalDate.of(2026, 1, 2), null),
                        new Sale("ink", LocalDate.of(2026, 1, 2), null));
        assertThat(session.csv(path("sales")).records(Day.class).collect())
                .contains(new Day(LocalDate.of(2026, 1, 1), 3))
                .hasSize(3);
        assertThat(session.csv(path("sales/dt=2026-01-01/country=DE")).columns())
                .as("below the directory that is named")
                .containsExactly("item", "count");
        assertThat(session.textFile(path("sales")).count()).isEqualTo(6);
    }

    @Test
    void json() throws IOException {
        file("sales/dt=2026-01-01/country=a%3Ab/a.json", "{\"item\": \"pen\"}\n");
        file("sales/dt=2026-01-02/country=100%/a.json", "{\"dt\": 1, \"item\": \"ink\"}\n");
        assertThat(session.json(path("sales")).maps().collect())
                .isEqualTo(List.of(
                        map("item", "pen", "dt", "2026-01-01", "country", "a:b"),
                        map("dt", "2026-01-02", "item", "ink", "country", "100%")));
        assertThat(session.json(path("sales")).records(Sale.class).collect())
                .containsExactly(
                        new Sale("pen", LocalDate.of(2026, 1, 1), "a:b"),
                        new Sale("ink", LocalDate.of(2026, 1, 2), "100%"));
        file("wrong/dt=never/a.json", "{\"item\": \"pen\"}\n");
        assertThatThrownBy(() -> session.json(path("wrong")).records(Sale.class).collect())
                .hasMessageContainingAll("column 'dt'", "never", "date");
    }

    @Test
    void parquet() throws IOException {
        for (String place : List.of("dt=2026-01-01/country=DE", "dt=2026-01-02/country=__HIVE_DEFAULT_PARTITION__")) {
            Files.createDirectories(directory.resolve("sales").resolve(place));
            GroupFile.write(
                    directory.resolve("sales").resolve(place).resolve("part-0.parquet"),
                    "required binary item (STRING); optional int32 dt;",
                    row -> row.append("item", "pen").append("dt", 7));
        }
        ParquetInput input = ParquetFiles.read(session, path("sales"));
        assertThat(input.columns()).containsExactly("item", "dt", "country");
        assertThat(input.maps().collect())
                .isEqualTo(List.of(
                        map("item", "pen", "dt", "2026-01-01", "country", "DE"),
                        map("item", "pen", "dt", "2026-01-02", "country", null)));
        assertThat(input.records(Sale.class).collect())
                .containsExactly(
                        new Sale("pen", LocalDate.of(2026, 1, 1), "DE"),
                        new Sale("pen", LocalDate.of(2026, 1, 2), null));
        assertThat(input.rows("dt").collect()).isEqualTo(List.of(List.of("2026-01-01"), List.of("2026-01-02")));
        assertThatThrownBy(() -> input.records(Maybe.class)).hasMessageContaining("its columns are item, dt, country");
        Files.move(directory.resolve("sales"), directory.resolve("month=07"));
        assertThat(ParquetFiles.read(session, directory.toString())
                        .records(Maybe.class)
                        .collect())
                .containsExactly(new Maybe(Optional.of(7)), new Maybe(Optional.of(7)));
    }

    @Test
    void layoutsThatDifferAreRefused() throws IOException {
        file("files/a.csv", "item\npen\n");
        file("files/dt=1/a.csv", "item\npen\n");
        file("names/dt=1/a.csv", "item\npen\n");
        file("names/day=2/a.csv", "item\npen\n");
        file("depths/dt=1/a.csv", "item\npen\n");
        file("depths/dt=2/country=DE/a.csv", "item\npen\n");
        for (String input : List.of("files", "names", "depths")) {
            assertThatThrownBy(() -> session.csv(path(input)).maps())
                    .as(input)
                    .hasMessageContainingAll("same partition columns", input, "differ");
        }
        file("others/2026/a.csv", "item\npen\n");
        assertThatThrownBy(() -> session.csv(path("others")).maps())
                .hasMessageContainingAll("2026 is a directory inside the input", "dt=2026-12-01", "/*/*");
        file("twice/dt=1/dt=2/a.csv", "item\npen\n");
        assertThatThrownBy(() -> session.csv(path("twice")).maps()).hasMessageContaining("'dt' twice");
    }

    @Test
    void anOutputWithoutRowsIsAnEmptyDataset() throws IOException {
        file("empty/_SUCCESS", "");
        assertThat(session.csv(path("empty")).maps().collect()).isEmpty();
        assertThat(session.json(path("empty")).records(Sale.class).collect()).isEmpty();
        assertThat(ParquetFiles.read(session, path("empty")).records(Sale.class).collect())
                .isEmpty();
        assertThat(ParquetFiles.read(session, path("empty")).maps("item").collect())
                .isEmpty();
    }
}
