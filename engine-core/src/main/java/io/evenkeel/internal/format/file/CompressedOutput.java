package io.evenkeel.internal.format.file;

import io.evenkeel.file.Compression;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/** Compressing output streams. */
final class CompressedOutput {

    private static final int BUFFER_BYTES = 1 << 16;

    private CompressedOutput() {}

    /**
     * Returns a stream that compresses in independent units if the format has them; closing it finishes the stream and
     * closes the target.
     */
    static OutputStream of(Compression compression, OutputStream target) throws IOException {
        return switch (compression) {
            case NONE -> target;
            case GZIP -> new GZIPOutputStream(target, BUFFER_BYTES);
            case BZIP2 -> new BZip2CompressorOutputStream(target);
            case ZSTD -> new ZstdFramesStream(target);
            case LZ4 ->
                new LZ4FrameOutputStream(
                        target,
                        LZ4FrameOutputStream.BLOCKSIZE.SIZE_256KB,
                        LZ4FrameOutputStream.FLG.Bits.BLOCK_INDEPENDENCE,
                        LZ4FrameOutputStream.FLG.Bits.BLOCK_CHECKSUM,
                        LZ4FrameOutputStream.FLG.Bits.CONTENT_CHECKSUM);
        };
    }
}
