package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.vector.Words;
import java.util.Arrays;

/**
 * A hash table that numbers byte sequences from 1, in the order of their addition. Many are looked up at a time in
 * branch-free loops, so that cache misses overlap. Confined to one thread.
 *
 * <pre>
 * key of up to 15 bytes:  bytes 0 to 7                | length + 2 in the highest byte, bytes 8 to 14
 * key of more:            length, place in the store  | all ones in the high half, hash
 * </pre>
 */
final class SliceNumbers {

    private static final int MAX_IN_KEY = 15;
    private static final long LONG_KEY = -1L << Integer.SIZE;
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** A key that needs more probes is not found, and gets another number. */
    private static final int MAX_PROBES = 64;

    /** Up to this size it pays to leave nearly all slots empty. */
    private static final int FEW_SLOTS = 1 << 15;

    /** The bits of the first and second word that belong to the key, by {@link #kind}. */
    private static final long[] LOW_MASKS = masks(0);

    private static final long[] HIGH_MASKS = masks(Long.BYTES);

    private int[] slots = new int[1 << 8];
    private long[] keys = new long[32];
    private int size = 1;
    private byte[] store = {};
    private int stored;

    private static long[] masks(int before) {
        long[] masks = new long[kind(Integer.MAX_VALUE) + 1];
        for (int length = before; length <= MAX_IN_KEY; length++) {
            masks[kind(length)] = length - before >= Long.BYTES ? -1 : ~(-1L << (Byte.SIZE * (length - before)));
        }
        return masks;
    }

    /** Returns a positive tag for a length, which is the same for all that are stored outside the key. */
    private static int kind(int length) {
        return Math.min(length, MAX_IN_KEY + 1) + 2;
    }

    private static long low(byte[] bytes, int start, int kind) {
        return Words.get(bytes, start) & LOW_MASKS[kind];
    }

    private static long high(byte[] bytes, int start, int kind) {
        return (Words.get(bytes, start + Long.BYTES) & HIGH_MASKS[kind]) | (long) kind << 56;
    }

    private static int hash(long low, long high) {
        long both = low * SPREAD + high;
        return (int) (((both ^ both >>> 29) * SPREAD) >>> 40);
    }

    private static int hash(byte[] bytes, int start, int length) {
        long hash = length;
        int last = start + length - Long.BYTES;
        for (int at = start; at < last; at += Long.BYTES) {
            hash = Long.rotateLeft(hash * SPREAD, 29) ^ Words.get(bytes, at);
        }
        return hash(hash, Words.get(bytes, last));
    }

    /**
     * Stores the number of each slice that is found in its first slot, and 0 for the others.
     *
     * @param words a buffer of two words per row
     */
    void findQuickly(Slices slices, int count, long[] words, int[] numbers) {
        guess(slices.bytes(), slices.starts(), slices.lengths(), count, words, numbers);
        confirm(count, words, numbers);
    }

    private void guess(byte[] bytes, int[] starts, int[] lengths, int count, long[] words, int[] numbers) {
        int[] table = slots;
        for (int row = 0; row < count; row++) {
            int kind = kind(lengths[row]);
            long low = low(bytes, starts[row], kind);
            long high = high(bytes, starts[row], kind);
            words[2 * row] = low;
            words[2 * row + 1] = high;
            numbers[row] = table[hash(low, high) & table.length - 1];
        }
    }

    private void confirm(int count, long[] words, int[] numbers) {
        long[] known = keys;
        for (int row = 0; row < count; row++) {
            int number = numbers[row];
            long difference = (known[2 * number] ^ words[2 * row]) | (known[2 * number + 1] ^ words[2 * row + 1]);
            numbers[row] = number & ~(int) ((difference | -difference) >> 63);
        }
    }

    /** Returns the number of some bytes, or 0 if they have none. */
    int find(byte[] bytes, int start, int length) {
        boolean isLong = length > MAX_IN_KEY;
        long low = low(bytes, start, kind(length));
        long high = isLong ? LONG_KEY | hash(bytes, start, length) : high(bytes, start, kind(length));
        int home = home(low, high);
        for (int probes = 0; probes < MAX_PROBES; probes++) {
            int number = slots[home + probes & slots.length - 1];
            if (number == 0
                    || (keys[2 * number + 1] == high
                            && (isLong ? isStored(keys[2 * number], bytes, start, length) : keys[2 * number] == low))) {
                return number;
            }
        }
        return 0;
    }

    private static int home(long low, long high) {
        return high < 0 ? (int) high : hash(low, high);
    }

    private boolean isStored(long place, byte[] bytes, int start, int length) {
        return place >>> Integer.SIZE == length
                && Arrays.equals(store, (int) place, (int) place + length, bytes, start, start + length);
    }

    /** Assigns the next number to bytes that were not found. */
    int add(byte[] bytes, int start, int length) {
        if (2 * size == keys.length) {
            grow();
        }
        if (length > MAX_IN_KEY) {
            if (length > store.length - stored) {
                store = Arrays.copyOf(store, 2 * (stored + length));
            }
            System.arraycopy(bytes, start, store, stored, length);
            keys[2 * size] = (long) length << Integer.SIZE | stored;
            keys[2 * size + 1] = LONG_KEY | hash(bytes, start, length);
            stored += length;
        } else {
            keys[2 * size] = low(bytes, start, kind(length));
            keys[2 * size + 1] = high(bytes, start, kind(length));
        }
        place(size);
        return size++;
    }

    private void place(int number) {
        int home = home(keys[2 * number], keys[2 * number + 1]);
        for (int probes = 0; probes < MAX_PROBES; probes++) {
            int slot = home + probes & slots.length - 1;
            if (slots[slot] == 0) {
                slots[slot] = number;
                return;
            }
        }
    }

    private void grow() {
        keys = Arrays.copyOf(keys, 4 * size);
        slots = new int[Math.max(8 * size, Math.min(FEW_SLOTS, 64 * size))];
        for (int number = 1; number < size; number++) {
            place(number);
        }
    }

    /** Returns the next number. */
    int size() {
        return size;
    }

    /** Returns the total length of the sequences that are stored outside their keys. */
    int storedBytes() {
        return stored;
    }
}
