package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.HashSlots;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Gives each key a number, its group, from 0 in the order they come. Keys are equal if their encodings are. Encoded parts become
 * numbers, and all parts of a key are {@link KeyPacking packed}. Where that leaves few bits a key is a place in an array; else
 * it is hashed, and up to 32 bits the hash alone tells it from all others. Confined to the task's thread.
 */
public final class GroupByHash {
    /** The group of a key that is not there. */
    public static final int NONE = -1;

    /** An array may have so many places for each key that there is room for. */
    private static final int PLACES_OF_KEY = 8;

    /** One that is near the processor may have more. */
    private static final int PLACES_OF_FEW_KEYS = 64;

    private static final int FEW_PLACES = 1 << 18;

    private final @Nullable DistinctValues[] values;
    private KeyPacking packing;

    /** The packed keys of the groups, an array for each word. */
    private long[][] keys = {{}};

    private int size;

    /** One of the two is empty: groups by packed key, counted from 1, or {@link HashSlots}. */
    private int[] places = new int[1];

    private long[] slots = {};

    /** Of the rows at hand. */
    private long[][] packed = {};

    private int[] hashes = {};

    @SuppressWarnings("UnusedVariable") // it is written so that reads for the processor are not left out
    private long touched;

    /** One for keys such as these. */
    public GroupByHash(Batch like) {
        this.values = new DistinctValues[like.columns()];
        this.packing = new KeyPacking(like.columns());
        for (int column = 0; column < values.length; column++) {
            values[column] = like.isEncoded(column) ? new DistinctValues() : null;
        }
    }

    /** How many groups there are. */
    public int size() {
        return size;
    }

    /** For how many groups it has room once it has taken so many keys more. */
    public int capacity(int more) {
        return Math.max(keys[0].length, HashSlots.roundedUp(size + more));
    }

    /** What it takes then, at most, without their encoded values. */
    public long bytes(int more) {
        return (long) capacity(more) * (Long.BYTES * packing.words() + Integer.BYTES * PLACES_OF_KEY) + valueBytes();
    }

    /** What the encoded parts of its keys take. */
    public long valueBytes() {
        long bytes = 0;
        for (DistinctValues some : values) {
            bytes += some == null ? 0 : some.bytes();
        }
        return bytes;
    }

    /** Tells the group of each row, and the complement of it where the row is the first of its key. Not after {@link #find}. */
    public void add(Batch rows, int[] groups) {
        int count = rows.size();
        Vector[] columns = numbers(rows, true);
        boolean fits = pack(columns, count);
        if (!fits || size + count > keys[0].length) {
            rebuild(fits ? packing : packing.with(columns, count, size > 0), capacity(count));
            pack(columns, count);
        }
        addPacked(count, groups);
    }

    /** Tells the group of each row, or {@link #NONE}. */
    public void find(Batch rows, int[] groups) {
        int count = rows.size();
        Vector[] columns = numbers(rows, false);
        boolean fits = pack(columns, count);
        if (places.length > 0) {
            findPlaced(count, groups);
        } else {
            lookUp(count, groups, false);
        }
        if (!fits) {
            packing.dropOutside(columns, count, groups);
        }
    }

    /** Gives the keys of some groups. */
    public void keys(int[] groups, int count, Batch into) {
        for (int column = 0; column < values.length; column++) {
            DistinctValues some = values[column];
            packing.unpack(keys, groups, count, column, into.column(column));
            into.column(column).use(some == null ? null : some.pool());
        }
        into.size(count);
    }

    /** How many of its keys may be worked on at a time. */
    public int rowsAtATime() {
        long longest = 1;
        for (DistinctValues some : values) {
            longest += some == null ? 0 : some.pool().longest();
        }
        return Batch.rowsAtATime(longest);
    }

    private Vector[] numbers(Batch rows, boolean adds) {
        Vector[] columns = new Vector[values.length];
        for (int column = 0; column < columns.length; column++) {
            DistinctValues some = values[column];
            columns[column] = some == null ? rows.column(column) : some.numbers(rows.column(column), rows.size(), adds);
        }
        return columns;
    }

    private boolean pack(Vector[] columns, int count) {
        if (hashes.length < count || packed.length != packing.words()) {
            hashes = new int[HashSlots.roundedUp(count)];
            packed = new long[packing.words()][hashes.length];
        }
        return packing.pack(columns, count, packed);
    }

