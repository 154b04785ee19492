package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.PairBatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A compiled reduce function gives the results of calling it, also if it has to give up. */
@SuppressWarnings({"NullAway", "NullAway.Init"}) // components may be null
final class GroupedReductionTest {
    @TempDir
    private Path temp;

    private enum Status {
        NEW,
        PAID
    }

    private record Amount(BigDecimal sum, Double weight) {}

    private record Total(
            long count, Amount amount, Instant time, String name, String note, Status status, boolean isLate) {
        Total with(long newCount, Amount newAmount) {
            return new Total(newCount, newAmount, time, name, note, status, isLate);
        }

        Total named(String newName) {
            return new Total(count + 1, amount, time, newName, note, status, isLate);
        }
    }

    private static final List<SerializableBiFunction<Total, Total, Total>> COMPILED = List.of(
            (a, b) -> a.with(31 * a.count + b.count, new Amount(a.amount.sum.add(b.amount.sum), b.amount.weight)),
            (a, b) -> (a.time.isAfter(b.time) ? a : b)
                    .with(a.count - b.count, new Amount(a.amount.sum.max(b.amount.sum), a.amount.weight)),
            (a, b) -> (a.time.compareTo(b.time) <= 0 ? a : b)
                    .with(Long.max(a.count, b.count), new Amount(a.amount.sum.min(b.amount.sum), 1.0)),
            (a, b) -> a.named(
                    b.name != null && b.status == Status.PAID ? b.name : b.amount.sum.signum() < 0 ? null : a.name),
            (a, b) -> a.amount.weight == null || (b.amount.weight != null && b.amount.weight > 0)
                    ? b
                    : a.with(0, new Amount(BigDecimal.ONE, a.amount.weight / 3)),
            (a, b) -> new Total(a.count, b.amount, a.time, b.name, a.note, b.status, a.isLate || b.count < 0));

    private static final List<SerializableBiFunction<Total, Total, Total>> CALLED = List.of(
            (a, b) -> a.named(b.note),
            (a, b) -> a.named(b.count == 7 ? "seven" : b.name),
            (a, b) -> b.count == 7 ? a.named(a.name + b.name) : b,
            (a, b) -> a.with(0, new Amount(a.amount.sum.multiply(b.amount.sum), null)));

    private static Combiner<Object, Object> reducing(SerializableBiFunction<Total, Total, Total> function) {
        return Combiners.untyped(Combiners.reducing(function));
    }

    private static Total total(Random random, boolean hasNulls) {
        double[] weights = {Double.NaN, -0.0, 0.1, -7};
        return new Total(
                random.nextInt(-50, 50),
                new Amount(
                        BigDecimal.valueOf(random.nextInt(-30, 30), random.nextInt(3)),
                        hasNulls && random.nextBoolean() ? null : weights[random.nextInt(weights.length)]),
                Instant.ofEpochMilli(500L * random.nextInt(-3, 3)),
                hasNulls && random.nextBoolean() ? null : "é".repeat(100) + random.nextInt(),
                "n".repeat(random.nextInt(3)),
                random.nextBoolean() ? Status.NEW : Status.PAID,
                random.nextInt(9) == 0);
    }

    private static List<Pair<Object, Object>> rows(Random random, int count) {
        return IntStream.range(0, count)
                .mapToObj(row -> new Pair<Object, Object>(
                        (long) random.nextInt(1 + row / 20), total(random, row > count * 3 / 4)))
                .collect(Collectors.toList());
    }

    /**
     * Reduces batches with single rows before and between them, checks the states, and returns whether they are words.
     */
    private static boolean staysCompiled(Combiner<Object, Object> combiner, List<Pair<Object, Object>> rows)
            throws Exception {
        GroupTable table = new GroupTable(combiner, TestBatches.CODECS);
        for (int from = 0; from < rows.size(); from += 100) {
            PairBatchBuilder pairs = new PairBatchBuilder(
                    BatchBuilder.ofKeys(TestBatches.CODECS), BatchBuilder.ofValues(TestBatches.CODECS));
            table.add(RowType.LONG, rows.get(from).key(), rows.get(from).value());
            rows.subList(from + 1, from + 100).forEach(row -> pairs.add(row.key(), row.value()));
            table.merge(pairs.build(), Integer.MAX_VALUE);
        }
        Batch states = table.pairs(0);
        assertThat(byKey(IntStream.range(0, states.size())
                        .mapToObj(row -> new Pair<>(
                                states.keys().value(row), states.values().value(row)))
                        .toList()))
                .isEqualTo(expected(combiner, rows));
        assertThat(table.storesRows() ? table.stateBytes() : 0)
                .as("replaced strings")
                .isLessThan(1 << 18);
        return table.storesRows();
    }

    @Test
    void statesStayWordsUnlessARowNeedsTheFunction() {
        Seeds.each("GroupedReductionTest", 1, seed -> {
            List<Pair<Object, Object>> rows = rows(new Random(seed), 6_000);
            for (var function : COMPILED) {
                assertThat(staysCompiled(reducing(function), rows))
                        .as("function %d", COMPILED.indexOf(function))
                        .isTrue();
            }
            for (var function : CALLED) {
                assertThat(staysCompiled(reducing(function), rows))
                        .as("function %d", CALLED.indexOf(function))
                        .isFalse();
            }
        });
    }

