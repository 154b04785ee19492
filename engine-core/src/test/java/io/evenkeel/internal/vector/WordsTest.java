package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WordsTest {

    @Test
    void rangesDifferByEachOfTheirBytesAndByNoOther() {
        for (int length = Long.BYTES; length < 40; length++) {
            for (int changed = 0; changed < length + 2; changed++) {
                byte[] other = new byte[length + 2];
                other[changed] = 1;
                assertThat(Words.areEqual(new byte[length], 0, other, 1, length))
                        .as("byte %d of %d", changed, length)
                        .isEqualTo(changed == 0 || changed > length);
            }
        }
    }
}
