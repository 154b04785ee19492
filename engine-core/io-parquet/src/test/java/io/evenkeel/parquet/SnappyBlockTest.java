package io.evenkeel.parquet;

import static io.evenkeel.internal.codec.compression.SnappyBlock.decompress;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

/** Blocks that the native library packed, unpacked in plain Java. */
class SnappyBlockTest {

    /** Runs of all lengths, and bytes that come again after a while or never. */
    private static byte[] random(SplittableRandom random) {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(1, 19))];
        int filled = 0;
        while (filled < bytes.length) {
            int length = Math.min(bytes.length - filled, 1 + random.nextInt(1 << random.nextInt(1, 18)));
            int back = filled == 0 ? 0 : 1 + random.nextInt(Math.min(filled, 1 << random.nextInt(1, 18)));
            boolean isNew = back == 0 || random.nextInt(3) == 0;
            for (int i = filled; i < filled + length; i++) {
                bytes[i] = isNew ? (byte) random.nextInt() : bytes[i - back];
            }
            filled += length;
        }
        return bytes;
    }

    @Test
    void blocksAreUnpackedAsTheLibraryDoes() {
        Seeds.each("SnappyBlockTest#blocksAreUnpackedAsTheLibraryDoes", 300, seed -> {
            byte[] plain = random(new SplittableRandom(seed));
            assertThat(decompress(Snappy.compress(plain))).isEqualTo(plain);
        });
    }

    /** Damage is an error or other bytes, whatever it hits; never more memory than the block may need. */
    @Test
    void damagedBlocksFailAsThat() {
        Seeds.each("SnappyBlockTest#damagedBlocksFailAsThat", 2_000, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] plain = Arrays.copyOf(random(random), 500);
            byte[] compressed = Snappy.compress(plain);
            compressed[random.nextInt(Math.min(compressed.length, 1 << random.nextInt(1, 9)))] ^=
                    (byte) (1 + random.nextInt(255));
            boolean isValid = Snappy.isValidCompressedBuffer(compressed);
            try {
                byte[] unpacked = decompress(compressed);
                assertThat(isValid).isTrue();
                assertThat(unpacked).isEqualTo(Snappy.uncompress(compressed));
            } catch (IOException e) {
                assertThat(isValid).isFalse();
            }
        });
        byte[] whole = new byte[] {10, 9 << 2, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9};
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> decompress(cut))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("corrupt");
        }
    }
}
