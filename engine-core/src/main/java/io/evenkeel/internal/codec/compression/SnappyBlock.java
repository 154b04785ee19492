package io.evenkeel.internal.codec.compression;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Decompresses Snappy blocks in pure Java, in 0.6 (numbers) to 1.4 (URLs) times the time of the native library. Stateless.
 *
 * <p>The libraries are not used here because JDK 25 would print warnings in every program that reads a Snappy file:
 * snappy-java loads native code, and aircompressor 2 calls {@code sun.misc.Unsafe}. Later versions of aircompressor do
 * not run on JDK 17.
 *
 * <pre>
 * block:    plain length (7 bits a byte, the lowest first), element ...
 * element:  tag, whose lowest 2 bits say what follows:
 *   0       a literal of 1 + (tag >> 2) bytes; from 60 on the length less 1 stands in the next 1 to 4 bytes
 *   1       a copy of 4 + (tag >> 2 & 7) bytes from (tag >> 5) << 8 | next byte before here
 *   2, 3    a copy of 1 + (tag >> 2) bytes from as far before as the next 2 or 4 bytes say
 * </pre>
 */
public final class SnappyBlock {

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int LONGEST_IN_TAG = 60;

    /** What three bytes can stand for, and a little more. */
    private static final long MOST_PER_BYTE = 22;

    private SnappyBlock() {}

    /**
     * How many bytes a block has when it is unpacked.
     *
     * @throws IOException if it can't have so many
     */
    public static int length(byte[] packed) throws IOException {
        return length(packed, 0, packed.length);
    }

    /** The same for one that is a part of an array. */
    public static int length(byte[] packed, int start, int packedBytes) throws IOException {
        long length = 0;
        for (int i = 0; i < packedBytes && i < 5; i++) {
            length |= (packed[start + i] & 0x7FL) << (7 * i);
            if (packed[start + i] >= 0) {
                if (length > MOST_PER_BYTE * packedBytes) {
                    break;
                }
                return Math.toIntExact(length);
            }
        }
        throw damaged();
    }

    /**
     * Unpacks a block.
     *
     * @param plain has as many bytes as the block says
     */
    public static void unpack(byte[] packed, byte[] plain) throws IOException {
        if (length(packed) != plain.length) {
            throw damaged();
        }
        unpack(packed, 0, packed.length, plain);
    }

    /** Unpacks a part of an array to the start of another one, of which it may overwrite more than the block has. */
    public static void unpack(byte[] packed, int start, int packedBytes, byte[] plain) throws IOException {
        int length = length(packed, start, packedBytes);
        int from = start;
        while (packed[from] < 0) {
            from++;
        }
        try {
            if (elements(packed, from + 1, start + packedBytes, plain) != length) {
                throw damaged();
            }
        } catch (IndexOutOfBoundsException e) {
            throw damaged();
        }
    }

    private static int elements(byte[] packed, int start, int end, byte[] plain) throws IOException {
        int from = start;
        int to = 0;
        while (from < end) {
            int tag = packed[from++] & 0xFF;
            int kind = tag & 3;
            int length = 1 + (tag >>> 2);
            if (kind == 0) {
                if (length > LONGEST_IN_TAG) {
                    int bytes = length - LONGEST_IN_TAG;
                    length = 1 + number(packed, from, bytes);
                    from += bytes;
                }
                move(packed, from, plain, to, length);
                from += length;
                to += length;
                continue;
            }
            int back;
            if (kind == 1) {
                length = 4 + (tag >>> 2 & 7);
                back = (tag >>> 5) << 8 | (packed[from++] & 0xFF);
            } else if (kind == 2) {
                back = (packed[from] & 0xFF) | (packed[from + 1] & 0xFF) << 8;
                from += 2;
            } else {
                back = number(packed, from, 4);
                from += 4;
            }
            if (back <= 0 || back > to) {
                throw damaged();
            }
            copy(plain, to, back, length);
            to += length;
        }
        return from == end ? to : -1;
    }

    /** A copy may reach into itself: then it repeats what lies between. */
    private static void copy(byte[] plain, int to, int back, int length) {
        if (back >= length) {
            move(plain, to - back, plain, to, length);
            return;
        }
        for (int i = to; i < to + length; i++) {
            plain[i] = plain[i - back];
        }
    }

    /** Most elements are short: a word is moved, and what is too much of it is overwritten by the next one. */
    private static void move(byte[] source, int from, byte[] plain, int to, int length) {
        if (length > 0
                && length <= Long.BYTES
                && from <= source.length - Long.BYTES
                && to <= plain.length - Long.BYTES) {
            WORD.set(plain, to, (long) WORD.get(source, from));
        } else {
            System.arraycopy(source, from, plain, to, length);
        }
    }

    private static int number(byte[] packed, int from, int bytes) {
        int number = 0;
        for (int i = 0; i < bytes; i++) {
            number |= (packed[from + i] & 0xFF) << (8 * i);
        }
        return number;
    }

    private static IOException damaged() {
        return new IOException("a block of Snappy is corrupt");
    }
}
