package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.StructuralHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Reads and writes eight bytes of an array at a time, little-endian. Stateless. */
public final class Words {

    /** A 1 in each byte. */
    public static final long ONES = 0x0101010101010101L;

    /** The high bit of each byte, which ASCII does not use. */
    public static final long HIGH_BITS = 0x8080808080808080L;

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Words() {}

    public static long get(byte[] bytes, int at) {
        return (long) WORD.get(bytes, at);
    }

    public static void set(byte[] bytes, int at, long word) {
        WORD.set(bytes, at, word);
    }

    /** Compares two ranges of at least eight bytes. A few overlapping words are cheaper than a call. */
    static boolean areEqual(byte[] one, int start, byte[] other, int otherStart, int length) {
        if (length > 16 * Long.BYTES) {
            return Arrays.equals(one, start, start + length, other, otherStart, otherStart + length);
        }
        int last = length - Long.BYTES;
        long differing = get(one, start + last) ^ get(other, otherStart + last);
        for (int at = 0; last - at > 0; at += Long.BYTES) {
            differing |= get(one, start + at) ^ get(other, otherStart + at);
        }
        return differing == 0;
    }

    /**
     * Returns a hash of at least eight bytes that is valid within a JVM. It takes two words at a time, which may
     * overlap.
     */
    static long hash(byte[] bytes, int start, int length) {
        int last = start + length - Long.BYTES;
        long hash = length;
        long other = get(bytes, last);
        int at = start;
        for (; last - at > 2 * Long.BYTES; at += 2 * Long.BYTES) {
            hash = StructuralHash.step(hash, get(bytes, at));
            other = StructuralHash.step(other, 0) ^ get(bytes, at + Long.BYTES);
        }
        return StructuralHash.step(
                StructuralHash.step(StructuralHash.step(hash, get(bytes, at)), get(bytes, (at + last) >>> 1)),
                StructuralHash.step(other, 0));
    }

    /** Returns the high bit of each byte that is 0. */
    public static long zeros(long word) {
        return ~((word & ~HIGH_BITS) + ~HIGH_BITS | word) & HIGH_BITS;
    }
}
