package io.evenkeel.internal.vector;

import java.util.Arrays;

/**
 * A vector at rest in the cache. Each word is stored as its distance from a base, in the narrowest of 0, 1, 2, 4 or 8
 * bytes that holds all of them. Unpacking is a widening loop that the JIT vectorises. Immutable.
 */
public final class PackedVector {

    private static final int HEADER_BYTES = 48;

    private final long base;
    private final int width;
    private final Object distances;
    private final int rows;
    private final Dictionary dictionary;

    /** Packs the first rows of a vector, at least one. The dictionary is shared, and must not be changed by readers. */
    public PackedVector(Vector vector, int rows) {
        long[] words = vector.words(vector.isConstant() ? 1 : rows);
        long first = words[0];
        long spread = spread(words, vector.isConstant() ? 1 : rows, first);
        this.base = first;
        this.rows = rows;
        this.dictionary = vector.dictionary();
        this.width = spread == 0 ? 0 : spread < 1 << 8 ? 1 : spread < 1 << 16 ? 2 : spread < 1L << 32 ? 4 : 8;
        this.distances = switch (width) {
            case 0 -> new byte[0];
            case 1 -> toBytes(words, rows, first);
            case 2 -> toShorts(words, rows, first);
            case 4 -> toInts(words, rows, first);
            default -> Arrays.copyOf(words, rows);
        };
    }

    /** Returns a bound for the zigzag-encoded distances from the base, without a branch per row. */
    private static long spread(long[] words, int rows, long base) {
        long bits = 0;
        for (int row = 0; row < rows; row++) {
            long distance = words[row] - base;
            bits |= (distance << 1) ^ (distance >> (Long.SIZE - 1));
        }
        return bits < 0 ? Long.MAX_VALUE : bits;
    }

    private static byte[] toBytes(long[] words, int rows, long base) {
        byte[] packed = new byte[rows];
        for (int row = 0; row < rows; row++) {
            packed[row] = (byte) (words[row] - base);
        }
        return packed;
    }

    private static short[] toShorts(long[] words, int rows, long base) {
        short[] packed = new short[rows];
        for (int row = 0; row < rows; row++) {
            packed[row] = (short) (words[row] - base);
        }
        return packed;
    }

    private static int[] toInts(long[] words, int rows, long base) {
        int[] packed = new int[rows];
        for (int row = 0; row < rows; row++) {
            packed[row] = (int) (words[row] - base);
        }
        return packed;
    }

    /** Fills a vector with the rows. */
    public void unpack(Vector into) {
        into.use(dictionary);
        switch (width) {
            case 0 -> into.fill(base);
            case 1 -> widen((byte[]) distances, base, into.open(rows));
            case 2 -> widen((short[]) distances, base, into.open(rows));
            case 4 -> widen((int[]) distances, base, into.open(rows));
            default -> System.arraycopy(distances, 0, into.open(rows), 0, rows);
        }
    }

    private static void widen(byte[] packed, long base, long[] into) {
        for (int row = 0; row < packed.length; row++) {
            into[row] = base + packed[row];
        }
    }

    private static void widen(short[] packed, long base, long[] into) {
        for (int row = 0; row < packed.length; row++) {
            into[row] = base + packed[row];
        }
    }

    private static void widen(int[] packed, long base, long[] into) {
        for (int row = 0; row < packed.length; row++) {
            into[row] = base + packed[row];
        }
    }

    /** Returns the memory that it takes, without the dictionary. */
    public long bytes() {
        return HEADER_BYTES + (long) width * rows;
    }
}
