package io.evenkeel.internal.format.compression;

import io.evenkeel.internal.codec.compression.Lz4;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import net.jpountz.lz4.LZ4BlockInputStream;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The decompressed bytes of concatenated LZ4 frames: with linked or independent blocks, legacy, or skippable. Confined
 * to the task's thread; closes the compressed input.
 */
final class Lz4Stream extends BulkInputStream {

    static final int MAGIC = 0x184D2204;
    static final int LEGACY = 0x184C2102;
    static final int SKIPPED = 0x184D2A50;
    static final int SKIPPED_MASK = 0xFFFFFFF0;

    /** The flag of frames whose blocks are independent. */
    static final int INDEPENDENT = 0x20;

    /** The maximum uncompressed size of a legacy block. */
    static final int LEGACY_BLOCK_BYTES = 8 << 20;

    private static final int HEAD_BYTES = 8;

    private final InputStream compressed;
    private @Nullable InputStream frame;

    private Lz4Stream(InputStream compressed) {
        this.compressed = compressed;
    }

    /** Returns the decompressed bytes of a stream that supports mark; its first bytes determine the framing. */
    static InputStream open(InputStream compressed) throws IOException {
        byte[] head = look(compressed);
        if (head.length > 0 && head[0] == 'L') {
            return LZ4BlockInputStream.newBuilder()
                    .withDecompressor(Lz4.decompressor())
                    .withStopOnEmptyBlock(false)
                    .build(compressed);
        }
        if (HadoopBlocks.mayBegin(head)) {
            return new HadoopBlocks(compressed, Lz4.decompressor()::decompress);
        }
        return new Lz4Stream(compressed);
    }

    private static byte[] look(InputStream compressed) throws IOException {
        compressed.mark(HEAD_BYTES);
        byte[] head = compressed.readNBytes(HEAD_BYTES);
        compressed.reset();
        return head;
    }

    /** Returns a four-byte little-endian number. */
    private static int number(byte[] bytes, int at) {
        return (bytes[at] & 0xFF) | (bytes[at + 1] & 0xFF) << 8 | (bytes[at + 2] & 0xFF) << 16 | bytes[at + 3] << 24;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (true) {
            if (frame == null) {
                frame = nextFrame();
                if (frame == null) {
                    return -1;
                }
            }
            int read = frame.read(target, offset, length);
            if (read > 0) {
                return read;
            }
            if (read < 0) {
                frame = null;
            }
        }
    }

    private @Nullable InputStream nextFrame() throws IOException {
        while (true) {
            byte[] head = look(compressed);
            if (head.length == 0) {
                return null;
            }
            if (head.length < Integer.BYTES + 1) {
                throw new DamagedFileException("ends inside a frame's header");
            }
            int magic = number(head, 0);
            if ((magic & SKIPPED_MASK) == SKIPPED && head.length == HEAD_BYTES) {
                compressed.skipNBytes(HEAD_BYTES + (number(head, Integer.BYTES) & 0xFFFFFFFFL));
            } else if (magic == LEGACY) {
                compressed.skipNBytes(Integer.BYTES);
                return new LegacyFrame(compressed);
            } else if (magic == MAGIC) {
                boolean isIndependent = (head[Integer.BYTES] & INDEPENDENT) != 0;
                InputStream kept = new Kept(compressed);
                return isIndependent
                        ? new LZ4FrameInputStream(kept, true)
                        : new FramedLZ4CompressorInputStream(kept, false);
            } else {
                throw new DamagedFileException("unexpected data where a frame should begin");
            }
        }
    }

    @Override
    public void close() throws IOException {
        compressed.close();
    }

    /** A frame's view of the compressed input, which it does not close. */
    private static final class Kept extends FilterInputStream {

        Kept(InputStream compressed) {
            super(compressed);
        }

        @Override
        public void close() {
            // More frames may follow.
        }
    }

    /** Blocks prefixed with their compressed lengths, up to the end of the file or another frame. */
    private static final class LegacyFrame extends BulkInputStream {

        private final InputStream compressed;
        private InputStream block = new ByteArrayInputStream(new byte[0]);

        LegacyFrame(InputStream compressed) {
            this.compressed = compressed;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = block.read(target, offset, length);
            while (read < 0 && advance()) {
                read = block.read(target, offset, length);
            }
            return read;
        }

        private boolean advance() throws IOException {
            byte[] head = look(compressed);
            if (head.length == 0) {
                return false;
            }
            if (head.length < Integer.BYTES) {
                throw new DamagedFileException("ends inside a block's header");
            }
            int length = number(head, 0);
            if (isMagic(length)) {
                return false;
            }
            if (length < 0 || length > 2 * LEGACY_BLOCK_BYTES) {
                throw new DamagedFileException("a block can't have " + length + " bytes");
            }
            compressed.skipNBytes(Integer.BYTES);
            byte[] bytes = compressed.readNBytes(length);
            if (bytes.length < length) {
                throw new DamagedFileException("ends inside a block");
            }
            block = new ByteArrayInputStream(Lz4.decompressor().decompress(bytes, LEGACY_BLOCK_BYTES));
            return true;
        }
    }

    /** Returns whether a number is a frame's magic number, which the length of a legacy block never is. */
    static boolean isMagic(int number) {
        return number == MAGIC || number == LEGACY || (number & SKIPPED_MASK) == SKIPPED;
    }
}
