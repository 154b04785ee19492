package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compiled functions of {@code aggregateByKey} and {@code combineByKey} give the results of calling them. */
@SuppressWarnings({"NullAway", "NullAway.Init"}) // fields may be null
@Tag("scaled")
@Tag("large")
final class GroupedFoldTest {
    private static final int ROWS = Scale.of(15_000, 30_000);

    @TempDir
    private Path temp;

    private record Customer(String name, String note) {}

    private record Sale(int number, BigDecimal price, BigDecimal discount, LocalDate day, Customer customer) {}

    /** A state that its functions modify. */
    static final class Value {
        long hash;
        BigDecimal revenue = BigDecimal.ZERO;
        LocalDate last;
        String first;
        String name;

        Value add(Sale sale) {
            hash = 31 * hash + sale.number;
            revenue = revenue.add(sale.discount == null ? sale.price : sale.price.subtract(sale.discount));
            last = last == null || sale.day.isAfter(last) ? sale.day : last;
            first = first == null ? sale.customer.note : first;
            name = sale.customer.name;
            return this;
        }

        Value named(String newName) {
            name = newName;
            return this;
        }

        Value merge(Value other) {
            hash += other.hash;
            revenue = revenue.add(other.revenue);
            return this;
        }

        @Override
        public String toString() {
            return hash + " " + revenue + " " + last + " " + first + " " + name;
        }
    }

    /** Nulls appear only late. The name belongs to the key, and is too long for a dictionary of all names. */
    private static List<Pair<Object, Object>> rows(long seed) {
        Random random = new Random(seed);
        return IntStream.range(0, ROWS)
                .mapToObj(row -> {
                    long key = random.nextInt(1 + row / 10);
                    boolean hasNulls = row > ROWS / 2;
                    return new Pair<Object, Object>(
                            key,
                            new Sale(
                                    row,
                                    BigDecimal.valueOf(random.nextInt(-500, 500), random.nextInt(3)),
                                    hasNulls && random.nextBoolean() ? null : BigDecimal.valueOf(row % 7, 1),
                                    LocalDate.ofEpochDay(random.nextInt(-9, 9)),
                                    new Customer(
                                            "é".repeat(key % 3 == 0 ? 3_000 : 0) + key + (row % 11 == 0 ? "x" : ""),
                                            hasNulls && random.nextBoolean() ? null : "n" + random.nextInt(5))));
                })
                .toList();
    }

    private static Combiner<Object, Object> adding(SerializableBiFunction<Value, Sale, Value> add) {
        return Combiners.untyped(ObjectCombiner.from(Value::new, add, Value::merge));
    }

