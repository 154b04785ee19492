package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rows as maps and lists, of files whose columns differ. */
@Timeout(120)
class ParquetMapsTest {

    @TempDir
    private Path directory;

    @TempDir
    private Path scratch;

    private EngineSession session() {
        return EngineSession.builder()
                .config("evenkeel.master", "local[2]")
                .config("evenkeel.local.dirs", scratch.toString())
                .build();
    }

    private static Map<String, @Nullable Object> map(Object... namesAndValues) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(
                    String.valueOf(namesAndValues[i]),
                    "-".equals(namesAndValues[i + 1]) ? null : namesAndValues[i + 1]);
        }
        return map;
    }

    @Test
    void columnsOfAllFiles() throws Exception {
        GroupFile.write(
                directory.resolve("1.parquet"),
                "required int32 id; optional binary name (STRING); optional int32 none (UNKNOWN);",
                row -> row.append("id", 1).append("name", "a"),
                row -> row.append("id", 2));
        GroupFile.write(
                directory.resolve("2.parquet"),
                "required int64 id; optional double ratio; optional int64 none;",
                row -> row.append("id", 1L << 40).append("ratio", 0.5).append("none", 7L));
        try (EngineSession session = session()) {
            ParquetInput input = ParquetFiles.read(session, directory.toString());
            assertThat(input.columns()).containsExactly("id", "name", "none", "ratio");
            assertThat(input.maps().collect())
                    .containsExactly(
                            map("id", 1L, "name", "a", "none", "-", "ratio", "-"),
                            map("id", 2L, "name", "-", "none", "-", "ratio", "-"),
                            map("id", 1L << 40, "name", "-", "none", 7L, "ratio", 0.5));
            assertThat(input.rows("ratio", "id").collect())
                    .containsExactly(
                            Arrays.asList(null, 1L), Arrays.asList(null, 2L), Arrays.<Object>asList(0.5, 1L << 40));
            assertThat(input.maps("ratio").collect())
                    .containsExactly(map("ratio", "-"), map("ratio", "-"), map("ratio", 0.5));
            assertThatThrownBy(() -> input.rows("id", "nope"))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("no column 'nope'; its columns are id, name, none");
        }
    }

    @Test
    void valuesThatDoNotGoTogetherAreRefused() throws Exception {
        GroupFile.write(directory.resolve("1.parquet"), "required int32 id;", row -> row.append("id", 1));
        GroupFile.write(directory.resolve("2.parquet"), "required binary id (STRING);", row -> row.append("id", "1"));
        try (EngineSession session = session()) {
            assertThatThrownBy(() ->
                            ParquetFiles.read(session, directory.toString()).maps())
                    .hasMessageContainingAll("column 'id' is a Integer", "1.parquet", "a String", "2.parquet");
            assertThat(ParquetFiles.read(session, directory.resolve("1.parquet").toString())
                            .rows()
                            .collect())
                    .isEqualTo(List.of(List.of(1)));
        }
    }
}
