package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Structs, lists and maps in the columns of rows, as keys and in sampled schemas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway") // columns may be null
class NestedRowsTest {

    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    @TempDir
    Path directory;

    @AfterAll
    void close() {
        session.close();
    }

    @Test
    void aNestedDecimalThatDoesNotFitMakesItsRowBadWhateverIsRead() throws IOException {
        Path file = Files.write(
                directory.resolve("prices.json"),
                IntStream.range(0, 5_000)
                        .mapToObj(id -> "{\"id\":" + id + ",\"s\":[{\"p\":" + (id == 4_000 ? "1.234" : "1.5") + "}]}")
                        .toList());
        ColumnType prices = ColumnType.list(ColumnType.struct(Schema.of().with("p", ColumnType.decimal(5, 2))));
        Dataset<Row> rows = session.json(file.toString())
                .skipBadRows()
                .records(Schema.of().with("id", ColumnType.LONG).with("s", prices));

        assertThat(rows.count()).isEqualTo(4_999);
        assertThat(rows.map(row -> row.getLong("id")).collect()).hasSize(4_999).doesNotContain(4_000L);
        assertThat(rows.collect()).hasSize(4_999);
    }

    @Test
    void nullsInsideASelectedColumnMatchInAJoin() throws IOException {
        Dataset<Row> rows = json(
                "{'id':1,'s':{'a':1,'b':null},'l':[1]}",
                "{'id':2,'s':{'a':2,'b':2},'l':[null]}",
                "{'id':3,'s':null,'l':[1]}");

        assertThat(rows.semiJoin(rows, row -> row.select("s", "l"), row -> row.select("s", "l"))
                        .map(row -> row.getLong("id"))
                        .collect())
                .containsExactlyInAnyOrder(1L, 2L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'from':'A','to':'B'}   | {'to':'A','from':'B'}
            [{'from':'A','to':'B'}] | [{'to':'A','from':'B'}]
            {'a':1}                 | {'a':1,'b':null}
            {'a':{'b':1}}           | {'a':{'b':'1'}}
            [1]                     | ['1']
            {'a':1}                 | [1]
            {'a':1}                 | 1
            'A'                     | ['A']
            """)
    void aJoinRejectsNestedKeysOfDifferentTypes(String one, String other) throws IOException {
        Dataset<Row> left = json("{'id':1,'k':" + one + "}");
        Dataset<Row> right = json("{'id':1,'k':" + other + "}");

        assertThatThrownBy(() -> left.semiJoin(right, row -> row.get("k"), row -> row.get("k")))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("toRows(schema)");
        assertThatThrownBy(() -> left.semiJoin(right, row -> row.select("id", "k"), row -> row.select("id", "k")))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("toRows(schema)");
    }

    @Test
    void aJoinAcceptsNestedKeysThatCanBeEqual() throws IOException {
        Dataset<Row> left = json("{'k':{'a':1,'b':2},'l':[1]}");
        Dataset<Row> right = json("{'k':{'b':2,'a':1},'renamed':{'x':1.0,'y':2},'a':1,'b':2}");
        Dataset<Row> reordered = right.map(row -> row.select("k")).toRows(left.schema());
        List<Dataset<Row>> joins = List.of(
                left.semiJoin(reordered, row -> row.get("k"), row -> row.get("k")),
                left.semiJoin(right, row -> row.get("k"), row -> row.get("renamed")),
                left.semiJoin(right, row -> row.get("k"), row -> row.select("a", "b")),
                left.semiJoin(
                        right,
                        row -> row.getRow("k").select("a", "b"),
                        row -> row.getRow("k").select("a", "b")),
                left.semiJoin(right, row -> firstOrText(row.get("l")), row -> row.get("a")));

        assertThat(joins.stream().map(Dataset::count)).containsExactly(1L, 1L, 1L, 1L, 1L);
    }

    @Test
    void numbersInMapsAreComparedByValue() throws IOException {
        Dataset<Row> ints = rows(ColumnType.map(ColumnType.STRING, ColumnType.INT), Map.of("a", 1));
        Dataset<Row> longs = rows(ColumnType.map(ColumnType.STRING, ColumnType.LONG), Map.of("a", 1L));

        assertThat(ints.join(longs, row -> row.get("x"), row -> row.get("x"), Pair::of)
                        .count())
                .isEqualTo(1);
        assertThat(ints.union(longs).distinct().count()).isEqualTo(1);
    }

    @Test
    void aMapKeepsKeysThatDifferOnlyInScale() throws IOException {
        ColumnType type = ColumnType.map(ColumnType.DECIMAL, ColumnType.INT);
        Dataset<Row> one = rows(type, Map.of(new BigDecimal("1.5"), 1));
        Dataset<Row> two = rows(type, Map.of(new BigDecimal("1.5"), 1, new BigDecimal("1.50"), 1));

        assertThat(one.union(two).distinct().count()).isEqualTo(2);
    }

    @Test
    void sampledDecimalsAndDoublesHaveACommonTypeAtAnyDepth() throws IOException {
        Dataset<Row> flat = rows(ColumnType.decimal(9, 2), 1.15).union(rows(ColumnType.DOUBLE, Double.NaN));
        Dataset<Row> lists = rows(ColumnType.list(ColumnType.DECIMAL), List.of(1.5))
                .union(rows(ColumnType.list(ColumnType.DOUBLE), List.of(0.125)));

        assertThat(flat.toRows().map(row -> row.get("x")).collect()).containsExactly(1.15, Double.NaN);
        assertThat(lists.schema().typeOf("x")).isEqualTo(ColumnType.list(ColumnType.DECIMAL));
    }

    private static Object firstOrText(Object list) {
        return list instanceof List<?> all ? (all.isEmpty() ? "none" : all.get(0)) : list;
    }

    /** Returns one row, whose schema does not follow from the plan. */
    private Dataset<Row> rows(ColumnType type, Object value) throws IOException {
        return json("{'x':1}").map(row -> row.with("x", type, value));
    }

    private Dataset<Row> json(String... lines) throws IOException {
        Path file = Files.createTempFile(directory, "rows", ".json");
        Files.writeString(file, String.join("\n", lines).replace('\'', '"'));
        return session.json(file.toString()).records();
    }
}
