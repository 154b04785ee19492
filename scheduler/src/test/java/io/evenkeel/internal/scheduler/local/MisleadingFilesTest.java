package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that a lenient reader would turn into wrong or missing rows. */
class MisleadingFilesTest {

    @TempDir
    private Path directory;

    private final EngineSession session =
            EngineSession.builder().master("local[1]").build();

    record Key(UUID id) {}

    @AfterEach
    void close() {
        session.close();
    }

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("input"), text).toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,-1.5e-3\nb,2.5E-3\nc,0.5\n",
                "a,$5.00\nb,$6.00\nc,$1.00\n",
                "a,01-JAN-26\nb,02-JAN-26\nc,03-FEB-26\n",
                "a,\"Dec 31, 2026\"\nb,\"May 1, 2026\"\nc,\"May 2, 2026\"\n",
                "a,7.5\nb,NA\nc,2.5\n",
                "a,2026-01-01\nb,\\N\nc,2026-01-02\n"
            })
    void aFirstRowOfDataIsNotTakenAsTheHeader(String text) throws IOException {
        String path = file(text);
        assertThatThrownBy(() -> session.csv(path).rows().collect()).hasMessageContaining("looks like a row");
        assertThat(session.csv(path).withoutHeader().rows().collect()).hasSize(3);
        assertThat(session.csv(file("name,value\n" + text)).rows().collect()).hasSize(3);
    }

    @Test
    void aTruncatedUuidIsABadRow() throws IOException {
        String whole = "123E4567-e89b-12d3-a456-426614174000";
        String path = file("id\n" + whole + "\n" + whole.substring(0, 35) + "\n1-2-3-4-5\n");
        assertThat(session.csv(path).skipBadRows().records(Key.class).collect())
                .containsExactly(new Key(UUID.fromString(whole)));
    }

    @Test
    void listsOfValuesInsideAnObjectAreNotOneRowOfNulls() throws IOException {
        String path = file("{\"columns\":[\"id\"],\"data\":[[1],[2]]}");
        assertThatThrownBy(() -> session.json(path).records(Key.class).collect())
                .hasMessageContaining("nested in 'data'");
    }
}
