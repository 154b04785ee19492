package io.evenkeel.internal.parquet;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.compression.Lz4;
import io.evenkeel.internal.format.scan.Slices;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4Exception;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.brotli.dec.BrotliInputStream;

/** Compresses and decompresses pages without Hadoop's codecs, which search the application's classes. Stateless. */
final class PageCodecs implements CompressionCodecFactory {

    private static final int GZIP_BUFFER_BYTES = 1 << 14;

    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName name) {
        return new BytesInputCompressor() {
            @Override
            public BytesInput compress(BytesInput bytes) throws IOException {
                return name == CompressionCodecName.UNCOMPRESSED
                        ? bytes
                        : BytesInput.from(new PageCompressor(name.getParquetCompressionCodec())
                                .compress(all(bytes), Math.toIntExact(bytes.size())));
            }

            @Override
            public CompressionCodecName getCodecName() {
                return name;
            }

            @Override
            public void release() {}
        };
    }

    private static byte[] all(BytesInput bytes) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream(Math.toIntExact(bytes.size()));
        bytes.writeAllTo(all);
        return all.toByteArray();
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        return new BytesInputDecompressor() {
            @Override
            public BytesInput decompress(BytesInput bytes, int uncompressedBytes) throws IOException {
                return name == CompressionCodecName.UNCOMPRESSED
                        ? bytes
                        : BytesInput.from(
                                PageCodecs.decompress(name, all(bytes), uncompressedBytes), 0, uncompressedBytes);
            }

            @Override
            public void decompress(ByteBuffer compressed, int compressedBytes, ByteBuffer plain, int uncompressedBytes)
                    throws IOException {
                byte[] source = new byte[compressedBytes];
                compressed.get(source);
                if (name == CompressionCodecName.UNCOMPRESSED) {
                    plain.put(source);
                } else {
                    plain.put(PageCodecs.decompress(name, source, uncompressedBytes), 0, uncompressedBytes);
                }
            }

            @Override
            public void release() {}
        };
    }

    /** Returns the page, followed by padding. */
    private static byte[] decompress(CompressionCodecName name, byte[] compressed, int uncompressedBytes)
            throws IOException {
        byte[] plain = new byte[Math.addExact(uncompressedBytes, Slices.SLACK)];
        decompress(
                name,
                Arrays.copyOf(compressed, compressed.length + Slices.SLACK),
                0,
                compressed.length,
                plain,
                uncompressedBytes);
        return plain;
    }

    /** Decompresses a page to the start of a buffer. Both need {@link Slices#SLACK} bytes of padding, which may be overwritten. */
    static void decompress(
            CompressionCodecName name,
            byte[] compressed,
            int start,
            int compressedBytes,
            byte[] plain,
            int uncompressedBytes)
            throws IOException {
        if (uncompressedBytes == 0 && compressedBytes == 0) {
            return; // If all values are null, some writers emit no compressed data at all.
        }
        int length;
        try {
            length = switch (name) {
                case SNAPPY -> SnappyPages.decompress(compressed, start, compressedBytes, plain, uncompressedBytes);
                case ZSTD ->
                    (int) Zstd.decompressByteArray(plain, 0, uncompressedBytes, compressed, start, compressedBytes);
                case LZ4_RAW ->
                    Lz4.decompressor().decompress(compressed, start, compressedBytes, plain, 0, uncompressedBytes);
                case LZ4 ->
                    decompressOldLz4(
                            Arrays.copyOfRange(compressed, start, start + compressedBytes), plain, uncompressedBytes);
                case GZIP ->
                    decompressAll(
                            new GZIPInputStream(
                                    new ByteArrayInputStream(compressed, start, compressedBytes), GZIP_BUFFER_BYTES),
                            plain,
                            uncompressedBytes);
                case BROTLI ->
                    decompressAll(
                            new BrotliInputStream(new ByteArrayInputStream(compressed, start, compressedBytes)),
                            plain,
                            uncompressedBytes);
                case UNCOMPRESSED, LZO -> throw unreadable(name);
            };
        } catch (ZstdException | LZ4Exception e) {
            throw new IOException("a page can't be decompressed: " + e.getMessage(), e);
        }
        if (length != uncompressedBytes) {
            throw new IOException("a page has " + length + " bytes instead of " + uncompressedBytes);
        }
    }

    private static int decompressOldLz4(byte[] compressed, byte[] plain, int uncompressedBytes) throws IOException {
        byte[] exact = new byte[uncompressedBytes];
        int length = Lz4Pages.decompress(compressed, exact);
        System.arraycopy(exact, 0, plain, 0, uncompressedBytes);
        return length;
    }

    private static int decompressAll(InputStream unpacked, byte[] plain, int uncompressedBytes) throws IOException {
        try (unpacked) {
            int length = unpacked.readNBytes(plain, 0, uncompressedBytes);
            return unpacked.read() < 0 ? length : length + 1;
        }
    }

    private static EngineException unreadable(CompressionCodecName name) {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                "pages compressed with " + name
                        + " can't be read; rewrite the file with Snappy, Zstandard, gzip, LZ4 or Brotli");
    }

    @Override
    public void release() {}
}
