package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How set operations and joins match the columns of rows with a schema. */
class RowComparisonsTest extends SchemaRowsFixture {

    @Test
    void setOperationsMatchTheSameColumnsInAnotherOrder() throws IOException {
        Dataset<Row> first = session.csv(file("a,b\n1,10\n2,20\n")).records();
        Dataset<Row> second = session.csv(file("b,a\n1,10\n20,2\n")).records();

        assertThat(first.union(second).schema()).isEqualTo(first.schema());
        assertThat(first.union(second).distinct().map(Row::toString).collect())
                .containsExactlyInAnyOrder("{a=1, b=10}", "{a=2, b=20}", "{a=10, b=1}");
        assertThat(first.intersection(second).map(Row::toString).collect()).containsExactly("{a=2, b=20}");
        assertThat(first.subtract(second).map(Row::toString).collect()).containsExactly("{a=1, b=10}");
    }

    @Test
    @SuppressWarnings("NullAway") // a key may be null
    void columnsAreStillMatchedByNameAfterOperationsThatKeepRows() throws IOException {
        Dataset<Row> first = session.csv(file("a,b\n1,10\n2,20\n")).records();
        Dataset<Row> second = session.csv(file("b,a\n1,10\n20,2\n")).records();
        Dataset<Row> ofStrings = session.csv(file("a,b\nx,y\n")).records();
        List<Dataset<Row>> same = List.of(
                first.intersection(first),
                first.subtract(second.filter(row -> false)),
                first.distinctBy(row -> row.get("a")),
                first.semiJoin(session.range(1, 3), row -> row.getLong("a"), n -> n),
                first.antiJoin(second, row -> row.get("a"), row -> row.get("a"), (one, other) -> false),
                first.localCheckpoint(),
                first.checkpoint(directory.resolve("checkpoint").toString()),
                first.union(ofStrings));

        for (Dataset<Row> rows : same) {
            assertThat(rows.intersection(second).map(Row::toString).collect()).containsExactly("{a=2, b=20}");
            assertThat(second.subtract(rows).map(Row::toString).collect()).containsExactly("{b=1, a=10}");
        }
    }

    @Test
    void aUnionWidensNumericColumns() throws IOException {
        Schema narrow = Schema.of().with("x", ColumnType.INT).with("y", ColumnType.decimal(4, 2));
        Dataset<Row> first = session.csv(file("x,y\n1,7\n2,0.25\n,\n")).records(narrow);
        Dataset<Row> longs = session.csv(file("y,x\n7,1\n1000,4294967298\n")).records();
        Dataset<Row> doubles = session.csv(file("x,y\n1,7\n0.5,3\n")).records();

        assertThat(first.union(longs).schema())
                .isEqualTo(Schema.of().with("x", ColumnType.LONG).with("y", ColumnType.decimal(21, 2)));
        assertThat(longs.union(first).distinct().map(Row::toString).collect())
                .containsExactlyInAnyOrder(
                        "{y=7.00, x=1}", "{y=0.25, x=2}", "{y=null, x=null}", "{y=1000.00, x=4294967298}");
        assertThat(first.union(longs)
                        .union(doubles)
                        .subtract(longs)
                        .map(Row::toString)
                        .collect())
                .containsExactlyInAnyOrder("{x=2.0, y=0.25}", "{x=null, y=null}", "{x=0.5, y=3.00}");
        Dataset<Row> inexact = session.csv(file("x,y\n9007199254740993,1\n")).records();
        assertThatThrownBy(() -> doubles.union(inexact).collect())
                .hasMessageContaining("can't hold '9007199254740993'");
    }

    private Dataset<Row> json(String objects) throws IOException {
        return session.json(file(objects.replace('\'', '"'))).records();
    }

    /** Asserts the set operations on a single object and on others that are distinct. */
    private void assertSetOperations(String single, String others, boolean isAmongThem) throws IOException {
        Dataset<Row> one = json(single);
        Dataset<Row> many = json(others);
        long common = isAmongThem ? 1 : 0;
        long rest = others.lines().count() - common;

        assertThat(List.of(
                        one.union(many).distinct().count(),
                        one.intersection(many).count(),
                        many.subtract(one).count()))
                .as("%s and %s", single, others)
                .containsExactly(rest + 1, common, rest);
    }

