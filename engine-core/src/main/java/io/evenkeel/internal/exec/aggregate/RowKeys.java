package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codegen.KeyNumbers;
import io.evenkeel.internal.codegen.RowValues;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Hashes the keys of rows, and remembers the groups of those that have numbers. Confined to the task's thread. */
final class RowKeys {

    private static final int TEXTS = 1 << 13;

    /** Up to here an array has a place for each number: more would take memory that nobody has granted. */
    private static final int MOST_BITS_OF_ARRAY = KeyNumbers.FEW_BITS;

    /** So many numbers are remembered in a table at most; then it begins anew. */
    private static final int MOST_REMEMBERED = 1 << 18;

    private static final int FIRST_SLOTS = 1 << 10;

    /** Texts that came, and their hashes: a text that lies in a dictionary is one object, which is not hashed again. */
    private final @Nullable Object[] texts = new Object[TEXTS];

    private final long[] hashesOfTexts = new long[TEXTS];
    private long[] hashes = {};

    /** What the groups belong to: numbers of keys, and groups of a map since it was emptied last. */
    private @Nullable Object numbering;

    private int generation;

    /** The groups, counted from 1, by number or by slot; 0 where that is not known. */
    private int[] groups = {};

    /** The numbers of slots; empty where each number has a place of its own. */
    private long[] slots = {};

    private int remembered;

    /** The structural hashes of all keys; valid until the next call. */
    long[] hashes(RowValues rows) {
        if (hashes.length < rows.size()) {
            hashes = new long[rows.size()];
        }
        Class<?> numbers = rows.numberKeys();
        for (int row = 0; row < rows.size(); row++) {
            if (numbers == Integer.class) {
                hashes[row] = StructuralHash.ofInteger(rows.numberKey(row));
            } else if (numbers == Long.class) {
                hashes[row] = StructuralHash.ofLong(rows.numberKey(row));
            } else {
                Object key = rows.key(row);
                hashes[row] = key instanceof String text ? hash(text) : StructuralHash.hash(key);
            }
        }
        return hashes;
    }

    private long hash(String text) {
        int place = text.hashCode() & TEXTS - 1;
        if (texts[place] != text) {
            texts[place] = text;
            hashesOfTexts[place] = StructuralHash.hash(text);
        }
        return hashesOfTexts[place];
    }

    /** Forgets what belongs to other numbers of keys than these, or to groups that went. */
    void begin(RowValues rows, int generationOfMap) {
        Object wanted = rows.numbering();
        int bits = rows.numberBits();
        if (wanted != numbering || generationOfMap != generation) {
            numbering = wanted;
            generation = generationOfMap;
            forget(bits);
        } else if (slots.length == 0 && groups.length < 1 << bits) {
            groups = Arrays.copyOf(groups, 1 << bits); // a dictionary grows
        }
    }

    private void forget(int bits) {
        boolean hasPlaces = bits <= MOST_BITS_OF_ARRAY;
        groups = new int[hasPlaces ? 1 << bits : FIRST_SLOTS];
        slots = new long[hasPlaces ? 0 : FIRST_SLOTS];
        remembered = 0;
    }

    /** The group of a number, counted from 1; 0 if it is not known. */
    int group(long number) {
        return slots.length == 0 ? groups[(int) number] : groups[slot(number)];
    }

    private int slot(long number) {
        int mask = slots.length - 1;
        long mixed = (number ^ number >>> 32) * 0x9E3779B97F4A7C15L;
        int slot = (int) (mixed >>> 32) & mask;
        while (groups[slot] != 0 && slots[slot] != number) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    /** Remembers the group of a number that had none. */
    void put(long number, int group) {
        if (slots.length == 0) {
            groups[(int) number] = group;
            return;
        }
        if (remembered == MOST_REMEMBERED) {
            forget(Long.SIZE);
        } else if (2 * remembered >= slots.length) {
            grow();
        }
        int slot = slot(number);
        slots[slot] = number;
        groups[slot] = group;
        remembered++;
    }

    private void grow() {
        int[] oldGroups = groups;
        long[] oldSlots = slots;
        groups = new int[2 * oldGroups.length];
        slots = new long[groups.length];
        for (int old = 0; old < oldSlots.length; old++) {
            if (oldGroups[old] != 0) {
                int slot = slot(oldSlots[old]);
                slots[slot] = oldSlots[old];
                groups[slot] = oldGroups[old];
            }
        }
    }
}