    /** Goes on with another packing, or more room; groups stay as they are. */
    private void rebuild(KeyPacking wanted, int capacity) {
        long mostPlaces =
                Math.max((long) PLACES_OF_KEY * capacity, Math.min(FEW_PLACES, (long) PLACES_OF_FEW_KEYS * capacity));
        boolean isPlaced = wanted.bits() < Integer.SIZE - 1 && 1L << wanted.bits() <= mostPlaces;
        if (wanted == packing && isPlaced == (places.length > 0)) {
            for (int word = 0; word < keys.length; word++) {
                keys[word] = Arrays.copyOf(keys[word], capacity);
            }
            slots = isPlaced ? slots : HashSlots.withRoom(slots, capacity);
            return;
        }
        KeyPacking before = packing;
        long[][] keysBefore = keys;
        int groups = size;
        packing = wanted;
        keys = new long[wanted.words()][capacity];
        places = new int[isPlaced ? 1 << wanted.bits() : 0];
        slots = new long[isPlaced ? 0 : 2 * capacity];
        int[] some = new int[Math.min(groups, Batch.MOST_ROWS)];
        Vector[] columns = new Vector[values.length];
        Arrays.setAll(columns, column -> new Vector());
        for (size = 0; size < groups; ) {
            int count = Math.min(some.length, groups - size);
            ascend(size, count, some);
            for (int column = 0; column < columns.length; column++) {
                before.unpack(keysBefore, some, count, column, columns[column]);
            }
            pack(columns, count);
            addPacked(count, some);
        }
    }

    /** Puts so many numbers into an array, from one on. */
    public static void ascend(int first, int count, int[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = first + i;
        }
    }

    private void addPacked(int count, int[] groups) {
        if (places.length == 0) {
            lookUp(count, groups, true);
        } else if (!findPlaced(count, groups)) {
            addPlaced(count, groups);
        }
    }

    /** False if some are not there. */
    private boolean findPlaced(int count, int[] groups) {
        long[] words = packed[0];
        int[] known = places;
        int all = 0;
        for (int row = 0; row < count; row++) {
            int group = known[(int) words[row] & (known.length - 1)] - 1;
            groups[row] = group;
            all |= group;
        }
        return all >= 0;
    }

    private void addPlaced(int count, int[] groups) {
        long[] words = packed[0];
        long[] ofGroups = keys[0];
        int[] known = places;
        int next = size;
        for (int row = 0; row < count; row++) {
            int place = (int) words[row];
            int group = known[place] - 1;
            int isNew = group >> (Integer.SIZE - 1); // all bits or none: nobody can tell which way a branch would go
            ofGroups[next] = place;
            groups[row] = group ^ (next & isNew);
            next -= isNew;
            known[place] = (group + 1) | (next & isNew);
        }
        size = next;
    }

    private void lookUp(int count, int[] groups, boolean adds) {
        boolean isShort = packing.bits() <= Integer.SIZE;
        if (isShort) {
            hashShort(packed[0], count, hashes);
        } else {
            for (int word = 0; word < packed.length; word++) {
                hash(packed[word], count, word == 0 ? 0 : -1, hashes);
            }
        }
        for (int from = 0; from < count; from += HashSlots.MOST_FETCHED) {
            int to = Math.min(count, from + HashSlots.MOST_FETCHED);
            touched = HashSlots.fetch(slots, hashes, from, to);
            if (!isShort) {
                touched = fetchKeys(from, to);
            }
            lookUp(from, to, groups, isShort, adds);
        }
    }

    /** A permutation of 32 bits. */
    private static void hashShort(long[] words, int count, int[] into) {
        for (int row = 0; row < count; row++) {
            int hash = (int) words[row] * 0x9E3779B9;
            into[row] = (hash ^ (hash >>> 15)) * 0x85EBCA6B;
        }
    }

    private static void hash(long[] words, int count, int kept, int[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = (int) StructuralHash.finish(StructuralHash.step(into[row] & kept, words[row]));
        }
    }

    /** Reads the keys that rows are compared with first, as {@link HashSlots#fetch} does. */
    private long fetchKeys(int from, int to) {
        int shift = HashSlots.shift(slots);
        long[] first = keys[0];
        long all = 0;
        for (int row = from; row < to; row++) {
            long slot = slots[hashes[row] >>> shift];
            int differing = HashSlots.hash(slot) ^ hashes[row];
            all += first[(((int) slot - 1) | ((differing | -differing) >> (Integer.SIZE - 1))) & (first.length - 1)];
        }
        return all;
    }

    private void lookUp(int from, int to, int[] groups, boolean isShort, boolean adds) {
        long[] known = slots;
        int shift = HashSlots.shift(known);
        for (int row = from; row < to; row++) {
            int hash = hashes[row];
            int at = hash >>> shift;
            long slot = known[at];
            while (slot != 0 && !(HashSlots.hash(slot) == hash && (isShort || isKey((int) slot - 1, row)))) {
                at = (at + 1) & (known.length - 1);
                slot = known[at];
            }
            groups[row] = (int) slot - 1;
            if (slot == 0 && adds) {
                for (int word = 0; word < keys.length; word++) {
                    keys[word][size] = packed[word][row];
                }
                groups[row] = ~size;
                known[at] = HashSlots.slot(hash, ++size);
            }
        }
    }

    private boolean isKey(int group, int row) {
        boolean isEqual = keys[0][group] == packed[0][row];
        for (int word = 1; word < keys.length; word++) {
            isEqual &= keys[word][group] == packed[word][row];
        }
        return isEqual;
    }
}
