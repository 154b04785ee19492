package io.evenkeel.internal.vector;

import io.evenkeel.internal.memory.SpareArrays;
import java.util.Arrays;

/**
 * A hash index over the entries of a dictionary, with linear probing. A short entry is stored in its slot, as in the strings of
 * Umbra and DuckDB, so that finding it touches one cache line and takes no branch on its length. Confined to one thread, but see
 * {@link #view}.
 *
 * <pre>
 *               first word    second word
 * short entry:  bytes 0-7     bytes 8-11 (32 bits) | length (4) | id (28)     bytes beyond the length are 0
 * long entry:   hash, length  offset (32 bits)     | 15 (4)     | id (28)
 * empty:                      0
 * </pre>
 */
final class DictionaryIndex {

    /** The id of an entry that is not in the dictionary. */
    static final int MISSING = -1;

    private static final int MAX_INLINE_BYTES = 12;
    private static final int ID_BITS = 28;
    private static final long ID_MASK = (1L << ID_BITS) - 1;
    private static final long LONG_ENTRY = 15L << ID_BITS;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** A batch is looked up in chunks: first all slots are loaded, so that their cache misses overlap, and then probed. */
    private static final int CHUNK = 1 << 8;

    /** A smaller array stays in the CPU cache. */
    private static final int MIN_PREFETCHED_WORDS = 1 << 15;

    /** From this length on, allocating and collecting a larger array costs more than a few more collisions. */
    private static final int MIN_DENSE_WORDS = 1 << 20;

    private final Dictionary dictionary;
    private final SpareArrays arrays;
    private long[] slots = new long[2 * 8];

    /** The two words of each entry of the current chunk, without the id. */
    private long[] keys = new long[2];

    /** The first slot of each entry of the current chunk. */
    private int[] homes = {};

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long touched;

    DictionaryIndex(Dictionary dictionary, SpareArrays arrays) {
        this.dictionary = dictionary;
        this.arrays = arrays;
    }

    /** Returns the slots to the pool. The index must not be used any more. */
    void release() {
        slots = arrays.resize(slots, 0);
    }

    /** Returns the index of an empty dictionary, which takes over the slots. This index must not be used any more. */
    DictionaryIndex movedTo(Dictionary empty) {
        DictionaryIndex moved = new DictionaryIndex(empty, arrays);
        Arrays.fill(slots, 0);
        moved.slots = slots;
        slots = new long[0];
        return moved;
    }

    /** Returns an index for lookups on another thread. Nothing may be added to either afterwards. */
    DictionaryIndex view() {
        DictionaryIndex view = new DictionaryIndex(dictionary, SpareArrays.NONE);
        view.slots = slots;
        return view;
    }

    long bytes() {
        return (long) Long.BYTES * slots.length;
    }

    /**
     * Translates ids of another dictionary into ids of this one, in another array. Absent entries are added, or else yield {@link
     * #MISSING}.
     */
    void lookUp(Dictionary from, long[] ids, int count, boolean adds, long[] into) {
        if (homes.length == 0) {
            keys = new long[2 * CHUNK];
            homes = new int[CHUNK];
        }
        for (int first = 0; first < count; first += CHUNK) {
            int size = Math.min(CHUNK, count - first);
            reserve(adds ? size : 0);
            boolean hasLongEntries = loadKeys(from, ids, first, size);
            findHomes(size);
            touched = slots.length >= MIN_PREFETCHED_WORDS ? prefetchSlots(size) : 0;
            if (hasLongEntries) {
                skipOtherKeys(size);
                touched = slots.length >= MIN_PREFETCHED_WORDS ? prefetchEntries(size) : 0;
            }
            for (int start = 0; start < size; start += Long.SIZE) {
                int end = Math.min(size, start + Long.SIZE);
                long pending = hasLongEntries
                        ? matchLong(from, ids, first, start, end, into)
                        : matchAtHomes(ids, first, start, end, into);
                probePending(from, ids, first, start, pending, adds, into);
            }
        }
    }

    /** Returns the id here of one entry of another dictionary, and adds the entry if it is absent. */
    int add(Dictionary from, int id) {
        reserve(1);
        loadKey(from, id);
        return lookUp(0, home(slots, keys[0], keys[1]), from, id, true);
    }

    /** Returns the id here of one entry of another dictionary, or {@link #MISSING}. */
    int find(Dictionary from, int id) {
        loadKey(from, id);
        return lookUp(0, home(slots, keys[0], keys[1]), from, id, false);
    }

    /** Returns the id of the entry that was just appended to the dictionary, and removes that if an equal one exists. */
    int internLast() {
        int last = dictionary.size() - 1;
        reserve(0);
        loadKey(dictionary, last);
        int at = probe(0, home(slots, keys[0], keys[1]), dictionary, last);
        if (slots[at + 1] == 0) {
            fill(at, 0, last);
        } else {
            dictionary.removeLast();
        }
        return (int) (slots[at + 1] & ID_MASK);
    }

