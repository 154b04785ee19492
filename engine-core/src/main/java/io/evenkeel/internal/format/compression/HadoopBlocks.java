package io.evenkeel.internal.format.compression;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * The framing of Hadoop's block codecs: blocks prefixed with their uncompressed length, made of chunks prefixed with
 * their compressed length. Lengths are four bytes, big-endian.
 *
 * <pre>
 * uncompressed length of the block | compressed length, chunk | compressed length, chunk | next block | ...
 * </pre>
 *
 * Confined to the task's thread; closes the compressed input.
 */
final class HadoopBlocks extends InputStream {

    /** No codec writes longer blocks: they would have to fit into its buffer. */
    private static final int MAX_BLOCK_BYTES = 1 << 28;

    private final InputStream compressed;
    private final Chunk format;
    private int leftOfBlock;
    private byte[] unpacked = new byte[0];
    private int next;

    /** Decompresses chunks. */
    interface Chunk {

        /** Returns the decompressed bytes, at most {@code most}. */
        byte[] decompress(byte[] chunk, int most) throws IOException;
    }

    HadoopBlocks(InputStream compressed, Chunk format) {
        this.compressed = compressed;
        this.format = format;
    }

    /** Returns whether a file may start with these eight bytes; an empty one has only a block of length 0. */
    static boolean mayBegin(byte[] head) {
        if (head.length == Integer.BYTES) {
            return number(head, 0) == 0;
        }
        return head.length >= 2 * Integer.BYTES
                && number(head, 0) >= 0
                && number(head, 0) <= MAX_BLOCK_BYTES
                && number(head, 4) > 0
                && number(head, 4) <= 64 + number(head, 0) / 4L * 5;
    }

    private static int number(byte[] bytes, int at) {
        return bytes[at] << 24 | (bytes[at + 1] & 0xFF) << 16 | (bytes[at + 2] & 0xFF) << 8 | (bytes[at + 3] & 0xFF);
    }

    @Override
    public int read() throws IOException {
        return advance() ? unpacked[next++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (!advance()) {
            return -1;
        }
        int given = Math.min(length, unpacked.length - next);
        System.arraycopy(unpacked, next, target, offset, given);
        next += given;
        return given;
    }

    /** Makes a byte available; returns false at the end. */
    private boolean advance() throws IOException {
        while (next == unpacked.length) {
            while (leftOfBlock == 0) {
                byte[] header = compressed.readNBytes(Integer.BYTES);
                if (header.length == 0) {
                    return false;
                }
                leftOfBlock = length(header);
            }
            byte[] chunk = new byte[length(compressed.readNBytes(Integer.BYTES))];
            if (compressed.readNBytes(chunk, 0, chunk.length) < chunk.length) {
                throw new EOFException("ends inside a block");
            }
            unpacked = format.decompress(chunk, leftOfBlock);
            next = 0;
            leftOfBlock -= unpacked.length;
            if (leftOfBlock < 0) {
                throw new DamagedFileException("a block is longer than its header specifies");
            }
        }
        return true;
    }

    private static int length(byte[] header) throws IOException {
        if (header.length < Integer.BYTES) {
            throw new EOFException("ends inside a block's header");
        }
        int length = number(header, 0);
        if (length < 0 || length > MAX_BLOCK_BYTES) {
            throw new DamagedFileException("a block can't have " + length + " bytes");
        }
        return length;
    }

    @Override
    public void close() throws IOException {
        compressed.close();
    }
}
