package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static io.evenkeel.internal.exec.project.TestColumns.isVectorized;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A function of {@code Row}s that is evaluated on vectors returns what calling it does, or gives up. */
@SuppressWarnings("NullAway") // values may be null
final class VectorizedRowsTest {
    private static final Schema SALE = Schema.of()
            .with("id", ColumnType.LONG)
            .with("units", ColumnType.INT)
            .with("rank", ColumnType.INT)
            .with("price", ColumnType.decimal(9, 2))
            .with("shop", ColumnType.STRING);
    private static final Schema LINE = Schema.of()
            .with("name", ColumnType.STRING)
            .with("count", ColumnType.LONG)
            .with("total", ColumnType.decimal(18, 3));

    record Sale(String shop, long units, Long rank, BigDecimal price, int id) {}

    record Ranked(int rank) {}

    private static List<Row> sales(long seed) {
        Random random = new Random(seed);
        String[] shops = {null, "", "Zürich", "日本"};
        return IntStream.range(0, 1_000)
                .mapToObj(row -> Row.of(
                        SALE,
                        (long) random.nextInt(),
                        random.nextInt(19) - 9,
                        random.nextInt(3) == 0 ? null : random.nextInt(),
                        random.nextInt(4) == 0 ? null : BigDecimal.valueOf(random.nextInt(-99_999, 99_999), 2),
                        shops[random.nextInt(shops.length)]))
                .toList();
    }

    private static void assertVectorized(boolean expected, List<SerializableFunction<Row, ?>> functions) {
        Seeds.each("VectorizedRowsTest", 1, seed -> {
            List<Row> sales = sales(seed);
            ColumnRows rows = columns(sales);
            for (SerializableFunction<Row, ?> function : functions) {
                assertThat(isVectorized(sales, rows, function))
                        .as("function %d", functions.indexOf(function))
                        .isEqualTo(expected);
            }
        });
    }

    @Test
    void gettersConvertNumbers() {
        assertVectorized(
                true,
                List.of(
                        row -> row.getLong("units") * row.getInt("id"),
                        row -> Pair.of(row.getDouble("id"), row.getDouble("units")),
                        row -> row.isNull("price") ? -1.0 : row.getDouble("price"),
                        row -> Pair.of(row.get("rank", Long.class), row.get("rank", Double.class)),
                        row -> Pair.of(row.getDecimal("rank"), row.getDecimal("id")),
                        row -> row.get("rank") instanceof Number ? 1 : 0,
                        row -> row.get("id") instanceof Integer ? 1 : 0));
    }

    @Test
    void newValuesGetTheTypesOfTheirColumns() {
        assertVectorized(
                true,
                List.of(
                        row -> row.with("id", row.get("rank")).with("rank", row.getLong("id")),
                        row -> row.with("price", row.getInt("units")).with("one", ColumnType.DOUBLE, 1),
                        row -> row.with("exact", ColumnType.decimal(12, 4), row.get("price")),
                        row -> row.with("price", BigDecimal.valueOf(row.getInt("units") * 100L, 4)),
                        row -> {
                            Row changed = row.rename("units", "n").with("units", ColumnType.LONG, row.get("rank"));
                            return changed.isNull("units") ? changed.getLong("n") : changed.getLong("units");
                        }));
    }

    @Test
    void rowsAreCreatedChosenAndConverted() {
        Schema captured = Schema.of().with("n", ColumnType.LONG);
        assertVectorized(
                true,
                List.of(
                        row -> Row.of(LINE, row.get("shop"), row.getInt("units"), row.get("price")),
                        row -> Pair.of(Row.of(captured, row.get("rank")), Row.of(LINE, "é", null, 7)),
                        row -> row.isNull("rank") ? null : Row.of(captured, row.getInt("rank") / 2),
                        row -> row.isNull("shop") ? row.with("shop", "none") : row,
                        row -> row.isNull("price") ? row.with("price", 0) : row.with("rank", null),
                        row -> row.getInt("units") > 0
                                ? Row.of(LINE, "many", 2, null)
                                : row.select("shop", "id")
                                        .rename("shop", "name")
                                        .rename("id", "count")
                                        .with("total", ColumnType.decimal(18, 3), row.get("price"))));
        Class<Sale> type = Sale.class;
        assertVectorized(true, List.of(row -> row.to(type)));
    }

    @Test
    void conversionsThatFailAreLeftToTheFunction() {
        Class<Ranked> type = Ranked.class;
        assertVectorized(
                false,
                List.of(
                        row -> row.getLong("rank"),
                        row -> row.to(type),
                        row -> row.with("units", row.getLong("id") << 20),
                        row -> row.with("price", row.getLong("id")),
                        row -> row.with("rough", ColumnType.decimal(9, 1), row.get("price")),
                        row -> Row.of(LINE, row.get("units"), 1, 1),
                        row -> Row.of(LINE, "too few", 1),
                        row -> Row.of(LINE, "too many", 1, 1, 1)));
    }

    @Test
    void rowsOfDifferentSchemasGetNoColumns() {
        ColumnRows rows = columns(sales(1));
        SerializableFunction<Row, Row> function = row -> row.isNull("shop") ? row.rename("shop", "name") : row;
        assertThat(rows.records().computed(Projections.untyped(function), rows.columns().length))
                .isEmpty();
    }

    @Test
    @SuppressWarnings("HashCodeInObjectsHash") // the call is under test
    void aValueOfUnknownTypeMayBePassedToAnotherRowButNotHashedOrPrinted() {
        List<SerializableFunction<Row, ?>> functions = List.of(
                row -> row.with("copy", ColumnType.STRING, row.get("shop")),
                row -> Row.of(LINE, row.get(0), row.get("id"), null),
                row -> Objects.hash(row.get("bytes")),
                row -> String.format("%s!", row.get("bytes")));
        assertThat(functions.stream().map(LambdaAnalyzer::isPure)).containsExactly(true, true, false, false);
    }

    @Test
    void aReduceFunctionIsCompiledIfItKeepsTheSchema() {
        BatchBuilder builder = BatchBuilder.ofValues(TestBatches.CODECS);
        List<Row> sales = sales(1);
        sales.forEach(builder::add);
        assertThat(WordRows.supports(builder.rowType())).isTrue();
        WordRows layout =
                WordRows.of(builder.rowType(), columns(sales).records().form());
        SerializableBiFunction<Row, Row, Row> sum = (a, b) -> a.with("id", a.getLong("id") + b.getLong("units"));
        SerializableBiFunction<Row, Row, Row> renaming = (a, b) -> a.rename("id", "key");
        assertThat(WordCombiner.reducing(sum, layout)).isPresent();
        assertThat(WordCombiner.reducing(renaming, layout)).isEmpty();
    }
}
