package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.io.api.Binary;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The layouts of columns that the rules of Parquet's {@code LogicalTypes.md} for old files know, and other old habits. */
class LayoutsTest {

    @TempDir
    Path directory;

    record Words(@Nullable List<@Nullable String> a) {}

    record Lists(List<List<Integer>> a) {}

    record One(String str) {}

    record Ones(List<One> a) {}

    record Two(String str, int num) {}

    record Twos(List<Two> a) {}

    record Numbers(@Nullable Map<String, @Nullable Integer> a) {}

    record Time(Instant a) {}

    record LocalTime(LocalDateTime a) {}

    record Whole(long a) {}

    record Small(int a) {}

    record Text(@Nullable String a) {}

    record Anything(@Nullable Object a) {}

    private Path file(String columns, java.util.function.Consumer<Group> row) throws Exception {
        return GroupFile.write(directory.resolve("a" + System.nanoTime() + ".parquet"), columns, row);
    }

    private <R> R only(Class<R> type, String columns, java.util.function.Consumer<Group> row) throws Exception {
        List<R> rows = GroupFile.read(file(columns, row), type);
        assertThat(rows).hasSize(1);
        return rows.get(0);
    }

    @SafeVarargs
    private static <V> Map<String, @Nullable V> map(List<String> names, @Nullable V... values) {
        Map<String, @Nullable V> map = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            map.put(names.get(i), values[i]);
        }
        return map;
    }

    private static Group words(Group group, String name, String... words) {
        for (String word : words) {
            group.add(name, word);
        }
        return group;
    }

    @Test
    void repeatedColumnsWithoutAMeaning() throws Exception {
        assertThat(only(Words.class, "repeated binary a (STRING);", row -> words(row, "a", "x", "y")))
                .isEqualTo(new Words(List.of("x", "y")));
        assertThat(only(Words.class, "repeated binary a (STRING);", row -> {})).isEqualTo(new Words(List.of()));
        assertThat(only(
                        Twos.class,
                        "repeated group a { required binary str (STRING); required int32 num; }",
                        row -> row.addGroup("a").append("str", "x").append("num", 1)))
                .isEqualTo(new Twos(List.of(new Two("x", 1))));
        assertThatThrownBy(() -> only(Text.class, "repeated binary a (STRING);", row -> {}))
                .hasMessageContainingAll("column 'a'", "repeated binary a", "as a List");
    }

    @Test
    void listsOfAllLayouts() throws Exception {
        assertThat(only(
                        Words.class,
                        "optional group a (LIST) { repeated group element { required binary str (STRING); } }",
                        row -> words(row.addGroup("a").addGroup("element"), "str", "x")))
                .isEqualTo(new Words(List.of("x")));
        assertThat(only(
                        Words.class,
                        "optional group a (LIST) { repeated group bag { optional binary array_element (STRING); } }",
                        row -> row.addGroup("a").addGroup("bag")))
                .isEqualTo(new Words(Collections.singletonList(null)));
        assertThat(only(
                        Words.class,
                        "optional group a (LIST) { repeated binary element (STRING); }",
                        row -> words(row.addGroup("a"), "element", "x", "y")))
                .isEqualTo(new Words(List.of("x", "y")));
        assertThat(only(
                        Lists.class,
                        "optional group a (LIST) { repeated group array (LIST) { repeated int32 array; } }",
                        row -> {
                            Group list = row.addGroup("a");
                            list.addGroup("array").append("array", 1).append("array", 2);
                            list.addGroup("array");
                        }))
                .isEqualTo(new Lists(List.of(List.of(1, 2), List.of())));
        for (String name : List.of("array", "a_tuple")) {
            assertThat(only(
                            Ones.class,
                            "optional group a (LIST) { repeated group " + name + " { required binary str (STRING); } }",
                            row -> words(row.addGroup("a").addGroup(name), "str", "x")))
                    .isEqualTo(new Ones(List.of(new One("x"))));
        }
        assertThat(only(
                        Twos.class,
                        "optional group a (LIST) { repeated group element {"
                                + " required binary str (STRING); required int32 num; } }",
                        row -> row.addGroup("a")
                                .addGroup("element")
                                .append("str", "x")
                                .append("num", 1)))
                .isEqualTo(new Twos(List.of(new Two("x", 1))));
    }

    @Test
    void mapsOfAllLayouts() throws Exception {
        for (String meaning : List.of("MAP", "MAP_KEY_VALUE")) {
            String columns = "optional group a (" + meaning
                    + ") { repeated group map { required binary str (STRING); optional int32 num; } }";
            assertThat(only(Numbers.class, columns, row -> {
                        Group map = row.addGroup("a");
                        map.addGroup("map").append("str", "x").append("num", 1);
                        map.addGroup("map").append("str", "y");
                    }))
                    .as(meaning)
                    .isEqualTo(new Numbers(map(List.of("x", "y"), 1, null)));
        }
        assertThat(only(
                        Numbers.class,
                        "optional group a (MAP) { repeated group map (MAP_KEY_VALUE) { required binary key (STRING);"
                                + " required int32 value; } }",
                        row -> row.addGroup("a")
                                .addGroup("map")
                                .append("key", "x")
                                .append("value", 1)))
                .isEqualTo(new Numbers(Map.of("x", 1)));
        assertThat(only(
                        Numbers.class,
                        "optional group a (MAP) { repeated group key_value { required binary key (STRING); } }",
                        row -> row.addGroup("a").addGroup("key_value").append("key", "x")))
                .isEqualTo(new Numbers(map(List.of("x"), (Integer) null)));
        assertThat(only(
                        Numbers.class,
                        "optional group a { optional int32 x; optional int32 y; }",
                        row -> row.addGroup("a").append("x", 1)))
                .as("a group with columns of its own")
                .isEqualTo(new Numbers(map(List.of("x", "y"), 1, null)));
    }

    private static Binary int96(long day, long nanos) {
        return Binary.fromConstantByteArray(ByteBuffer.allocate(12)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(nanos)
                .putInt((int) day)
                .array());
    }

    /** The Julian day of 1 January 1970 is 2,440,588. */
    @Test
    void timesOf96Bits() throws Exception {
        assertThat(only(Time.class, "required int96 a;", row -> row.add("a", int96(2_440_589, 1_000_000_001L))))
                .isEqualTo(new Time(Instant.parse("1970-01-02T00:00:01.000000001Z")));
        assertThat(only(LocalTime.class, "required int96 a;", row -> row.add("a", int96(2_440_587, 1))))
                .isEqualTo(new LocalTime(LocalDateTime.parse("1969-12-31T00:00:00.000000001")));
        assertThat(only(Time.class, "required int96 a;", row -> row.add("a", int96(2_440_588, -3_600_000_000_000L))))
                .isEqualTo(new Time(Instant.parse("1969-12-31T23:00:00Z")));
    }

    @Test
    void decimalsWithoutAFractionAreWholeNumbers() throws Exception {
        assertThat(only(Whole.class, "required int64 a (DECIMAL(18, 0));", row -> row.add("a", -7L)))
                .isEqualTo(new Whole(-7));
        assertThat(only(
                        Small.class,
                        "required binary a (DECIMAL(9, 0));",
                        row -> row.add("a", Binary.fromConstantByteArray(new byte[] {-1, 0}))))
                .isEqualTo(new Small(-256));
        assertThatThrownBy(() -> only(Whole.class, "required int64 a (DECIMAL(18, 2));", row -> row.add("a", 1L)))
                .hasMessageContaining("as BigDecimal");
        assertThatThrownBy(() -> only(Small.class, "required int64 a (DECIMAL(10, 0));", row -> row.add("a", 1L)))
                .hasMessageContaining("as BigDecimal");
    }

    @Test
    void columnsThatNeverHaveAValue() throws Exception {
        assertThat(only(Text.class, "optional int32 a (UNKNOWN);", row -> {})).isEqualTo(new Text(null));
    }

    @Test
    void anythingAsItIs() throws Exception {
        assertThat(only(Anything.class, "required int32 a (DECIMAL(5, 2));", row -> row.add("a", 150)))
                .isEqualTo(new Anything(new BigDecimal("1.50")));
        assertThat(only(
                        Anything.class,
                        "optional group a (LIST) { repeated group list { optional group element {"
                                + " optional int64 x; repeated binary y (STRING); } } }",
                        row -> {
                            Group list = row.addGroup("a");
                            words(list.addGroup("list").addGroup("element"), "y", "p", "q");
                            list.addGroup("list");
                        }))
                .isEqualTo(new Anything(Arrays.asList(map(List.of("x", "y"), null, List.of("p", "q")), null)));
    }
}