    private boolean loadKeys(Dictionary from, long[] ids, int first, int size) {
        byte[] bytes = from.array();
        int[] offsets = from.offsets();
        long[] into = keys;
        int longEntries = 0;
        for (int i = 0; i < size; i++) {
            int id = (int) ids[first + i];
            int start = offsets[id];
            int length = offsets[id + 1] - start;
            if (length > MAX_INLINE_BYTES) {
                loadLong(bytes, start, length, into, 2 * i);
                longEntries++;
            } else {
                loadShort(bytes, start, length, into, 2 * i);
            }
        }
        return longEntries > size / 2;
    }

    /** Computes the two words of a single entry. */
    private void loadKey(Dictionary from, int id) {
        if (from.length(id) > MAX_INLINE_BYTES) {
            loadLong(from.array(), from.start(id), from.length(id), keys, 0);
        } else {
            loadShort(from.array(), from.start(id), from.length(id), keys, 0);
        }
    }

    private static void loadLong(byte[] bytes, int start, int length, long[] into, int at) {
        into[at] = Words.hash(bytes, start, length) << Integer.SIZE | length;
        into[at + 1] = LONG_ENTRY;
    }

    private static void loadShort(byte[] bytes, int start, int length, long[] into, int at) {
        if (start > bytes.length - 2 * Long.BYTES) {
            bytes = Arrays.copyOfRange(bytes, start, start + 2 * Long.BYTES);
            start = 0;
        }
        int inFirst = Math.min(length, Long.BYTES);
        into[at] = Words.get(bytes, start) & lowBytes(inFirst);
        into[at + 1] = (Words.get(bytes, start + Long.BYTES) & lowBytes(length - inFirst)) << Integer.SIZE
                | (long) length << ID_BITS;
    }

    /** Returns a mask of 0 to 8 bytes. It shifts twice, because a shift by 64 would be one by 0. */
    private static long lowBytes(int count) {
        int half = count * (Byte.SIZE / 2);
        return ~(-1L << half << half);
    }

    /** Returns the first slot to probe. It is chosen by the high bits of the hash, so growing scans both arrays in order. */
    private static int home(long[] table, long first, long second) {
        long mixed = (first ^ Long.rotateLeft(second * MULTIPLIER, Integer.SIZE)) * MULTIPLIER;
        mixed = (mixed ^ (mixed >>> Integer.SIZE)) * MULTIPLIER;
        return (int) (mixed >>> (Integer.SIZE + 1 + Integer.numberOfLeadingZeros(table.length))) & ~1;
    }

    private void findHomes(int size) {
        for (int i = 0; i < size; i++) {
            homes[i] = home(slots, keys[2 * i], keys[2 * i + 1]);
        }
    }

    /** The result is meaningless. The loop does nothing else, because the shorter it is, the more misses overlap. */
    private long prefetchSlots(int size) {
        long[] table = slots;
        long all = 0;
        for (int i = 0; i < size; i++) {
            // A slot can span two cache lines. The masks let the JIT drop the bounds checks.
            all += table[homes[i] & (table.length - 1)] + table[(homes[i] + 1) & (table.length - 1)];
        }
        return all;
    }

    /** Works like {@link #matchAtHomes} for long entries. */
    private long matchLong(Dictionary from, long[] ids, int first, int start, int end, long[] into) {
        long[] table = slots;
        long[] words = keys;
        int[] candidates = homes;
        byte[] own = dictionary.array();
        byte[] other = from.array();
        int[] offsets = from.offsets();
        long pending = 0;
        for (int i = start; i < end; i++) {
            long slot = table[candidates[i] + 1];
            into[first + i] = slot & ID_MASK;
            if ((slot & words[2 * i + 1] & LONG_ENTRY) != LONG_ENTRY
                    || table[candidates[i]] != words[2 * i]
                    || !Words.areEqual(own, (int) (slot >>> Integer.SIZE), other, offsets[(int) ids[first + i]], (int)
                            words[2 * i])) {
                pending |= 1L << (i - start);
            }
        }
        return pending;
    }

    /**
     * Moves each home to the first slot that is empty or has the entry's first word, as {@link HashSlots#seek} does.
     */
    private void skipOtherKeys(int size) {
        long[] table = slots;
        for (int start = 0; start < size; start += Long.SIZE) {
            long pending = 0;
            for (int i = start; i < Math.min(size, start + Long.SIZE); i++) {
                pending |= isOther(table, homes[i], keys[2 * i]) << (i - start);
            }
            while (pending != 0) {
                long next = 0;
                for (; pending != 0; pending &= pending - 1) {
                    int bit = Long.numberOfTrailingZeros(pending);
                    int i = start + bit;
                    int at = (homes[i] + 2) & (table.length - 1);
                    homes[i] = at;
                    next |= isOther(table, at, keys[2 * i]) << bit;
                }
                pending = next;
            }
        }
    }

