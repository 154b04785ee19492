package io.evenkeel.internal.skew.diagnosis.input;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.ning.compress.lzf.LZFInputStream;
import com.ning.compress.lzf.util.ChunkDecoderFactory;
import io.evenkeel.internal.format.compression.MagicBytes;
import io.evenkeel.internal.format.compression.ZipArchive;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.xerial.snappy.SnappyInputStream;

/**
 * The codecs of event logs. {@link MagicBytes} detects those that data files have too; only Spark's own framings of
 * Snappy and LZF are recognised here. The name of a log is never used.
 */
enum LogCodec {
    PLAIN,
    /** Blocks of lz4-java, as Spark writes them. */
    LZ4,
    ZSTD,
    /** Snappy in the framing of snappy-java. */
    SNAPPY,
    LZF,
    GZIP,
    ZIP;

    /**
     * Includes the lengths in an LZ4 block header, which distinguish it from text that starts with the same letters.
     */
    private static final int HEAD_BYTES = 21;

    private static final int MAX_SNAPPY_CHUNK_BYTES = 16 << 20;
    private static final int BUFFER_BYTES = 64 << 10;

    /** How often a stream may be compressed again inside another one. */
    private static final int MAX_LAYERS = 4;

    /** Returns the codec of a stream that supports mark, without consuming any bytes. */
    static LogCodec detect(InputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        byte[] head = in.readNBytes(HEAD_BYTES);
        in.reset();
        return switch (MagicBytes.of(head, "")) {
            case GZIP -> GZIP;
            case ZSTD -> ZSTD;
            case LZ4 -> LZ4;
            default -> ZipArchive.begins(head) ? ZIP : sparkFraming(head);
        };
    }

    private static LogCodec sparkFraming(byte[] head) {
        String start = new String(head, StandardCharsets.ISO_8859_1);
        if (start.startsWith("\u0082SNAPPY\0")) {
            return SNAPPY;
        }
        // Two letters alone could begin a text: an LZF chunk continues with its type, 0 or 1.
        return start.startsWith("ZV\0") || start.startsWith("ZV\1") ? LZF : PLAIN;
    }

    /** Returns whether a file is a zip archive, which holds files of its own. */
    static boolean isArchive(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return ZipArchive.begins(in.readNBytes(HEAD_BYTES));
        }
    }

    /**
     * Decompresses every layer of compression. A zip archive inside is left as it is: it holds files, not a stream.
     *
     * @throws IOException if the first bytes of a layer are corrupt
     */
    static InputStream unpack(InputStream raw) throws IOException {
        InputStream in = buffered(raw);
        for (int layer = 0; layer < MAX_LAYERS; layer++) {
            LogCodec codec = detect(in);
            if (codec == PLAIN || codec == ZIP) {
                return in;
            }
            in = buffered(codec.open(in));
        }
        throw new IOException("compressed more than " + MAX_LAYERS + " times");
    }

    private InputStream open(InputStream in) throws IOException {
        return switch (this) {
            case PLAIN, ZIP -> in;
            case LZ4 -> new Lz4BlockStream(in);
            case ZSTD -> new ZstdInputStreamNoFinalizer(in);
            case SNAPPY -> new SnappyInputStream(in, MAX_SNAPPY_CHUNK_BYTES);
            case LZF -> new LZFInputStream(ChunkDecoderFactory.safeInstance(), in);
            case GZIP -> new GZIPInputStream(in, BUFFER_BYTES);
        };
    }

    private static InputStream buffered(InputStream in) {
        return new BufferedInputStream(in, BUFFER_BYTES);
    }
}
