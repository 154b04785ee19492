package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JsonReader;
import io.evenkeel.file.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A predicate on objects or lists selects the rows of the equivalent filter or fails; it never turns valid rows into bad ones. */
@SuppressWarnings("NullAway") // components may be null
final class NestedConditionsTest {
    record User(long id) {}

    record Event(int id, User user, List<String> tags, Map<String, String> labels) {}

    @SuppressWarnings("ArrayRecordComponent") // the type under test
    record Blob(int id, byte[] hash) {}

    @TempDir
    private static Path directory;

    private static EngineSession session;

    @BeforeAll
    static void write() throws IOException {
        session = EngineSession.builder().master("local[1]").build();
        Files.writeString(directory.resolve("events.jsonl"), """
                {"user":{"id":7},"tags":["a"],"labels":{"k":"v"},"extra":[{"id":9}],"id":1}
                {"id":2,"user":null,"tags":null,"user.name":"flat"}
                {"id":3,"User":{"id":8},"tags":[],"labels":{},"extra":{}}
                """);
    }

    @AfterAll
    static void close() {
        session.close();
    }

    private static JsonReader events(Condition where) {
        return session.json(directory.resolve("events.jsonl").toString())
                .skipBadRows()
                .where(where);
    }

    private static List<Integer> ids(Condition where) {
        return events(where).records(Event.class).map(Event::id).collect();
    }

    @Test
    void objectsAndListsAreNotNull() {
        for (String name : List.of("user", "tags", "labels", "extra")) {
            assertThat(ids(column(name).isNotNull())).as(name).containsExactly(1, 3);
            assertThat(ids(column(name).isNull().or(column("id").equalTo(3))))
                    .as(name)
                    .containsExactly(2, 3);
        }
        assertThat(events(column("tags").isNotNull()).maps().count()).isEqualTo(2);
        assertThat(events(column("tags").isNotNull()).records().count()).isEqualTo(2);
    }

    @Test
    void aNestedComponentCannotBeCompared() {
        for (String name : List.of("user", "tags", "labels")) {
            assertThatThrownBy(() -> ids(column(name).notEqualTo("a")))
                    .hasMessageContaining("column '" + name + "' is not a scalar and cannot be compared");
        }
    }

    @Test
    void aPathIsNotTakenForAnAbsentField() {
        for (String path : List.of("user.id", "tags[0]")) {
            assertThatThrownBy(() -> ids(column(path).isNotNull())).hasMessageContaining("no column '" + path + "'");
        }
        assertThat(ids(column("user.name").isNotNull())).containsExactly(2);
        assertThat(ids(column("deleted.at").isNull())).containsExactly(1, 2, 3);
    }

    @Test
    void byteArraysAreComparedInEveryFormat() {
        Dataset<Blob> blobs =
                session.of(List.of(new Blob(1, new byte[] {1, -2}), new Blob(2, null), new Blob(3, new byte[] {1, 2})));
        String json = directory.resolve("json").toString();
        String csv = directory.resolve("csv").toString();
        String parquet = directory.resolve("parquet").toString();
        blobs.writeJson(json).saveRecords(Blob.class);
        blobs.writeCsv(csv).saveRecords(Blob.class);
        ParquetFiles.write(blobs, parquet).saveRecords(Blob.class);
        Map.of(
                        column("hash").isNotNull(), List.of(1, 3),
                        column("hash").equalTo(new byte[] {1, 2}), List.of(3),
                        column("hash").greaterThan(new byte[] {1, 2}), List.of(1))
                .forEach((where, expected) -> List.of(
                                session.json(json).skipBadRows().where(where).records(Blob.class),
                                session.csv(csv).skipBadRows().where(where).records(Blob.class),
                                ParquetFiles.read(session, parquet).where(where).records(Blob.class))
                        .forEach(rows -> assertThat(rows.map(Blob::id).collect())
                                .as("%s", rows.explain())
                                .isEqualTo(expected)));
    }
}
