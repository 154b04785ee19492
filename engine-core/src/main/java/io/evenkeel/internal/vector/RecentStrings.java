package io.evenkeel.internal.vector;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A two-way associative cache of the ids of short strings that arrive as objects. A hit saves encoding and hashing the bytes, and
 * strings from a dictionary or a lookup table hit by identity. It pauses while too many lookups miss. Confined to one thread.
 */
public final class RecentStrings {

    public static final int MISSING = -1;

    private static final int MAX_LENGTH = 32;

    /** The hit rate is judged after this many lookups, and a pause lasts 32 times as long. */
    private static final int WINDOW = 1 << 12;

    private final @Nullable String[] strings;
    private final int[] ids;
    private final int maxMisses;
    private int lookups;
    private int misses;
    private int pause;

    /**
     * @param slots a power of two
     * @param maxMissRate the share of misses above which it costs more than it saves
     */
    public RecentStrings(int slots, double maxMissRate) {
        this.maxMisses = (int) (maxMissRate * WINDOW);
        this.strings = new String[slots];
        this.ids = new int[slots];
    }

    /** Returns whether this many distinct keys like the given one rarely displace each other from so many slots. */
    public static boolean holdsAll(String key, int keys, int slots) {
        return keys < slots / 4 && key.length() <= MAX_LENGTH;
    }

    /** Returns whether a key should be looked up. */
    public boolean takes(String key) {
        if (pause > 0) {
            pause--;
            return false;
        }
        return key.length() <= MAX_LENGTH;
    }

    /** Returns the id of a key, or {@link #MISSING}. */
    public int get(String key) {
        int slot = slot(key);
        boolean isKnown = key.equals(strings[slot]);
        if (!isKnown) {
            slot ^= 1;
            isKnown = key.equals(strings[slot]);
        }
        misses += isKnown ? 0 : 1;
        if (++lookups == WINDOW) {
            pause = misses > maxMisses ? 32 * WINDOW : 0;
            lookups = 0;
            misses = 0;
        }
        return isKnown ? ids[slot] : MISSING;
    }

    public void put(String key, int id) {
        int slot = slot(key);
        slot ^= strings[slot] != null && strings[slot ^ 1] == null ? 1 : 0;
        strings[slot] = key;
        ids[slot] = id;
    }

    /** Removes all keys. A pause continues. */
    void clear() {
        Arrays.fill(strings, null);
    }

    private int slot(String key) {
        return (key.hashCode() * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(strings.length - 1);
    }
}