    /** Returns 1 if a slot has an entry with another first word, and otherwise 0. */
    private static long isOther(long[] table, int at, long first) {
        long differing = table[at] ^ first;
        return ((differing | -differing) & -(table[at + 1] & ID_MASK)) >>> (Long.SIZE - 1);
    }

    private long prefetchEntries(int size) {
        long[] table = slots;
        byte[] bytes = dictionary.array();
        long all = 0;
        for (int i = 0; i < size; i++) {
            long slot = table[homes[i] + 1];
            int isLong = (int) ((LONG_ENTRY - 1 - (slot & LONG_ENTRY)) >> (Long.SIZE - 1)); // a mask spares a branch
            int start = (int) (slot >>> Integer.SIZE);
            all += bytes[start & isLong] + bytes[(start + (int) table[homes[i]] - 1) & isLong];
        }
        return all;
    }

    /**
     * Translates the short entries that are in their first slot, without a branch. Returns one bit for each of the
     * others. A list of them would be slower, because the address of each store would depend on a slot.
     */
    private long matchAtHomes(long[] ids, int first, int start, int end, long[] into) {
        long[] table = slots;
        long pending = 0;
        for (int i = start; i < end; i++) {
            long second = keys[2 * i + 1];
            long slot = table[homes[i] + 1];
            long differing = (table[homes[i]] ^ keys[2 * i]) | ((slot & ~ID_MASK) ^ second);
            long found = slot & ID_MASK;
            long isLong = LONG_ENTRY - 1 - (second & LONG_ENTRY);
            // The sign is set for another key, an empty slot, null or a long entry.
            long isPending = differing | -differing | (found - 1) | (ids[first + i] - 1) | isLong;
            into[first + i] = found;
            pending |= isPending >>> (Long.SIZE - 1) << (i - start);
        }
        return pending;
    }

    private void probePending(
            Dictionary from, long[] ids, int first, int start, long pending, boolean adds, long[] into) {
        for (long rest = pending; rest != 0; rest &= rest - 1) {
            int i = start + Long.numberOfTrailingZeros(rest);
            into[first + i] = lookUp(2 * i, homes[i], from, (int) ids[first + i], adds);
        }
    }

    private int lookUp(int key, int home, Dictionary from, int id, boolean adds) {
        if (id == 0) {
            return 0;
        }
        int at = probe(key, home, from, id);
        int found = (int) (slots[at + 1] & ID_MASK);
        return found != 0 ? found : adds ? fill(at, key, dictionary.add(from, id)) : MISSING;
    }

    /** Returns the position of an entry's slot, or of the empty one where it belongs. */
    private int probe(int key, int home, Dictionary from, int id) {
        long[] table = slots;
        for (int at = home; ; at = (at + 2) & (table.length - 1)) {
            long slot = table[at + 1];
            if (slot == 0 || (table[at] == keys[key] && isMatch(slot, keys[key + 1], from, id))) {
                return at;
            }
        }
    }

    /** Compares an entry with a slot that has its first word. */
    private boolean isMatch(long slot, long second, Dictionary from, int id) {
        return secondWord(slot) == second
                && (second != LONG_ENTRY
                        || Words.areEqual(
                                dictionary.array(),
                                (int) (slot >>> Integer.SIZE),
                                from.array(),
                                from.start(id),
                                from.length(id)));
    }

    /** Returns the second word of a slot without id and offset. */
    private static long secondWord(long slot) {
        return (slot & LONG_ENTRY) == LONG_ENTRY ? LONG_ENTRY : slot & ~ID_MASK;
    }

    private int fill(int at, int key, int id) {
        slots[at] = keys[key];
        long offset = keys[key + 1] == LONG_ENTRY ? dictionary.start(id) : 0;
        slots[at + 1] = offset << Integer.SIZE | keys[key + 1] | id;
        return id;
    }

    /** Keeps the load at 1/2, or 5/8 in a large table, after adding more entries. The array size limit keeps ids within their bits. */
    private void reserve(int more) {
        if (dictionary.size() - 1 + more > slots.length / 16 * (slots.length < MIN_DENSE_WORDS ? 4 : 5)) {
            grow(Math.multiplyExact(4, HashSlots.roundedUp(dictionary.size() + more)));
        }
    }

    private void grow(int length) {
        long[] larger = arrays.newLongs(length);
        for (int old = 0; old < slots.length; old += 2) {
            if (slots[old + 1] != 0) {
                insert(larger, slots[old], slots[old + 1]);
            }
        }
        long[] old = slots;
        slots = larger;
        arrays.release(old);
    }

    /** An older entry takes the slot of a newer one, because frequent values tend to come early. */
    private static void insert(long[] table, long first, long second) {
        for (int at = home(table, first, secondWord(second)); second != 0; at = (at + 2) & (table.length - 1)) {
            long otherFirst = table[at];
            long other = table[at + 1];
            if (other == 0 || (other & ID_MASK) > (second & ID_MASK)) {
                table[at] = first;
                table[at + 1] = second;
                first = otherFirst;
                second = other;
            }
        }
    }
}
