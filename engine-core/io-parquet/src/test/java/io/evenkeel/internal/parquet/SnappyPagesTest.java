package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.Snappy;

/** Small pages, which are decompressed in Java, and large ones behave alike. */
class SnappyPagesTest {

    private static final int PADDING = 16;
    private static final int START = 3;

    @ParameterizedTest
    @ValueSource(ints = {1_000, 200_000})
    void aPageIsDecompressedUnlessItIsTruncatedOrHasAnotherLength(int length) throws IOException {
        byte[] page = new byte[length];
        Random random = new Random(length);
        for (int i = 0; i < length; i++) {
            page[i] = (byte) random.nextInt(3);
        }
        byte[] block = Snappy.compress(page);
        byte[] file = new byte[START + block.length + PADDING];
        System.arraycopy(block, 0, file, START, block.length);
        byte[] plain = new byte[length + PADDING];

        assertThat(SnappyPages.decompress(file, START, block.length, plain, length - 1))
                .isEqualTo(length);
        assertThat(plain).isEqualTo(new byte[plain.length]);

        assertThat(SnappyPages.decompress(file, START, block.length, plain, length))
                .isEqualTo(length);
        assertThat(Arrays.copyOf(plain, length)).isEqualTo(page);

        assertThatThrownBy(() -> SnappyPages.decompress(file, START, block.length - 9, plain, length))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("corrupt");
    }
}
