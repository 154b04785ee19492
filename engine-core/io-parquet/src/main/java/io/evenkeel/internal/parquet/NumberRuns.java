package io.evenkeel.internal.parquet;

import io.evenkeel.internal.vector.Words;
import java.util.Arrays;
import org.apache.parquet.io.ParquetDecodingException;

/**
 * Decodes the RLE/bit-packing hybrid encoding of levels and dictionary ids, in batches. Confined to one thread.
 *
 * <pre>
 * run:  2 * count,          the repeated value, padded to whole bytes
 *       2 * count / 8 + 1,  count values of equal width, packed from the lowest bit of each byte
 * </pre>
 */
final class NumberRuns {

    /** Four values of this width fit in one word at any bit offset. */
    private static final int NARROW = 14;

    private final PageBytes in;
    private final int width;

    /** The state of the current run. */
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

    /** Returns a decoder of bit-packed values without a run header. */
    static NumberRuns bitPacked(PageBytes in, int width) {
        NumberRuns runs = new NumberRuns(in, width);
        runs.beginPacked(in.remaining());
        return runs;
    }

    /** Skips {@code count} values if a single RLE run shows that they all equal {@code number}. */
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

    /**
     * Decodes ids and stores their entries, in one pass. It stops before the first id that is not below {@code bound},
     * and returns the number of entries stored.
     */
    int lookUp(long[] entries, int bound, long[] into, int at, int count) {
        int next = at;
        int end = at + count;
        while (next < end) {
            if (left == 0) {
                begin();
            }
            int to = next + (int) Math.min(left, end - next);
            int reached = next;
            if (isPacked) {
                reached = width <= NARROW ? lookUpFours(entries, bound, into, next, to) : next;
                reached = lookUpEach(entries, bound, into, reached, to);
            } else if (repeated >= 0 && repeated < bound) {
                Arrays.fill(into, next, to, entries[repeated]);
                reached = to;
            }
            left -= reached - next;
            next = reached;
            if (reached < to) {
                break;
            }
        }
        return next - at;
    }

    private int lookUpFours(long[] entries, int bound, long[] into, int from, int to) {
        byte[] bytes = in.array();
        int bits = width;
        int mask = ~(-1 << bits);
        long next = bit;
        int at = from;
        for (; at < to - 3; at += 4) {
            long word = Words.get(bytes, (int) (next >>> 3)) >>> (next & 7);
            int first = (int) word & mask;
            int second = (int) (word >>>= bits) & mask;
            int third = (int) (word >>>= bits) & mask;
            int fourth = (int) (word >>> bits) & mask;
            if (first >= bound || second >= bound || third >= bound || fourth >= bound) {
                break;
            }
            into[at] = entries[first];
            into[at + 1] = entries[second];
            into[at + 2] = entries[third];
            into[at + 3] = entries[fourth];
            next += 4L * bits;
        }
        bit = next;
        return at;
    }

    private int lookUpEach(long[] entries, int bound, long[] into, int from, int to) {
        byte[] bytes = in.array();
        long mask = ~(-1L << width);
        long next = bit;
        int at = from;
        for (; at < to; at++) {
            long id = (Words.get(bytes, (int) (next >>> 3)) >>> (next & 7)) & mask;
            if (id >= bound) {
                break;
            }
            into[at] = entries[(int) id];
            next += width;
        }
        bit = next;
        return at;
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

    /** Starts a bit-packed run. Some writers omit the unused bytes of the last run. */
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
