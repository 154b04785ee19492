package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accumulators compute the same states as their combiners do value by value. */
class GroupedAccumulatorTest {

    private static final int SEEDS = 24;

    private static final Combiner<Object, Object> ALL = Combiners.untyped(new PartsCombiner<>(List.of(
            part(new LongCombiner<>(LongCombiner.Kind.SUM)),
            part(new LongCombiner<>(LongCombiner.Kind.MIN)),
            part(new LongCombiner<>(LongCombiner.Kind.MAX)),
            part(new LongCombiner<>(LongCombiner.Kind.COUNT)),
            part(new MomentsCombiner<Long>(Moments.SUM, value -> value)),
            part(new MomentsCombiner<Long>(Moments.MEAN, value -> value)),
            part(new MomentsCombiner<Long>(Moments.ALL, value -> value)))));

    private static final Combiner<Object, Object> WITH_LISTS = Combiners.untyped(
            new PartsCombiner<>(List.of(part(new LongCombiner<>(LongCombiner.Kind.SUM)), part(listing()))));

    @TempDir
    Path temp;

    private static PartsCombiner.Part part(Combiner<?, ?> combiner) {
        return new PartsCombiner.Part(value -> value, Combiners.untyped(combiner));
    }

    private static Combiner<Long, List<Long>> listing() {
        return new ObjectCombiner<>(
                value -> new ArrayList<>(List.of(value)),
                (list, value) -> {
                    list.add(value);
                    return list;
                },
                (list, more) -> {
                    list.addAll(more);
                    return list;
                });
    }

    @Test
    @SuppressWarnings("NullAway") // null is a key like any other
    void groupsAreCombinedAsOneByOne() {
        long[] spills = {0};
        Seeds.each("GroupedAccumulatorTest#groupsAreCombinedAsOneByOne", SEEDS, seed -> {
            Random random = new Random(seed);
            Combiner<Object, Object> combiner = random.nextBoolean() ? ALL : WITH_LISTS;
            int kind = random.nextInt(4);
            int keys = 1 + random.nextInt(1 << random.nextInt(12));
            List<Pair<Object, Object>> rows = new ArrayList<>();
            for (int i = random.nextInt(10_000); i >= 0; i--) {
                rows.add(new Pair<>(key(kind, random.nextInt(keys), random), (long) random.nextInt(1000)));
            }
            Map<Object, Object> expected = AggregationScene.expected(combiner, rows);
            long memory = random.nextInt(4) > 0 ? 40_000 : AggregationScene.PLENTY;
            try (AggregationScene scene = new AggregationScene(temp, memory, random, 0)) {
                Map<Object, Object> combined = AggregationScene.byKey(
                        random.nextBoolean()
                                ? scene.single(combiner, rows)
                                : scene.merge(combiner, scene.partial(combiner, rows, memory / 4)));
                assertThat(combined.keySet()).isEqualTo(expected.keySet());
                combined.forEach((key, result) ->
                        assertSame((Object[]) Objects.requireNonNull(expected.get(key)), (Object[]) result));
                spills[0] += scene.spills();
            }
        });
        assertThat(spills[0]).isPositive();
    }

    /** Integers, longs, texts that are one object each time or another, and all of them with null. */
    private static @Nullable Object key(int kind, int number, Random random) {
        return switch (kind) {
            case 0 -> number;
            case 1 -> (long) number << 32 | number;
            case 2 -> random.nextBoolean() ? "key " + number : ("key " + number).intern();
            default ->
                number == 0
                        ? null
                        : number % 3 == 0
                                ? (Object) number
                                : number % 3 == 1 ? (Object) (long) number : "key " + number;
        };
    }

    /** Means and squares may differ in what is rounded off where groups were merged. */
    private static void assertSame(Object[] expected, Object[] parts) {
        for (int i = 0; i < parts.length; i++) {
            Object wanted = expected[i];
            if (wanted instanceof double[] numbers) {
                assertThat((double[]) parts[i])
                        .usingComparatorWithPrecision(
                                1e-9 * (1 + Arrays.stream(numbers).max().orElseThrow()))
                        .containsExactly(numbers);
            } else {
                assertThat(parts[i]).isEqualTo(wanted);
            }
        }
    }

    @Test
    void aNullAloneIsPassedThroughAndWithAnotherValueFails() throws Exception {
        GroupedAccumulator<Long, Long> sums = new LongCombiner<Long>(LongCombiner.Kind.SUM).accumulator();
        sums.resize(2, SpareArrays.NONE);
        sums.create(0, null);
        sums.create(1, 5L);
        sums.add(1, 2L);
        assertThat(sums.get(0)).isNull();
        assertThat(sums.get(1)).isEqualTo(7);
        assertThatThrownBy(() -> sums.add(0, 1L)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> sums.add(1, null)).isInstanceOf(NullPointerException.class);
    }
}
