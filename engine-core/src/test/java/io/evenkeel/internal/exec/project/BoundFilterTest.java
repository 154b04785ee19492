package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A bound rejects only keys that come after it, and some of them wherever their words are ordered. */
@SuppressWarnings("NullAway") // keys may be null
final class BoundFilterTest {

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    @Test
    void numbersAndTimesAreRejectedOnTheirWords() {
        assertThat(rejected(Long.MIN_VALUE, -1L, null, 0L, Long.MAX_VALUE)).isPositive();
        assertThat(rejected(Integer.MIN_VALUE, 7, 7, null, Integer.MAX_VALUE)).isPositive();
        assertThat(rejected(Double.NEGATIVE_INFINITY, -0.0, 0.0, 1.5, Double.NaN, null))
                .isPositive();
        assertThat(rejected(Instant.MIN, Instant.EPOCH, Instant.ofEpochSecond(0, 1), null))
                .isPositive();
        assertThat(rejected(
                        new BigDecimal("2.5"), new BigDecimal("2.50"), null, BigDecimal.TEN.pow(30), BigDecimal.ONE))
                .isPositive();
    }

    @Test
    void otherKeysRemain() {
        assertThat(rejected("a", "b", null)).isZero();
        assertThat(rejected(1f, 2f)).isZero();
    }

    /** Returns the fewest rejections for any order of one or two fields. */
    private int rejected(Object... fields) {
        int fewest = Integer.MAX_VALUE;
        for (int bits = 0; bits < 8; bits++) {
            KeyOrder.Direction direction = new KeyOrder.Direction((bits & 1) != 0, (bits & 2) != 0);
            KeyOrder order = new KeyOrder(Collections.nCopies(1 + bits / 4, direction));
            List<Object> keys = new ArrayList<>();
            for (Object field : fields) {
                keys.add(order.fields().size() == 1 ? field : new Pair<>(field, keys.size()));
            }
            fewest = Math.min(
                    fewest,
                    keys.stream()
                            .mapToInt(bound -> rejectedBy(bound, order, keys))
                            .sum());
        }
        return fewest;
    }

    private int rejectedBy(Object bound, KeyOrder order, List<Object> keys) {
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        keys.forEach(builder::add);
        ColumnRows rows = new BatchView(builder.rowType()).of(builder.build());
        int[] positions = IntStream.range(0, keys.size()).toArray();
        int count = new BoundFilter(order, () -> bound)
                .narrow(rows, RowProjection.of(rows, SameValue.function()).orElseThrow(), positions, keys.size());
        assertThat(Arrays.copyOf(positions, count))
                .containsSubsequence(IntStream.range(0, keys.size())
                        .filter(row -> order.compare(keys.get(row), bound) <= 0)
                        .toArray());
        return keys.size() - count;
    }
}
