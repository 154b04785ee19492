package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.HashSlots;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;

/**
 * Maps tuples of integers to dense group ids. A tuple is {@link KeyPacking packed} into as few bits as its values need. With few
 * bits the packed key indexes an array. Otherwise it is hashed, and up to 32 bits the hash is a permutation, so keys need no
 * comparison. Confined to one thread.
 */
final class PackedKeys {
    /** The array is used if it needs at most this many entries per key of the capacity. */
    private static final int ARRAY_ENTRIES_PER_KEY = 8;

    /** An array that fits into the CPU cache may be sparser. */
    private static final int SMALL_ARRAY_ENTRIES_PER_KEY = 64;

    private static final int SMALL_ARRAY = 1 << 18;

    /**
     * From this many keys on, larger arrays cost more than a few more collisions: the load is up to 5/8 instead of 1/2.
     */
    private static final int MIN_DENSE_KEYS = 1 << 18;

    private final int columnCount;
    private final SpareArrays arrays;

    /** The number of keys to make room for when the table next grows. */
    private int expected;

    private KeyPacking packing;

    /** The packed key of each group, in one array per word. */
    private long[][] keys = {{}};

    private int size;

    /** The group id plus 1 by packed key. Either this or {@link #slots} is empty. */
    private int[] array = new int[1];

    private long[] slots = {};

    /** The packed keys of the current batch. */
    private long[][] packed = {};

    private int[] hashes = {};
    private final int[] oneGroup = new int[1];

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long touched;

    PackedKeys(int columnCount, SpareArrays arrays) {
        this.arrays = arrays;
        this.columnCount = columnCount;
        this.packing = new KeyPacking(columnCount);
    }

    /** Returns a table for lookups that shares these keys and has its own scratch arrays. */
    PackedKeys view() {
        PackedKeys view = new PackedKeys(columnCount, SpareArrays.NONE);
        view.packing = packing;
        view.keys = keys;
        view.size = size;
        view.array = array;
        view.slots = slots;
        return view;
    }

    /** Removes all keys, and keeps the packing and the arrays. */
    void clear() {
        Arrays.fill(array, 0);
        Arrays.fill(slots, 0);
        size = 0;
    }

    int size() {
        return size;
    }

    /** Returns the arrays to the pool. The table must not be used any more. */
    void release() {
        long[][] words = keys;
        keys = new long[][] {{}};
        release(words);
        releaseIndex();
    }

    private void release(long[][] words) {
        for (long[] word : words) {
            arrays.release(word);
        }
    }

    private void releaseIndex() {
        array = arrays.resize(array, 0);
        slots = arrays.resize(slots, 0);
    }

    void expect(int count) {
        expected = count;
    }

    int capacity(int more) {
        if (size + more <= keys[0].length && keys[0].length > 0) {
            return keys[0].length;
        }
        int needed = Math.max(size + more, expected);
        return needed <= MIN_DENSE_KEYS
                ? HashSlots.roundedUp(needed)
                : HashSlots.roundedUp(Math.max(2 * MIN_DENSE_KEYS, needed - needed / 5)) / 4 * 5;
    }

    /** Returns the exact size for {@code more == 0}, and otherwise a bound that allows for a change to the array. */
    long bytes(int more) {
        if (more == 0) {
            return (long) Long.BYTES * (keys.length * (long) keys[0].length + slots.length)
                    + (long) Integer.BYTES * array.length;
        }
        return Math.max(
                bytes(0),
                (long) capacity(more) * (Long.BYTES * packing.words() + Integer.BYTES * ARRAY_ENTRIES_PER_KEY));
    }

    void add(Vector[] columns, int count, int[] groups) {
        boolean fits = pack(columns, count);
        if (!fits || size + count > keys[0].length) {
            rebuild(fits ? packing : packing.with(columns, count, size > 0), capacity(count));
            pack(columns, count);
        }
        addPacked(count, groups);
    }

    /** Adds one tuple, and returns its group id or the complement. */
    int add(long[] tuple) {
        if (size == keys[0].length || packed.length != packing.words() || !packing.pack(tuple, packed)) {
            Vector[] columns = new Vector[columnCount];
            for (int column = 0; column < columnCount; column++) {
                columns[column] = new Vector();
                columns[column].fill(tuple[column]);
            }
            add(columns, 1, oneGroup);
        } else if (array.length > 0) {
            int group = array[(int) packed[0][0]] - 1;
            if (group >= 0) {
                return group;
            }
            addToArray(1, oneGroup);
        } else {
            return probeFirst(true);
        }
        return oneGroup[0];
    }

