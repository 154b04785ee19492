package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.compression.NativeCode;
import io.evenkeel.internal.codec.compression.SnappyBlock;
import java.io.IOException;
import java.util.Objects;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/**
 * Decompresses Snappy pages with the native library where it loads without a warning, and otherwise with {@link SnappyBlock}.
 * That is about as fast once the JIT has optimised it, which takes much of a short job. Stateless.
 */
final class SnappyPages {

    /** Smaller pages do not repay the loading of the library. */
    private static final int MIN_NATIVE_BYTES = 1 << 16;

    private SnappyPages() {}

    /** Loaded on first use. */
    private static final class Library {
        static final boolean IS_LOADED = NativeCode.isWelcome() && load();

        private Library() {}

        private static boolean load() {
            try {
                return Snappy.maxCompressedLength(0) >= 0;
            } catch (LinkageError | SnappyError | RuntimeException unavailable) {
                return false;
            }
        }
    }

    /** Returns the length that a page declares, and decompresses it if that is the expected one. Both arrays need padding. */
    static int decompress(byte[] compressed, int start, int compressedBytes, byte[] plain, int expectedBytes)
            throws IOException {
        // The library checks no array bounds, but writes no more than the declared length.
        Objects.checkFromIndexSize(start, compressedBytes, compressed.length);
        Objects.checkFromToIndex(0, expectedBytes, plain.length);
        int length = SnappyBlock.length(compressed, start, compressedBytes);
        if (length != expectedBytes) {
            return length;
        } else if (length < MIN_NATIVE_BYTES || !Library.IS_LOADED) {
            SnappyBlock.decompress(compressed, start, compressedBytes, plain);
            return length;
        }
        try {
            return Snappy.uncompress(compressed, start, compressedBytes, plain, 0);
        } catch (IOException e) {
            throw new IOException("a block of Snappy is corrupt", e);
        }
    }
}
