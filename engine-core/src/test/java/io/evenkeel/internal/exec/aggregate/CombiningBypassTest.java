package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.COLLECTING;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.PLENTY;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.exec.exchange.RawTag;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows that bypass a partial aggregation give the same states, with the values of each key in order. */
@SuppressWarnings("NullAway") // keys and values may be null
@Tag("large")
final class CombiningBypassTest {
    private static final int ROWS = 80_000;
    private static final int KEYS = 30_000;
    private static final int HOT = -1;

    /** Fails if a value is added to a merged state. */
    private static final Combiner<Object, Object> MERGES_IMMUTABLY = Combiners.untyped(new ObjectCombiner<
            Object, List<Object>>(
            value -> new ArrayList<>(List.of(value)),
            (list, value) -> {
                list.add(value);
                return list;
            },
            (first, second) -> Stream.concat(first.stream(), second.stream()).toList()));

    @TempDir
    Path temp;

    private static List<Pair<Object, Object>> rows(int count, int keys, IntFunction<Object> value) {
        Random random = new Random(1);
        return IntStream.range(0, count)
                .mapToObj(row -> new Pair<Object, Object>(random.nextInt(keys), value.apply(row)))
                .toList();
    }

    /** Returns what two map tasks write for the halves of the rows. */
    private static List<Batch> shuffle(
            AggregationScene scene, Combiner<Object, Object> combiner, List<Pair<Object, Object>> rows)
            throws Exception {
        List<Batch> batches = new ArrayList<>(scene.partialWithBypass(combiner, rows.subList(0, rows.size() / 2)));
        batches.addAll(scene.partialWithBypass(combiner, rows.subList(rows.size() / 2, rows.size())));
        return batches;
    }

