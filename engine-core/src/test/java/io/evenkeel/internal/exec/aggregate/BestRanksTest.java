package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnWork;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Accumulators that compare words agree with their combiners on objects, also after they have switched to objects. */
@SuppressWarnings("NullAway") // values may be null
final class BestRanksTest {

    private static final int GROUPS = 400;
    private static final int BATCH_ROWS = 300;

    private static final List<Function<Random, Object>> TYPES = List.of(
            random -> oneOf(random, Long.MIN_VALUE, -1L, 0L, 1L, Long.MAX_VALUE),
            random -> oneOf(random, Integer.MIN_VALUE, -1, 0, Integer.MAX_VALUE),
            random -> oneOf(
                    random, Double.NEGATIVE_INFINITY, -2.5, -1.0, -0.0, 0.0, Double.POSITIVE_INFINITY, Double.NaN),
            random -> oneOf(random, LocalDate.MIN, LocalDate.EPOCH, LocalDate.MAX),
            random -> Year.of(small(random)),
            random -> DayOfWeek.of(1 + random.nextInt(7)),
            random -> Instant.ofEpochSecond(small(random), small(random)),
            random -> Duration.ofSeconds(small(random), small(random)),
            random -> LocalDateTime.ofEpochSecond(small(random), random.nextInt(2), ZoneOffset.UTC),
            random -> Instant.ofEpochSecond(0, small(random)).atOffset(ZoneOffset.ofHours(small(random))),
            BestRanksTest::decimal);

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    private static int small(Random random) {
        return random.nextInt(5) - 2;
    }

    private static BigDecimal decimal(Random random) {
        return BigDecimal.valueOf(5L * small(random) * small(random), small(random));
    }

    private static Object oneOf(Random random, Object... values) {
        return values[random.nextInt(values.length)];
    }

    private static Object orNull(Random random, Object value) {
        return random.nextInt(4) == 0 ? null : value;
    }

    @Test
    void minAndMax() {
        Seeds.each("BestRanksTest#minAndMax", 4, seed -> {
            Random random = new Random(seed);
            for (Function<Random, Object> type : TYPES) {
                Combiner<Object, Object> combiner = new Extremum(random.nextBoolean()).combiner();
                new Comparison(combiner, combiner.accumulator(), random)
                        .checkWordsThenObjects(type.apply(random), () -> orNull(random, type.apply(random)));
            }
        });
    }

    @Test
    void singleValuesBetweenColumnsLeaveTheStatesWords() {
        Seeds.each("BestRanksTest#singleValuesBetweenColumnsLeaveTheStatesWords", 4, seed -> {
            Random random = new Random(seed);
            for (Function<Random, Object> type : TYPES) {
                Extremum extremum = new Extremum(random.nextBoolean());
                GroupedExtrema<Object, Object> states = new GroupedExtrema<>(extremum.combiner(), extremum.isMax());
                states.expectColumns(codecs);
                Comparison comparison = new Comparison(extremum.combiner(), states, random);
                for (int batch = 0; batch < 3; batch++) {
                    comparison.addSingle(type.apply(random));
                    comparison.addSingle(orNull(random, type.apply(random)));
                    comparison.addBatch(type.apply(random), () -> orNull(random, type.apply(random)));
                }
                assertThat(comparison.hasWords()).as("%s", type.apply(random)).isTrue();
            }
        });
    }

    @Test
    void minAndMaxAreStoredAndMergedAsWords() {
        Seeds.each("BestRanksTest#minAndMaxAreStoredAndMergedAsWords", 4, seed -> {
            Random random = new Random(seed);
            for (Function<Random, Object> type : TYPES) {
                checkMerges(new Extremum(random.nextBoolean()).combiner(), type, random);
            }
        });
    }

    /** The first partial states have no nulls, so the row type changes. */
    private void checkMerges(Combiner<Object, Object> combiner, Function<Random, Object> type, Random random)
            throws Exception {
        GroupedAccumulator<Object, Object> merged = combiner.accumulator();
        merged.resize(GROUPS, SpareArrays.NONE);
        BatchBuilder types = BatchBuilder.ofValues(codecs);
        Object[] expected = new Object[BATCH_ROWS / 3 - 1];
        for (boolean isFirst : List.of(true, false, false)) {
            Comparison partial = new Comparison(combiner, combiner.accumulator(), random);
            partial.addBatch(
                    type.apply(random), () -> isFirst ? type.apply(random) : orNull(random, type.apply(random)));
            Batch stored = partial.states.tryStore(1, expected.length, types);
            int[] groups = new int[expected.length];
            for (int row = 0; row < expected.length; row++) {
                assertThat(stored.value(row)).isEqualTo(partial.expected.get(1 + row));
                groups[row] = isFirst ? ~row : random.nextInt(expected.length);
                int group = GroupedAccumulator.id(groups[row]);
                expected[group] = combiner.merge(expected[group], stored.value(row));
            }
            assertThat(merged.tryMerge(groups, stored)).isTrue();
        }
        assertThat(IntStream.range(0, expected.length).mapToObj(merged::get).toArray())
                .isEqualTo(expected);
    }

