package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files with added columns and widened numbers are one table; a repeated column name is an error. */
class SchemaEvolutionTest {
    @TempDir
    private Path directory;

    record Sale(long id, double amount, @Nullable String note) {}

    record Note(Optional<String> note) {}

    record Count(@Nullable Integer count) {}

    record RequiredCount(int count) {}

    record Misspelled(long id, @Nullable String nope) {}

    record Left(long aaaa) {}

    record Id(long id) {}

    private void writeTwoVersions(long amount) throws IOException {
        GroupFile.write(
                directory.resolve("a.parquet"),
                "required int32 id; required int64 amount;",
                row -> row.append("id", 1).append("amount", amount),
                row -> row.append("id", 2).append("amount", 3L));
        GroupFile.write(
                directory.resolve("b.parquet"),
                "optional binary note (STRING); required double amount; required int64 id; required int32 count;",
                row -> row.append("note", "new")
                        .append("amount", 0.5)
                        .append("id", 3L)
                        .append("count", 4));
    }

    @Test
    void addedColumnsAreNullAndNumbersAreWidened() throws Exception {
        writeTwoVersions(7);
        assertThat(GroupFile.read(directory, Sale.class))
                .containsExactly(new Sale(1, 7, null), new Sale(2, 3, null), new Sale(3, 0.5, "new"));
        assertThat(GroupFile.read(directory, Note.class))
                .extracting(note -> note.note().orElse("none"))
                .containsExactly("none", "none", "new");
        assertThat(GroupFile.maps(directory, "id", "amount")).startsWith(Map.of("id", 1L, "amount", 7.0));
        try (EngineSession session = EngineSession.builder().build()) {
            ParquetInput input = ParquetFiles.read(session, directory.toString());
            assertThat(input.records(Count.class).collect())
                    .containsExactly(new Count(null), new Count(null), new Count(4));
            assertThat(input.records(Sale.class)
                            .filter(sale -> sale.note() == null)
                            .map(Sale::amount)
                            .collect())
                    .isEqualTo(List.of(7.0, 3.0));
        }
    }

    @Test
    void whatWouldLoseOrInventAValueIsAnError() throws Exception {
        writeTwoVersions((1L << 53) + 1);
        assertThatThrownBy(() -> GroupFile.read(directory, Sale.class)).hasMessageContainingAll("amount", "exactly");
        assertThatThrownBy(() -> GroupFile.read(directory, RequiredCount.class))
                .hasMessageContainingAll("a.parquet", "no column 'count'");
        assertThatThrownBy(() -> GroupFile.read(directory, Misspelled.class)).hasMessageContaining("no column 'nope'");
    }

    @Test
    void aRepeatedColumnNameIsAnErrorWhereItIsRead() throws Exception {
        Path file = GroupFile.write(
                directory.resolve("twice.parquet"),
                "required int64 id; required int64 aaaa; required int64 bbbb;",
                row -> row.append("id", 1L).append("aaaa", 2L).append("bbbb", 3L));
        Files.writeString(
                file,
                Files.readString(file, StandardCharsets.ISO_8859_1).replace("bbbb", "aaaa"),
                StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> GroupFile.read(file, Left.class)).hasMessageContainingAll("aaaa", "same name");
        assertThatThrownBy(() -> GroupFile.maps(file)).hasMessageContainingAll("aaaa", "same name");
        assertThat(GroupFile.read(file, Id.class)).containsExactly(new Id(1));
    }
}
