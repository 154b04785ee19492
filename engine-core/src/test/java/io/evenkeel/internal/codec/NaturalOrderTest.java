package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class NaturalOrderTest {

    record Distance(int signed) {
        @Override
        public int signed() {
            return Math.abs(signed);
        }
    }

    @Test
    void recordsAreOrderedByTheirFieldsAsTheirColumnsAre() {
        assertThat(NaturalOrder.compare(new Distance(-2), new Distance(1))).isNegative();
        assertThat(NaturalOrder.components(new Distance(-2))).containsExactly(-2);
    }
}
