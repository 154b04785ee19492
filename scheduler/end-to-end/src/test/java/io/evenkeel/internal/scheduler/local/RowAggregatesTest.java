package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.Aggregators;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.aggregate.GroupKey;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pivots, sums and descriptions of rows with a schema. */
class RowAggregatesTest extends SchemaRowsFixture {

    record Sale(String country, int year, long cents, String note) {}

    @Test
    void describeComparesNestedValuesAsSqlDoes() {
        Schema schema =
                Schema.of().with("list", ColumnType.list(ColumnType.DECIMAL)).with("any", ColumnType.ANY);
        Dataset<Row> rows = session.of(List.of(
                Row.of(schema, List.of(new BigDecimal("1.5")), 1L),
                Row.of(schema, List.of(new BigDecimal("1.50")), 1.0)));

        assertThat(rows.describe().map(column -> column.getLong("distinct")).collect())
                .containsExactly(1L, 1L);
    }

    @Test
    void aPivotReadsOnlyItsColumnsAndIsReversed() throws IOException {
        Dataset<Sale> sales = session.csv(
                        file("country,year,cents,note\nCH,2026,1,a\nCH,2025,2,b\nCH,2026,4,c\n,2025,8,d\n"))
                .records(Sale.class);
        Dataset<Row> wide = sales.pivot(Sale::country, Sale::year, Aggregators.sumLong(Sale::cents));
        assertThat(wide.schema()).hasToString("(country String, 2025 Long, 2026 Long)");
        assertThat(wide.collect())
                .containsExactlyInAnyOrder(Row.of(wide.schema(), "CH", 2, 5), Row.of(wide.schema(), null, 8, null));
        assertThat(wide.explain()).contains("country, year, cents").doesNotContain("note");
        assertThat(wide.unpivot(List.of("2025", "2026"), "year", "cents").collect())
                .extracting(Row::toString)
                .containsExactlyInAnyOrder(
                        "{country=CH, year=2025, cents=2}",
                        "{country=CH, year=2026, cents=5}",
                        "{country=null, year=2025, cents=8}");

        assertThat(sales.pivot(Sale::country, Sale::year, List.of(2026, 1999), Aggregators.count())
                        .collect())
                .extracting(Row::toString)
                .containsExactlyInAnyOrder("{country=CH, 2026=2, 1999=null}", "{country=null, 2026=null, 1999=null}");
        assertThatThrownBy(() -> sales.pivot(Sale::country, Sale::year, List.of(2026L), Aggregators.count()))
                .hasMessageContaining("has the class Long, but the pivot column has Integer");
        assertThatThrownBy(() -> session.range(0, 10_001).pivot(n -> 0, n -> n, Aggregators.count()))
                .hasMessageContaining("more than 10000 distinct values");
        assertThatThrownBy(() -> sales.unpivot(List.of("cents", "note"), "name", "value"))
                .hasMessageContaining("column 'note' has the type String");
    }

    record Slot(long day, Object label) {}

    @Test
    void aPivotByRecordsFindsTheTypeOfALateComponent() {
        Dataset<Row> wide = session.range(0, 90)
                .pivot(n -> new Slot(n, n == 70 ? (Object) 0.5 : (Object) n), n -> n % 2, Aggregators.count());

        assertThat(wide.schema()).hasToString("(day Long, label Double, 0 Long, 1 Long)");
        assertThat(wide.count()).isEqualTo(90);
    }

    @Test
    void decimalsAndDoublesAreUnpivotedAsDoubles() {
        Schema schema = Schema.of().with("net", ColumnType.decimal(9, 2)).with("weight", ColumnType.DOUBLE);
        assertThat(session.of(List.of(Row.of(schema, new BigDecimal("1.25"), 0.5)))
                        .unpivot(List.of("net", "weight"), "name", "value")
                        .collect())
                .extracting(row -> row.get("value"))
                .containsExactly(1.25, 0.5);
    }