    void find(Vector[] columns, int count, int[] groups) {
        boolean fits = pack(columns, count);
        if (array.length > 0) {
            findInArray(count, groups);
        } else {
            lookUp(count, groups, false);
        }
        if (!fits) {
            packing.dropOutside(columns, count, groups);
        }
    }

    /** Returns the group id of one tuple, or {@code NONE}. */
    int find(long[] tuple) {
        makeScratch(1);
        if (!packing.pack(tuple, packed)) {
            return GroupByHash.NONE;
        }
        return array.length > 0 ? array[(int) packed[0][0]] - 1 : probeFirst(false);
    }

    /** Looks up the first row of the scratch arrays in the slots. */
    private int probeFirst(boolean adds) {
        boolean isShort = isShort(packing);
        int hash = isShort ? hashShort(packed[0][0]) : 0;
        for (int word = 0; !isShort && word < packed.length; word++) {
            hash = hash(hash, packed[word][0]);
        }
        return probe(hash, hash >>> HashSlots.shift(slots), 0, isShort, adds);
    }

    /** Unpacks one column of the keys of some groups. */
    void column(int column, int[] groups, int count, Vector into) {
        packing.unpack(keys, groups, count, column, into);
    }

    private boolean pack(Vector[] columns, int count) {
        makeScratch(count);
        return packing.pack(columns, count, packed);
    }

    private void makeScratch(int count) {
        if (hashes.length < count || packed.length != packing.words()) {
            hashes = new int[HashSlots.roundedUp(count)];
            packed = new long[packing.words()][hashes.length];
        }
    }

    /** Changes the packing or the capacity. Group ids stay the same. */
    private void rebuild(KeyPacking wanted, int capacity) {
        long maxArrayLength = Math.max(
                (long) ARRAY_ENTRIES_PER_KEY * capacity,
                Math.min(SMALL_ARRAY, (long) SMALL_ARRAY_ENTRIES_PER_KEY * capacity));
        boolean usesArray = wanted.bits() < Integer.SIZE - 1 && 1L << wanted.bits() <= maxArrayLength;
        boolean keepsIndex = usesArray == (array.length > 0) && isShort(wanted) == isShort(packing);
        if (keepsIndex && (wanted == packing || (size > 0 && wanted.keepsWordsOf(packing)))) {
            growInPlace(wanted, capacity);
        } else {
            repack(wanted, capacity, usesArray);
        }
    }

    /** Keeps the packed keys and their index, which are also valid in the wanted packing. */
    private void growInPlace(KeyPacking wanted, int capacity) {
        for (int word = 0; word < keys.length && keys[word].length != capacity; word++) {
            keys[word] = arrays.resize(keys[word], capacity);
        }
        if (array.length == 0) {
            slots = HashSlots.withRoom(slots, Integer.highestOneBit(capacity), arrays);
        } else if (wanted != packing) {
            array = arrays.resize(array, 1 << wanted.bits());
        }
        packing = wanted;
    }

    @SuppressWarnings("ReferenceEquality") // a packing is replaced when it changes
    private void repack(KeyPacking wanted, int capacity, boolean usesArray) {
        KeyPacking before = packing;
        long[][] keysBefore = keys;
        int groups = size;
        packing = wanted;
        if (keys.length != wanted.words() || keys[0].length != capacity) {
            long[][] larger = new long[wanted.words()][];
            Arrays.setAll(larger, word -> arrays.newLongs(capacity));
            keys = larger; // otherwise they are repacked in place
        }
        releaseIndex();
        array = arrays.newInts(usesArray ? 1 << wanted.bits() : 0);
        slots = arrays.newLongs(usesArray ? 0 : 2 * Integer.highestOneBit(capacity));
        int[] ids = new int[Math.min(groups, Batch.MAX_ROWS)];
        Vector[] columns = new Vector[columnCount];
        Arrays.setAll(columns, column -> new Vector());
        for (size = 0; size < groups; ) {
            int count = Math.min(ids.length, groups - size);
            Positions.ascend(size, count, ids);
            for (int column = 0; column < columns.length; column++) {
                before.unpack(keysBefore, ids, count, column, columns[column]);
            }
            pack(columns, count);
            addPacked(count, ids);
        }
        if (keys != keysBefore) {
            release(keysBefore);
        }
    }

