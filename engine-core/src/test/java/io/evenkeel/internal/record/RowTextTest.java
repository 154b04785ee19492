package io.evenkeel.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RowTextTest {

    private static final byte[] BYTES = {1, -2};

    @Test
    void arraysShowTheirElementsAtAnyDepth() {
        assertThat(RowText.of(List.of(BYTES))).isEqualTo("[[1, -2]]");
        assertThat(RowText.of(Map.of("k", Set.of(new int[] {3})))).isEqualTo("{k=[[3]]}");
        assertThat(RowText.of(new Object[] {List.of(BYTES), null})).isEqualTo("[[[1, -2]], null]");
    }

    @Test
    void collectionsWithoutArraysLookAsInJava() {
        Object value = Map.of("k", Arrays.asList("a", null, Set.of(1.5), Map.of()));

        assertThat(RowText.whole(value)).isEqualTo(value.toString());
        assertThat(RowText.whole(List.of(new Route(), BYTES))).isEqualTo("[no stops, [1, -2]]");
    }

    private static final class Route extends ArrayList<String> {
        @Override
        public String toString() {
            return isEmpty() ? "no stops" : String.join(" > ", this);
        }
    }

    @Test
    void rowsAndTablesShowTheBytesInAList() {
        Row row = Row.of(
                Schema.of(List.of(new Schema.Column("parts", ColumnType.list(ColumnType.of(byte[].class))))),
                List.of(BYTES));

        assertThat(row).hasToString("{parts=[[1, -2]]}");
        assertThat(TextTable.of(List.of(row))).isEqualTo("parts\n[[1, -2]]\n");
    }

    @Test
    void containersThatContainThemselvesArePrintedOnce() {
        List<Object> list = new ArrayList<>();
        list.add(List.of(list));

        Object[] array = {null, BYTES};
        array[0] = array;
        List<Object> twice = List.of(BYTES);

        assertThat(RowText.whole(list)).isEqualTo("[[[...]]]");
        assertThat(RowText.whole(array)).isEqualTo("[[...], [1, -2]]");
        assertThat(RowText.whole(List.of(twice, twice))).isEqualTo("[[[1, -2]], [[1, -2]]]");
    }
}
