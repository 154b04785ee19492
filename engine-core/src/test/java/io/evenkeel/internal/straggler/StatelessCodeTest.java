package io.evenkeel.internal.straggler;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.DecimalCombiner;
import io.evenkeel.internal.exec.aggregate.NumberCombiner;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.stats.LongAccumulator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which functions are proven stateless. */
class StatelessCodeTest {

    private record Noisy(long number) {
        @Override
        public String toString() {
            return Long.toString(System.nanoTime());
        }
    }

    private static boolean maps(SerializableFunction<Long, Object> function) {
        return new StatelessCode(false).accepts(new MapOperator<>("map", function));
    }

    private static boolean flatMaps(SerializableFunction<Long, Iterable<?>> function) {
        return new StatelessCode(false).accepts(new FlatMapOperator<Long, Object>(function));
    }

    private static boolean reduces(SerializableBiFunction<Object, Object, Object> function) {
        return new StatelessCode(false).acceptsCombiner(new ObjectCombiner<>(row -> row, function, function));
    }

    @Test
    void accumulatingAndWaitingAreStateless() {
        LongAccumulator sum = new LongAccumulator(1, "sum");
        assertThat(maps(n -> {
                    sum.add(n);
                    try {
                        TimeUnit.MILLISECONDS.sleep(n);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new IllegalStateException(e);
                    }
                    return n;
                }))
                .isTrue();
    }

    @Test
    void stateIsNot() {
        LongAccumulator sum = new LongAccumulator(1, "sum");
        List<Long> seen = new ArrayList<>();
        assertThat(maps(n -> sum.value())).isFalse();
        assertThat(maps(n -> seen.add(n))).isFalse();
        assertThat(maps(n -> System.nanoTime())).isFalse();
        assertThat(maps(n -> Thread.currentThread().getName())).isFalse();
        assertThat(maps(n -> Thread.currentThread())).isFalse();
    }

    @Test
    void aListMayHoldObjectsWhoseMethodsAreNotCalled() {
        assertThat(flatMaps(n -> List.of(new Noisy(n)))).isTrue();
        assertThat(maps(n -> {
                    List<Noisy> list = new ArrayList<>();
                    list.add(new Noisy(n));
                    return "" + list;
                }))
                .isFalse();
        assertThat(flatMaps(n -> (Iterable<?>) (Object) n)).isFalse();
    }

    @Test
    void aStreamIsAsStatelessAsItsFunctions() {
        List<String> seen = new ArrayList<>();
        assertThat(flatMaps(n -> Arrays.stream(n.toString().split("0"))
                        .map(part -> new Noisy(part.length()))
                        .toList()))
                .isTrue();
        assertThat(flatMaps(n -> Arrays.stream(n.toString().split("0"))
                        .filter(part -> seen.add(part))
                        .toList()))
                .isFalse();
    }

    @Test
    void exactSumsMergeInAnyWay() {
        StatelessCode code = new StatelessCode(false);
        assertThat(code.acceptsCombiner(new DecimalCombiner())).isTrue();
        assertThat(code.acceptsCombiner(new NumberCombiner(NumberCombiner.Kind.LONG_SUM)))
                .isTrue();
        assertThat(code.acceptsCombiner(new NumberCombiner(NumberCombiner.Kind.VARIANCE)))
                .isFalse();
    }

    @Test
    void roundingIsNotAssociative() {
        assertThat(reduces((a, b) -> (Long) a + (Long) b)).isTrue();
        assertThat(reduces((a, b) -> (Double) a + (Double) b)).isFalse();
    }
}
