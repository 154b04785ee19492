package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.exec.exchange.RawTag;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest rows that are kept in columns are those that the combiner retains as objects, ties included. */
@SuppressWarnings("NullAway") // components may be null
@Tag("large")
final class GroupedTopRowsTest {
    private static final long PLENTY = 1L << 28;

    record Sale(long id, BigDecimal price, String shop, String note) {}

    private static final List<SerializableComparator<Sale>> ORDERS = List.of(
            SerializableComparator.comparing(Sale::price),
            SerializableComparator.comparing(Sale::id),
            SerializableComparator.comparing(Sale::price).reversed().thenComparing(Sale::shop));

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    @TempDir
    Path temp;

    /** A price of another scale cannot be compared by its words. */
    private static List<Pair<Object, Object>> rows(Random random, int count, int keys, int firstOtherScale) {
        return IntStream.range(0, count)
                .mapToObj(row -> new Pair<Object, Object>(
                        random.nextInt(9) == 0 ? -1 : random.nextInt(keys),
                        new Sale(
                                row,
                                BigDecimal.valueOf(random.nextInt(40), row < firstOtherScale ? 2 : row % 3),
                                "é" + random.nextInt(30),
                                row > count / 2 && row % 9 == 0 ? null : "n" + row)))
                .toList();
    }

    @Test
    void everyStepRetainsTheSameRows() {
        Seeds.each("GroupedTopRowsTest#everyStepRetainsTheSameRows", 6, seed -> {
            Random random = new Random(seed);
            Combiner<Object, Object> top = Combiners.untyped(new TopCombiner<>(
                    List.of(1, 3, 10, TopSlots.MAX_COUNT).get(random.nextInt(4)), ORDERS.get(random.nextInt(3))));
            List<Pair<Object, Object>> rows =
                    rows(random, 20_000, random.nextBoolean() ? 50 : 9_000, random.nextInt(40_000));
            Map<Object, Object> expected = expected(top, rows);
            try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                scene.feedsBatches = true;
                assertThat(byKey(scene.single(top, rows))).isEqualTo(expected);
                assertThat(byKey(scene.merge(top, scene.partial(top, rows, 1 << 18))))
                        .isEqualTo(expected);
            }
            try (AggregationScene scene = new AggregationScene(temp, 1 << 22, random, 700)) {
                assertThat(byKey(scene.merge(top, AggregationScene.states(top, rows))))
                        .isEqualTo(expected);
                assertThat(scene.spills()).isPositive();
            }
        });
    }

    @Test
    void rowsThatBypassThePartialStepAreMergedWithItsStates() throws Exception {
        Combiner<Object, Object> top = Combiners.untyped(new TopCombiner<>(2, ORDERS.get(2)));
        for (int firstOtherScale : new int[] {50_000, Integer.MAX_VALUE}) {
            List<Pair<Object, Object>> rows = rows(new Random(1), 60_000, 40_000, firstOtherScale);
            try (AggregationScene scene = new AggregationScene(temp, PLENTY)) {
                scene.feedsBatches = true;
                List<Batch> shuffled = scene.partialWithBypass(top, rows);

                assertThat(shuffled).anyMatch(batch -> RawTag.marks(batch.rowType()));
                assertThat(byKey(scene.mergeWithRawInputs(top, shuffled))).isEqualTo(expected(top, rows));
            }
        }
    }

    @Test
    void onlyComparatorsOfFieldsKeepRowsInColumns() {
        for (SerializableComparator<Sale> order : ORDERS) {
            TopCombiner<Sale> top = new TopCombiner<>(2, order);
            GroupedTopRows states =
                    new GroupedTopRows(top, SelectionInput.of(top).orElseThrow(), codecs);
            BatchBuilder sales = BatchBuilder.ofValues(codecs);
            Sale sale = new Sale(1, BigDecimal.ONE, "a", null);
            sales.add(sale);
            states.resize(1, SpareArrays.NONE);

            assertThat(states.tryAddRaw(new int[] {~0}, Batch.tuples(List.of(sales.build()))))
                    .isTrue();
            assertThat(states.get(0)).isEqualTo(List.of(sale));
            assertThat(states.groupsAtATime()).isBetween(1, Batch.MAX_ROWS / 2);
        }
        assertThat(SelectionInput.of(new TopCombiner<>(TopSlots.MAX_COUNT + 1, ORDERS.get(0))))
                .isEmpty();
        assertThat(SelectionInput.of(new TopCombiner<Sale>(
                        2, (a, b) -> a.shop().length() - b.shop().length())))
                .isEmpty();
    }
}