    private static Map<Object, String> asStrings(Map<Object, Object> states) {
        return states.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, state -> Objects.toString(state.getValue())));
    }

    /** Checks the results, and returns whether the states were words in the end. */
    private boolean staysCompiled(Combiner<Object, Object> combiner, List<Pair<Object, Object>> rows) throws Exception {
        try (AggregationScene scene = new AggregationScene(temp, AggregationScene.PLENTY)) {
            scene.feedsBatches = true;
            assertThat(asStrings(byKey(scene.single(combiner, rows)))).isEqualTo(asStrings(expected(combiner, rows)));
            return scene.storedRows;
        }
    }

    @Test
    void rareRowsMayNeedACall() {
        Seeds.each("GroupedFoldTest", 1, seed -> {
            List<Pair<Object, Object>> rows = rows(seed);
            assertThat(staysCompiled(adding(Value::add), rows)).isTrue();
            assertThat(staysCompiled(adding((v, s) -> s.number % 999 == 0 ? v.named("rare") : v.add(s)), rows))
                    .isTrue();
            assertThat(staysCompiled(adding((v, s) -> s.number % 9 == 0 ? v.named("frequent") : v.add(s)), rows))
                    .isFalse();
        });
    }

    @Test
    void aFieldTakesTheStringsOfOnlyOneColumn() throws Exception {
        assertThat(staysCompiled(
                        adding((v, s) -> v.named(s.number % 2 == 0 ? s.customer.name : s.customer.note)), rows(1)))
                .isFalse();
        assertThat(staysCompiled(adding((v, s) -> v.add(s).named(v.first)), rows(1)))
                .isFalse();
        assertThat(staysCompiled(adding((v, s) -> v.add(s).named(s.customer.note)), rows(1)))
                .isTrue();
    }

    private record Range(BigDecimal lowest, BigDecimal discount, long count) {}

    @Test
    void aLateNullWidensTheStates() throws Exception {
        Combiner<Sale, Range> combiner = new ObjectCombiner<>(
                sale -> new Range(sale.price, sale.discount, 1),
                (range, sale) -> new Range(range.lowest.min(sale.price), sale.discount, range.count + 1),
                (one, other) -> one);
        assertThat(staysCompiled(Combiners.untyped(combiner), rows(2))).isTrue();
    }

    @Test
    void aSumMayOutgrowItsWords() throws Exception {
        BigDecimal large = new BigDecimal("99999999999999999");
        Combiner<Sale, BigDecimal> combiner = ObjectCombiner.from(
                () -> BigDecimal.ZERO,
                (sum, sale) -> sum.add(sale.number > ROWS / 2 ? large : sale.price),
                BigDecimal::add);
        assertThat(staysCompiled(Combiners.untyped(combiner), rows(3))).isFalse();
    }

    /** Has a field that a copy would lose. */
    static final class Counter {
        BigDecimal sum = BigDecimal.ZERO;
        transient int seen;

        Counter add(Sale sale) {
            if (sale.number % 999 == 0) {
                sum = sum.add(BigDecimal.valueOf(++seen));
            }
            return this;
        }

        @Override
        public String toString() {
            return sum.toString();
        }
    }

    @Test
    void aStateWithATransientFieldStaysAnObject() throws Exception {
        Combiner<Sale, Counter> combiner = ObjectCombiner.from(
                Counter::new, (counter, sale) -> sale.day == null ? counter : counter.add(sale), (one, other) -> one);
        assertThat(staysCompiled(Combiners.untyped(combiner), rows(4))).isFalse();
    }

    private record Held(BigDecimal revenue, Object detail) {}

    @Test
    void aStateThatCannotBeWordsMayComeFirstOrLate() throws Exception {
        for (int first : new int[] {0, 1_000}) {
            Combiner<Sale, Held> combiner = new ObjectCombiner<>(
                    sale -> new Held(sale.price, sale.number < first ? sale.customer.note : List.of(sale.day)),
                    (held, sale) -> new Held(held.revenue.add(sale.price), held.detail),
                    (one, other) -> one);
            assertThat(staysCompiled(Combiners.untyped(combiner), rows(6))).isFalse();
        }
    }

    private record Sum(BigDecimal revenue, String name) {}

    @Test
    void statesAreSpilledAndMerged() {
        Seeds.each("GroupedFoldTest", 1, seed -> {
            Combiner<Object, Object> combiner = Combiners.untyped(ObjectCombiner.<Sale, Sum>from(
                    () -> new Sum(BigDecimal.ZERO, null),
                    (sum, sale) -> new Sum(sum.revenue.add(sale.price), sale.customer.name),
                    (one, other) -> new Sum(one.revenue.add(other.revenue), other.name)));
            List<Pair<Object, Object>> rows = rows(seed).subList(0, 6_000);
            try (AggregationScene scene = new AggregationScene(temp, 1 << 22, new Random(seed), 300)) {
                scene.feedsBatches = true;
                assertThat(byKey(scene.single(combiner, rows))).isEqualTo(expected(combiner, rows));
                assertThat(byKey(scene.merge(combiner, scene.partial(combiner, rows, 1 << 18))))
                        .isEqualTo(expected(combiner, rows));
                assertThat(scene.spills()).isPositive();
            }
        });
    }

    @Test
    void aFailureIsThatOfTheFunction() {
        assertThatThrownBy(() -> staysCompiled(adding((v, s) -> s.discount.signum() < 0 ? v : v.add(s)), rows(5)))
                .hasRootCauseInstanceOf(NullPointerException.class)
                .hasStackTraceContaining("GroupedFoldTest.lambda$aFailure");
    }
}