    @Test
    void aPivotOfListedValuesAndDeclaredTypesRunsNoJobAtOnce() {
        LongAccumulator read = session.longAccumulator("read");
        Dataset<Long> numbers = session.range(0, 6).map(n -> {
            read.add(1);
            return n;
        });
        Dataset<Row> wide = numbers.pivot(
                n -> n < 3 ? "low" : "high", n -> n % 2, List.of(1L, 7L), FieldAggregators.sumDouble(n -> n));

        assertThat(wide.schema()).hasToString("(key String, 1 Double, 7 Double)");
        assertThat(read.value()).isZero();
        assertThat(wide.collect())
                .extracting(Row::toString)
                .containsExactlyInAnyOrder("{key=low, 1=1.0, 7=null}", "{key=high, 1=8.0, 7=null}");
        assertThatThrownBy(() -> numbers.pivot(n -> "all", n -> n % 2, List.of(1), FieldAggregators.sumDouble(n -> n)))
                .hasMessageContaining("has the class Integer, but the pivot column has Long");
    }

    @Test
    @SuppressWarnings("NullAway") // a field may be null
    void onlyAGroupOfNullsHasNoSumAndNoAverage() throws IOException {
        Dataset<Row> rows = session.csv(file("k,x\na,-0.0\na,-0.0\nb,\nb,\nc,1.5\nc,\nc,-1.5\nd,\nd,3.0\nd,0.0\n"))
                .records();
        SerializableFunction<Row, Double> x = row -> row.get("x", Double.class);
        GroupKey<Row, String> k = FieldAggregators.key(row -> row.getString("k"));
        Aggregator<Row, Double> sum = FieldAggregators.sumDouble(x);
        Aggregator<Row, Double> average = FieldAggregators.average(x);

        for (Dataset<Row> input : List.of(rows, rows.repartition(3), session.of(rows.collect()))) {
            assertThat(input.aggregateBy(k, sum, (key, total) -> key + " " + total)
                            .collect())
                    .containsExactlyInAnyOrder("a 0.0", "b null", "c 0.0", "d 3.0");
            assertThat(input.aggregateBy(
                                    k,
                                    sum,
                                    average,
                                    sum,
                                    (key, total, mean, again) -> key + " " + total + " " + mean + " " + again)
                            .collect())
                    .containsExactlyInAnyOrder("a 0.0 0.0 0.0", "b null null null", "c 0.0 0.0 0.0", "d 3.0 1.5 3.0");
        }
    }

    @Test
    void aCopiedColumnOfNegativeZerosHasASumAndAnAverage() throws IOException {
        record Reading(String k, double x) {}
        Dataset<Reading> rows =
                session.csv(file("k,x\na,-0.0\na,-0.0\nb,-0.0\nb,3\n")).records(Reading.class);

        assertThat(rows.aggregateBy(
                                FieldAggregators.key(Reading::k),
                                FieldAggregators.sumDouble(Reading::x),
                                FieldAggregators.average(Reading::x),
                                (key, total, mean) -> key + " " + total + " " + mean)
                        .collect())
                .containsExactlyInAnyOrder("a 0.0 0.0", "b 3.0 1.5");
    }

    @Test
    void describeCountsEveryColumn() {
        Schema schema = Schema.of().with("d", ColumnType.decimal(4, 1)).with("l", ColumnType.list(ColumnType.INT));
        List<Row> rows = List.of(
                Row.of(schema, 10, List.of(1)), Row.of(schema, 9, null), Row.of(schema, new BigDecimal("9.00"), null));
        assertThat(session.of(rows).describe().collect())
                .extracting(row -> row.values().toString())
                .containsExactly(
                        "[d, BigDecimal(4,1), 3, 0, 2, 9.0, 10.0, {9.0=2, 10.0=1}]",
                        "[l, List<Integer>, 1, 2, 1, null, null, {[1]=1}]");
    }
}
