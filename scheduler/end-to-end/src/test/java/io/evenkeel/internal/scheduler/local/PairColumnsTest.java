package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The columns that {@code toRows(schema)} gives the parts of pairs. */
@SuppressWarnings("NullAway") // sides may be null
class PairColumnsTest extends SchemaRowsFixture {

    record Trip(String from, String to) {}

    record Person(String id, String name) {}

    private static Schema strings(String... names) {
        return Schema.of(Arrays.stream(names)
                .map(name -> new Schema.Column(name, ColumnType.STRING))
                .toList());
    }

    private String converted(Pair<?, ?> pair, String... names) {
        return session.of(List.of(pair)).toRows(strings(names)).first().toString();
    }

    @Test
    void rowsAndRecordsInsideAPairAreMatchedByName() {
        for (Object trip : List.of(
                Row.of(strings("from", "to"), "A", "B"), Row.of(strings("to", "from"), "B", "A"), new Trip("A", "B"))) {
            assertThat(converted(Pair.of("k", trip), "key", "to", "from")).isEqualTo("{key=k, to=B, from=A}");
            assertThat(converted(Pair.of(trip, trip), "from", "to", "to_2", "from_2"))
                    .isEqualTo("{from=A, to=B, to_2=B, from_2=A}");
        }
    }

    @Test
    void aSchemaRenamesColumnsByPosition() {
        assertThat(converted(Pair.of("k", "v"), "value", "key")).isEqualTo("{value=k, key=v}");
        assertThat(converted(Pair.of("k", new Person("1", "Ada")), "id", "person", "name"))
                .isEqualTo("{id=k, person=1, name=Ada}");
    }

    @Test
    void aColumnDoesNotTakeTheNameOfAnother() {
        Pair<Trip, Person> pair = Pair.of(new Trip("A", "B"), new Person("1", "Ada"));
        assertThatThrownBy(() -> converted(pair, "id", "name", "from", "to"))
                .hasMessageContaining("its column 'from' would become 'id'");
        assertThatThrownBy(() -> converted(Pair.of("k", new Trip("A", "B")), "from", "to", "key"))
                .hasMessageContaining("its column 'from' would become 'to'");
    }

    @Test
    void theMissingSideOfAnOuterJoinHasNullColumns() {
        Dataset<?> joined = session.of(List.of(new Person("1", "Ada"), new Person("2", "Bob")))
                .keyBy(Person::id)
                .fullOuterJoin(session.of(List.of(new Person("2", "Cy"), new Person("3", "Di")))
                        .keyBy(Person::id));

        for (Schema schema : List.of(joined.schema(), strings("key", "id", "name", "other", "other_name"))) {
            assertThat(joined.toRows(schema).collect())
                    .containsExactlyInAnyOrder(
                            Row.of(schema, "1", "1", "Ada", null, null),
                            Row.of(schema, "2", "2", "Bob", "2", "Cy"),
                            Row.of(schema, "3", null, null, "3", "Di"));
        }
    }

    @Test
    void aSideBetweenTwoNullsIsNotPlacedByGuessing() {
        Pair<?, ?> pair = Pair.of(null, Pair.of(new Trip("A", "B"), null));
        assertThat(converted(pair, "key", "from", "to", "from_2", "price"))
                .isEqualTo("{key=null, from=A, to=B, from_2=null, price=null}");
        assertThat(converted(pair, "a", "b", "c", "d")).isEqualTo("{a=null, b=A, c=B, d=null}");
        assertThat(converted(Pair.of(null, null), "a", "b", "c")).isEqualTo("{a=null, b=null, c=null}");
        for (String[] names : List.of(
                new String[] {"a", "b", "c", "d", "e"},
                new String[] {"key", "origin", "to", "from", "price"},
                new String[] {"key", "origin", "end", "from", "to", "price"})) {
            assertThatThrownBy(() -> converted(pair, names)).hasMessageContaining("between two nulls");
        }
    }

    @Test
    void theNumberOfColumnsMustFit() {
        Pair<?, ?> pair = Pair.of("k", new Trip("A", "B"));
        assertThatThrownBy(() -> converted(pair, "from", "to")).hasMessageContaining("it has 3 columns");
        assertThatThrownBy(() -> converted(pair, "key", "from", "to", "x")).hasMessageContaining("it has 3 columns");
        assertThatThrownBy(() -> converted(Pair.of(pair, null), "key", "from", "to"))
                .hasMessageContaining("it has at least 4 columns");
    }
}