    @Test
    void setOperationsMatchNestedFieldsByNameAndConvertTheirNumbers() throws IOException {
        assertSetOperations("{'p':{'a':1,'b':2}}", "{'p':{'b':1,'a':2}}", false);
        assertSetOperations("{'p':{'a':1}}", "{'p':{'b':1}}", false);
        assertSetOperations("{'p':[{'a':1,'b':2}]}", "{'p':[{'b':2,'a':1}]}\n{'p':[{'b':2,'a':1.5},null]}", true);
        assertSetOperations("{'p':{'x':1,'y':null}}", "{'p':{'y':2,'x':1}}\n{'p':{'x':1}}", true);
        assertSetOperations("{'a':1,'b':2}", "{'b':2,'a':1}\n{'b':2,'a':1,'c':3}", true);

        Schema ofInts = Schema.of().with("m", ColumnType.map(ColumnType.STRING, ColumnType.INT));
        Schema ofDoubles = Schema.of().with("m", ColumnType.map(ColumnType.STRING, ColumnType.DOUBLE));
        Dataset<Row> ints = session.of(List.of(List.of(Map.of("k", 1)))).toRows(ofInts);
        Dataset<Row> doubles = session.of(List.of(List.of(Map.of("k", 1.0)), List.of(Map.of("k", 0.5))))
                .toRows(ofDoubles);
        assertThat(ints.union(doubles).schema()).isEqualTo(ofDoubles);
        assertThat(ints.intersection(doubles).map(Row::toString).collect()).containsExactly("{m={k=1}}");
    }

    @Test
    void setOperationsFailOnObjectsAndDatesThatOnlyOneInputHasTyped() throws IOException {
        for (String value : List.of("{'a':1}", "[{'a':1}]", "'2026-01-05'")) {
            Dataset<Row> typed = json("{'p':" + value + "}");
            Dataset<Row> mixed = json("{'p':" + value + "}\n{'p':false}");

            assertThatThrownBy(() -> mixed.subtract(typed).count()).hasMessageContaining("both as the same type");
            assertThatThrownBy(() -> typed.intersection(mixed).count()).hasMessageContaining("both as the same type");
        }
        assertSetOperations("{'p':[1]}", "{'p':[1]}\n{'p':[{'a':1},'text']}\n{'p':{'a':1}}", true);
    }

    @Test
    void setOperationsCompareListElementsOfMixedTypes() throws IOException {
        Dataset<Row> mixed = json("{'p':[['a']]}\n{'p':[[1]]}\n{'p':[[true,2]]}");
        Dataset<Row> numbers = json("{'p':[[1]]}\n{'p':[[2]]}");

        assertThat(mixed.schema().typeOf("p")).isEqualTo(ColumnType.list(ColumnType.list(ColumnType.ANY)));
        assertThat(mixed.subtract(numbers).map(Row::toString).collect())
                .containsExactlyInAnyOrder("{p=[[a]]}", "{p=[[true, 2]]}");
        assertThat(numbers.intersection(mixed).map(Row::toString).collect()).containsExactly("{p=[[1]]}");
    }

    @Test
    @SuppressWarnings("NullAway") // a key may be null
    void aStructNeverEqualsAListOfItsValues() throws IOException {
        Dataset<Row> mixed = json("{'p':[1,2]}\n{'p':7}");
        Dataset<Row> struct = json("{'p':{'a':1,'b':2}}");

        assertThat(mixed.intersection(struct).collect()).isEmpty();
        assertThat(mixed.subtract(struct).count()).isEqualTo(2);
        assertThat(mixed.union(struct).distinct().count()).isEqualTo(3);
        assertThat(json("{'p':[1,2]}").union(struct).distinct().count()).isEqualTo(2);
        assertThat(mixed.union(struct).distinctBy(row -> row.get("p")).count()).isEqualTo(3);
    }

