package io.evenkeel.internal.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.vector.Vector;
import org.junit.jupiter.api.Test;

final class KeyPackingTest {
    @Test
    void aGrowingFieldOfAWideKeySeldomChangesTheLayout() {
        Vector[] key = {new Vector(), new Vector()};
        key[0].open(2)[1] = Long.MAX_VALUE;
        KeyPacking packing = new KeyPacking(2);
        int changes = 0;
        for (long id = 1; id < 1 << 20; id *= 2) {
            key[1].open(2)[1] = id;
            if (!packing.pack(key, 2, new long[packing.words()][2])) {
                packing = packing.with(key, 2, changes++ > 0);
                assertThat(packing.pack(key, 2, new long[packing.words()][2])).isTrue();
            }
        }
        assertThat(packing.words()).isEqualTo(2);
        assertThat(changes).isLessThanOrEqualTo(5);
    }
}
