package io.evenkeel.internal.format.file;

/** Limits the size of one input row by the heap of this JVM, so that an oversized row fails with its location. Stateless. */
public final class HeapLimit {

    /** A line exists several times while it is read: in the old and the grown buffer, decoded, and parsed. */
    private static final int PARTS_PER_LINE = 8;

    /** The remedy for a line above {@link #lineBytes}. */
    public static final String REMEDY = "increase the heap, of which a row may use 1/" + PARTS_PER_LINE;

    private HeapLimit() {}

    /** Returns the length of the longest line or CSV row that is read. */
    public static int lineBytes() {
        return part(PARTS_PER_LINE);
    }

    /** Returns the size of the largest file that is read as one row; it is copied once. */
    static int fileBytes() {
        return part(3);
    }

    private static int part(int parts) {
        return (int) Math.min(Runtime.getRuntime().maxMemory() / parts, Integer.MAX_VALUE - Long.BYTES);
    }
}