    @Test
    void aRowAndAListOfTheSameFieldsAreEqualJoinKeys() throws IOException {
        Dataset<Row> rows = json("{'a':1,'b':2}\n{'a':3,'b':4}");
        Dataset<Point> points = session.of(List.of(new Point(1, 2)));

        assertThat(rows.semiJoin(points, row -> List.of(row), point -> List.of(List.of(point.x(), point.y())))
                        .count())
                .isOne();
        assertThat(rows.semiJoin(points, row -> row.select("a", "b"), point -> List.of(point.x(), point.y()))
                        .map(Row::toString)
                        .collect())
                .containsExactly("{a=1, b=2}");
        assertThat(points.antiJoin(rows, point -> Pair.of(1, List.of(point.x(), point.y())), row -> Pair.of(1, row))
                        .collect())
                .isEmpty();
    }

    @Test
    void setOperationsTellOffsetsApartWhateverTheOtherColumnsAre() {
        OffsetDateTime noon = OffsetDateTime.parse("2026-01-05T12:00Z");
        for (ColumnType other : List.of(ColumnType.LONG, ColumnType.DECIMAL, ColumnType.ANY)) {
            Schema schema =
                    Schema.of().with("t", ColumnType.of(OffsetDateTime.class)).with("n", other);
            Dataset<Row> first = session.of(List.of(List.of(noon, 1L))).toRows(schema);
            Dataset<Row> second = session.of(List.of(List.of(noon.withOffsetSameInstant(ZoneOffset.ofHours(1)), 1L)))
                    .toRows(schema);

            assertThat(first.union(second).union(first).distinct().count()).isEqualTo(2);
            assertThat(first.subtract(second).count()).isOne();
            assertThat(first.intersection(second).count()).isZero();
        }
    }

    @Test
    void aRowOfAUnionByPositionIsMatchedByItsOwnNames() throws IOException {
        Dataset<Row> flat = json("{'x':1,'y':2}").union(json("{'y':8,'z':9}"));
        Dataset<Row> wider = json("{'x':null,'y':1,'z':2}");
        Dataset<Row> nested = json("{'p':{'a':1,'b':2}}").union(json("{'q':{'b':8,'a':9}}"));

        assertThat(flat.intersection(wider).collect()).isEmpty();
        assertThat(flat.subtract(json("{'z':9,'y':8,'x':null}"))
                        .map(Row::toString)
                        .collect())
                .containsExactly("{x=1, y=2}");
        assertThat(flat.subtract(json("{'y':1,'z':2}")).map(Row::toString).collect())
                .containsExactly("{y=8, z=9}");
        assertThat(nested.intersection(json("{'p':{'a':2,'b':1}}")).collect()).isEmpty();
        assertThat(nested.subtract(json("{'p':{'a':9,'b':8}}"))
                        .map(Row::toString)
                        .collect())
                .containsExactly("{p={a=1, b=2}}");
    }

    @Test
    void allSetOperationsAgreeOnTheStructsOfAUnionByPosition() throws IOException {
        Map<String, Long> distinctRows = Map.of("{'b':1,'a':2}", 2L, "{'b':2,'a':1}", 1L, "{'x':1,'y':2}", 2L);
        for (Map.Entry<String, Long> other : distinctRows.entrySet()) {
            Dataset<Row> both = json("{'p':{'a':1,'b':2}}").union(json("{'q':" + other.getKey() + "}"));

            assertThat(both.distinct().count()).isEqualTo(other.getValue());
            assertThat(both.intersection(both).count()).isEqualTo(other.getValue());
            assertThat(both.subtract(both.distinct()).collect()).isEmpty();
        }
    }

    @Test
    void aUnionOfKeyedRowsIsComparedByName() throws IOException {
        Dataset<Row> both = json("{'x':1,'y':2}")
                .keyBy(row -> 0)
                .union(json("{'y':1,'x':2}\n{'y':2,'x':1}").keyBy(row -> 0))
                .values();

        assertThat(both.distinct().map(row -> row.getLong("x")).collect()).containsExactlyInAnyOrder(1L, 2L);
        assertThat(both.intersection(both).map(row -> row.getLong("x")).collect())
                .containsExactlyInAnyOrder(1L, 2L);
        assertThat(both.subtract(both.distinct()).collect()).isEmpty();
    }

