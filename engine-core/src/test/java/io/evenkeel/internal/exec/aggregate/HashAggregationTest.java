package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.COLLECTING;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.PLENTY;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.states;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All steps against a hash map, with every kind of key and any amount of memory. */
@SuppressWarnings("NullAway") // keys, values and states may be null
final class HashAggregationTest {

    private static final Combiner<Object, Object> SUM = Combiners.untyped(new LongCombiner<>(LongCombiner.Kind.SUM));

    /** Its states are boxes, which a large table stores as primitives. */
    private static final Combiner<Object, Object> ADDING =
            Combiners.untyped(Combiners.reducing((Long a, Long b) -> a + b));

    @TempDir
    Path temp;

    private record Point(int x, String label) {}

    /** A key with its own equality, whose hash takes only a few values. */
    private record Colliding(int number, int hashes) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Colliding key && key.number == number;
        }

        @Override
        public int hashCode() {
            return number % hashes;
        }
    }

    private enum Keys {
        LONGS,
        STRINGS,
        DOUBLES,
        RECORDS,
        LISTS,
        COLLIDING,
        /** The key type widens twice as the numbers grow. */
        MIXED;

        Object of(int number) {
            return switch (this) {
                case LONGS -> (long) number << 32 | number;
                case STRINGS -> number == 0 ? null : "kéy" + number + "Ā".repeat(number % 97 == 5 ? 1500 : number % 3);
                case DOUBLES -> number == 2 ? Double.NaN : number / 8.0;
                case RECORDS -> new Point(number / 7, number % 7 == 0 ? null : "p" + number % 7);
                case LISTS -> List.of(number, "x");
                case COLLIDING -> new Colliding(number % 150, 3);
                case MIXED ->
                    number == 300
                            ? null
                            : number < 600 ? (Object) number : number % 2 == 0 ? (Object) (long) number : "" + number;
            };
        }
    }

    private static List<Pair<Object, Object>> rows(Random random, int maxRows) {
        Keys kind = Keys.values()[random.nextInt(Keys.values().length)];
        int keys = 1 + random.nextInt(random.nextInt(4) == 0 ? 3 : 2000);
        int hotPercent = random.nextInt(3) == 0 ? 90 : 0;
        return rows(
                random.nextInt(maxRows),
                row -> kind.of(random.nextInt(100) < hotPercent ? 1 : random.nextInt(Math.min(keys, row + 1))));
    }

    private static List<Pair<Object, Object>> rows(int count, IntFunction<Object> key) {
        return IntStream.range(0, count)
                .mapToObj(row -> new Pair<Object, Object>(key.apply(row), row * 31L % 1009))
                .toList();
    }

    private static Combiner<Object, Object> anyCombiner(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> COLLECTING;
            case 1 -> ADDING;
            default ->
                Combiners.untyped(
                        new LongCombiner<>(List.of(LongCombiner.Kind.values()).get(random.nextInt(4))));
        };
    }

    /** SPARK-2043: different keys of one hash stay apart, also when they come from different spills. */
    @Test
    void everyStepAgreesWithAHashMapWithAnyAmountOfMemory() {
        long[] spills = {0};
        Seeds.each("HashAggregationTest#everyStepAgreesWithAHashMapWithAnyAmountOfMemory", 25, seed -> {
            Random random = new Random(seed);
            List<Pair<Object, Object>> rows = rows(random, 3000);
            Combiner<Object, Object> combiner = anyCombiner(random);
            Map<Object, Object> expected = expected(combiner, rows);
            try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                List<Pair<Object, Object>> partial = scene.partial(combiner, rows, PLENTY);
                assertThat(byKey(partial)).isEqualTo(expected);
                assertThat(scene.single(combiner, rows)).isEqualTo(partial);
                assertThat(scene.merge(combiner, states(combiner, rows))).isEqualTo(partial);
                assertThat(partial.stream().map(Pair::key))
                        .containsExactlyElementsOf(
                                rows.stream().map(Pair::key).distinct().toList());
                assertThat(scene.spills()).isZero();
            }
            boolean isPressed = random.nextBoolean();
            long memory = isPressed ? 1 << 20 : 12_000 + random.nextInt(100_000);
            try (AggregationScene scene =
                    new AggregationScene(temp, memory, random, isPressed ? 50 + random.nextInt(400) : 0)) {
                List<Pair<Object, Object>> partial = scene.partial(combiner, rows, memory / 2);
                assertThat(scene.spills()).isZero();
                assertThat(byKey(scene.merge(combiner, partial))).isEqualTo(expected);
                assertThat(byKey(scene.single(combiner, rows))).isEqualTo(expected);
                spills[0] += scene.spills();
            }
        });
        assertThat(spills[0]).isGreaterThan(5);
    }

    @Test
    void floatingPointStatesAreMergedInTheSameOrderWithAndWithoutSpills() throws Exception {
        Random random = new Random(1);
        Combiner<Object, Object> sum = Combiners.untyped(Combiners.reducing((Double a, Double b) -> a + b));
        List<Pair<Object, Object>> rows = IntStream.range(0, 5000)
                .mapToObj(row -> new Pair<Object, Object>(random.nextInt(200), Math.exp(random.nextInt(40))))
                .toList();
        try (AggregationScene scene = new AggregationScene(temp, 1 << 20, random, 300)) {
            assertThat(byKey(scene.merge(sum, rows))).isEqualTo(expected(sum, rows));
            assertThat(scene.spills()).isPositive();
        }
    }

    @Test
    void keysOfOneHashNeedNotFitIntoMemoryTogether() throws Exception {
        List<Pair<Object, Object>> rows = IntStream.range(0, 1200)
                .mapToObj(row -> new Pair<Object, Object>(new Colliding(row % 400, 1), row + "v".repeat(1000)))
                .toList();
        try (AggregationScene scene = new AggregationScene(temp, 300_000)) {
            assertThat(byKey(scene.merge(COLLECTING, states(COLLECTING, rows)))).isEqualTo(expected(COLLECTING, rows));
            assertThat(byKey(scene.single(COLLECTING, rows))).isEqualTo(expected(COLLECTING, rows));
            assertThat(scene.spills()).isGreaterThan(4);
        }
    }

    @Test
    void aFewGrowingStatesAreMeasured() throws Exception {
        List<Pair<Object, Object>> rows = IntStream.range(0, 8000)
                .mapToObj(row -> new Pair<Object, Object>(row < 40 ? row : 21 + row % 8, row + "v".repeat(100)))
                .toList();
        try (AggregationScene scene = new AggregationScene(temp, 1 << 20)) {
            List<Pair<Object, Object>> partial = scene.partial(COLLECTING, rows, 400_000);
            assertThat(partial).hasSizeBetween(48, 200);
            assertThat(byKey(scene.merge(COLLECTING, partial))).isEqualTo(expected(COLLECTING, rows));
            assertThat(scene.spills()).isPositive();
        }
    }

    @Test
    void oneStateThatExceedsMemoryFailsWithTheErrorCode() throws Exception {
        List<Pair<Object, Object>> rows = Collections.nCopies(3000, new Pair<>("hot", "v".repeat(1000)));
        try (AggregationScene scene = new AggregationScene(temp, 1 << 20)) {
            assertThatThrownBy(() -> scene.merge(COLLECTING, states(COLLECTING, rows)))
                    .isInstanceOfSatisfying(
                            EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OUT_OF_MEMORY));
        }
    }

    @Test
    void smallStatesAreAggregatedWithAlmostNoMemory() throws Exception {
        List<Pair<Object, Object>> rows = rows(1500, row -> "key" + row % 700);
        for (int bytes = 200; bytes < 100_000; bytes *= 7) {
            for (Combiner<Object, Object> combiner : List.of(SUM, COLLECTING)) {
                try (AggregationScene scene = new AggregationScene(temp, bytes)) {
                    assertThat(byKey(scene.merge(combiner, scene.partial(combiner, rows, bytes))))
                            .isEqualTo(expected(combiner, rows));
                }
            }
        }
    }

    @Test
    void aDiskThatIsFullAtAnyWriteIsAnErrorAndLeavesNothing() throws Exception {
        List<Pair<Object, Object>> rows = rows(1500, row -> "key" + row % 700);
        int failures = 0;
        for (int write = 1; write < 100; write += 1 + write / 5) {
            try (AggregationScene scene = new AggregationScene(temp, 200_000, new Random(write), 50)) {
                scene.task.failFromWrite(write);
                assertThat(byKey(scene.merge(SUM, rows))).isEqualTo(expected(SUM, rows));
                assertThat(byKey(scene.single(COLLECTING, rows))).isEqualTo(expected(COLLECTING, rows));
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("no space left");
                failures++;
            }
        }
        System.out.println("failed writes that took effect: " + failures);
        assertThat(failures).isGreaterThan(5);
    }

    @Test
    void rowsPassThroughIfMostKeysAreDistinct() throws Exception {
        List<Pair<Object, Object>> rows = rows(150_000, row -> row % 10 == 0 ? -1 : row);
        for (Combiner<Object, Object> combiner : List.of(SUM, ADDING)) {
            try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                List<Pair<Object, Object>> partial = scene.partial(combiner, rows, PLENTY);
                assertThat(partial.stream()
                                .filter(pair -> pair.key().equals(-1))
                                .count())
                        .isBetween(1500L, 1900L);
                assertThat(byKey(scene.merge(combiner, partial))).isEqualTo(expected(combiner, rows));
            }
        }
    }

    @Test
    void aHotKeyAmongDistinctOnesStaysAggregated() throws Exception {
        List<Pair<Object, Object>> rows = rows(300_000, row -> row % 2 == 0 ? -1 : row);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            List<Pair<Object, Object>> partial = scene.partial(SUM, rows, PLENTY);
            assertThat(partial).hasSizeBetween(150_002, 150_010);
            assertThat(byKey(scene.merge(SUM, partial))).isEqualTo(expected(SUM, rows));
        }
    }

    @Test
    void theFirstOfEqualKeysIsEmitted() throws Exception {
        List<Pair<Object, Object>> rows = rows(3, row -> row == 0 ? -0.0 : 0.0);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            assertThat(scene.merge(SUM, scene.partial(SUM, rows, PLENTY))).containsExactly(new Pair<>(-0.0, 93L));
        }
    }

    @Test
    void aNullValueAloneSurvivesFlushesAndSpills() throws Exception {
        List<Pair<Object, Object>> rows = new ArrayList<>(rows(3000, row -> row % 1000));
        rows.add(1700, new Pair<>(-1, null));
        try (AggregationScene scene = new AggregationScene(temp, 20_000)) {
            assertThat(byKey(scene.merge(SUM, scene.partial(SUM, rows, 10_000))))
                    .isEqualTo(expected(SUM, rows));
            assertThat(byKey(scene.single(SUM, rows))).isEqualTo(expected(SUM, rows));
        }
    }

    @Test
    void anExceptionOfTheCombinerIsThrownAsItIs() throws Exception {
        IllegalStateException mine = new IllegalStateException("not these two");
        Combiner<Object, Object> failing = Combiners.reducing((a, b) -> {
            throw mine;
        });
        List<Pair<Object, Object>> rows = rows(2000, row -> row % 1000);
        try (AggregationScene scene = new AggregationScene(temp, 20_000)) {
            assertThatThrownBy(() -> scene.partial(failing, rows(2, row -> 1), PLENTY))
                    .isSameAs(mine);
            assertThatThrownBy(() -> scene.merge(failing, rows)).isSameAs(mine);
            assertThatThrownBy(() -> scene.single(failing, rows)).isSameAs(mine);
            assertThat(scene.spills()).isPositive();
        }
    }
}