    @Test
    void stringsAreComparedAsBytesInTheOrderOfUtf16() {
        List<String> pieces = List.of("a", "\0", "é", "€", "\ud7ff", "\ud83d", "\ude00", "😀", "\ue000", "\uffff");
        Function<Random, Object> strings = random -> random.ints(random.nextInt(5), 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
        Seeds.each("BestRanksTest#stringsAreComparedAsBytesInTheOrderOfUtf16", 8, seed -> {
            Random random = new Random(seed);
            Combiner<Object, Object> combiner = new Extremum(random.nextBoolean()).combiner();
            checkMerges(combiner, strings, random);

            Comparison comparison = new Comparison(combiner, combiner.accumulator(), random);
            comparison.addBatch("", () -> orNull(random, strings.apply(random)));
            assertThat(comparison.states.tryStore(0, 1, BatchBuilder.ofValues(codecs)))
                    .isNotNull();
            comparison.states.add(0, null);
            comparison.addBatch("", () -> strings.apply(random));
            assertThat(comparison.states.tryStore(0, 1, BatchBuilder.ofValues(codecs)))
                    .isNull();
        });
    }

    @Test
    void minByAndMaxBySkipIncompletePairs() {
        Seeds.each("BestRanksTest#minByAndMaxBySkipIncompletePairs", 4, seed -> {
            Random random = new Random(seed);
            for (Function<Random, Object> type : TYPES) {
                Selection.Extreme extreme = new Selection.Extreme(random.nextBoolean());
                Supplier<Object> results = random.nextBoolean() ? random::nextLong : () -> "é" + random.nextInt();
                new Comparison(extreme.combiner(), new GroupedSelection(new SelectionInput(extreme), codecs), random)
                        .checkWordsThenObjects(
                                new Pair<>(type.apply(random), results.get()),
                                () -> orNull(
                                        random,
                                        new Pair<>(orNull(random, type.apply(random)), orNull(random, results.get()))));
            }
        });
    }

    @Test
    void theLatestRowIsTheFirstWithTheLargestRank() {
        Seeds.each("BestRanksTest#theLatestRowIsTheFirstWithTheLargestRank", 2, seed -> {
            Random random = new Random(seed);
            Combiner<Object, Object> latest = Combiners.largestBy((Pair<?, ?> pair) -> pair.key());
            Selection selection = Selection.of((ObjectCombiner<?, ?>) latest).orElseThrow();
            for (Function<Random, Object> type : TYPES) {
                new Comparison(latest, new GroupedSelection(new SelectionInput(selection), codecs), random)
                        .checkWordsThenObjects(
                                new Pair<>(type.apply(random), 0L),
                                () -> new Pair<>(orNull(random, type.apply(random)), random.nextLong()));
            }
        });
    }

    @Test
    void aDecimalBeyondTheWordsIsComparedAsAnObject() throws Exception {
        Random random = new Random(1);
        Combiner<Object, Object> max = new Extremum(true).combiner();
        Comparison comparison = new Comparison(max, max.accumulator(), random);

        comparison.addBatch(BigDecimal.ONE, () -> decimal(random));
        assertThat(comparison.hasWords()).isTrue();
        comparison.addBatch(BigDecimal.ONE, () -> oneOf(random, decimal(random), BigDecimal.TEN.pow(30)));
        assertThat(comparison.hasWords()).isFalse();
    }

    /** Passes the same values to an accumulator and to its combiner. */
    private final class Comparison {

        private final Combiner<Object, Object> combiner;
        private final GroupedAccumulator<Object, Object> states;
        private final Random random;
        private final long bytesWithWords;
        private final List<Object> expected = new ArrayList<>();

        Comparison(Combiner<Object, Object> combiner, GroupedAccumulator<Object, Object> states, Random random) {
            this.combiner = combiner;
            this.states = states;
            this.random = random;
            this.bytesWithWords = states.groupBytes();
            states.resize(GROUPS, SpareArrays.NONE);
        }

        boolean hasWords() {
            return states.groupBytes() == bytesWithWords;
        }

        /** @param example a value without nulls, which determines the row type */
        void checkWordsThenObjects(Object example, Supplier<Object> values) throws Exception {
            for (int batch = 0; batch < 3; batch++) {
                addBatch(example, values);
            }
            assertThat(hasWords()).as("words for %s", example).isTrue();
            states.add(0, example);
            expected.set(0, combiner.add(expected.get(0), example));
            addBatch(example, values);
            assertThat(hasWords()).isFalse();
        }

        /** Adds a value to a new group, and to any other. */
        void addSingle(Object value) throws Exception {
            states.create(expected.size(), value);
            expected.add(value);
            int group = random.nextInt(expected.size());
            states.add(group, value);
            expected.set(group, combiner.add(expected.get(group), value));
        }

        void addBatch(Object example, Supplier<Object> values) throws Exception {
            BatchBuilder builder = BatchBuilder.ofValues(codecs);
            builder.widen(example);
            int[] groups = new int[BATCH_ROWS];
            for (int row = 0; row < BATCH_ROWS; row++) {
                Object value = values.get();
                builder.add(value);
                groups[row] = row % 3 == 0 ? ~expected.size() : random.nextInt(expected.size());
                if (groups[row] < 0) {
                    expected.add(combiner.create(value));
                } else {
                    expected.set(groups[row], combiner.add(expected.get(groups[row]), value));
                }
            }
            states.addAll(groups, evaluate(builder.build()), 0);
            assertThat(IntStream.range(0, expected.size()).mapToObj(states::get).toList())
                    .isEqualTo(expected);
        }

        private RowValues evaluate(Batch batch) throws Exception {
            ColumnRows rows = new BatchView(batch.rowType()).of(batch);
            RowWork work = new RowWork(
                    List.of(),
                    row -> row,
                    row -> row,
                    CombinerInputs.of(combiner).orElseThrow());
            RowValues values = new RowValues(work, BATCH_ROWS);
            ColumnWork.withoutKeys(rows, work).orElseThrow().run(rows, 0, BATCH_ROWS, values);
            return values;
        }
    }
}
