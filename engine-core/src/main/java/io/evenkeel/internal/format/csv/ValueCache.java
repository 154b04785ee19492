package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.vector.Words;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A cache of a column's values by their source bytes, so that row-wise reading does not parse repeated values again. It
 * retains all values while there is room, and then the most recent ones. It disables itself if nearly all values are
 * new.
 *
 * <p>Call {@link #find}, and on a miss {@link #put} with the value of the same bytes. Confined to one thread.
 */
final class ValueCache {

    /** Longer strings seldom repeat. */
    private static final int MOST_BYTES = 3 * Long.BYTES;

    /** Three words of bytes, and one with their number and whether they are quoted. */
    private static final int KEY_WORDS = 4;

    private static final int FIRST_PLACES = 1 << 8;

    /** The number of lookups between checks of the hit rate. */
    private static final int LOOK_EVERY = 1 << 12;

    /** The checks during warm-up, when values that will repeat may still be new. */
    private static final int FEWEST_LOOKS = 1 << 4;

    /** The capacity that several caches share. Confined to their thread. */
    static final class Room {

        private int places;

        /** @param places a power of 2 */
        Room(int places) {
            this.places = places;
        }

        private boolean take(int wanted) {
            if (wanted > places) {
                return false;
            }
            places -= wanted;
            return true;
        }
    }

    private final Room room;
    private long[] keys;
    private @Nullable Object[] values;
    private int size;
    private int looks;
    private int asked;
    private int missed;
    private boolean hasEnded;

    /** The key of the last lookup, and its slot; negative if it can't be cached. */
    private long first;

    private long second;
    private long third;
    private long kind;
    private int place = -1;

    ValueCache(Room room) {
        this.room = room;
        this.values = new Object[room.take(FIRST_PLACES) ? FIRST_PLACES : 2];
        this.keys = new long[KEY_WORDS * values.length];
    }

    /**
     * Returns whether the value of these bytes is cached.
     *
     * @param isQuoted distinguishes quoted from unquoted bytes
     */
    boolean find(byte[] bytes, int start, int length, boolean isQuoted) {
        if (++asked == LOOK_EVERY) {
            look();
        }
        if (hasEnded || length > MOST_BYTES) {
            place = -1;
            return false;
        }
        first = word(bytes, start, length);
        second = length > Long.BYTES ? word(bytes, start + Long.BYTES, length - Long.BYTES) : 0;
        third = length > 2 * Long.BYTES ? word(bytes, start + 2 * Long.BYTES, length - 2 * Long.BYTES) : 0;
        kind = 4L * length + (isQuoted ? 2 : 0) + 1;
        int mask = values.length - 1;
        int home = hash(first, second, third, kind) & mask;
        place = home;
        while (keys[KEY_WORDS * place + 3] != 0) {
            if (isAt(place)) {
                return true;
            }
            place = place + 1 & mask;
        }
        if (isFull()) {
            place = place == home ? -1 : home; // an empty slot stays empty: lookups end there
        }
        missed++;
        return false;
    }

    /** If the cache is full and can't grow, a new value replaces an old one. */
    private boolean isFull() {
        return 3L * (size + 1) > 2L * values.length;
    }

    private boolean isAt(int asked) {
        int key = KEY_WORDS * asked;
        return keys[key] == first && keys[key + 1] == second && keys[key + 2] == third && keys[key + 3] == kind;
    }

    /** Returns the value that was found. */
    Object value() {
        return Objects.requireNonNull(values[place]);
    }

    /** Returns the next bytes, at most eight, as a number. */
    private static long word(byte[] bytes, int start, int length) {
        if (start + Long.BYTES <= bytes.length) {
            long word = Words.get(bytes, start);
            return length >= Long.BYTES ? word : word & ((1L << (length * Byte.SIZE)) - 1);
        }
        long word = 0;
        for (int i = Math.min(length, Long.BYTES) - 1; i >= 0; i--) {
            word = (word << Byte.SIZE) | (bytes[start + i] & 0xFF);
        }
        return word;
    }

    private static int hash(long one, long two, long three, long four) {
        long hash = mix(one ^ four);
        if (two != 0) {
            hash = mix(hash ^ two);
            if (three != 0) {
                hash = mix(hash ^ three);
            }
        }
        return (int) hash;
    }

    /** Mixes a word, so that the result's low bits depend on all of its bits. */
    private static long mix(long word) {
        long product = (word ^ word >>> 32) * 0x9E3779B97F4A7C15L;
        return product ^ product >>> 32;
    }

    /** Caches the value for the key of the last lookup. */
    void put(Object value) {
        if (place >= 0) {
            int key = KEY_WORDS * place;
            keys[key] = first;
            keys[key + 1] = second;
            keys[key + 2] = third;
            keys[key + 3] = kind;
            size += values[place] == null ? 1 : 0;
            values[place] = value;
            if (isFull() && room.take(values.length)) {
                grow();
            }
        }
    }

    private void look() {
        if (++looks >= FEWEST_LOOKS && missed > LOOK_EVERY - LOOK_EVERY / 8) {
            hasEnded = true;
            keys = new long[0];
            values = new Object[0];
        }
        asked = 0;
        missed = 0;
    }

    private void grow() {
        long[] oldKeys = keys;
        @Nullable Object[] oldValues = values;
        values = new Object[2 * oldValues.length];
        keys = new long[KEY_WORDS * values.length];
        for (int old = 0; old < oldValues.length; old++) {
            if (oldValues[old] != null) {
                int from = KEY_WORDS * old;
                int hash = hash(oldKeys[from], oldKeys[from + 1], oldKeys[from + 2], oldKeys[from + 3]);
                int to = hash & values.length - 1;
                while (values[to] != null) {
                    to = to + 1 & values.length - 1;
                }
                System.arraycopy(oldKeys, from, keys, KEY_WORDS * to, KEY_WORDS);
                values[to] = oldValues[old];
            }
        }
    }
}
