package io.evenkeel.internal.event.log;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import io.evenkeel.internal.codec.compression.Lz4;
import java.io.IOException;
import java.io.OutputStream;
import net.jpountz.lz4.LZ4BlockOutputStream;
import net.jpountz.xxhash.XXHashFactory;

/** The compression of an event log: stream formats that Apache Spark reads, identified by the file extension. */
public enum LogCompression {
    NONE(""),
    LZ4(".lz4"),
    ZSTD(".zstd");

    private static final int BLOCK_BYTES = 32 << 10;
    private static final int CHECKSUM_SEED = 0x9747b28c;
    private static final int ZSTD_LEVEL = 1;

    private final String extension;

    LogCompression(String extension) {
        this.extension = extension;
    }

    /** Returns the file extension. */
    String extension() {
        return extension;
    }

    /** Returns a compressing stream whose flushed output can be decompressed without later bytes. */
    OutputStream pack(OutputStream out) throws IOException {
        return switch (this) {
            case NONE -> out;
            case LZ4 ->
                new LZ4BlockOutputStream(
                        out,
                        BLOCK_BYTES,
                        Lz4.compressor(),
                        XXHashFactory.safeInstance()
                                .newStreamingHash32(CHECKSUM_SEED)
                                .asChecksum(),
                        true);
            case ZSTD -> new ZstdOutputStreamNoFinalizer(out, ZSTD_LEVEL);
        };
    }
}
