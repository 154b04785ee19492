package io.evenkeel.internal.exec.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class KeyChecksumTest {
    private static final PartitionRule RULE = new PartitionRule.ByHash(2);

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    record Total(String name, double sum) {}

    static Stream<DoubleFunction<Object>> fractionalKeys() {
        return Stream.of(
                sum -> sum,
                sum -> (float) sum,
                BigDecimal::valueOf,
                sum -> Pair.of("a", sum),
                sum -> new Total("a", sum),
                sum -> Row.from(new Total("a", sum)),
                sum -> List.of(1, sum),
                Optional::of);
    }

    private static long ofObjects(List<?> keys, List<?> values) {
        KeyChecksum checksum = new KeyChecksum(RULE);
        for (int row = 0; row < keys.size(); row++) {
            checksum.add(keys.get(row), values.get(row));
        }
        return checksum.value();
    }

    private Batch batch(List<?> objects) {
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        objects.forEach(builder::widen);
        objects.forEach(builder::add);
        return builder.build();
    }

    /** Returns the checksum, which must be the same for objects and for columns. */
    private long checksum(List<?> keys, List<?> values) {
        KeyChecksum ofPairs = new KeyChecksum(RULE);
        ofPairs.add(Batch.pairs(batch(keys), batch(values)), new BatchHasher().of(batch(keys)), new int[keys.size()]);
        assertThat(ofPairs.value()).isEqualTo(ofObjects(keys, values));
        return ofPairs.value();
    }

    @ParameterizedTest
    @MethodSource("fractionalKeys")
    void rowsThatTradeFractionalKeysChangeIt(DoubleFunction<Object> key) {
        List<Object> keys = List.of(key.apply(0.5), key.apply(1.5));
        assertThat(checksum(keys, List.of("a", "b")))
                .isEqualTo(checksum(List.of(keys.get(1), keys.get(0)), List.of("b", "a")))
                .isNotEqualTo(checksum(keys, List.of("b", "a")));
        assertThat(new KeyChecksum(RULE).tryAdd(batch(keys))).isFalse();
    }

    static Stream<DoubleFunction<Object>> valuesWithDoubles() {
        return Stream.of(
                sum -> sum,
                sum -> Pair.of(1L, new Total("a", sum)),
                sum -> Row.from(new Total("a", sum)),
                sum -> List.of(1, sum),
                sum -> new double[] {sum},
                Optional::of);
    }

    @ParameterizedTest
    @MethodSource("valuesWithDoubles")
    void theLastDigitsOfValuesDoNotCount(DoubleFunction<Object> value) {
        List<Object> keys = List.of(0.5, 1.5);
        assertThat(checksum(keys, List.of(value.apply(3), value.apply(3.00001))))
                .isEqualTo(checksum(keys, List.of(value.apply(Math.nextDown(3.0)), value.apply(Math.nextUp(3.00001)))))
                .isNotEqualTo(checksum(keys, List.of(value.apply(3.00001), value.apply(3))));
    }

    @Test
    void aSortKeyMayDifferInItsLastDigitsUnlessItsRowMoves() {
        double above = Math.nextUp(3.0);
        assertThat(ofSort(List.of(3.0, above), 0, 1))
                .isEqualTo(ofSort(List.of(Math.nextDown(3.0), Math.nextUp(above)), 0, 1))
                .isNotEqualTo(ofSort(List.of(above, 3.0), 1, 0));
    }

    @SuppressWarnings("NullAway") // the checksum reads no bounds
    private long ofSort(List<Double> keys, int... partitions) {
        KeyChecksum checksum =
                new KeyChecksum(new PartitionRule.ByRange(2, null, Comparator.comparing(Double.class::cast)));
        checksum.add(Batch.pairs(batch(keys), batch(List.of("a", "b"))), new long[0], partitions);
        return checksum.value();
    }

    @Test
    void theValuesOfOtherKeysDoNotCount() {
        List<Object> keys = List.of(Pair.of("a", 1L), Pair.of("b", 2L));
        KeyChecksum ofKeys = new KeyChecksum(RULE);
        assertThat(ofKeys.tryAdd(batch(keys))).isTrue();
        assertThat(checksum(keys, List.of(0.1, 0.2)))
                .isEqualTo(ofKeys.value())
                .isNotEqualTo(checksum(List.of(Pair.of("a", 1L), Pair.of("b", 3L)), List.of(0.1, 0.2)));
    }

    @Test
    void aValueWithoutAHashLeavesOnlyTheKeysInAnyOrder() {
        assertThat(ofObjects(List.of(0.5, 1.5), List.of("a", new Object())))
                .isEqualTo(ofObjects(List.of(1.5, 0.5), List.of(new Object(), "a")))
                .isNotEqualTo(ofObjects(List.of(2.5, 0.5), List.of(new Object(), "a")));
    }
}