    @Test
    void aUnionWithoutACommonTypeForOneColumnStillHasTheOthersChecked() throws IOException {
        Dataset<Row> dates = json("{'n':1,'d':'2026-01-05'}").union(json("{'n':null,'d':'2026-01-06'}"));
        Dataset<Row> strings = json("{'n':1,'d':'2026-01-05'}\n{'n':2,'d':'unknown'}");

        assertThatThrownBy(() -> dates.subtract(strings).count()).hasMessageContaining("column 'd'");
        assertThatThrownBy(() -> strings.intersection(dates).count()).hasMessageContaining("column 'd'");
        Dataset<Row> laterDates = json("{'m':1}").union(json("{'d':'2026-01-05'}"));
        assertThatThrownBy(() ->
                        json("{'m':1,'d':'unknown'}").intersection(laterDates).count())
                .hasMessageContaining("column 'd'");
        assertThat(dates.subtract(json("{'n':1,'d':'2026-01-05'}")).count()).isOne();
    }

    @Test
    void mapsWhoseKeysAreEqualByNameStillDifferByTheirNames() {
        Dataset<Row> sizes = holding(Map.of(new Size(1, 2), "v", new TurnedSize(2, 1), "w"), "x");
        Dataset<Row> points = holding(Map.of(new Point(1, 2), "v", new TurnedPoint(2, 1), "w"), "y");

        assertThat(sizes.intersection(points).collect()).isEmpty();
        assertThat(sizes.intersection(sizes).count()).isEqualTo(2);
    }

    private record TurnedPoint(int y, int x) {}

    private record Holder(Object p) {}

    private record Size(long width, long height) {}

    private record TurnedSize(int height, int width) {}

    private record Point(long x, long y) {}

    private Dataset<Row> holding(Object... values) {
        return session.of(Stream.of(values).map(Holder::new).toList()).toRows();
    }

    @Test
    void setOperationsMatchTheStructsOfAnAnyColumnByName() {
        List<UnaryOperator<Object>> containers =
                List.of(value -> value, List::of, Holder::new, key -> Map.of(key, "v"));
        for (UnaryOperator<Object> in : containers) {
            Dataset<Row> mixed = holding(in.apply(new Size(1, 2)), in.apply("x"));
            Object same = in.apply(new TurnedSize(2, 1));
            Object swapped = in.apply(new TurnedSize(1, 2));
            Object renamed = in.apply(new Point(1, 2));
            Row first = mixed.first();

            assertThat(mixed.intersection(holding(same)).collect()).containsExactly(first);
            assertThat(mixed.intersection(holding(same, in.apply("y"))).collect())
                    .containsExactly(first);
            assertThat(mixed.intersection(holding(swapped)).collect()).isEmpty();
            assertThat(mixed.subtract(holding(swapped, renamed, in.apply("y"))).count())
                    .isEqualTo(2);
            assertThat(mixed.subtract(holding(same)).collect()).hasSize(1).doesNotContain(first);
            assertThat(mixed.union(holding(same, swapped, renamed, in.apply("x")))
                            .distinct()
                            .count())
                    .isEqualTo(4);
        }
    }

    @Test
    void setOperationsNeverMissUntypedStringsThatTheOtherInputHasTyped() throws IOException {
        for (Object value : List.of('x', new UUID(1, 2))) {
            Dataset<Row> typed =
                    session.of(List.of(List.of(value))).toRows(Schema.of().with("p", ColumnType.of(value.getClass())));
            Dataset<Row> mixed = json("{'p':'" + value + "'}\n{'p':false}");

            assertThatThrownBy(() -> mixed.subtract(typed).count()).hasMessageContaining("both as the same type");
            if (value instanceof Character) {
                assertThat(typed.intersection(mixed).count()).isOne();
            } else {
                assertThatThrownBy(() -> typed.intersection(mixed).count())
                        .hasMessageContaining("both as the same type");
            }
        }
    }

