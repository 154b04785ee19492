package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.compression.Lz4;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import org.apache.hadoop.io.compress.BlockCompressorStream;
import org.apache.hadoop.io.compress.lz4.Lz4Compressor;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;

/** Packs pages as other writers do; what has no bytes is packed to none, as some have it. */
enum OtherCodecs implements CompressionCodecFactory {
    SNAPPY(CompressionCodecName.SNAPPY),
    GZIP(CompressionCodecName.GZIP),
    ZSTD(CompressionCodecName.ZSTD),
    LZ4_RAW(CompressionCodecName.LZ4_RAW),
    LZ4_OF_HADOOP(CompressionCodecName.LZ4),
    LZ4_FRAME(CompressionCodecName.LZ4),
    LZ4_BARE(CompressionCodecName.LZ4),
    BROTLI(CompressionCodecName.BROTLI);

    /** Small, so that pages have several blocks. */
    private static final int BLOCK_BYTES = 300;

    final CompressionCodecName codec;

    OtherCodecs(CompressionCodecName codec) {
        this.codec = codec;
    }

    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName name) {
        return new BytesInputCompressor() {
            @Override
            public BytesInput compress(BytesInput bytes) throws IOException {
                ByteArrayOutputStream all = new ByteArrayOutputStream();
                bytes.writeAllTo(all);
                byte[] plain = all.toByteArray();
                return plain.length == 0 ? BytesInput.empty() : BytesInput.from(pack(plain));
            }

            @Override
            public CompressionCodecName getCodecName() {
                return codec;
            }

            @Override
            public void release() {}
        };
    }

    private byte[] pack(byte[] plain) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        switch (this) {
            case SNAPPY, GZIP, ZSTD ->
                new PageCodecs()
                        .getCompressor(codec)
                        .compress(BytesInput.from(plain))
                        .writeAllTo(packed);
            case LZ4_RAW, LZ4_BARE -> packed.write(Lz4.compressor().compress(plain));
            case LZ4_FRAME -> {
                try (OutputStream out = new LZ4FrameOutputStream(packed)) {
                    out.write(plain);
                }
            }
            case LZ4_OF_HADOOP -> {
                try (OutputStream out =
                        new BlockCompressorStream(packed, new Lz4Compressor(BLOCK_BYTES), BLOCK_BYTES, 20)) {
                    out.write(plain, 0, plain.length / 2);
                    out.write(plain, plain.length / 2, plain.length - plain.length / 2);
                }
            }
            case BROTLI -> packBrotli(plain, packed);
        }
        return packed.toByteArray();
    }

    /** RFC 7932, section 9: blocks that are as they were. */
    private static void packBrotli(byte[] plain, ByteArrayOutputStream packed) {
        int windowBits = 1;
        for (int from = 0; from < plain.length; from += 1 << 16) {
            int length = Math.min(1 << 16, plain.length - from);
            int head = (length - 1) << (3 + windowBits) | 1 << (19 + windowBits);
            packed.write(head);
            packed.write(head >>> 8);
            packed.write(head >>> 16);
            packed.write(plain, from, length);
            windowBits = 0;
        }
        packed.write(3);
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void release() {}
}
