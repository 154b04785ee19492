package io.evenkeel.internal.hash;

/**
 * A two-way associative cache of the group ids of short strings that arrive as objects. A hit saves encoding and hashing the bytes, and
 * strings from a dictionary or a lookup table hit by identity. It pauses while most lookups miss. Confined to one thread.
 */
final class RecentStrings {

    static final int MISSING = -1;

    private static final int SLOTS = 1 << 12;
    private static final int MAX_LENGTH = 32;

    /** The hit rate is judged after this many lookups, and a pause lasts 32 times as long. */
    private static final int WINDOW = 1 << 12;

    private final String[] strings = new String[SLOTS];
    private final int[] groups = new int[SLOTS];
    private int lookups;
    private int misses;
    private int pause;

    /** Returns whether this many distinct keys like the given one rarely displace each other. */
    static boolean holdsAll(String key, int keys) {
        return keys < SLOTS / 4 && key.length() <= MAX_LENGTH;
    }

    /** Returns whether a key should be looked up. */
    boolean takes(String key) {
        if (pause > 0) {
            pause--;
            return false;
        }
        return key.length() <= MAX_LENGTH;
    }

    /** Returns the group of a key, or {@link #MISSING}. */
    int get(String key) {
        int slot = slot(key);
        boolean isKnown = key.equals(strings[slot]);
        if (!isKnown) {
            slot ^= 1;
            isKnown = key.equals(strings[slot]);
        }
        misses += isKnown ? 0 : 1;
        if (++lookups == WINDOW) {
            pause = misses > WINDOW / 2 ? 32 * WINDOW : 0;
            lookups = 0;
            misses = 0;
        }
        return isKnown ? groups[slot] : MISSING;
    }

    void put(String key, int group) {
        int slot = slot(key);
        slot ^= strings[slot] != null && strings[slot ^ 1] == null ? 1 : 0;
        strings[slot] = key;
        groups[slot] = group;
    }

    private static int slot(String key) {
        return (key.hashCode() * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(SLOTS - 1);
    }
}