    @Test
    void setOperationsCompareNumbersByValueWhereTheirClassesOrScalesDiffer() throws IOException {
        String digits = "0.12345678901234567890123";
        assertSetOperations("{'x':0.5}", "{'x':0.5}\n{'x':" + digits + "}", true);
        assertSetOperations("{'p':[{'x':1}]}", "{'p':[{'x':1.0}]}\n{'p':[{'x':" + digits + "}]}", true);
        assertSetOperations("{'x':1.5}", "{'x':1.50}\n{'x':'text'}", true);
        assertSetOperations("{'x':1}", "{'y':1}\n{'y':0.5}", true);

        Dataset<Row> anyScale = session.csv(file("x,y\n1.50,\n1.5,\n2.0,b\n2.0,b\n"))
                .records(Schema.of().with("x", ColumnType.DECIMAL).with("y", ColumnType.STRING));
        Dataset<Row> wide = session.csv(file("x,y\n1.5,\n"))
                .records(Schema.of().with("x", ColumnType.decimal(38, 18)).with("y", ColumnType.STRING));
        assertThat(anyScale.subtract(wide).map(Row::toString).collect())
                .containsExactly("{x=2.0, y=b}", "{x=2.0, y=b}");
        assertThat(anyScale.intersection(wide).count()).isEqualTo(1);
        assertThat(anyScale.intersection(wide).schema()).isEqualTo(anyScale.schema());
        assertThat(wide.union(anyScale).distinct().count()).isEqualTo(2);
    }

    @Test
    @SuppressWarnings("NullAway") // a row may be null
    void setOperationsCompareNumbersByValueAfterAMapToRows() throws IOException {
        SerializableFunction<Row, Row> id = row -> row.isNull("id") ? null : row.select("id");
        Dataset<Row> ints = session.csv(file("id,s\n1,a\n2,b\n2,c\n,d\n"))
                .records(Schema.of().with("id", ColumnType.INT))
                .map(id);
        Dataset<Row> longs = json("{'id':1}\n{'id':3}\n{'id':null}").map(id);

        assertThat(ints.subtract(longs).map(Row::toString).collect()).containsExactly("{id=2}", "{id=2}");
        assertThat(ints.intersection(longs).map(row -> "" + row).collect()).containsExactlyInAnyOrder("{id=1}", "null");
        assertThat(ints.union(longs).distinct().count()).isEqualTo(4);
        assertThat(json("{'id':2}").subtract(ints).count()).isZero();
    }

    @Test
    void aSampleOfUnorderedRowsIsMatchedByName() throws IOException {
        Dataset<Row> sample = json("{'a':1,'b':2}").distinct().sample(false, 1.0, 7);
        Dataset<Row> split =
                json("{'a':1,'b':2}").limit(5).randomSplit(new double[] {1}, 7).get(0);
        Dataset<Row> swapped = json("{'b':2.0,'a':1}");

        assertThat(sample.subtract(swapped).count()).isZero();
        assertThat(split.union(swapped).distinct().map(Row::toString).collect()).containsExactly("{a=1, b=2.0}");
    }

    @Test
    void setOperationsCompareNumbersByValueAfterCheckpointsAndFurtherMaps() throws IOException {
        Dataset<Row> longs = json("{'x':1}").map(row -> row.select("x")).localCheckpoint();
        Dataset<Row> doubles = json("{'x':1.0}").map(row -> row.select("x")).checkpoint(file("") + ".checkpoint");

        assertThat(longs.subtract(doubles).count()).isZero();
        assertThat(longs.union(doubles).distinct().count()).isEqualTo(1);
        assertThat(longs.union(doubles).map(row -> row.select("x")).distinct().count())
                .isEqualTo(1);

        Dataset<Row> mixed =
                json("{'a':1,'b':2}").union(json("{'a':'one','b':2}")).checkpoint(file("") + ".mixed");
        assertThat(mixed.union(json("{'b':2.0,'a':1}")).distinct().count()).isEqualTo(2);
    }

