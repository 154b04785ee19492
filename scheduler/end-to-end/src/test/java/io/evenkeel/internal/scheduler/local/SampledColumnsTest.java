package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The nested columns that {@code toRows()} derives from declared classes and from the first rows. */
@SuppressWarnings("NullAway") // columns may be null
class SampledColumnsTest extends SchemaRowsFixture {

    static class Animal {
        public String name = "Rex";
    }

    static class Dog extends Animal {
        public String breed = "pug";
    }

    record Box<T>(T content) {}

    record Owner(Animal pet) {}

    record Zoo(Owner owner, List<Animal> all, Map<String, Animal> named, Box<Animal> box, Optional<Animal> some) {}

    record Both(Object first, Object second) {}

    record Holder(Both both) {}

    @Test
    void theDeclaredClassDeterminesTheColumnsOfANestedRow() {
        Dataset<Zoo> zoos = session.range(0, 2).map(n -> zoo(n == 0 ? new Dog() : new Animal()));
        Row expected = Row.from(zoo(new Animal()));

        assertThat(zoos.toRows().collect()).containsExactly(expected, expected);
        assertThat(zoos.toRows(Schema.of(Zoo.class)).collect()).containsExactly(expected, expected);
        assertThat(Row.from(zoo(new Dog()))).isEqualTo(expected);
        assertThat(zoos.keyBy(zoo -> 1)
                        .toRows(zoos.keyBy(zoo -> 1).schema())
                        .map(row -> row.drop("key"))
                        .collect())
                .containsExactly(expected, expected);
    }

    private static Zoo zoo(Animal animal) {
        return new Zoo(new Owner(animal), List.of(animal), Map.of("a", animal), new Box<>(animal), Optional.of(animal));
    }

    record Envelope<T>(Pair<T, Date> sent, Pair<T, Optional<Integer>> retries) {}

    @Test
    void theValuesOnlyFillInWhatTheDeclaredTypeLeavesOpen() {
        Dataset<Row> rows = session.range(0, 1)
                .map(n -> new Envelope<>(
                        Pair.of(n, (Date) java.sql.Date.valueOf("2020-01-02")), Pair.of(n, Optional.empty())))
                .toRows();

        Schema keyed = Schema.of().with("key", ColumnType.LONG);
        assertThat(rows.schema())
                .isEqualTo(Schema.of()
                        .with("sent", ColumnType.struct(keyed.with("value", ColumnType.of(Instant.class))))
                        .with("retries", ColumnType.struct(keyed.with("value", ColumnType.of(Integer.class)))));
        assertThat(rows.first().get("retries")).hasToString("{key=0, value=null}");
    }

    record Tagged<T>(T subject, Object tag) {}

    record Visit(Tagged<Animal> patient) {}

    @Test
    void anOpenFieldDoesNotLetInThePropertiesOfASubclass() {
        Dataset<Visit> visits = session.range(0, 1).map(n -> new Visit(new Tagged<>(new Dog(), n)));

        assertThat(visits.toRows().first()).hasToString("{patient={subject={name=Rex}, tag=0}}");
    }

    @Test
    void aSchemaMayAskForThePropertiesOfASubclass() {
        Schema dogs = Schema.of().with("pet", ColumnType.struct(Schema.of(Dog.class)));
        assertThat(session.range(0, 1)
                        .map(n -> new Owner(new Dog()))
                        .toRows(dogs)
                        .first())
                .hasToString("{pet={name=Rex, breed=pug}}");
    }

    @Test
    void aPropertyIsNotDroppedWithoutADeclaredClass() {
        Dataset<Row> rows = session.range(0, 1_001)
                .map(n -> new Box<Object>(n < 1_000 ? new Animal() : new Dog()))
                .toRows();
        assertThatThrownBy(rows::collect).hasMessageContaining("column 'content'");
    }

    @Test
    void eachFieldOfAStructTakesItsTypeFromTheRowsThatHaveIt() {
        assertThat(typeOf(new Both(1L, null), new Both(null, 2L))).isEqualTo("Row(first Long, second Long)");
        assertThat(typeOf(new Both(1.5, null), new Both(1, 2L))).isEqualTo("Row(first Double, second Long)");
        assertThat(typeOf(new Both(1L, null), new Box<>(2L))).isEqualTo("Row(first Long, second String, content Long)");
        assertThat(typeOf(List.of(new Both(1.5, null)), List.of(), List.of(new Both(1, 2L))))
                .isEqualTo("List<Row(first Double, second Long)>");
        assertThat(typeOf(Map.of(1.5, List.of()), Map.of(1, List.of(2L)))).isEqualTo("Map<Double, List<Long>>");
        assertThat(typeOf(new Both(1L, null), new Both("a", null))).isEqualTo("Object");
    }

    /** Returns the type of a column with these values, after checking that they can be converted to it. */
    private String typeOf(Object... values) {
        Dataset<Row> rows = session.of(List.of(values)).map(Box::new).toRows();
        assertThat(rows.collect()).hasSameSizeAs(values);
        return rows.schema().typeOf("content").toString();
    }

    @Test
    void aStructThatIsNullInTheFirstRowsHasItsDeclaredFields() {
        Dataset<Row> rows = session.range(0, 1_001)
                .map(n -> Pair.of(n, new Holder(n < 1_000 ? null : new Both("a", null))))
                .toRows();
        assertThat(rows.collect()).last().hasToString("{key=1000, both={first=a, second=null}}");
    }
}