    private static List<Object> rawKeys(List<Batch> batches) {
        return batches.stream()
                .filter(pairs -> RawTag.marks(pairs.rowType()))
                .flatMap(pairs -> IntStream.range(0, pairs.size()).mapToObj(pairs.keys()::value))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"true,256", "false,256", "true,2"})
    void valuesKeepTheirOrder(boolean inColumns, int reducerMegabytes) throws Exception {
        List<Pair<Object, Object>> rows = rows(ROWS, KEYS, row -> "row " + row);
        List<Batch> shuffled;
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = inColumns;
            shuffled = shuffle(scene, MERGES_IMMUTABLY, rows);
        }
        assertThat(rawKeys(shuffled).size()).isGreaterThan(ROWS / 4);
        try (AggregationScene scene = new AggregationScene(temp, (long) reducerMegabytes << 20)) {
            assertThat(byKey(scene.mergeWithRawInputs(MERGES_IMMUTABLY, shuffled)))
                    .isEqualTo(expected(MERGES_IMMUTABLY, rows));
            assertThat(scene.spills() > 0).isEqualTo(reducerMegabytes == 2);
        }
    }

    @Test
    void aKeyThatBecomesHotIsCombinedAgain() throws Exception {
        List<Pair<Object, Object>> rows = new ArrayList<>(rows(ROWS, KEYS, row -> row));
        for (int row = ROWS / 2; row < ROWS; row += 2) {
            rows.set(row, new Pair<>(HOT, row));
        }
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            List<Batch> shuffled = scene.partialWithBypass(COLLECTING, rows);

            assertThat(rawKeys(shuffled).stream().filter(key -> key.equals(HOT)).count())
                    .isBetween(1L, ROWS / 100L);
            assertThat(byKey(scene.mergeWithRawInputs(COLLECTING, shuffled))).isEqualTo(expected(COLLECTING, rows));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "mutable", "number"})
    void aLateValueMayHaveAnotherType(String late) throws Exception {
        Object stranger = switch (late) {
            case "null" -> null;
            case "mutable" -> new ArrayList<>(List.of(1));
            default -> 7L;
        };
        List<Pair<Object, Object>> rows = rows(ROWS, KEYS, row -> row == 70_000 ? stranger : "row " + row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            List<Batch> shuffled = shuffle(scene, COLLECTING, rows);

            assertThat(rawKeys(shuffled)).isNotEmpty();
            assertThat(byKey(scene.mergeWithRawInputs(COLLECTING, shuffled))).isEqualTo(expected(COLLECTING, rows));
        }
    }

    @Test
    void builtInAggregatesTakeRawInputsBetweenStates() throws Exception {
        Combiner<Object, Object> several = Combiners.untyped(new PartsCombiner<>(List.of(
                new PartsCombiner.Part(value -> value, Combiners.untyped(Combiners.counting())),
                new PartsCombiner.Part(value -> value, COLLECTING),
                new PartsCombiner.Part(
                        value -> value, Combiners.untyped(new TopCombiner<String>(2, String::compareTo))),
                new PartsCombiner.Part(
                        value -> (long) ((String) value).length(),
                        Combiners.untyped(new LongCombiner<>(LongCombiner.Kind.SUM))),
                new PartsCombiner.Part(value -> value, Combiners.untyped(new Extremum(true).combiner())))));
        List<Pair<Object, Object>> rows = rows(ROWS, KEYS, row -> "row " + row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            List<Batch> shuffled = shuffle(scene, several, rows);

            assertThat(rawKeys(shuffled)).isNotEmpty();
            assertThat(asLists(byKey(scene.mergeWithRawInputs(several, shuffled))))
                    .isEqualTo(asLists(expected(several, rows)));
        }
    }

    private static Map<Object, Object> asLists(Map<Object, Object> states) {
        states.replaceAll((key, parts) -> Arrays.asList((Object[]) parts));
        return states;
    }

    @ParameterizedTest
    @CsvSource({"50000,false", "300000,true"})
    void unboxedStatesAreBypassedOnlyIfThereAreFarMore(int keys, boolean isBypassed) throws Exception {
        Combiner<Object, Object> top = Combiners.untyped(new TopCombiner<Integer>(2, Integer::compare));
        List<Pair<Object, Object>> rows = rows(250_000, keys, row -> row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            List<Batch> shuffled = scene.partialWithBypass(top, rows);

            assertThat(!rawKeys(shuffled).isEmpty()).isEqualTo(isBypassed);
            assertThat(byKey(scene.mergeWithRawInputs(top, shuffled))).isEqualTo(expected(top, rows));
        }
    }

    @Test
    void combiningResumesIfTheStatesShrink() throws Exception {
        Combiner<Object, Object> largest = Combiners.untyped(new ObjectCombiner<Integer, List<Integer>>(
                value -> new ArrayList<>(List.of(value)),
                (list, value) -> {
                    list.set(0, Math.max(list.get(0), value));
                    return list;
                },
                (first, second) -> first.get(0) < second.get(0) ? second : first));
        List<Pair<Object, Object>> rows = rows(1_400_000, 17_000, row -> row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            List<Batch> shuffled = scene.partialWithBypass(largest, rows);

            assertThat(rawKeys(shuffled).size()).isBetween(1, rows.size() / 2);
            assertThat(byKey(scene.mergeWithRawInputs(largest, shuffled))).isEqualTo(expected(largest, rows));
        }
    }

    @Test
    void combiningResumesAtOnceForWideValuesWithSmallStates() throws Exception {
        Combiner<Object, Object> lengths = Combiners.untyped(new ObjectCombiner<String, List<Integer>>(
                value -> new ArrayList<>(List.of(value.length())),
                (list, value) -> {
                    list.add(value.length());
                    return list;
                },
                (first, second) ->
                        Stream.concat(first.stream(), second.stream()).toList()));
        List<Pair<Object, Object>> rows = rows(50_000, KEYS, row -> "x".repeat(row < 20_000 ? 1 : 1_500));
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            List<Batch> shuffled = scene.partialWithBypass(lengths, rows);

            assertThat(rawKeys(shuffled).size()).isBetween(1, 3_000);
            assertThat(byKey(scene.mergeWithRawInputs(lengths, shuffled))).isEqualTo(expected(lengths, rows));
        }
    }

    @Test
    void aFunctionWithSideEffectsRunsOnceOnTheMapSide() throws Exception {
        AtomicLong calls = new AtomicLong();
        Combiner<Object, Object> counted = new ObjectCombiner<>(
                value -> new ArrayList<>(List.of(calls.incrementAndGet())),
                (list, value) -> COLLECTING.add(list, calls.incrementAndGet()),
                COLLECTING::merge);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            assertThat(rawKeys(shuffle(scene, counted, rows(ROWS, KEYS, row -> row))))
                    .isEmpty();
            assertThat(calls).hasValue(ROWS);
        }
    }

    @Test
    void aFailureInTheReducerNamesItsRow() throws Exception {
        Combiner<Object, Object> failing = Combiners.untyped(new ObjectCombiner<String, StringBuilder>(
                value -> new StringBuilder(value.substring(2)),
                (text, value) -> text.append(value.substring(2)),
                StringBuilder::append));
        List<Pair<Object, Object>> rows = rows(ROWS, KEYS, row -> row == ROWS - 1 ? "x" : "row");
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            List<Batch> shuffled = shuffle(scene, failing, rows);

            assertThatThrownBy(() -> scene.mergeWithRawInputs(failing, shuffled))
                    .isInstanceOf(StringIndexOutOfBoundsException.class);
            assertThat(scene.failedRows).containsExactly(rows.get(ROWS - 1));
        }
    }

    @Test
    void aStateThatIsCopiedDoesNotTakeQuadraticTime() throws Exception {
        AtomicLong copied = new AtomicLong();
        GroupedRuns runs = new GroupedRuns(Combiners.untyped(new ObjectCombiner<String, String>(
                value -> value,
                (text, value) -> {
                    copied.addAndGet(text.length());
                    return text + value;
                },
                String::concat)));
        runs.resize(1, SpareArrays.NONE);
        StringBuilder all = new StringBuilder();
        for (int row = 0; row < 40_000; row++) {
            runs.add(0, "" + row % 7);
            all.append(row % 7);
        }

        assertThat(runs.get(0)).isEqualTo(all.toString());
        assertThat(copied.get()).isLessThan(40_000L * 200);
    }
}