    @Test
    void distinctComparesNumbersByValueAfterAnyFunctionThatComputesRows() throws IOException {
        Dataset<Row> parsed = json("{'x':'1.5'}\n{'x':'1.50'}")
                .map(row -> row.with("x", ColumnType.DECIMAL, new BigDecimal(row.getString("x"))));
        Dataset<Row> one = json("{'x':1}");
        Dataset<Row> mixed = json("{'x':1.0}").map(row -> row.select("x")).union(one);
        List<Dataset<Row>> equalRows = List.of(
                parsed,
                parsed.localCheckpoint(),
                mixed.zipWithIndex().map(pair -> pair.key()),
                mixed.join(one, row -> row.getLong("x"), row -> row.getLong("x"), (left, right) -> left.select("x")),
                mixed.window()
                        .select(
                                WindowFunctions.overPartition(FieldAggregators.count()),
                                (row, count) -> row.with("n", ColumnType.LONG, count)));

        assertThat(equalRows.stream().map(rows -> rows.distinct().count())).containsExactly(1L, 1L, 1L, 1L, 1L);
        assertThat(parsed.distinct().map(Row::toString).collect()).containsExactly("{x=1.50}");
    }

    @Test
    void aColumnOfLongDecimalsAndDoublesIsSavedAsDecimals() throws IOException {
        Dataset<Row> decimals = json("{'x':1.5}").toRows(Schema.of().with("x", ColumnType.decimal(18, 2)));
        Dataset<Row> mixed = decimals.union(json("{'x':0.125}").map(row -> row.select("x")));
        String saved = file("") + ".saved";
        mixed.writeCsv(saved).saveRecords();

        assertThat(mixed.schema()).isEqualTo(Schema.of().with("x", ColumnType.DECIMAL));
        assertThat(session.csv(saved).records().map(row -> row.getDouble("x")).collect())
                .containsExactly(1.5, 0.125);
    }

    @Test
    void aUnionOfOtherColumnsRenamesNothing() throws IOException {
        Dataset<Row> events = json("{'id':1,'clicks':2}").union(json("{'id':2,'price':3}"));

        assertThat(events.toRows().map(Row::toString).collect())
                .containsExactly("{id=1, clicks=2, price=null}", "{id=2, clicks=null, price=3}");
    }

    @Test
    void intersectionAndSubtractionRejectColumnsThatAreNeverEqual() throws IOException {
        Dataset<Row> numbers = json("{'p':[{'zip':8000}]}");
        Dataset<Row> strings = json("{'p':[{'zip':'8000'}]}");
        Dataset<Row> dates = json("{'t':'2026-01-05'}");
        Dataset<Row> timestamps = json("{'t':'2026-01-05T00:00:00'}");
        Dataset<Row> wider = json("{'a':1,'b':2}");

        assertThatThrownBy(() -> numbers.subtract(strings).count()).hasMessageContaining("column 'zip' has the value");
        assertThatThrownBy(() -> strings.intersection(numbers).count()).hasMessageContaining("but the type Long");
        assertThatThrownBy(() -> dates.subtract(timestamps).count()).hasMessageContaining("column 't' has the value");
        assertThatThrownBy(() -> dates.subtract(wider)).hasMessageContaining("neither by name nor by position");
        assertThat(json("{'t':null}").subtract(dates).count()).isEqualTo(1);
    }

    @Test
    void aUnionWidensNumbersNextToAColumnWithoutACommonType() throws IOException {
        Dataset<Row> cents = json("{'y':3,'x':1}")
                .toRows(Schema.of().with("y", ColumnType.LONG).with("x", ColumnType.decimal(9, 2)));
        Dataset<Row> all = json("{'x':1,'y':null}").union(cents).union(json("{'x':1,'y':3}\n{'x':0.5,'y':0.5}"));

        assertThat(all.map(Row::toString).collect())
                .containsExactly("{x=1.0, y=null}", "{x=1.0, y=3.0}", "{x=1.0, y=3.0}", "{x=0.5, y=0.5}");
        assertThat(all.distinct()
                        .subtract(json("{'y':3,'x':1}\n{'x':1}"))
                        .map(Row::toString)
                        .collect())
                .containsExactly("{x=0.5, y=0.5}");
        assertThat(json("{'x':0.5}")
                        .union(json("{'x':0.12345678901234567890123}"))
                        .map(Row::toString)
                        .collect())
                .containsExactly("{x=0.5}", "{x=0.12345678901234567890123}");
    }

