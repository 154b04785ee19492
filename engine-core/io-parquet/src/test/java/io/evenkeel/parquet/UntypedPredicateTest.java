package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.format.text.TypeInference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A predicate never makes a bad row of a value that its component accepts, or that contradicts an inferred schema. */
class UntypedPredicateTest {

    record Setting(int id, Object value) {}

    record Label(int id, String value) {}

    private static EngineSession session;
    private static Path file;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        session = EngineSession.builder().master("local[1]").build();
        file = Files.writeString(directory.resolve("settings.json"), """
                {"id":1,"value":5}
                {"id":2,"value":"abc"}
                {"id":3,"value":[1,{"a":2}]}
                {"id":4,"value":true}
                {"id":5,"value":null}
                {"id":"bad","value":5}
                """);
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    @Test
    void rowsThatTheRestOfThePredicateDecidesAreKept() {
        assertThat(ids(column("value").isNotNull())).containsExactly(1, 2, 3, 4);
        assertThat(ids(column("value").equalTo(5).or(column("id").atLeast(2)))).containsExactly(1, 2, 3, 4, 5);
        assertThat(ids(column("value").in(5, "abc").and(column("id").atMost(2))))
                .containsExactly(1, 2);
    }

    @Test
    void mismatchIsNotSkipped() {
        for (Condition condition : List.of(
                column("value").notEqualTo(5),
                column("value").atLeast(LocalDate.of(2026, 1, 1)),
                column("value").notEqualTo("x").and(column("id").equalTo(3)))) {
            assertThatThrownBy(() -> ids(condition))
                    .hasMessageContaining("settings.json")
                    .hasMessageContaining("can't be compared");
        }
    }

    @Test
    void stringsAndMapsAreTreatedAlike(@TempDir Path directory) throws IOException {
        String csv = Files.writeString(directory.resolve("a.csv"), "id,value\n1,5\n2,abc\n")
                .toString();
        String json = Files.writeString(directory.resolve("a.json"), """
                {"id":1,"value":"5"}
                {"id":2,"value":"abc"}
                """).toString();
        Condition either = column("value").in(5, "abc");
        assertThat(session.csv(csv).skipBadRows().where(either).maps().count()).isEqualTo(2);
        assertThat(session.json(json).skipBadRows().where(either).maps().count())
                .isEqualTo(2);

        Condition other = column("value").notEqualTo(5);
        for (Dataset<?> rows : List.of(
                session.csv(csv).skipBadRows().where(other).records(Label.class),
                session.csv(csv).skipBadRows().where(other).records(),
                session.json(json).skipBadRows().where(other).records(Label.class))) {
            assertThatThrownBy(rows::collect).hasMessageContaining("'abc' in the column 'value' can't be compared");
        }
    }

    @Test
    void valueThatContradictsAnInferredSchemaIsNotSkipped(@TempDir Path directory) throws IOException {
        int sampled = (int) TypeInference.SAMPLED_ROWS;
        Path csv = Files.writeString(directory.resolve("a.csv"), "n\n" + "5\n".repeat(sampled) + "abc\n");
        Path json = Files.writeString(directory.resolve("a.json"), "{\"n\":5}\n".repeat(sampled) + "{\"n\":[]}\n");
        Condition other = column("n").notEqualTo(5);
        for (Dataset<?> rows : List.of(
                session.csv(csv.toString()).skipBadRows().where(other).records(),
                session.json(json.toString()).skipBadRows().where(other).records())) {
            assertThatThrownBy(rows::collect).hasMessageContaining("contradicts the schema that was inferred");
        }
    }

    private static List<Integer> ids(Condition condition) {
        return session.json(file.toString())
                .skipBadRows()
                .where(condition)
                .records(Setting.class)
                .map(Setting::id)
                .collect();
    }
}
