package io.evenkeel.internal.format.compression;

import io.evenkeel.internal.codec.compression.Lz4;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;

/**
 * The units of a file of LZ4 frames: blocks if they are independent and have their own checksums, else whole frames, so
 * that no checksum is skipped. Confined to the task's thread; closes the file.
 */
final class Lz4Blocks implements CompressedBlocks {

    private static final int VERSION = 0x40;
    private static final int BLOCK_CHECKSUM = 0x10;
    private static final int CONTENT_SIZE = 0x08;
    private static final int CONTENT_CHECKSUM = 0x04;
    private static final int DICTIONARY = 0x01;

    private final CompressedFile file;
    private long position;

    /** The flags of the frame whose blocks are being returned individually; 0 if there is none. */
    private int flags;

    private int blockSizes;

    Lz4Blocks(CompressedFile file) {
        this.file = file;
    }

    @Override
    public @Nullable Unit next() throws IOException {
        while (flags != 0 || position < file.size()) {
            if (flags != 0) {
                long size = file.number(position, 4);
                if (size == 0) {
                    position += 4 + ((flags & CONTENT_CHECKSUM) != 0 ? 4 : 0);
                    flags = 0;
                } else {
                    long start = position;
                    position = endOfBlock(start, size, flags);
                    return new Block(file, start, position, blockSizes);
                }
            } else if (((int) file.number(position, 4) & Lz4Stream.SKIPPED_MASK) == Lz4Stream.SKIPPED) {
                position += 8 + file.number(position + 4, 4);
            } else {
                Unit frame = frame();
                if (frame != null) {
                    return frame;
                }
            }
        }
        if (position > file.size()) {
            throw new DamagedFileException("ends too early, at byte " + file.size());
        }
        return null;
    }

    /** Returns the one-byte checksum of a frame descriptor. */
    private static int checksum(byte[] descriptor) {
        return XXHashFactory.safeInstance().hash32().hash(descriptor, 0, descriptor.length, 0) >>> 8 & 0xFF;
    }

    private static long endOfBlock(long start, long size, int flags) {
        return start + 4 + (size & 0x7FFFFFFFL) + ((flags & BLOCK_CHECKSUM) != 0 ? 4 : 0);
    }

    /** Skips a frame's header, and returns the frame unless its blocks are returned individually. */
    private @Nullable Unit frame() throws IOException {
        long start = position;
        int magic = (int) file.number(start, 4);
        if (magic == Lz4Stream.LEGACY) {
            return legacyFrame(start);
        }
        if (magic != Lz4Stream.MAGIC) {
            throw new DamagedFileException("no frame begins at byte " + start);
        }
        int descriptor = file.at(start + 4);
        position = start + 7 + ((descriptor & CONTENT_SIZE) != 0 ? 8 : 0) + ((descriptor & DICTIONARY) != 0 ? 4 : 0);
        if (file.at(position - 1) != checksum(file.bytes(start + 4, position - 1))) {
            throw new DamagedFileException("the header of the frame at byte " + start + " is corrupt");
        }
        if ((descriptor & Lz4Stream.INDEPENDENT) != 0 && (descriptor & BLOCK_CHECKSUM) != 0) {
            flags = descriptor;
            blockSizes = file.at(start + 5);
            return null;
        }
        for (long size = file.number(position, 4); size != 0; size = file.number(position, 4)) {
            position = endOfBlock(position, size, descriptor);
        }
        position += 4 + ((descriptor & CONTENT_CHECKSUM) != 0 ? 4 : 0);
        return new Frame(file, start, position);
    }

    /** Returns a legacy frame, which ends at the end of the file or at the next frame. */
    private Unit legacyFrame(long start) throws IOException {
        position = start + Integer.BYTES;
        while (position < file.size() && !Lz4Stream.isMagic((int) file.number(position, 4))) {
            position += Integer.BYTES + file.number(position, 4);
        }
        return new Frame(file, start, position);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private record Frame(CompressedFile file, long start, long end) implements Unit {

        @Override
        public InputStream open() throws IOException {
            return Lz4Stream.open(new BufferedInputStream(file.stream(start, end), 1 << 16));
        }
    }

    /**
     * A block, which is decompressed as a frame of its own. Its checksum does not cover the "uncompressed" bit, so a
     * block with that bit is rejected if it decompresses to more bytes than it has.
     */
    private record Block(CompressedFile file, long start, long end, int blockSizes) implements Unit {

        private static final int SIZE_BYTES = 4;
        private static final int CHECKSUM_BYTES = 4;

        @Override
        public InputStream open() throws IOException {
            byte[] header = {(byte) (VERSION | Lz4Stream.INDEPENDENT | BLOCK_CHECKSUM), (byte) blockSizes};
            byte[] block = file.bytes(start, end);
            if (block[SIZE_BYTES - 1] < 0) {
                requireNotPacked(block);
            }
            ByteBuffer frame = ByteBuffer.allocate(11 + block.length).order(ByteOrder.LITTLE_ENDIAN);
            frame.putInt(Lz4Stream.MAGIC)
                    .put(header)
                    .put((byte) checksum(header))
                    .put(block)
                    .putInt(0);
            return new LZ4FrameInputStream(new ByteArrayInputStream(frame.array()));
        }

        private void requireNotPacked(byte[] block) throws IOException {
            int length = block.length - SIZE_BYTES - CHECKSUM_BYTES;
            byte[] unpacked = new byte[1 << (8 + 2 * (blockSizes >>> 4 & 7))];
            int unpackedLength;
            try {
                unpackedLength = Lz4.decompressor().decompress(block, SIZE_BYTES, length, unpacked, 0, unpacked.length);
            } catch (LZ4Exception e) {
                return; // expected for an uncompressed block
            }
            if (unpackedLength > length) {
                throw new DamagedFileException(
                        "the block at byte " + start + " is compressed but marked as uncompressed");
            }
        }
    }
}
