package io.evenkeel.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Equal sets become equal lists in a row, in whichever order they iterate. */
class SetColumnsTest {

    private static final Schema ANY = Schema.of().with("value", ColumnType.ANY);

    record Tag(String name) {}

    record User(Set<Integer> scores, Set<Tag> tags) {}

    private static Row rowOfSet(@Nullable Object... elements) {
        return Row.of(ANY, new LinkedHashSet<>(Arrays.asList(elements)));
    }

    @Test
    void equalRecordsBecomeEqualRows() {
        Row one = Row.from(new User(
                new LinkedHashSet<>(List.of(10, 2, 1)), new LinkedHashSet<>(List.of(new Tag("b"), new Tag("a")))));
        Row other = Row.from(new User(
                new LinkedHashSet<>(List.of(2, 1, 10)), new LinkedHashSet<>(List.of(new Tag("a"), new Tag("b")))));

        assertThat(one).isEqualTo(other);
        assertThat(one.get("scores")).isEqualTo(List.of(1, 2, 10));
    }

    public static class Label {
        public String text = "";

        static Label of(String text) {
            Label label = new Label();
            label.text = text;
            return label;
        }
    }

    record Labelled(Set<Label> labels) {}

    @Test
    void elementsMayBeOfAClassThatIsNotFinal() {
        Label one = Label.of("a");
        Label other = Label.of("b");

        assertThat(Row.from(new Labelled(new LinkedHashSet<>(List.of(one, other)))))
                .isEqualTo(Row.from(new Labelled(new LinkedHashSet<>(List.of(other, one)))));
    }

    @Test
    void elementsMayBeNullOrOfSeveralClasses() {
        assertThat(rowOfSet("a", null, 1L, List.of(2))).isEqualTo(rowOfSet(List.of(2), 1L, "a", null));
    }

    @Test
    void nestedMapsAndBytesAreOrderedByTheirContent() {
        Map<String, Integer> ascending = new TreeMap<>(Map.of("a", 1, "z", 1));
        Map<String, Integer> descending = new TreeMap<>(ascending).descendingMap();
        Map<String, Integer> between = Map.of("m", 1);
        Object[] bytes = IntStream.range(0, 20)
                .mapToObj(i -> List.of(new byte[] {(byte) i}))
                .toArray();

        assertThat(rowOfSet(ascending, between)).isEqualTo(rowOfSet(descending, between));
        assertThat(rowOfSet(bytes)).isEqualTo(rowOfSet(Set.of(bytes).toArray()));
    }

    @Test
    void elementsThatPrintOrCompareAlikeAreOrderedToo() {
        List<String> one = List.of("a, b", "c");
        List<String> other = List.of("a", "b, c");
        BigDecimal tenths = new BigDecimal("1.0");
        BigDecimal hundredths = new BigDecimal("1.00");

        assertThat(rowOfSet(one, other, tenths, hundredths)).isEqualTo(rowOfSet(hundredths, tenths, other, one));
    }

    enum Day {
        MONDAY,
        FRIDAY
    }

    record Days(Set<Day> any, SortedSet<Day> sorted, LinkedHashSet<Day> linked) {}

    @Test
    void theDeclaredTypeDecidesWhetherTheOrderIsKept() {
        SortedSet<Day> days = new TreeSet<>(List.of(Day.MONDAY, Day.FRIDAY));

        Row row = Row.from(new Days(days, days, new LinkedHashSet<>(days)));

        assertThat(row.values())
                .containsExactly(List.of("FRIDAY", "MONDAY"), List.of("MONDAY", "FRIDAY"), List.of("MONDAY", "FRIDAY"));
        assertThat(Row.from(row.to(Days.class))).isEqualTo(row);
    }

    record Box<V>(V content) {}

    record Boxes(Box<Set<Day>> any, List<Box<Box<LinkedHashSet<Day>>>> linked) {}

    @Test
    void theTypeMayBeDeclaredByATypeArgument() {
        SortedSet<Day> days = new TreeSet<>(List.of(Day.MONDAY, Day.FRIDAY));

        Boxes read = Row.from(new Boxes(new Box<>(days), List.of(new Box<>(new Box<>(new LinkedHashSet<>(days))))))
                .to(Boxes.class);

        assertThat(read.any().content()).containsExactly(Day.FRIDAY, Day.MONDAY);
        assertThat(read.linked().get(0).content().content()).containsExactly(Day.MONDAY, Day.FRIDAY);
    }

    record Point(int x, int y) {}

    record Place(int lon, int lat) {}

    @Test
    void structsAreOrderedByPositionAsRowsAreCompared() {
        assertThat(rowOfSet(new Point(2, 1), new Point(1, 2))).isEqualTo(rowOfSet(new Place(1, 2), new Place(2, 1)));
    }

    @Test
    void aSortedSetKeepsItsOrder() {
        Set<String> descending = new TreeSet<>(Comparator.reverseOrder());
        descending.addAll(List.of("a", "b"));

        assertThat(Row.of(ANY, descending).get("value")).isEqualTo(List.of("b", "a"));
    }
}
