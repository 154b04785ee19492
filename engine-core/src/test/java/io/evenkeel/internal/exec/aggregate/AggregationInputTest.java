package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.exec.aggregate.AggregationScene.byKey;
import static io.evenkeel.internal.exec.aggregate.AggregationScene.expected;
import static io.evenkeel.internal.exec.project.TestColumns.columns;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single rows with objects as values are buffered once there are many groups, if that cannot be observed. */
class AggregationInputTest {
    private static final int KEYS = 6_000;

    @TempDir
    private Path directory;

    record Money(BigDecimal amount, String note) {}

    record Total(int count, Money money) {
        /** Depends on the order of its arguments. */
        Total plus(Total other) {
            return new Total(
                    Math.addExact(count, other.count),
                    new Money(money.amount.add(other.money.amount), money.note + other.money.note));
        }
    }

    private static final Combiner<Object, Object> PLUS = Combiners.untyped(Combiners.reducing(Total::plus));

    private static List<Pair<Object, Object>> rows(IntFunction<Object> key, IntFunction<Object> value) {
        List<Pair<Object, Object>> rows = new ArrayList<>();
        for (int row = 0; row < 3 * KEYS; row++) {
            rows.add(Pair.of(key.apply(row), value.apply(row)));
        }
        return rows;
    }

    private static Total total(int count) {
        return new Total(count, new Money(BigDecimal.valueOf(count, count % 3), "n" + count));
    }

    @Test
    void bufferedRowsAreCombinedInTheirOrder() {
        Seeds.each("AggregationInputTest", 2, seed -> {
            Random random = new Random(seed);
            List<Pair<Object, Object>> rows = rows(
                    row -> row == 17_000 ? "a wider key" : (Object) random.nextInt(KEYS), AggregationInputTest::total);
            try (AggregationScene scene = new AggregationScene(directory, AggregationScene.PLENTY, random, 15_000)) {
                Map<Object, Object> expected = expected(PLUS, rows);
                assertThat(byKey(scene.single(PLUS, rows))).isEqualTo(expected);
                assertThat(byKey(scene.merge(PLUS, scene.partial(PLUS, rows, 1 << 24))))
                        .isEqualTo(expected);
            }
        });
    }

    @Test
    void valuesOfAReduceFunctionPassThroughInTheirColumns() {
        ColumnRows totals =
                columns(IntStream.range(0, 9).mapToObj(row -> total(row)).toList());
        RowForm form = totals.records().form();
        RowValues values = new RowValues(RowWork.ofSteps(List.of()), 9);
        values.takeAll(3, 2);
        values.leave(
                Map.of(0, new LateValues(form, totals.records().assembler(), SameValue.function(), null, form)),
                totals.columns());

        Batch states = Objects.requireNonNull(new GroupTable(PLUS, TestBatches.CODECS).singletons(values));

        assertThat(IntStream.range(0, states.size()).mapToObj(states::value)).containsExactly(total(3), total(4));
        assertThat(new GroupTable(AggregationScene.COLLECTING, TestBatches.CODECS).singletons(values))
                .isNull();
    }

    @Test
    void aPureCombinerReportsItsBufferedRowAndAnImpureOneIsNotDeferred() throws Exception {
        List<Pair<Object, Object>> rows =
                rows(row -> row % KEYS, row -> total(row == KEYS + 77 ? Integer.MAX_VALUE : row));
        AtomicInteger calls = new AtomicInteger();
        Combiner<Object, Object> counting = Combiners.untyped(Combiners.<Total>reducing((first, next) -> {
            calls.incrementAndGet();
            return first.plus(next);
        }));
        try (AggregationScene scene = new AggregationScene(directory, AggregationScene.PLENTY)) {
            assertThatThrownBy(() -> scene.single(counting, rows)).isInstanceOf(ArithmeticException.class);
            assertThat(scene.failedRows).isEmpty();
            assertThatThrownBy(() -> scene.single(PLUS, rows)).isInstanceOf(ArithmeticException.class);
            assertThat(scene.failedRows).containsExactly(rows.get(KEYS + 77));
        }
    }

    @Test
    void inputsMayShareAReusedObject() throws Exception {
        int[] reused = {0};
        Combiner<Object, Object> first = Combiners.reducing(new Selection.First());
        Combiner<Object, Object> both = Combiners.untyped(new PartsCombiner<>(List.of(
                new PartsCombiner.Part(value -> fill(reused, (Integer) value), first),
                new PartsCombiner.Part(value -> fill(reused, -(Integer) value), first))));
        try (AggregationScene scene = new AggregationScene(directory, AggregationScene.PLENTY)) {
            Map<Object, Object> states = byKey(scene.single(both, rows(row -> row % KEYS, row -> row)));
            for (int key = 0; key < KEYS; key++) {
                assertThat(states.get(key)).isEqualTo(new Object[] {new int[] {key}, new int[] {-key}});
            }
        }
    }

    record Node(int number, @Nullable Node next) {}

    @Test
    void aValueThatIsOnlyReadIsNotCopied() throws Exception {
        Node chain = Stream.iterate(new Node(1, null), next -> new Node(1, next))
                .skip(100_000)
                .findFirst()
                .orElseThrow();
        Combiner<Object, Object> sum = Combiners.untyped(
                ObjectCombiner.<Node, Long>from(() -> 0L, (total, node) -> total + node.number(), Long::sum));
        try (AggregationScene scene = new AggregationScene(directory, AggregationScene.PLENTY)) {
            assertThat(byKey(scene.single(sum, rows(row -> row % KEYS, row -> chain)))
                            .values())
                    .hasSize(KEYS)
                    .containsOnly(3L);
        }
    }

    @Test
    void aLargeValueEndsItsBatch() throws Exception {
        List<Pair<Object, Object>> rows = rows(row -> row % KEYS, row -> total(1));
        rows.set(KEYS + 1, Pair.of(1, new Total(Integer.MAX_VALUE, new Money(BigDecimal.ONE, "x".repeat(400_000)))));
        int[] read = {0};
        Iterable<Pair<Object, Object>> counted =
                () -> rows.stream().peek(row -> read[0]++).iterator();
        try (AggregationScene scene = new AggregationScene(directory, AggregationScene.PLENTY)) {
            assertThatThrownBy(() -> scene.single(PLUS, counted)).isInstanceOf(ArithmeticException.class);
            assertThat(scene.failedRows).hasSize(1);
            assertThat(read[0]).isEqualTo(KEYS + 2);
        }
    }

    private static int[] fill(int[] array, int value) {
        array[0] = value;
        return array;
    }
}
