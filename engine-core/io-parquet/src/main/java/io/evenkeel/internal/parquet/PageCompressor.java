package io.evenkeel.internal.parquet;

import com.github.luben.zstd.Zstd;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.memory.BorrowedPages;
import io.evenkeel.internal.memory.SpareArrays;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.apache.parquet.format.CompressionCodec;
import org.xerial.snappy.Snappy;

/** Compresses pages, with buffers that all columns of a file share. Confined to one thread. */
final class PageCompressor {
    private static final int ZSTD_LEVEL = 3;

    /** A row group outlives the young generation, so later ones reuse its memory, also in other files. */
    private static final SpareArrays SPARE_PAGES = new SpareArrays();

    private final CompressionCodec codec;
    private final ByteWriter page = new ByteWriter(0);
    private byte[] compressed = {};
    private final BorrowedPages results = new BorrowedPages(SPARE_PAGES);

    PageCompressor(CompressionCodec codec) {
        this.codec = codec;
    }

    CompressionCodec codec() {
        return codec;
    }

    /** Returns an empty buffer for a page, which is valid until the next call. */
    ByteWriter startPage() {
        page.reset();
        return page;
    }

    /** Returns a compressed copy of the first bytes of an array, which is valid until {@link #recycle}. */
    ByteBuffer compress(byte[] plain, int length) throws IOException {
        return switch (codec) {
            case UNCOMPRESSED -> copy(plain, length);
            case SNAPPY -> snappy(plain, length);
            case ZSTD -> ByteBuffer.wrap(Zstd.compress(Arrays.copyOf(plain, length), ZSTD_LEVEL));
            case GZIP -> ByteBuffer.wrap(gzip(plain, length));
            case LZO, BROTLI, LZ4, LZ4_RAW -> throw new IllegalArgumentException("cannot write " + codec);
        };
    }

    /** Declares that all compressed pages have been written. */
    void recycle() {
        results.release();
    }

    private ByteBuffer copy(byte[] bytes, int length) {
        byte[] copy = results.allocateAtLeast(length);
        System.arraycopy(bytes, 0, copy, 0, length);
        return ByteBuffer.wrap(copy, 0, length);
    }

    private ByteBuffer snappy(byte[] plain, int length) throws IOException {
        int capacity = Snappy.maxCompressedLength(length);
        compressed = compressed.length < capacity ? new byte[capacity] : compressed;
        return copy(compressed, Snappy.compress(plain, 0, length, compressed, 0));
    }

    private static byte[] gzip(byte[] plain, int length) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(length / 2);
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(plain, 0, length);
        }
        return bytes.toByteArray();
    }
}