    @Test
    void columnsAreReducedWithLittleMemory() {
        Seeds.each("GroupedReductionTest", 1, seed -> {
            List<Pair<Object, Object>> rows = rows(new Random(seed), 3_000);
            for (var function : List.of(COMPILED.get(1), COMPILED.get(4), CALLED.get(2))) {
                Combiner<Object, Object> combiner = reducing(function);
                try (AggregationScene scene = new AggregationScene(temp, 1 << 22, new Random(seed), 300)) {
                    scene.feedsBatches = true;
                    assertThat(byKey(scene.single(combiner, rows))).isEqualTo(expected(combiner, rows));
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                    assertThat(scene.spills()).isPositive();
                }
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"0.005, true", ", true", "9999999999999999.99, false", "1234567890123456789012, false", "1E+3, false"})
    void aLateDecimalMayWidenTheTypeOrOverflow(BigDecimal late, boolean isCompiled) throws Exception {
        List<Pair<Object, Object>> rows = IntStream.range(0, 400)
                .mapToObj(row -> new Pair<Object, Object>(row / 7L, row == 250 ? late : BigDecimal.valueOf(row, 2)))
                .toList();
        SerializableBiFunction<BigDecimal, BigDecimal, BigDecimal> sum =
                (a, b) -> a == null ? b : b == null ? a : a.add(b);
        assertThat(staysCompiled(Combiners.untyped(Combiners.reducing(sum)), rows))
                .isEqualTo(isCompiled);
    }

    /** A state that its functions modify. */
    static final class Stats {
        long count;
        BigDecimal highest = BigDecimal.ZERO;
        String name;

        Stats add(Total total) {
            count = 31 * count + total.count;
            highest = highest.max(total.amount.sum);
            name = total.name;
            return this;
        }

        Stats merge(Stats other) {
            count = 31 * count + other.count;
            highest = highest.max(other.highest);
            name = count % 2 == 0 || other.name == null ? name : other.name;
            return this;
        }

        @Override
        public String toString() {
            return count + " " + highest + " " + name;
        }
    }

    /** Merges one state for each row, checks the results, and returns whether they are words. */
    private static boolean mergesWords(Combiner<Total, Stats> combiner, GroupTable.Compiled compiled, long seed)
            throws Exception {
        GroupTable table = new GroupTable(Combiners.untyped(combiner), TestBatches.CODECS, compiled, SpareArrays.NONE);
        Map<Object, Stats> expected = new HashMap<>();
        List<Pair<Object, Object>> rows = rows(new Random(seed), 2_000);
        for (int from = 0; from < rows.size(); from += 100) {
            PairBatchBuilder pairs = new PairBatchBuilder(
                    BatchBuilder.ofKeys(TestBatches.CODECS), BatchBuilder.ofValues(TestBatches.CODECS));
            for (Pair<Object, Object> row : rows.subList(from, from + 100)) {
                Stats state = new Stats().add((Total) row.value());
                pairs.add(row.key(), state);
                Stats before = expected.get(row.key());
                expected.put(row.key(), before == null ? state : combiner.merge(before, state));
            }
            table.merge(pairs.build(), Integer.MAX_VALUE);
        }
        Batch states = table.pairs(0);
        assertThat(states.size()).isEqualTo(expected.size());
        for (int row = 0; row < states.size(); row++) {
            assertThat(states.values().value(row))
                    .hasToString(expected.get(states.keys().value(row)).toString());
        }
        return table.storesRows();
    }

    @Test
    void aFunctionMayModifyItsFirstArgument() {
        Seeds.each("GroupedReductionTest", 2, seed -> {
            assertThat(mergesWords(merging(Stats::merge), GroupTable.Compiled.MERGE, seed))
                    .isTrue();
            assertThat(mergesWords(merging(Stats::merge), GroupTable.Compiled.NONE, seed))
                    .isFalse();
            assertThat(mergesWords(
                            merging((a, b) -> a.merge(a).count > 0 ? b : a.merge(b)), GroupTable.Compiled.MERGE, seed))
                    .isTrue();
            assertThat(mergesWords(merging((a, b) -> b.merge(a)), GroupTable.Compiled.MERGE, seed))
                    .isFalse();
            // The call must see the state as it was before the compiled code gave up.
            SerializableBiFunction<Stats, Stats, Stats> givingUp = (a, b) -> {
                Stats merged = a.merge(b);
                merged.name = b.count == 7 ? "seven" : merged.name;
                return merged;
            };
            assertThat(mergesWords(merging(givingUp), GroupTable.Compiled.MERGE, seed))
                    .isFalse();
        });
    }

    private static Combiner<Total, Stats> merging(SerializableBiFunction<Stats, Stats, Stats> merge) {
        return ObjectCombiner.from(Stats::new, Stats::add, merge);
    }

    @Test
    void aFailureIsThatOfTheFunction() throws Exception {
        try (AggregationScene scene = new AggregationScene(temp, AggregationScene.PLENTY)) {
            assertThatThrownBy(() -> scene.merge(
                            reducing((a, b) -> a.with(a.count / b.count, b.amount)), rows(new Random(1), 1_000)))
                    .isInstanceOf(ArithmeticException.class)
                    .hasStackTraceContaining("GroupedReductionTest.lambda$aFailure");
        }
    }

    @Test
    void nothingIsCompiledIfTheRuleIsOff() throws Exception {
        GroupTable table = new GroupTable(
                reducing(COMPILED.get(0)), TestBatches.CODECS, GroupTable.Compiled.NONE, SpareArrays.NONE);
        PairBatchBuilder pairs = new PairBatchBuilder(
                BatchBuilder.ofKeys(TestBatches.CODECS), BatchBuilder.ofValues(TestBatches.CODECS));
        pairs.add(1L, total(new Random(1), false));
        table.merge(pairs.build(), 1);
        assertThat(table.storesRows()).isFalse();
    }
}
