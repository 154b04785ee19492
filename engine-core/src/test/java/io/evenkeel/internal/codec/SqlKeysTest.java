package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SqlKeysTest {

    /** Counts how often it is converted. */
    @SuppressWarnings("serial") // never serialised
    private static final class Counted extends BigDecimal {
        private final AtomicInteger conversions = new AtomicInteger();

        Counted() {
            super("1.50");
        }

        @Override
        public BigDecimal stripTrailingZeros() {
            conversions.incrementAndGet();
            return super.stripTrailingZeros();
        }
    }

    @Test
    void mapsAreEqualIfTheirNumbersAre() {
        assertThat(SqlKeys.of(Map.of(1, 2.5))).isEqualTo(SqlKeys.of(Map.of(1L, new BigDecimal("2.50"))));
    }

    @Test
    void aMapWithEqualKeysLosesNoEntry() {
        Object key = SqlKeys.of(Map.of(1, "a", 1L, "b"));

        assertThat(key).isEqualTo(SqlKeys.of(Map.of(1L, "b", 1, "a")));
        assertThat(key).isNotIn(SqlKeys.of(Map.of(1, "a")), SqlKeys.of(Map.of(1, "b")));
    }

    @Test
    void aValueInNestedMapsWithEqualKeysIsConvertedOnce() {
        Counted number = new Counted();
        Object nested = number;
        for (int depth = 0; depth < 6; depth++) {
            nested = Map.of(1, nested, 1L, "other");
        }

        assertThat(SqlKeys.of(nested)).isInstanceOf(Map.class);
        assertThat(number.conversions).hasValue(1);
    }
}
