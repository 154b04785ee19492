package io.evenkeel.internal.format.compression;

import io.evenkeel.internal.codec.compression.SnappyBlock;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.snappy.FramedSnappyCompressorInputStream;

/** The framings of Snappy blocks, detected from the first bytes. Stateless. */
final class SnappyStream {

    private static final int HEAD_BYTES = 8;

    private SnappyStream() {}

    /** Returns the decompressed bytes of a stream that supports mark. */
    static InputStream open(InputStream compressed) throws IOException {
        compressed.mark(HEAD_BYTES);
        byte[] head = compressed.readNBytes(HEAD_BYTES);
        compressed.reset();
        if (head[0] == (byte) 0xFF) {
            return new FramedSnappyCompressorInputStream(compressed);
        }
        if (!HadoopBlocks.mayBegin(head)) {
            throw new DamagedFileException("has no Snappy frame or block header");
        }
        return new HadoopBlocks(compressed, (chunk, most) -> SnappyBlock.decompress(chunk));
    }
}
