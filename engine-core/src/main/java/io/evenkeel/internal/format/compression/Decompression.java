package io.evenkeel.internal.format.compression;

import io.evenkeel.packing.Packing;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.z.ZCompressorInputStream;
import org.tukaani.xz.LZMAInputStream;
import org.tukaani.xz.XZInputStream;

/** Decompresses all supported formats. A file may be a concatenation of compressed streams. Stateless. */
public final class Decompression {

    private Decompression() {}

    /** Returns the decompressed bytes, which own and close the compressed input. */
    public static ByteFeed unpack(Packing packing, ByteFeed packed, int bufferBytes) {
        return switch (packing) {
            case NONE -> packed;
            case GZIP -> new GzipFeed(packed, bufferBytes);
            case DEFLATE -> new DeflateFeed(packed, bufferBytes);
            case BZIP2, XZ, LZMA, ZSTD, LZ4, SNAPPY, COMPRESS -> new DecompressedFeed(packing, packed, bufferBytes);
        };
    }

    /**
     * Returns a library's decompressing stream, for the formats that have one. The input must support mark.
     *
     * @param memoryBytes the memory limit
     */
    static InputStream stream(Packing packing, InputStream packed, long memoryBytes) throws IOException {
        int memoryKib = (int) Math.min(Integer.MAX_VALUE, memoryBytes >> 10);
        return switch (packing) {
            case NONE, GZIP, DEFLATE -> packed;
            case BZIP2 -> new BZip2CompressorInputStream(packed, true);
            case XZ -> new XZInputStream(packed, memoryKib);
            case LZMA -> new LZMAInputStream(packed, memoryKib);
            case ZSTD -> ZstdStream.open(packed, memoryBytes);
            case LZ4 -> Lz4Stream.open(packed);
            case SNAPPY -> SnappyStream.open(packed);
            case COMPRESS -> new ZCompressorInputStream(packed);
        };
    }
}