    /** Returns whether the hash is a permutation of the packed keys. */
    private static boolean isShort(KeyPacking layout) {
        return layout.bits() <= Integer.SIZE;
    }

    private void addPacked(int count, int[] groups) {
        if (array.length == 0) {
            lookUp(count, groups, true);
        } else if (!findInArray(count, groups)) {
            addToArray(count, groups);
        }
    }

    /** Returns false if a key is missing. */
    private boolean findInArray(int count, int[] groups) {
        long[] words = packed[0];
        int[] table = array;
        int all = 0;
        for (int row = 0; row < count; row++) {
            int group = table[(int) words[row] & (table.length - 1)] - 1;
            groups[row] = group;
            all |= group;
        }
        return all >= 0;
    }

    private void addToArray(int count, int[] groups) {
        long[] words = packed[0];
        long[] groupKeys = keys[0];
        int[] table = array;
        int next = size;
        for (int row = 0; row < count; row++) {
            int index = (int) words[row];
            int group = table[index] - 1;
            int isNew = group >> (Integer.SIZE - 1); // a mask, because a branch would be unpredictable
            groupKeys[next] = index;
            groups[row] = group ^ (next & isNew);
            next -= isNew;
            table[index] = (group + 1) | (next & isNew);
        }
        size = next;
    }

    /** Until a row is probed, its element of {@code groups} is the slot at which the probe starts. */
    private void lookUp(int count, int[] groups, boolean adds) {
        boolean isShort = isShort(packing);
        if (isShort) {
            hashShort(packed[0], count, hashes);
        } else {
            for (int word = 0; word < packed.length; word++) {
                hash(packed[word], count, word == 0 ? 0 : -1, hashes);
            }
        }
        for (int from = 0; from < count; from += HashSlots.MAX_FETCHED) {
            int to = Math.min(count, from + HashSlots.MAX_FETCHED);
            touched = HashSlots.fetch(slots, hashes, from, to);
            HashSlots.seek(slots, hashes, from, to, groups);
            if (!isShort) {
                touched = fetchKeys(from, to, groups);
            }
            lookUp(from, to, groups, isShort, adds);
        }
    }

    private static void hashShort(long[] words, int count, int[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = hashShort(words[row]);
        }
    }

    /** A permutation of 32 bits. */
    private static int hashShort(long word) {
        int hash = (int) word * 0x9E3779B9;
        return (hash ^ (hash >>> 15)) * 0x85EBCA6B;
    }

    private static void hash(long[] words, int count, int previousMask, int[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = hash(into[row] & previousMask, words[row]);
        }
    }

    private static int hash(int previous, long word) {
        return (int) StructuralHash.finish(StructuralHash.step(previous, word));
    }

    /** Prefetches the key that each row is compared with first. */
    private long fetchKeys(int from, int to, int[] candidates) {
        long[] first = keys[0];
        long all = 0;
        for (int row = from; row < to; row++) {
            int group = (int) slots[candidates[row]] - 1;
            all += first[group + (group >>> (Integer.SIZE - 1))]; // the first key for an empty slot
        }
        return all;
    }

    private void lookUp(int from, int to, int[] groups, boolean isShort, boolean adds) {
        for (int row = from; row < to; row++) {
            groups[row] = probe(hashes[row], groups[row], row, isShort, adds);
        }
    }

    private int probe(int hash, int start, int row, boolean isShort, boolean adds) {
        long[] table = slots;
        int at = start;
        long slot = table[at];
        while (slot != 0 && !(HashSlots.hash(slot) == hash && (isShort || isKey((int) slot - 1, row)))) {
            at = (at + 1) & (table.length - 1);
            slot = table[at];
        }
        return slot == 0 && adds ? insert(hash, row, at) : (int) slot - 1;
    }

    private int insert(int hash, int row, int at) {
        for (int word = 0; word < keys.length; word++) {
            keys[word][size] = packed[word][row];
        }
        slots[at] = HashSlots.slot(hash, size + 1);
        return ~size++;
    }

    private boolean isKey(int group, int row) {
        boolean isEqual = keys[0][group] == packed[0][row];
        for (int word = 1; word < keys.length; word++) {
            isEqual &= keys[word][group] == packed[word][row];
        }
        return isEqual;
    }
}
