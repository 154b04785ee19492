package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.compression.Lz4;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4FrameInputStream;

/**
 * Decompresses pages of the legacy LZ4 codec, whose framing was never specified. parquet-mr uses Hadoop's framing, and
 * other old writers use LZ4 frames or a single raw block. Stateless.
 *
 * <pre>
 * Hadoop: (uncompressed size, (compressed size, block)...)...     sizes are 32-bit big-endian
 * </pre>
 */
final class Lz4Pages {

    private static final int FRAME_MAGIC = 0x184D2204;

    private Lz4Pages() {}

    /** Decompresses as much of a page as fits in the buffer, and returns its length. */
    static int decompress(byte[] compressed, byte[] plain) throws IOException {
        if (isUnpackedAsHadoop(compressed, plain)) {
            return plain.length;
        }
        if (compressed.length >= Integer.BYTES
                && ByteBuffer.wrap(compressed).order(ByteOrder.LITTLE_ENDIAN).getInt() == FRAME_MAGIC) {
            try (InputStream in = new LZ4FrameInputStream(new ByteArrayInputStream(compressed))) {
                int length = in.readNBytes(plain, 0, plain.length);
                return in.read() < 0 ? length : length + 1;
            }
        }
        return Lz4.decompressor().decompress(compressed, plain);
    }

    /** Tries Hadoop's framing. Returns false for other formats, whose sizes never add up exactly. */
    private static boolean isUnpackedAsHadoop(byte[] compressed, byte[] plain) {
        ByteBuffer in = ByteBuffer.wrap(compressed);
        int to = 0;
        int end = 0;
        while (in.remaining() >= Integer.BYTES) {
            int size = in.getInt();
            if (to == end) {
                if (size < 0 || size > plain.length - to) {
                    return false;
                }
                end += size; // 0 is what Hadoop writes when there was nothing left.
                continue;
            }
            if (size <= 0 || size > in.remaining()) {
                return false;
            }
            try {
                to += Lz4.decompressor().decompress(compressed, in.position(), size, plain, to, end - to);
            } catch (LZ4Exception e) {
                return false;
            }
            in.position(in.position() + size);
        }
        return !in.hasRemaining() && to == plain.length;
    }
}
