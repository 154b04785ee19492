package io.evenkeel.internal.vector;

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

    /** Compares two ranges of at least eight bytes. Up to three overlapping words are cheaper than a call. */
    static boolean areEqual(byte[] one, int start, byte[] other, int otherStart, int length) {
        if (length > 3 * Long.BYTES) {
            return Arrays.equals(one, start, start + length, other, otherStart, otherStart + length);
        }
        int last = length - Long.BYTES;
        return get(one, start) == get(other, otherStart)
                && get(one, start + last / 2) == get(other, otherStart + last / 2)
                && get(one, start + last) == get(other, otherStart + last);
    }

    /** Returns the high bit of each byte that is 0. */
    public static long zeros(long word) {
        return ~((word & ~HIGH_BITS) + ~HIGH_BITS | word) & HIGH_BITS;
    }
}