    @Test
    void intersectionAndSubtractionConvertNumbersToTheTypesOfTheFirstInput() throws IOException {
        Schema narrow = Schema.of().with("x", ColumnType.INT).with("y", ColumnType.decimal(4, 2));
        Dataset<Row> first = session.csv(file("x,y\n1,0.1\n2,0.25\n3,\n")).records(narrow);
        Dataset<Row> second =
                session.csv(file("a,b\n1,0.1\n2,0.251\n3,\n4294967298,0.25\n")).records();

        assertThat(first.intersection(second).map(Row::toString).collect())
                .containsExactlyInAnyOrder("{x=1, y=0.10}", "{x=3, y=null}");
        assertThat(first.subtract(second).map(Row::toString).collect()).containsExactly("{x=2, y=0.25}");
        assertThat(second.subtract(first).map(row -> row.getLong("a")).collect())
                .containsExactlyInAnyOrder(2L, 4294967298L);
    }

    @Test
    @SuppressWarnings("NullAway") // a key may be null
    void aJoinOfColumnsThatAreNeverEqualIsRejected() throws IOException {
        Dataset<Row> rows = session.csv(file("n,s,x\n1,a,1.0\n2,b,0.5\n")).records();

        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.get("s"), row -> row.get("n")))
                .hasMessageContaining("the left key is a String and the right key a Long");
        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.select("n", "s"), row -> row.select("s", "n")))
                .hasMessageContaining("the left key is a Row[Long, String] and the right key a Row[String, Long]");
        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.select("n"), row -> row.get("n")))
                .hasMessageContaining("never equal");
        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.select("n", "s"), row -> row.select("n")))
                .hasMessageContaining("never equal");
        assertThat(rows.semiJoin(rows, row -> row.get("n"), row -> row.get("x")).count())
                .isEqualTo(1);
        assertThat(rows.semiJoin(rows, row -> row.getLong("n") > 1 ? row.get("s") : row.get("n"), row -> row.get("s"))
                        .count())
                .isEqualTo(1);
    }

    private enum Letter {
        A,
        B
    }

    @Test
    @SuppressWarnings("NullAway") // a key may be null
    void aJoinOfAStringColumnWithItsEnumIsRejected() throws IOException {
        Dataset<Row> rows = session.csv(file("s\nA\nB\n")).records();

        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.get("s"), row -> row.get("s", Letter.class))
                        .count())
                .hasMessageContaining("the left key is a String and the right key a Letter");
        assertThatThrownBy(() -> rows.semiJoin(rows, row -> row.get("s", Letter.class), row -> row.get("s"))
                        .count())
                .hasMessageContaining("the left key is a Letter and the right key a String");
        assertThat(rows.semiJoin(rows, row -> row.get("s", Letter.class), row -> row.get("s", Letter.class))
                        .map(row -> row.get("s", Letter.class))
                        .collect())
                .containsExactlyInAnyOrder(Letter.A, Letter.B);
    }

    @Test
    @SuppressWarnings("NullAway") // a key may be null
    void aStringAndItsEnumAreRejectedInsideAListKey() throws IOException {
        Dataset<Row> rows = session.csv(file("n,s,t\n1,A,B\n2,B,B\n")).records();
        SerializableFunction<Row, List<Object>> enums =
                row -> List.of(row.get("n"), row.get("s", Letter.class), row.get("t", Letter.class));

        assertThatThrownBy(() -> rows.semiJoin(
                                rows, enums, row -> List.of(row.get("n"), row.get("s", Letter.class), row.get("t")))
                        .count())
                .hasMessageContaining("Letter, Letter] and the right key a List")
                .hasMessageContaining("Letter, String], which are never equal");
        assertThat(rows.semiJoin(rows, enums, enums).count()).isEqualTo(2);
    }
}
