package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.stats.LongAccumulator;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Copies of a function share an analysis only if what they capture is equal and immutable. */
class CachedAnalysisTest {

    private static SerializableFunction<Long, Long> plus(long offset) {
        return n -> n + offset;
    }

    private static SerializableFunction<Long, Long> twice(SerializableFunction<Long, Long> function) {
        return n -> function.apply(function.apply(n));
    }

    private static SerializableFunction<Long, Boolean> in(List<Long> numbers) {
        return n -> numbers.contains(n);
    }

    @Test
    void equalCopiesAreAnalysedOnce() {
        assertThat(FunctionReads.of(twice(plus(1)))).isSameAs(FunctionReads.of(twice(plus(1))));
        assertThat(LambdaAnalyzer.effects(twice(plus(1)))).isSameAs(LambdaAnalyzer.effects(twice(plus(1))));
    }

    private static SerializableFunction<Long, Long> counting(LongAccumulator calls) {
        return n -> {
            calls.add(1);
            return n;
        };
    }

    @Test
    void copiesOfAnAccumulatorShareAnAnalysisButNoCode() {
        SerializableFunction<Long, Long> first = counting(new LongAccumulator(1, "calls"));

        assertThat(LambdaAnalyzer.analyze(first, null))
                .isSameAs(LambdaAnalyzer.analyze(counting(new LongAccumulator(1, "calls")), null))
                .isNotSameAs(LambdaAnalyzer.analyze(counting(new LongAccumulator(1, "others")), null));
        assertThat(LambdaAnalyzer.isPure(first)).isFalse();
        assertThat(FunctionKey.of(first)).isEmpty();
    }

    @Test
    void equalListsThatTreatNullDifferentlyShareNoCode() {
        // contains(null) throws for the first and returns false for the second
        assertThat(FunctionKey.of(in(List.of(1L, 2L, 3L))))
                .isPresent()
                .isEqualTo(FunctionKey.of(in(List.of(1L, 2L, 3L))))
                .isNotEqualTo(FunctionKey.of(in(Stream.of(1L, 2L, 3L).toList())));
    }

    @Test
    void aVeryLargeConstantIsPureButHasNoKey() {
        List<Long> numbers = LongStream.range(0, FunctionKey.MAX_VALUES).boxed().toList();
        assertThat(FunctionKey.of(in(List.copyOf(numbers.subList(1, numbers.size())))))
                .isPresent();
        assertThat(FunctionKey.of(in(numbers))).isEmpty();
        assertThat(LambdaAnalyzer.isPure(in(numbers))).isTrue();
    }

    @Test
    void capturedObjectsDecideTheResult() {
        assertThat(LambdaAnalyzer.isPure(twice(plus(1)))).isTrue();
        assertThat(LambdaAnalyzer.isPure(twice(n -> n + System.nanoTime()))).isFalse();
        assertThat(LambdaAnalyzer.isPure(in(List.of(1L)))).isTrue();
        assertThat(LambdaAnalyzer.isPure(in(new ArrayList<>(List.of(1L))))).isFalse();
    }
}
