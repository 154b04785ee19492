package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.aggregate.FieldAggregators.average;
import static io.evenkeel.aggregate.FieldAggregators.averageDecimal;
import static io.evenkeel.aggregate.FieldAggregators.count;
import static io.evenkeel.aggregate.FieldAggregators.countDistinct;
import static io.evenkeel.aggregate.FieldAggregators.key;
import static io.evenkeel.aggregate.FieldAggregators.sumDouble;
import static io.evenkeel.dataset.WindowFunctions.over;
import static io.evenkeel.dataset.WindowFunctions.overPartition;
import static io.evenkeel.dataset.WindowFunctions.rank;
import static io.evenkeel.dataset.WindowFunctions.rowNumber;
import static io.evenkeel.sort.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.Frame;
import io.evenkeel.dataset.JoinCondition;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import io.evenkeel.stats.LongAccumulator;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values that are equal for a user but not for {@code equals} or {@code compareTo}, and digits that must be kept. */
@SuppressWarnings("NullAway") // keys are nullable
final class FieldComparisonsTest {

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static EngineSession session;

    record Narrow(int id, String name) {}

    record Wide(long id, String name) {}

    record Box<K>(K content) {}

    record Price(String item, BigDecimal amount) {}

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "2");
        session = cluster.session();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Dataset<Narrow> narrow() {
        return session.of(List.of(new Narrow(1, "a"), new Narrow(2, "b"), new Narrow(3, "c")));
    }

    private static Dataset<Wide> wide() {
        return session.of(List.of(new Wide(1, "a"), new Wide(2, "b"), new Wide(3 + (1L << 32), "c")));
    }

    private static void assertTwoMatch(Dataset<?> matched) {
        assertThat(matched.count()).isEqualTo(2);
    }

    @Test
    void integerKeysMatchIfTheirClassesAreKnownOnlyAtRunTime() {
        Dataset<Row> rows = wide().toRows();
        assertTwoMatch(narrow().semiJoin(rows, Narrow::id, row -> row.get("id")));
        assertTwoMatch(rows.semiJoin(narrow(), row -> row.get("id", Long.class), Narrow::id));
        assertTwoMatch(narrow().toRows().semiJoin(rows, row -> row.get("id"), row -> row.get("id")));
        assertTwoMatch(narrow().map(row -> new Box<>(row.id())).semiJoin(wide(), Box::content, Wide::id));
    }

    @Test
    void integersMatchWithinPairsListsAndRows() {
        assertTwoMatch(narrow().semiJoin(wide(), l -> Pair.of(l.name(), l.id()), r -> Pair.of(r.name(), r.id())));
        assertTwoMatch(narrow().map(row -> Pair.of(row.name(), row.id()))
                .semiJoin(wide(), pair -> pair, r -> Pair.of(r.name(), r.id())));
        assertTwoMatch(narrow().semiJoin(wide(), l -> List.of(l.id(), 7L), r -> List.of(r.id(), 7)));
        assertTwoMatch(narrow().toRows().semiJoin(wide().toRows(), l -> l.select("id", "name"), r -> r));
    }

    @Test
    void aKeyWithANullComponentMatchesNothing() {
        Dataset<Narrow> rows = session.of(List.of(new Narrow(1, "a"), new Narrow(2, null), new Narrow(3, "c")));
        List<SerializableFunction<Narrow, ?>> keys = List.of(
                row -> row,
                row -> Pair.of(row.id(), row.name()),
                row -> Pair.of(Pair.of(row.name(), 1), row.id()),
                row -> Arrays.asList(row.id(), row.name()),
                row -> new Box<>(row),
                Row::from);
        keys.forEach(key -> assertTwoMatch(rows.semiJoin(rows, key, key)));
        SerializableFunction<Narrow, ?> nullSafe = row -> Pair.of(row.id(), Optional.ofNullable(row.name()));
        assertThat(rows.semiJoin(rows, nullSafe, nullSafe).count()).isEqualTo(3);
    }

    private static Dataset<BigDecimal> decimals(String... texts) {
        return session.of(Stream.of(texts).map(BigDecimal::new).toList());
    }

    @Test
    void decimalsOfDifferentScalesMatch() {
        Dataset<BigDecimal> left = decimals("1.50", "100", "7");
        Dataset<BigDecimal> right = decimals("1.500", "1E+2", "7.001");
        List<SerializableFunction<BigDecimal, ?>> keys =
                List.of(d -> d, d -> Pair.of("a", d), d -> List.of(d), d -> new Box<>(d), d -> new Price("a", d));
        keys.forEach(key -> assertTwoMatch(left.semiJoin(right, key, key)));
        assertTwoMatch(left.semiJoin(right.toRows(), d -> d, row -> row.get("value")));
        assertTwoMatch(left.toRows().semiJoin(session.of(List.of(1.5, 7.0, 0.1)).toRows(), row -> row, row -> row));
        assertThat(left.keyBy(d -> d).semiJoin(right.keyBy(d -> d)).count()).isZero();
    }

    @Test
    void aGroupOfDecimalsHasTheValueWithMostDigits() {
        Dataset<BigDecimal> rows = decimals("1.5", "100", "1.500", "1E+2", "1.50");
        assertThat(rows.aggregateBy(key(d -> d), count(), (d, count) -> d + ":" + count)
                        .collect())
                .containsExactlyInAnyOrder("1.500:3", "100:2");
        LongAccumulator calls = session.longAccumulator("calls");
        SerializableFunction<BigDecimal, Price> counted = d -> {
            calls.add(1);
            return new Price("a", d);
        };
        assertThat(rows.aggregateBy(
                                key(d -> "k"),
                                key(counted),
                                countDistinct(d -> d),
                                (k, price, count) -> k + price.amount().doubleValue() + count)
                        .collect())
                .containsExactlyInAnyOrder("k1.51", "k100.01");
        assertThat(calls.value()).isEqualTo(5);
        assertThat(rows.distinctBy(d -> d).count()).isEqualTo(2);
        assertThat(rows.window(d -> d)
                        .select(overPartition(count()), (d, count) -> count)
                        .collect())
                .containsExactlyInAnyOrder(3L, 3L, 3L, 2L, 2L);
        assertThat(rows.pivot(d -> d, d -> d, count()).map(Row::toString).collect())
                .containsExactlyInAnyOrder("{key=1.500, 1.500=3, 100=null}", "{key=100, 1.500=null, 100=2}");
        assertThat(rows.describe().first().getLong("distinct")).isEqualTo(2);
    }

    @Test
    void aSumAndAnAverageOfOneFieldShareAState() {
        Dataset<List<Object>> totals = narrow().aggregateBy(
                        sumDouble(Narrow::id),
                        key(row -> 1),
                        sumDouble(Narrow::id).where(row -> row.id() > 1),
                        countDistinct(Narrow::name),
                        average(Narrow::id),
                        List::<Object>of);
        assertThat(totals.explain()).contains("in 3 ways");
        assertThat(totals.collect()).containsExactly(List.of(6.0, 1, 5.0, 3L, 2.0));
    }

    @Test
    void recordsOfDifferentClassesAreDifferentGroups() {
        Dataset<Object> rows =
                session.of(List.of(new Box<>(1), new Box<>(1L), new Price("a", BigDecimal.ONE), Pair.of("a", 1)));
        assertThat(rows.distinctBy(row -> row).count()).isEqualTo(3);
    }

    @Test
    void keysThatAreNeverEqualFail() {
        Dataset<Row> rows = wide().toRows();
        assertThatThrownBy(() -> narrow().semiJoin(rows, Narrow::name, row -> row.get("id"))
                        .count())
                .hasMessageContaining("the left key is a String and the right key a Long");
        assertThatThrownBy(() -> rows.semiJoin(narrow(), row -> row.get("name"), Narrow::id)
                        .count())
                .hasMessageContaining("the left key is a String and the right key a Integer");
        assertThatThrownBy(() -> narrow().semiJoin(wide(), l -> Pair.of(l.id(), l.name()), r -> Pair.of(r.name(), 1)))
                .hasMessageContaining("never equal");
    }

    @Test
    void compositeKeysFailAgainstColumnsOfAnotherClass() {
        record Nested(int id, Narrow struct, List<Integer> list) {}
        Dataset<Row> rows = session.of(List.of(new Nested(1, new Narrow(1, "a"), List.of(1))))
                .toRows();

        assertNeverEqual(rows, left -> new Narrow(left.id(), left.name()), "Narrow", row -> row.get("struct"), "Row");
        assertNeverEqual(rows, left -> new Box<>(left.id()), "Box", row -> row.get("id"), "Integer");
        assertNeverEqual(rows, left -> Pair.of(left.id(), left.name()), "Pair", row -> row.get("struct"), "Row");
        assertNeverEqual(rows, left -> Optional.of(left.id()), "Optional", row -> row.get("id"), "Integer");
        assertNeverEqual(rows, Narrow::name, "String", row -> row.get("struct"), "Row");
        assertNeverEqual(rows, Narrow::id, "Integer", row -> row.get("list"), "List");
        assertNeverEqual(
                rows,
                left -> Pair.of(left.id(), new Narrow(left.id(), left.name())),
                "Narrow",
                row -> Pair.of(row.get("id"), row.get("struct")),
                "Row");
    }

    private static void assertNeverEqual(
            Dataset<Row> rows,
            SerializableFunction<Narrow, ?> key,
            String keyClass,
            SerializableFunction<Row, ?> column,
            String columnClass) {
        assertThatThrownBy(() -> narrow().semiJoin(rows, key, column).count())
                .hasMessageContaining("the left key is a " + keyClass + " and the right key a " + columnClass);
        assertThatThrownBy(() -> rows.semiJoin(narrow(), column, key).count())
                .hasMessageContaining("the left key is a " + columnClass + " and the right key a " + keyClass);
    }

    @Test
    void keyColumnsOfAnyTwoTypesMatchOrFail() {
        OffsetDateTime time = OffsetDateTime.parse("2026-01-05T10:00:00+01:00");
        List<Object> instants = List.of(time, time.toInstant(), time.toZonedDateTime());
        Stream<Object> others = Stream.of(
                "1",
                1L,
                new byte[] {'1'},
                time.toLocalDateTime(),
                time.toOffsetTime(),
                Year.of(1),
                YearMonth.of(2026, 1),
                MonthDay.of(1, 5),
                Duration.ofSeconds(1));
        List<Object> keys = Stream.concat(instants.stream(), others).toList();

        for (Object left : keys) {
            for (Object right : keys) {
                if (left.equals(right) || instants.containsAll(List.of(left, right))) {
                    assertThat(joinColumns(left, right))
                            .as("%s and %s", left, right)
                            .isOne();
                } else {
                    assertThatThrownBy(() -> joinColumns(left, right), "%s and %s", left, right)
                            .hasMessageContaining("which are never equal");
                }
            }
        }
    }

    private static long joinColumns(Object left, Object right) {
        return keyColumn(left)
                .semiJoin(keyColumn(right), l -> l.get("key"), r -> r.get("key"))
                .count();
    }

    private static Dataset<Row> keyColumn(Object value) {
        Schema schema = Schema.of().with("key", ColumnType.of(value.getClass()));
        return session.of(List.of(Row.of(schema, value))).toRows(schema);
    }

    @Test
    void listKeysFailIfTheirElementsAreNeverEqual() {
        enum Size {
            SMALL
        }
        record Item(Narrow narrow, Size size) {}
        Dataset<Item> items = session.of(List.of(new Item(new Narrow(1, "SMALL"), Size.SMALL)));
        Dataset<Row> rows = wide().toRows();

        assertThatThrownBy(
                        () -> narrow().semiJoin(wide(), l -> List.of(l.id(), l.name()), r -> List.of(r.name(), r.id())))
                .hasMessageContaining("the left key is a List[Integer, String] and the right key a List[String, Long]");
        assertThatThrownBy(() -> rows.semiJoin(
                        items,
                        row -> row.select("id", "name"),
                        r -> Arrays.asList(r.narrow().id(), r.size())))
                .hasMessageContaining("the left key is a Row[Long, String] and the right key a List[Integer, Size]");
        assertThatThrownBy(() -> narrow().semiJoin(rows, l -> List.of(l.id(), l.name()), row -> row.get("id")))
                .hasMessageContaining("the left key is a List[Integer, String] and the right key a Long");
        assertTwoMatch(narrow().semiJoin(rows, l -> List.of(l.id(), l.name()), row -> row.select("id", "name")));
    }

    @Test
    void aSplitStringMatchesAKeyOfSeveralFields() {
        record Name(String first, String last) {}
        Dataset<Narrow> full = session.of(List.of(new Narrow(1, "a b"), new Narrow(2, "c d"), new Narrow(3, "a")));
        Dataset<Name> names = session.of(List.of(new Name("a", "b"), new Name("c", "d")));

        assertTwoMatch(full.toRows()
                .semiJoin(
                        names.toRows(),
                        row -> List.of(row.getString("name").split(" ")),
                        row -> row.select("first", "last")));
        assertTwoMatch(full.semiJoin(names, l -> List.of(l.name().split(" ")), r -> List.of(r.first(), r.last())));
    }

    @Test
    void theClassOrLengthOfAKeyMayDependOnTheValues() {
        Dataset<Narrow> some = session.of(List.of(new Narrow(1, null), new Narrow(2, null), new Narrow(3, "c")));
        Dataset<Row> rows = wide().toRows();

        assertTwoMatch(some.semiJoin(
                wide(),
                l -> l.name() == null ? List.of(l.id(), "a") : List.of(l.name(), l.id()),
                r -> List.of(r.id(), r.name().substring(1) + "a")));
        assertTwoMatch(rows.semiJoin(rows, l -> l.getLong("id") == 1 ? "one" : l.get("id"), r -> r.get("id")));
        assertTwoMatch(rows.semiJoin(rows.limit(2), l -> numberOrText(l.getString("name")), r -> r.get("name")));
    }

    private static Object numberOrText(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return text;
        }
    }

    @Test
    void aKeyFunctionWithBranchesIsCheckedIfAllGiveOneClass() {
        Dataset<Row> rows = wide().toRows();

        assertThatThrownBy(() -> rows.semiJoin(rows, l -> l.isNull("name") ? "" : l.getString("name"), r -> r.get("id"))
                        .count())
                .hasMessageContaining("the left key is a String and the right key a Long");
    }

    @Test
    void aKeyFunctionMayRejectValuesThatDoNotOccur() {
        Dataset<Row> rows = wide().toRows();

        assertTwoMatch(
                narrow().semiJoin(rows, l -> List.of(l.id(), letter(l.name())), row -> row.select("id", "name")));
        assertTwoMatch(rows.semiJoin(
                narrow(),
                row -> Pair.of(row.get("id"), letter(row.getString("name"))),
                r -> Pair.of(r.id(), r.name())));
    }

    private static String letter(String text) {
        if (text.compareTo("a") < 0) {
            throw new AssertionError();
        }
        return text;
    }

    @Test
    void compositeKeysMatchKeysOfAnUnknownClass() {
        Dataset<Object> records = session.of(Arrays.asList(new Wide(1, "a"), new Narrow(1, "a"), null));
        Dataset<Object> pairs = session.of(Arrays.asList(Pair.of(1L, "a"), Pair.of(1L, "b"), null));
        Dataset<Narrow> one = session.of(List.of(new Narrow(1, "a")));

        assertThat(records.semiJoin(one, any -> any, right -> new Narrow(right.id(), right.name()))
                        .collect())
                .containsExactly(new Narrow(1, "a"));
        assertThat(pairs.semiJoin(one, any -> any, right -> Pair.of(right.id(), right.name()))
                        .collect())
                .containsExactly(Pair.of(1L, "a"));
    }

    @Test
    void negativeZeroIsZeroInConditionsAndWindows() {
        Dataset<Double> zeros = session.of(List.of(0.0, -0.0, 2.0));
        assertThat(zeros.join(zeros, JoinCondition.between((Double x) -> x, (Double x) -> x, (Double x) -> x), Pair::of)
                        .count())
                .isEqualTo(5);
        assertThat(zeros.map(x -> new Box<>(x.floatValue()))
                        .window(ascending(Box::content))
                        .select(rank(), over(count(), Frame.rangeBetween(-1, 0)), (x, rank, rows) -> rank + " " + rows)
                        .collect())
                .containsExactlyInAnyOrder("1 2", "1 2", "3 1");
    }

    @Test
    void timesWithOffsetsAreComparedAsInstants() {
        Dataset<String> trades = session.of(List.of("2026-01-01T10:00Z"));
        Dataset<String> quotes = session.of(List.of("2026-01-01T09:00Z", "2026-01-01T11:00+01:00"));
        JoinCondition<String, String> latest =
                JoinCondition.asOf((String t) -> OffsetDateTime.parse(t), (String q) -> OffsetDateTime.parse(q));
        assertThat(trades.join(quotes, latest, (trade, quote) -> quote).collect())
                .containsExactly("2026-01-01T11:00+01:00");
        assertThat(trades.union(quotes)
                        .window(ascending(
                                (String time) -> OffsetDateTime.parse(time).toZonedDateTime()))
                        .select(rank(), (time, rank) -> rank)
                        .collect())
                .containsExactlyInAnyOrder(1L, 2L, 2L);
    }

    @Test
    void peersAreNumberedAlikeWhicheverColumnsAJobReads() {
        String path = directory.resolve("peers").toString();
        session.range(0, 300)
                .map(id -> new Wide(id, "n" + id * 31 % 97))
                .writeCsv(path)
                .saveRecords(Wide.class);
        Dataset<Pair<Wide, Long>> numbered = session.csv(path)
                .records(Wide.class)
                .semiJoin(session.range(0, 200), Wide::id, id -> id)
                .window(row -> row.id() % 3, ascending((Wide row) -> row.id() % 2))
                .select(rowNumber(), (row, number) -> Pair.of(row, number));
        Dataset<Pair<Long, Long>> ids = numbered.map(row -> Pair.of(row.key().id(), row.value()));
        assertThat(ids.explain()).doesNotContain("reads id");
        List<Pair<Long, Long>> ofIds = ids.collect();
        assertThat(numbered.collect().stream().map(row -> Pair.of(row.key().id(), row.value())))
                .containsExactlyInAnyOrderElementsOf(ofIds);
    }

    @Test
    void anAverageHasDecimalsIfTheScaleIsNegative() {
        assertThat(session.of(List.of("1E+5", "2E+5", "2E+5"))
                        .summarize(averageDecimal((String text) -> new BigDecimal(text))))
                .contains(new BigDecimal("166666.6667"));
    }

    @Test
    void inferredJsonColumnsOfAnyTypeKeepAllDigits() throws IOException {
        String digits = "0.12345678901234567890123";
        Path file = Files.writeString(
                directory.resolve("digits.json"),
                "{\"p\":" + digits + ",\"q\":[" + digits + "]}\n{\"p\":1e-5,\"q\":\"x\"}\n");
        String copy = directory.resolve("digits").toString();
        session.json(file.toString()).records().writeJson(copy).saveRecords();
        assertThat(session.json(copy).records().map(Objects::toString).collect())
                .containsExactlyInAnyOrder("{p=" + digits + ", q=[" + digits + "]}", "{p=1.0E-5, q=x}");
    }
}
