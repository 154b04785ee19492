package io.evenkeel.internal.hash;

import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;

/**
 * A layout that packs the columns of a key into as few words as the values seen so far allow. Each column is a bit field that holds
 * the offset from a base. Immutable.
 *
 * <p>Source: normalized keys, in Pedreira and others, "Velox: Meta's Unified Execution Engine", VLDB 2022.
 */
final class KeyPacking {
    /** Added to a field that overflows if the key needs a whole word anyway, because moving a field rehashes all keys. */
    private static final int SPARE_BITS = 4;

    private final long[] bases;
    private final int[] bits;
    private final int[] wordOf;
    private final int[] shifts;
    private final int words;
    private final int allBits;

    /** Creates a layout of zero bits, which fits only the key whose columns are all 0. */
    KeyPacking(int columns) {
        this(new long[columns], new int[columns]);
    }

    private KeyPacking(long[] bases, int[] bits) {
        this.bases = bases;
        this.bits = bits;
        this.wordOf = new int[bits.length];
        this.shifts = new int[bits.length];
        int word = 0;
        int used = 0;
        for (int column = 0; column < bits.length; column++) {
            if (used + bits[column] > Long.SIZE) {
                word++;
                used = 0;
            }
            wordOf[column] = word;
            shifts[column] = used;
            used += bits[column];
        }
        this.words = word + 1;
        this.allBits = word * Long.SIZE + used;
    }

    int words() {
        return words;
    }

    int bits() {
        return allBits;
    }

    /** Returns whether every key that fits a narrower layout has the same words in this one, as when the last field has grown. */
    boolean keepsWordsOf(KeyPacking narrower) {
        for (int column = 0; column < bits.length; column++) {
            boolean isMoved = wordOf[column] != narrower.wordOf[column] || shifts[column] != narrower.shifts[column];
            if (bases[column] != narrower.bases[column] || (isMoved && narrower.bits[column] > 0)) {
                return false;
            }
        }
        return words == narrower.words;
    }

    private long mask(int column) {
        return bits[column] == Long.SIZE ? -1 : (1L << bits[column]) - 1;
    }

    /**
     * Returns a layout that fits these keys. A field that overflows grows by at least one bit, towards the side where it
     * overflowed, so the layout changes at most 64 times per column even if keys ascend.
     *
     * @param keepsAll whether it must also fit every key that this layout fits
     */
    KeyPacking with(Vector[] keys, int rows, boolean keepsAll) {
        KeyPacking tight = with(keys, rows, keepsAll, 0);
        if (tight.allBits <= Integer.SIZE) {
            return tight;
        }
        KeyPacking loose = with(keys, rows, keepsAll, SPARE_BITS);
        return loose.words <= tight.words || tight.words > 1 ? loose : tight;
    }

    private KeyPacking with(Vector[] keys, int rows, boolean keepsAll, int spareBits) {
        long[] newBases = bases.clone();
        int[] newBits = bits.clone();
        for (int column = 0; column < keys.length; column++) {
            long min = keepsAll ? bases[column] : Long.MAX_VALUE;
            long max = keepsAll ? bases[column] + mask(column) : Long.MIN_VALUE;
            for (int row = 0; row < (keys[column].isConstant() ? 1 : rows); row++) {
                min = Math.min(min, keys[column].get(row));
                max = Math.max(max, keys[column].get(row));
            }
            int needed = Long.SIZE - Long.numberOfLeadingZeros(max - min);
            boolean grows = needed > (keepsAll ? bits[column] : 0);
            newBits[column] = Math.min(Long.SIZE, needed + (grows ? spareBits : 0));
            newBases[column] = base(min, max, newBits[column], keepsAll && min < bases[column]);
        }
        return new KeyPacking(newBases, newBits);
    }

    /** Returns the base of a field that covers a range without wrapping around. */
    private static long base(long min, long max, int bits, boolean descends) {
        if (bits == Long.SIZE) {
            return Long.MIN_VALUE;
        }
        long mask = (1L << bits) - 1;
        if (min >= 0 && max <= mask) {
            return 0;
        }
        return descends ? Math.max(max, Long.MIN_VALUE + mask) - mask : Math.min(min, Long.MAX_VALUE - mask);
    }

    /** Packs keys into one array per word. Returns false if a key does not fit; its words are then undefined. */
    boolean pack(Vector[] keys, int rows, long[][] into) {
        long outside = 0;
        int begun = -1;
        for (int column = 0; column < keys.length; column++) {
            if (bits[column] == 0 && keys[column].isConstant()) {
                outside |= keys[column].get(0) - bases[column];
                continue;
            }
            long kept = wordOf[column] == begun ? -1 : 0;
            begun = wordOf[column];
            outside |= ~mask(column)
                    & pack(keys[column].words(rows), rows, bases[column], shifts[column], kept, into[begun]);
        }
        if (begun < 0) {
            Arrays.fill(into[0], 0, rows, 0);
        }
        return outside == 0;
    }

    /** Packs one key into the first row of the arrays, and returns whether it fits. */
    boolean pack(long[] key, long[][] into) {
        for (int word = 0; word < words; word++) {
            into[word][0] = 0;
        }
        long outside = 0;
        for (int column = 0; column < key.length; column++) {
            long distance = key[column] - bases[column];
            outside |= distance & ~mask(column);
            into[wordOf[column]][0] |= distance << shifts[column];
        }
        return outside == 0;
    }

    private static long pack(long[] words, int rows, long base, int shift, long kept, long[] into) {
        long all = 0;
        for (int row = 0; row < rows; row++) {
            long distance = words[row] - base;
            all |= distance;
            into[row] = (into[row] & kept) | (distance << shift);
        }
        return all;
    }

    /** Sets the group to -1 for the rows whose keys do not fit. */
    void dropOutside(Vector[] keys, int rows, int[] groups) {
        for (int column = 0; column < keys.length; column++) {
            dropOutside(keys[column].words(rows), rows, bases[column], ~mask(column), groups);
        }
    }

    private static void dropOutside(long[] words, int rows, long base, long beyond, int[] groups) {
        for (int row = 0; row < rows; row++) {
            long outside = (words[row] - base) & beyond;
            groups[row] |= (int) ((outside | -outside) >> (Long.SIZE - 1));
        }
    }

    /** Extracts one column of the packed keys of some groups. */
    void unpack(long[][] packed, int[] groups, int rows, int column, Vector into) {
        long base = bases[column];
        if (bits[column] == 0) {
            into.fill(base);
            return;
        }
        long[] from = packed[wordOf[column]];
        long[] unpacked = into.open(rows);
        long mask = mask(column);
        int shift = shifts[column];
        for (int row = 0; row < rows; row++) {
            unpacked[row] = base + ((from[groups[row]] >>> shift) & mask);
        }
    }
}
