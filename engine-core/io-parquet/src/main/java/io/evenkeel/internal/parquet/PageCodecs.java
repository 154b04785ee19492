package io.evenkeel.internal.parquet;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.compression.Lz4;
import io.evenkeel.internal.codec.compression.SnappyBlock;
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
                        : new PageCompressor(name).compress(all(bytes), Math.toIntExact(bytes.size()));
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
            public BytesInput decompress(BytesInput bytes, int plainBytes) throws IOException {
                return name == CompressionCodecName.UNCOMPRESSED
                        ? bytes
                        : BytesInput.from(unpack(name, all(bytes), plainBytes), 0, plainBytes);
            }

            @Override
            public void decompress(ByteBuffer packed, int packedBytes, ByteBuffer plain, int plainBytes)
                    throws IOException {
                byte[] source = new byte[packedBytes];
                packed.get(source);
                if (name == CompressionCodecName.UNCOMPRESSED) {
                    plain.put(source);
                } else {
                    plain.put(unpack(name, source, plainBytes), 0, plainBytes);
                }
            }

            @Override
            public void release() {}
        };
    }

    /** Returns the page, followed by padding. */
    private static byte[] unpack(CompressionCodecName name, byte[] packed, int plainBytes) throws IOException {
        byte[] plain = new byte[Math.addExact(plainBytes, Slices.SLACK)];
        unpack(name, Arrays.copyOf(packed, packed.length + Slices.SLACK), 0, packed.length, plain, plainBytes);
        return plain;
    }

    /** Decompresses a page to the start of a buffer. Both need {@link Slices#SLACK} bytes of padding, which may be overwritten. */
    static void unpack(
            CompressionCodecName name, byte[] packed, int start, int packedBytes, byte[] plain, int plainBytes)
            throws IOException {
        if (plainBytes == 0 && packedBytes == 0) {
            return; // If all values are null, some writers emit no compressed data at all.
        }
        int length;
        try {
            length = switch (name) {
                case SNAPPY -> unpackSnappy(packed, start, packedBytes, plain, plainBytes);
                case ZSTD -> (int) Zstd.decompressByteArray(plain, 0, plainBytes, packed, start, packedBytes);
                case LZ4_RAW -> Lz4.decompressor().decompress(packed, start, packedBytes, plain, 0, plainBytes);
                case LZ4 -> unpackOldLz4(Arrays.copyOfRange(packed, start, start + packedBytes), plain, plainBytes);
                case GZIP ->
                    unpackAll(
                            new GZIPInputStream(
                                    new ByteArrayInputStream(packed, start, packedBytes), GZIP_BUFFER_BYTES),
                            plain,
                            plainBytes);
                case BROTLI ->
                    unpackAll(
                            new BrotliInputStream(new ByteArrayInputStream(packed, start, packedBytes)),
                            plain,
                            plainBytes);
                case UNCOMPRESSED, LZO -> throw unreadable(name);
            };
        } catch (ZstdException | LZ4Exception e) {
            throw new IOException("a page can't be decompressed: " + e.getMessage(), e);
        }
        if (length != plainBytes) {
            throw new IOException("a page has " + length + " bytes instead of " + plainBytes);
        }
    }

    private static int unpackSnappy(byte[] packed, int start, int packedBytes, byte[] plain, int plainBytes)
            throws IOException {
        int length = SnappyBlock.length(packed, start, packedBytes);
        if (length == plainBytes) {
            SnappyBlock.unpack(packed, start, packedBytes, plain);
        }
        return length;
    }

    private static int unpackOldLz4(byte[] packed, byte[] plain, int plainBytes) throws IOException {
        byte[] exact = new byte[plainBytes];
        int length = Lz4Pages.unpack(packed, exact);
        System.arraycopy(exact, 0, plain, 0, plainBytes);
        return length;
    }

    private static int unpackAll(InputStream unpacked, byte[] plain, int plainBytes) throws IOException {
        try (unpacked) {
            int length = unpacked.readNBytes(plain, 0, plainBytes);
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
