package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.PLENTY;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Selections that keep their rows in columns agree with the reduce function on objects. */
@SuppressWarnings("NullAway") // values and ranks may be null
final class GroupedSelectionTest {

    private record Version(Instant time, String text) {}

    private static final Combiner<Object, Object> LATEST =
            Combiners.largestBy(value -> value instanceof Version version ? version.time() : null);

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    @TempDir
    Path temp;

    /** Times mostly ascend and have ties. The row type widens twice near the end. */
    private static Object value(int row, Random random) {
        if (row > 9_000 && row % 50 == 0) {
            return row > 11_000 ? "other " + row : null;
        }
        Instant time = row % 97 == 0 ? null : Instant.ofEpochSecond(row / 500 + random.nextInt(2));
        return new Version(time, "é".repeat(random.nextInt(60)) + row);
    }

    @Test
    void mergesKeepTheSameRowsWithAndWithoutSpills() {
        Seeds.each("GroupedSelectionTest#mergesKeepTheSameRowsWithAndWithoutSpills", 4, seed -> {
            Random random = new Random(seed);
            int keys = random.nextBoolean() ? 300 : 20_000;
            List<Pair<Object, Object>> rows = IntStream.range(0, 12_000)
                    .mapToObj(row -> new Pair<Object, Object>(random.nextInt(keys), value(row, random)))
                    .toList();
            for (Combiner<Object, Object> combiner : List.of(LATEST, GroupKeys.FIRST_ROW)) {
                assertThat(new GroupTable(combiner, codecs).isColumnar()).isTrue();
                try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                }
                try (AggregationScene scene = new AggregationScene(temp, 1 << 20, random, 700)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                    assertThat(scene.spills()).isPositive();
                }
            }
        });
    }

    private static Combiner<Object, Object> reducing(SerializableBiFunction<Version, Version, Version> function) {
        return Combiners.untyped(Combiners.reducing(function));
    }

    @Test
    void functionsThatReturnAnArgumentKeepItInColumns() {
        List<Combiner<Object, Object>> combiners = List.of(
                reducing((a, b) -> a.time().isAfter(b.time()) ? a : b),
                reducing((a, b) -> a.time().isBefore(b.time()) ? b : a),
                reducing((a, b) -> a.text().length() <= b.text().length() ? a : b),
                reducing((a, b) -> b));
        Seeds.each("GroupedSelectionTest#functionsThatReturnAnArgumentKeepItInColumns", 2, seed -> {
            Random random = new Random(seed);
            int keys = random.nextBoolean() ? 300 : 20_000;
            List<Pair<Object, Object>> rows = IntStream.range(0, 12_000)
                    .mapToObj(row -> new Pair<Object, Object>(
                            random.nextInt(keys),
                            new Version(
                                    Instant.ofEpochSecond(random.nextInt(4)), "é".repeat(random.nextInt(60)) + row)))
                    .toList();
            for (Combiner<Object, Object> combiner : combiners) {
                assertThat(new GroupTable(combiner, codecs).isColumnar()).isTrue();
                try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                }
                try (AggregationScene scene = new AggregationScene(temp, 1 << 20, random, 700)) {
                    assertThat(byKey(scene.merge(combiner, rows))).isEqualTo(expected(combiner, rows));
                    assertThat(scene.spills()).isPositive();
                }
            }
        });
    }

    @Test
    void otherFunctionsKeepObjects() {
        assertThat(List.of(
                        reducing((a, b) -> a.time().isAfter(b.time()) ? a : new Version(b.time(), a.text())),
                        reducing((a, b) -> a.time().equals(b.time()) ? null : a),
                        reducing((a, b) -> a.time().isAfter(Instant.now()) ? a : b),
                        reducing((a, b) -> a.equals(b) ? a : b)))
                .noneMatch(combiner -> new GroupTable(combiner, codecs).isColumnar());
    }

    @Test
    void replacedRowsAreFreed() throws Exception {
        GroupedSelection states = new GroupedSelection(new Selection.Largest(text -> text, null), codecs);
        states.resize(1);
        states.create(0, "");
        for (int row = 10_000; row < 20_000; row++) {
            states.add(0, row + "x".repeat(1_000));
        }
        assertThat(states.variableBytes()).isLessThan(1 << 20);
        assertThat(states.get(0)).isEqualTo(19_999 + "x".repeat(1_000));
    }

    @Test
    void aRankFailsOnlyIfItIsCompared() throws Exception {
        Combiner<Object, Object> strict = Combiners.largestBy((Version version) -> version.time());
        Pair<Object, Object> missing = new Pair<>(1, null);
        try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
            assertThat(scene.merge(strict, List.of(missing))).containsExactly(missing);
            assertThatThrownBy(() -> scene.merge(strict, List.of(missing, missing)))
                    .isInstanceOf(NullPointerException.class);
        }
    }
}
