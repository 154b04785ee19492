package io.evenkeel.parquet;

import io.evenkeel.internal.column.Words;
import java.util.Arrays;
import org.apache.parquet.io.ParquetDecodingException;

/**
 * Reads small numbers, such as levels and those of a dictionary, many at a time. Confined to one thread.
 *
 * <pre>
 * run:  2 * count,          a number in whole bytes that comes so often
 *       2 * count / 8 + 1,  so many numbers of the same width, from the lowest bit of each byte on
 * </pre>
 */
final class NumberRuns {

    /** Four numbers of this width are within a word, at whichever bit of a byte they begin. */
    private static final int NARROW = 14;

    private final PageBytes in;
    private final int width;

    /** Of the run at hand. */
    private long left;

    private boolean isPacked;
    private int repeated;
    private long bit;

    NumberRuns(PageBytes in, int width) {
        if (width > Integer.SIZE) {
            throw new ParquetDecodingException("a page has numbers of " + width + " bits");
        }
        this.in = in;
        this.width = width;
    }

    /** Single bits with nothing before them. */
    static NumberRuns ofBits(PageBytes in) {
        NumberRuns bits = new NumberRuns(in, 1);
        bits.beginPacked(in.remaining());
        return bits;
    }

    /** Goes behind so many numbers if one run says that they all are this one. */
    boolean skips(int number, int count) {
        if (left == 0) {
            begin();
        }
        boolean areAll = !isPacked && repeated == number && left >= count;
        left -= areAll ? count : 0;
        return areAll;
    }

    void read(int[] into, int count) {
        for (int at = 0; at < count; ) {
            if (left == 0) {
                begin();
            }
            int taken = (int) Math.min(left, count - at);
            if (isPacked) {
                int quick = width <= NARROW ? taken & ~3 : 0;
                unpackFours(into, at, at + quick);
                unpack(into, at + quick, at + taken);
            } else {
                Arrays.fill(into, at, at + taken, repeated);
            }
            at += taken;
            left -= taken;
        }
    }

    private void begin() {
        long head = in.readUnsigned() & 0xFFFFFFFFL;
        if ((head & 1) == 1) {
            beginPacked(head >>> 1);
        } else {
            isPacked = false;
            left = head >>> 1;
            repeated = in.readInt((width + 7) / Byte.SIZE);
        }
    }

    /** Some writers leave out the bytes of the last run that no row needs. */
    private void beginPacked(long eights) {
        long bytes = Math.min(eights * width, in.remaining());
        isPacked = true;
        left = bytes == eights * width ? Byte.SIZE * eights : Byte.SIZE * bytes / width;
        bit = (long) Byte.SIZE * in.take(bytes);
    }

    private void unpackFours(int[] into, int from, int to) {
        byte[] bytes = in.array();
        int bits = width;
        int mask = ~(-1 << bits);
        long next = bit;
        for (int at = from; at < to; at += 4) {
            long word = Words.get(bytes, (int) (next >>> 3)) >>> (next & 7);
            into[at] = (int) word & mask;
            word >>>= bits;
            into[at + 1] = (int) word & mask;
            word >>>= bits;
            into[at + 2] = (int) word & mask;
            into[at + 3] = (int) (word >>> bits) & mask;
            next += 4L * bits;
        }
        bit = next;
    }

    private void unpack(int[] into, int from, int to) {
        byte[] bytes = in.array();
        int mask = (int) ~(-1L << width);
        long next = bit;
        for (int at = from; at < to; at++) {
            into[at] = (int) (Words.get(bytes, (int) (next >>> 3)) >>> (next & 7)) & mask;
            next += width;
        }
        bit = next;
    }
}
