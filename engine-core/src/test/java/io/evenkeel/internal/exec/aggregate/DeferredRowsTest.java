package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.COLLECTING;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.PLENTY;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists that are collected one hash partition at a time have the values of their keys in order. */
@SuppressWarnings("NullAway") // keys and values may be null
@Tag("large")
final class DeferredRowsTest {
    private static final int ROWS = 200_000;
    private static final int KEYS = 1_000;

    @TempDir
    Path temp;

    private static List<Pair<Object, Object>> rows(int count, IntFunction<Object> value) {
        Random random = new Random(1);
        return IntStream.range(0, count)
                .mapToObj(row -> new Pair<Object, Object>(random.nextInt(KEYS), value.apply(row)))
                .toList();
    }

    /** Each key is written when partitioning starts, when it ends, and at each change of the type in between. */
    @ParameterizedTest
    @CsvSource({"same,2", "null,3", "mutable,3", "mixed,3"})
    void partialStates(String late, int statesPerKey) throws Exception {
        Object stranger = switch (late) {
            case "same" -> "text";
            case "null" -> null;
            case "mutable" -> new ArrayList<>(List.of(1));
            default -> 7L;
        };
        List<Pair<Object, Object>> rows = rows(ROWS, row -> row == 170_000 ? stranger : "the value of row " + row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            List<Pair<Object, Object>> states = scene.partial(COLLECTING, rows, PLENTY / 2);

            assertThat(states.size()).isEqualTo(statesPerKey * KEYS);
            assertThat(byKey(scene.merge(COLLECTING, states))).isEqualTo(expected(COLLECTING, rows));
        }
    }

    /** An earlier function may share state with the combiner, as through a thread-local variable. */
    @Test
    void singleRowsAreNotHeldBack() throws Exception {
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            assertThat(scene.partial(COLLECTING, rows(ROWS, row -> "the value of row " + row), PLENTY / 2)
                            .size())
                    .isEqualTo(KEYS);
        }
    }

    @Test
    void aFailureNamesItsRow() throws Exception {
        Combiner<Object, Object> failing = new ObjectCombiner<>(
                value -> COLLECTING.create(value),
                (list, value) -> COLLECTING.add(list, ((String) value).substring(2)),
                (first, second) -> first);
        List<Pair<Object, Object>> rows = rows(ROWS, row -> row == 190_000 ? "x" : "the value of row " + row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            assertThatThrownBy(() -> scene.partial(failing, rows, PLENTY / 2))
                    .isInstanceOf(StringIndexOutOfBoundsException.class);
            assertThat(scene.failedRows).containsExactly(rows.get(190_000));
        }
    }

    /** The buffer holds all states, some, or none. Other consumers ask for memory meanwhile. */
    @ParameterizedTest
    @ValueSource(ints = {64, 16, 1})
    void finalStates(int bufferMegabytes) throws Exception {
        List<Pair<Object, Object>> rows = rows(12_000, row -> "x".repeat(1_000) + row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY, new Random(1), 200)) {
            List<Pair<Object, Object>> states = AggregationScene.states(COLLECTING, rows);

            assertThat(byKey(scene.merge(COLLECTING, states, (long) bufferMegabytes << 20)))
                    .isEqualTo(expected(COLLECTING, rows));
            assertThat(scene.spills() == 0).as("spills").isEqualTo(bufferMegabytes == 64);
            assertThat(scene.wasMergedLazily).isEqualTo(bufferMegabytes == 64);
        }
    }

    @Test
    void aBufferedPartitionSpillsWhileItIsMerged() throws Exception {
        List<Pair<Object, Object>> rows = IntStream.range(0, 60_000)
                .mapToObj(row -> new Pair<Object, Object>(row % 5_000, "x".repeat(250) + row))
                .toList();
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.starvesResult = true;

            assertThat(byKey(scene.merge(COLLECTING, AggregationScene.states(COLLECTING, rows), PLENTY / 4)))
                    .isEqualTo(expected(COLLECTING, rows));
            assertThat(scene.wasMergedLazily).isTrue();
            assertThat(scene.spills()).isPositive();
        }
    }

    @Test
    void severalAggregatorsGetTheirOwnInputs() throws Exception {
        Combiner<Object, Object> several = Combiners.untyped(new PartsCombiner<>(List.of(
                new PartsCombiner.Part(value -> value, Combiners.untyped(Combiners.counting())),
                new PartsCombiner.Part(value -> value, COLLECTING),
                new PartsCombiner.Part(
                        value -> (long) ((String) value).length(),
                        Combiners.untyped(new LongCombiner<>(LongCombiner.Kind.SUM))),
                new PartsCombiner.Part(value -> ((String) value).substring(4), COLLECTING))));
        List<Pair<Object, Object>> rows = rows(ROWS, row -> "the value of row " + row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            List<Pair<Object, Object>> states = scene.partial(several, rows, PLENTY / 2);

            assertThat(states.size()).isEqualTo(2 * KEYS);
            assertThat(byKey(scene.merge(several, states))).containsExactlyInAnyOrderEntriesOf(expected(several, rows));
        }
    }

    /** The late values fill the buffer once. */
    @Test
    void aFullBufferIsDrainedAndFilledAgain() throws Exception {
        List<Pair<Object, Object>> rows = rows(ROWS, row -> "x".repeat(row < 150_000 ? 15 : 330) + row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.feedsBatches = true;
            List<Pair<Object, Object>> states = scene.partial(COLLECTING, rows, 4 * BufferedPartitions.FIXED_BYTES);

            assertThat(states.size()).isEqualTo(3 * KEYS);
            assertThat(byKey(scene.merge(COLLECTING, states))).isEqualTo(expected(COLLECTING, rows));
        }
    }

    @Test
    void aHotKeyIsMergedBeforeTheNextOperatorTakesTheMemory() throws Exception {
        List<Pair<Object, Object>> rows = IntStream.range(0, 12_000)
                .mapToObj(row -> new Pair<Object, Object>(row % 100 == 0 ? row : -1, "x".repeat(1_000) + row))
                .toList();
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            scene.starvesResult = true;

            assertThat(byKey(scene.merge(COLLECTING, AggregationScene.states(COLLECTING, rows), PLENTY / 4)))
                    .isEqualTo(expected(COLLECTING, rows));
        }
    }
}
