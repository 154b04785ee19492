package io.evenkeel.internal.format.scan;

/**
 * Where the values that some rows have in one column lie in a reader's buffer, in their order. Used again for the next ones.
 * Confined to one thread.
 */
public final class Slices {

    /** So many bytes a buffer has behind its last value, so that values are read by whole words. */
    public static final int SLACK = 32;

    /** The length for a row that has no bytes; it has a start all the same. */
    public static final int ABSENT = -1;

    /** So many rows are taken at a time: what is known of them stays near the processor. */
    public static final int MOST_ROWS = 1 << 10;

    private final int[] starts;
    private final int[] lengths;
    private byte[] bytes = new byte[SLACK];

    public Slices(int capacity) {
        this.starts = new int[capacity];
        this.lengths = new int[capacity];
    }

    /** Says in which buffer they lie. */
    public void lieIn(byte[] buffer) {
        bytes = buffer;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** By row; the reader writes into it. */
    public int[] starts() {
        return starts;
    }

    /** By row; the reader writes into it. */
    public int[] lengths() {
        return lengths;
    }

    /** How many bytes some rows have together. */
    public long length(int from, int to) {
        long all = 0;
        for (int row = from; row < to; row++) {
            all += Math.max(0, lengths[row]);
        }
        return all;
    }
}
