package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.vector.Words;
import java.util.Arrays;

/**
 * Finds the separators and line feeds that end fields, up to the first byte that needs the slow path: an
 * escape character inside of quotes, a quote that is not around a field or doubled in it, a carriage return alone.
 * Confined to one thread.
 */
final class FieldStops {

    /*
     * A block of 64 bytes becomes a word for each special character, with a bit for each byte. A byte is inside of
     * quotes if an odd number of them occurs up to it (Langdale and Lemire, "Parsing gigabytes of JSON per second",
     * 2019).
     */

    /** The bytes processed at a time; a buffer has this much padding after its last byte. */
    static final int BLOCK = Long.SIZE;

    private static final long LOW_BITS = ~Words.HIGH_BITS;

    /** Brings the high bits of all bytes to the highest byte. */
    private static final long GATHER = 0x0002040810204081L;

    private final byte separator;
    private final int quote;
    private final int escape;

    /** The offset before the first field, followed by the offsets of the stops. */
    private final int[] places;

    /** The offsets of the line feeds inside of quotes, ascending. */
    private int[] quotedFeeds = {};

    private int quotedFeedCount;
    private int count;
    private int lines;
    private long allBits;
    private boolean hasMarks;
    private boolean hasDoubled;
    private boolean isStuck;

    /** For the current block: its number of line feeds, and whether it has quotes or carriage returns. */
    private int linesOfBlock;

    private boolean isMarked;

    /**
     * The carry from the previous block's last byte: the lowest bit of each, and all bits for being inside of quotes.
     */
    private long wasInside;

    private long wasStop;
    private long wasClosing;
    private long wasReturn;

    /** @param quote below 0 where there is none; the same goes for the escape character */
    FieldStops(int most, byte separator, int quote, int escape) {
        this.separator = separator;
        this.quote = quote;
        this.escape = escape;
        this.places = new int[1 + most + 2 * BLOCK];
    }

    /** Finds {@code wanted} stops, or a few more, from the start of a row on. */
    void find(byte[] bytes, int from, int limit, int wanted) {
        places[0] = from - 1;
        count = 0;
        lines = 0;
        quotedFeedCount = 0;
        allBits = 0;
        hasMarks = false;
        hasDoubled = false;
        isStuck = false;
        wasInside = 0;
        wasStop = 1;
        wasClosing = 0;
        wasReturn = 0;
        for (int at = from; at < limit && count < wanted && !isStuck; at += BLOCK) {
            long stops = glance(bytes, at);
            if (isMarked || (wasInside | wasClosing | wasReturn) != 0 || limit - at < BLOCK) {
                stops = findOrAdd(bytes, at, stops, limit - at < BLOCK ? ~(-1L << (limit - at)) : -1);
            }
            wasStop = stops >>> 63;
            lines += linesOfBlock;
            note(stops, at);
        }
    }

    /**
     * Returns the separators and line feeds of a block. Seven bits and seven ones reach the high bit unless the former
     * are 0.
     */
    private long glance(byte[] bytes, int at) {
        long separators = separator * Words.ONES;
        long quotes = (quote < 0 ? '\r' : quote) * Words.ONES;
        long stops = 0;
        long unmarked = -1;
        long all = 0;
        int feeds = 0;
        for (int i = 0; i < BLOCK; i += Long.BYTES) {
            long word = Words.get(bytes, at + i);
            long low = word & LOW_BITS;
            long ascii = ~word & Words.HIGH_BITS;
            long noFeed = (low ^ '\n' * Words.ONES) + LOW_BITS;
            stops |= ((~(((low ^ separators) + LOW_BITS) & noFeed) & ascii) * GATHER) >>> 56 << i;
            feeds += Long.bitCount(~noFeed & ascii);
            unmarked &= ((low ^ quotes) + LOW_BITS) & ((low ^ '\r' * Words.ONES) + LOW_BITS);
            all |= word;
        }
        allBits |= all;
        linesOfBlock = feeds;
        isMarked = (~unmarked & Words.HIGH_BITS) != 0;
        return stops;
    }

    /** Returns the candidate stops that are outside of quotes and before anything unusual. */
    private long findOrAdd(byte[] bytes, int at, long candidates, long read) {
        long quotes = bitsOf(quote, bytes, at) & read;
        long returns = bitsOf('\r', bytes, at) & read;
        long feeds = bitsOf('\n', bytes, at);
        long inside = quotes;
        for (int shift = 1; shift < BLOCK; shift *= 2) {
            inside ^= inside << shift;
        }
        inside ^= wasInside;
        long stops = candidates & ~inside;
        long closing = quotes & ~inside;
        long behindClosing = closing << 1 | wasClosing;
        long unusual = read
                & ((inside & bitsOf(escape, bytes, at))
                        | (quotes & inside & ~(stops << 1 | wasStop | behindClosing))
                        | (behindClosing & ~(stops | returns | quotes))
                        | ((returns << 1 | wasReturn) & ~feeds));
        hasMarks |= (quotes | returns) != 0;
        hasDoubled |= (behindClosing & quotes) != 0;
        isStuck = unusual != 0;
        wasInside = inside >> 63;
        wasClosing = closing >>> 63;
        wasReturn = returns >>> 63;
        stops &= read & (Long.lowestOneBit(unusual) - 1);
        linesOfBlock = Long.bitCount(stops & feeds);
        for (long quoted = inside & feeds & read; quoted != 0; quoted &= quoted - 1) {
            if (quotedFeedCount == quotedFeeds.length) {
                quotedFeeds = Arrays.copyOf(quotedFeeds, BLOCK + 2 * quotedFeedCount);
            }
            quotedFeeds[quotedFeedCount++] = at + Long.numberOfTrailingZeros(quoted);
        }
        return stops;
    }

    /** Returns the number of line feeds inside of quotes before the start of a row. */
    int quotedFeedsBefore(int rowStart) {
        return ~Arrays.binarySearch(quotedFeeds, 0, quotedFeedCount, rowStart);
    }

    /** Returns a bit for each byte of a block that equals {@code mark}; none if that is negative. */
    static long bitsOf(int mark, byte[] bytes, int at) {
        if (mark < 0) {
            return 0;
        }
        long bits = 0;
        for (int i = 0; i < BLOCK; i += Long.BYTES) {
            bits |= (Words.zeros(Words.get(bytes, at + i) ^ mark * Words.ONES) * GATHER) >>> 56 << i;
        }
        return bits;
    }

    /** Writes surplus offsets, which the next block overwrites, because the CPU can't predict their number. */
    private void note(long stops, int at) {
        int next = count + 1;
        count += Long.bitCount(stops);
        long left = stops;
        do {
            for (int i = 0; i < 14; i++) {
                places[next + i] = at + Long.numberOfTrailingZeros(left);
                left &= left - 1;
            }
            next += 14;
        } while (left != 0);
    }

    int[] places() {
        return places;
    }

    int count() {
        return count;
    }

    /** Returns how many of the stops are line feeds. */
    int lines() {
        return lines;
    }

    /** Returns whether it reached a byte that needs the slow path. */
    boolean isStuck() {
        return isStuck;
    }

    /** Returns whether there may be quotes or carriage returns before the last stop. */
    boolean hasMarks() {
        return hasMarks;
    }

    /** Returns whether there may be doubled quotes before the last stop. */
    boolean hasDoubled() {
        return hasDoubled;
    }

    /** Returns true only if all bytes up to there are ASCII. */
    boolean isAscii() {
        return (allBits & Words.HIGH_BITS) == 0;
    }
}
