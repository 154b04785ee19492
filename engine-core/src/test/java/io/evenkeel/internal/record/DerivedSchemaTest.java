package io.evenkeel.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import org.junit.jupiter.api.Test;

/** A schema remembers the last one that its rows derived from it. */
final class DerivedSchemaTest {

    private final Schema schema = Schema.of().with("a", ColumnType.INT).with("b", ColumnType.INT);
    private final Row row = Row.of(schema, 1, 2);

    @Test
    void rowsThatChangeAlikeShareTheirSchema() {
        Schema first = row.select("a").schema();

        assertThat(Row.of(schema, 3, 4).select("a").schema()).isSameAs(first);
    }

    @Test
    void anotherChangeGivesAnotherSchema() {
        String[] names = {"a"};
        assertThat(row.select(names).schema().names()).containsExactly("a");
        names[0] = "b";
        assertThat(row.select(names).schema().names()).containsExactly("b");
        assertThat(row.drop(names).schema().names()).containsExactly("a");
        assertThat(row.with("c", ColumnType.INT, 5).get("c")).isEqualTo(5);
        assertThat(row.with("c", ColumnType.LONG, 5).get("c")).isEqualTo(5L);
    }
}
