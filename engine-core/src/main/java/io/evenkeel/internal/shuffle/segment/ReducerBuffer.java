package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.shuffle.format.ChunkEncoder;

/** The encoded rows of one reducer and layout that wait to be made a chunk. Confined to the task's thread. */
final class ReducerBuffer {

    private static final byte[] NO_BYTES = {};

    /** How large one begins of which nothing is known. */
    static final int FIRST_BYTES = 256;

    static final int GROWTH = 4;

    private byte[] bytes = NO_BYTES;
    private int filled;
    private int records;

    /** Appends a batch for which there is room. */
    void add(byte[] source, int offset, int length, int rows) {
        System.arraycopy(source, offset, bytes, filled, length);
        filled += length;
        records += rows;
    }

    /** Returns whether a batch fits into the same chunk. */
    boolean takes(int length, int rows, int chunkBytes) {
        return length <= chunkBytes - filled && rows <= ChunkEncoder.MAX_RECORDS - records;
    }

    /**
     * How large it should be to take a row of this length, which fits into the chunk.
     *
     * @param firstBytes how large it begins
     */
    int capacityFor(int length, int firstBytes, int chunkBytes) {
        long wanted = Math.max(firstBytes, (long) bytes.length);
        while (wanted < filled + length) {
            wanted *= GROWTH;
        }
        return (int) Math.min(wanted, chunkBytes);
    }

    int capacity() {
        return bytes.length;
    }

    /** Goes on in a larger array. */
    void grow(byte[] larger) {
        System.arraycopy(bytes, 0, larger, 0, filled);
        bytes = larger;
    }

    byte[] bytes() {
        return bytes;
    }

    int filled() {
        return filled;
    }

    int records() {
        return records;
    }

    /** Begins the next chunk; the memory stays. */
    void clear() {
        filled = 0;
        records = 0;
    }

    /** Lets go of the memory. */
    void drop() {
        clear();
        bytes = NO_BYTES;
    }
}
