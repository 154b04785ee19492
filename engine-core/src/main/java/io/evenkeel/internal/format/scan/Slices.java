package io.evenkeel.internal.format.scan;

/**
 * The offsets and lengths of one column's values in a reader's buffer, for some rows. Reused for the next rows.
 * Confined to one thread.
 */
public final class Slices {

    /** A buffer has this many bytes after its last value, so that values can be read in whole words. */
    public static final int SLACK = 32;

    /** The length of a row that has no bytes. It still has an offset. */
    public static final int ABSENT = -1;

    /** The number of rows that are processed at a time, which keeps them in the CPU cache. */
    public static final int MAX_ROWS = 1 << 10;

    private final int[] starts;
    private final int[] lengths;
    private byte[] bytes = new byte[SLACK];

    public Slices(int capacity) {
        this.starts = new int[capacity];
        this.lengths = new int[capacity];
    }

    /** Sets the buffer. */
    public void pointInto(byte[] buffer) {
        bytes = buffer;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Returns the offsets by row, which the reader fills. */
    public int[] starts() {
        return starts;
    }

    /** Returns the lengths by row, which the reader fills. */
    public int[] lengths() {
        return lengths;
    }

    /** Returns the total length of a range of rows. */
    public long length(int from, int to) {
        long all = 0;
        for (int row = from; row < to; row++) {
            all += Math.max(0, lengths[row]);
        }
        return all;
    }
}
