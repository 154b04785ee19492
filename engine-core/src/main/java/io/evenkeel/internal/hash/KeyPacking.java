package io.evenkeel.internal.hash;

import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;

/**
 * How the columns of keys are put into as few words as the values allow that have come so far: each column is a field of some
 * bits, with the distance from a base. Immutable.
 *
 * <p>Source: normalized keys, in Pedreira and others, "Velox: Meta's Unified Execution Engine", VLDB 2022.
 */
final class KeyPacking {
    private final long[] bases;
    private final int[] bits;
    private final int[] wordOf;
    private final int[] shifts;
    private final int words;
    private final int allBits;

    /** For keys whose columns all are 0. */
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

    private long mask(int column) {
        return bits[column] == Long.SIZE ? -1 : (1L << bits[column]) - 1;
    }

    /**
     * One that takes these keys, too. A field that changes gets a bit more at least, with the room on the side where values left
     * it: so this happens a few dozen times at most, also where keys ascend.
     *
     * @param keepsAll whether it takes all that this one does
     */
    KeyPacking with(Vector[] keys, int rows, boolean keepsAll) {
        long[] newBases = bases.clone();
        int[] newBits = bits.clone();
        for (int column = 0; column < keys.length; column++) {
            long least = keepsAll ? bases[column] : Long.MAX_VALUE;
            long most = keepsAll ? bases[column] + mask(column) : Long.MIN_VALUE;
            for (int row = 0; row < (keys[column].isConstant() ? 1 : rows); row++) {
                least = Math.min(least, keys[column].get(row));
                most = Math.max(most, keys[column].get(row));
            }
            newBits[column] = Long.SIZE - Long.numberOfLeadingZeros(most - least);
            newBases[column] = base(least, most, newBits[column], keepsAll && least < bases[column]);
        }
        return new KeyPacking(newBases, newBits);
    }

    /** Where a field of so many bits begins that has these two; it does not wrap round. */
    private static long base(long least, long most, int bits, boolean descends) {
        if (bits == Long.SIZE) {
            return Long.MIN_VALUE;
        }
        long mask = (1L << bits) - 1;
        if (least >= 0 && most <= mask) {
            return 0;
        }
        return descends ? Math.max(most, Long.MIN_VALUE + mask) - mask : Math.min(least, Long.MAX_VALUE - mask);
    }

    /** Packs keys, into an array for each word; false if one does not fit, whose words mean nothing then. */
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

    /** Packs one key whose last column is {@code value} and whose first one, if it has two, is 1. Returns whether it fits. */
    boolean packInteger(long value, long[] into) {
        int last = bits.length - 1;
        long flag = last == 0 ? 0 : 1 - bases[0];
        long distance = value - bases[last];
        into[0] = flag;
        into[1] = 0;
        into[wordOf[last]] |= distance << shifts[last];
        return ((flag & ~mask(0)) | (distance & ~mask(last))) == 0;
    }

    /** Gives the rows whose keys do not fit the group -1. */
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

    /** Takes a column out of packed keys, those at some places. */
    void unpack(long[][] packed, int[] places, int rows, int column, Vector into) {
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
            unpacked[row] = base + ((from[places[row]] >>> shift) & mask);
        }
    }
}
