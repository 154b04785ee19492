package io.evenkeel.event;

/**
 * A key that accounts for many of a shuffle's records, with bounds on its count. Immutable.
 *
 * @param sample the key as a string, truncated if long
 * @param atLeast the lower bound of its record count
 * @param atMost the upper bound of its record count
 */
public record HotKey(String sample, long atLeast, long atMost) {

    /** Rejects negative or inverted bounds. */
    public HotKey {
        if (atLeast < 0 || atMost < atLeast) {
            throw new IllegalArgumentException("a key can't have between " + atLeast + " and " + atMost + " records");
        }
    }
}
