package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.shuffle.format.ChunkEncoder;

/** The encoded rows of one reducer and layout that are buffered for the next chunk. Confined to the task's thread. */
final class ReducerBuffer {

    private static final byte[] NO_BYTES = {};

    /** The initial size if there is no forecast. */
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
     * Returns the capacity needed to add a row of this length, which must fit in the chunk.
     *
     * @param firstBytes the initial capacity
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

    /** Moves the contents to a larger array. */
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

    /** Begins the next chunk and retains the array. */
    void clear() {
        filled = 0;
        records = 0;
    }

    /** Releases the array. */
    void drop() {
        clear();
        bytes = NO_BYTES;
    }
}
