package io.evenkeel.internal.codec.compression;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Decompresses Snappy blocks in pure Java, in 0.6 (numbers) to 1.4 (strings) times the time of the native library. Stateless.
 *
 * <p>It serves where a library would make JDK 25 print warnings in every program that reads a Snappy file:
 * snappy-java loads native code, and aircompressor 2 calls {@code sun.misc.Unsafe}. Later versions of aircompressor do
 * not run on JDK 17.
 *
 * <pre>
 * block:    uncompressed length (7 bits per byte, the lowest first), element ...
 * element:  tag, whose lowest 2 bits give the element type:
 *   0       a literal of 1 + (tag >> 2) bytes; from 60 on the length minus 1 is in the next 1 to 4 bytes
 *   1       a copy of 4 + (tag >> 2 & 7) bytes from (tag >> 5) << 8 | next byte before here
 *   2, 3    a copy of 1 + (tag >> 2) bytes from the backward offset in the next 2 or 4 bytes
 * </pre>
 */
public final class SnappyBlock {

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int LONGEST_IN_TAG = 60;

    /** Elements up to this length are moved as two words, so arrays need this many bytes after their content. */
    private static final int PADDING = 2 * Long.BYTES;

    /**
     * By the tag of a copy: its length in the low byte, and above that the bits of its offset that are in the tag. The CPU cannot
     * predict which kind of copy comes next, so a lookup is faster than a branch.
     */
    private static final int[] COPIES = IntStream.range(0, 256)
            .map(tag -> (tag & 3) == 1 ? (4 + (tag >>> 2 & 7)) | (tag >>> 5) << 16 : 1 + (tag >>> 2))
            .toArray();

    /** The maximum expansion per compressed byte: that of a three-byte copy, rounded up. */
    private static final long MOST_PER_BYTE = 22;

    private SnappyBlock() {}

    /**
     * Returns the decompressed length of the block in a range of an array.
     *
     * @throws IOException if the block cannot be that long
     */
    public static int length(byte[] compressed, int start, int compressedBytes) throws IOException {
        long length = 0;
        for (int i = 0; i < compressedBytes && i < 5; i++) {
            length |= (compressed[start + i] & 0x7FL) << (7 * i);
            if (compressed[start + i] >= 0) {
                if (length > Math.min(MOST_PER_BYTE * compressedBytes, Integer.MAX_VALUE - 2 * PADDING)) {
                    break;
                }
                return Math.toIntExact(length);
            }
        }
        throw damaged();
    }

    /** Decompresses a block. */
    public static byte[] decompress(byte[] compressed) throws IOException {
        int length = length(compressed, 0, compressed.length);
        byte[] plain = new byte[length + PADDING];
        decompress(Arrays.copyOf(compressed, compressed.length + PADDING), 0, compressed.length, plain);
        return Arrays.copyOf(plain, length);
    }

    /**
     * Decompresses a range of an array to the start of another one. Both need {@value #PADDING} bytes after their content, and
     * those of the output may be overwritten.
     */
    public static void decompress(byte[] compressed, int start, int compressedBytes, byte[] plain) throws IOException {
        int length = length(compressed, start, compressedBytes);
        int from = start;
        while (compressed[from] < 0) {
            from++;
        }
        try {
            if (elements(compressed, from + 1, start + compressedBytes, plain) != length) {
                throw damaged();
            }
        } catch (IndexOutOfBoundsException e) {
            throw damaged();
        }
    }

    /** Most elements are short: they are moved as whole words, and the next element overwrites the excess. */
    private static int elements(byte[] compressed, int start, int end, byte[] plain) throws IOException {
        int from = start;
        int to = 0;
        while (from < end) {
            long head = (long) WORD.get(compressed, from++);
            long rest = head >>> Byte.SIZE;
            int tag = (int) head & 0xFF;
            int kind = tag & 3;
            int length = 1 + (tag >>> 2);
            if (kind == 0) {
                if (length < Long.BYTES) {
                    WORD.set(plain, to, rest);
                } else {
                    if (length > LONGEST_IN_TAG) {
                        int bytes = length - LONGEST_IN_TAG;
                        length = 1 + ((int) rest & -1 >>> (Integer.SIZE - Byte.SIZE * bytes));
                        from += bytes;
                        if (length <= 0) {
                            return -1;
                        }
                    }
                    move(compressed, from, plain, to, length);
                }
                from += length;
                to += length;
                continue;
            }
            int back;
            if (kind == 3) {
                back = (int) rest;
                from += Integer.BYTES;
            } else {
                int copy = COPIES[tag];
                length = copy & 0xFF;
                back = copy >>> 8 | ((int) rest & ~(-1 << (Byte.SIZE * kind)));
                from += kind;
            }
            if (back < length) {
                if (back <= 0) {
                    return -1;
                }
                repeat(plain, to, back, length);
            } else if (length <= Long.BYTES) {
                moveWord(plain, to - back, plain, to);
            } else {
                move(plain, to - back, plain, to, length);
            }
            to += length;
        }
        return from == end ? to : -1;
    }

    /** Performs a copy that overlaps its own output, and so repeats the last {@code back} bytes. */
    private static void repeat(byte[] plain, int to, int back, int length) {
        for (int i = to; i < to + length; i++) {
            plain[i] = plain[i - back];
        }
    }

    private static void move(byte[] source, int from, byte[] plain, int to, int length) {
        if (length <= PADDING) {
            moveWord(source, from, plain, to);
            moveWord(source, from + Long.BYTES, plain, to + Long.BYTES);
        } else {
            System.arraycopy(source, from, plain, to, length);
        }
    }

    private static void moveWord(byte[] source, int from, byte[] plain, int to) {
        WORD.set(plain, to, (long) WORD.get(source, from));
    }

    private static IOException damaged() {
        return new IOException("a block of Snappy is corrupt");
    }
}
