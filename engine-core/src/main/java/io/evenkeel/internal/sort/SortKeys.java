package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.vector.Batch;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A list of keys whose prefixes are not {@link SortOrder#isExact exact}. It stores their encodings or normalized forms, and decodes a key once, when it is
 * first compared as an object. Confined to the task's thread.
 */
final class SortKeys {

    /** The memory of a key while it is sorted, except for its content: its offset and two pairs of words. */
    private static final int KEY_BYTES = 2 * Integer.BYTES + 4 * Long.BYTES;

    /** The estimated heap size of a decoded key is this much, plus {@link #OBJECT_FACTOR} times the length of its encoding. */
    private static final int OBJECT_BYTES = 64;

    private static final int OBJECT_FACTOR = 2;

    /** Fewer keys with one prefix than this are compared directly. */
    private static final int MIN_REFINED = 8;

    /** Keys are compared directly beyond this many equal characters, which bounds the recursion. */
    private static final int MAX_DEPTH = 512;

    private static final int MAX_WORDS = 32;

    private final SortOrder order;
    private final PointerSort.Ties ties = (left, right) -> compare((int) left, this, (int) right);
    private final SortOrder.@Nullable Encoded encodedOrder;
    private final ByteWriter encodings = new ByteWriter(0);
    private final ByteReader reader = new ByteReader();

    /** The offset of each encoding, and the end of the last one. */
    private int[] offsets = new int[16];

    private final @Nullable KeyNormalizer normalizer;

    private @Nullable Object[] decoded = {};
    private int size;
    private int longest;

    SortKeys(SortOrder order) {
        this.order = order;
        this.encodedOrder = order.encoded();
        this.normalizer = encodedOrder instanceof SortOrder.Normalized normalized ? normalized.normalizer() : null;
    }

    int size() {
        return size;
    }

    /** Returns the length of the longest encoding. */
    int longest() {
        return longest;
    }

    /** Returns the memory needed to hold and sort these keys and some more, whose encodings have a total length. */
    long bytes(int moreKeys, long moreLength) {
        long length = encodings.position() + (normalizer == null ? 1 : 2) * moreLength;
        long keys = (long) size + moreKeys;
        long objects = encodedOrder == null ? OBJECT_BYTES * keys + OBJECT_FACTOR * length : 0;
        return 2 * length + KEY_BYTES * keys + objects;
    }

    /** Appends one key of a batch, and returns its index. */
    int add(Batch keys, int row) {
        if (size + 1 == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * offsets.length);
        }
        if (normalizer == null) {
            keys.write(row, encodings);
        } else {
            normalizer.write(keys, row, encodings);
        }
        offsets[size + 1] = encodings.position();
        longest = Math.max(longest, encodings.position() - offsets[size]);
        return size++;
    }

    void clear() {
        Arrays.fill(decoded, null);
        encodings.reset();
        size = 0;
    }

    /** Appends a key to a batch. A normalized key cannot be decoded. */
    void copyTo(int key, Batch into) {
        into.read(open(key));
    }

    private ByteReader open(int key) {
        reader.reset(encodings.array(), offsets[key], offsets[key + 1] - offsets[key]);
        return reader;
    }

    long prefix(int key) {
        return prefix(key, 0);
    }

    private long prefix(int key, int depth) {
        return encodedOrder == null
                ? 0
                : order.flippedBits() ^ encodedOrder.prefix(encodings.array(), offsets[key], offsets[key + 1], depth);
    }

    /** Compares a key with one of another list, or of this one. Throws what the comparator throws. */
    int compare(int key, SortKeys other, int otherKey) {
        return order.isDescending()
                ? other.compareAscending(otherKey, this, key)
                : compareAscending(key, other, otherKey);
    }

    private int compareAscending(int key, SortKeys other, int otherKey) {
        if (encodedOrder == null) {
            return Objects.requireNonNull(order.objects()).compare(object(key), other.object(otherKey));
        }
        return encodedOrder.compare(
                encodings.array(),
                offsets[key],
                offsets[key + 1],
                other.encodings.array(),
                other.offsets[otherKey],
                other.offsets[otherKey + 1]);
    }

    private @Nullable Object object(int key) {
        if (decoded.length < size) {
            decoded = Arrays.copyOf(decoded, size);
        }
        if (decoded[key] == null) {
            decoded[key] = order.keyType().ownCodec().read(open(key));
        }
        return decoded[key];
    }

    /** Returns a pair of words for each key, in a stable order. The second word is the key's index; equal keys have the same first. */
    long[] sort() {
        long[] pairs = new long[2 * size];
        for (int key = 0; key < size; key++) {
            pairs[2 * key + 1] = key;
        }
        sort(pairs, new long[pairs.length], 0, size, 0);
        return pairs;
    }

    /*
     * Sorts keys that agree in their first `depth` characters. Strings often share a long beginning (URLs, paths, identifiers), so a
     * range with one prefix is sorted again by the next eight characters, as in a most-significant-digit radix sort.
     */
    private void sort(long[] pairs, long[] work, int from, int to, int depth) {
        for (int i = from; i < to; i++) {
            pairs[2 * i] = prefix((int) pairs[2 * i + 1], depth);
        }
        PointerSort.sort(pairs, from, to, work, null);

        for (int start = from, end; start < to; start = end) {
            long prefix = pairs[2 * start];
            end = endOfRun(pairs, start, to);
            int first = (int) pairs[2 * start + 1];
            boolean continues = normalizer == null
                    ? provesEqualCharacters(prefix)
                    : offsets[first + 1] - offsets[first] > depth + Long.BYTES;
            if (end - start >= MIN_REFINED && depth < MAX_DEPTH && continues) {
                sort(pairs, work, start, end, depth + Long.BYTES);
            } else if (end - start > 1 && (continues || normalizer == null)) { // normalized keys that end are equal
                sortByWords(pairs, work, start, end, 0);
            }
        }
    }

    /** Sorts keys with one prefix that agree in their first words. Prefixes do not tell Cyrillic or Chinese strings apart, or the times of a day. */
    private void sortByWords(long[] pairs, long[] work, int from, int to, int index) {
        if (encodedOrder == null
                || to - from < MIN_REFINED
                || index == MAX_WORDS
                || (index > 0 && pairs[2 * from] == order.flippedBits())) {
            PointerSort.sort(pairs, from, to, work, ties);
        } else if (!isSorted(pairs, from, to)) {
            for (int i = from; i < to; i++) {
                pairs[2 * i] = order.flippedBits()
                        ^ encodedOrder.word(encodings.array(), offsets[(int) pairs[2 * i + 1]], index);
            }
            PointerSort.sort(pairs, from, to, work, null);
            for (int start = from, end; start < to; start = end) {
                end = endOfRun(pairs, start, to);
                if (end - start > 1) {
                    sortByWords(pairs, work, start, end, index + 1);
                }
            }
        }
    }

    private static int endOfRun(long[] pairs, int start, int to) {
        int end = start + 1;
        while (end < to && pairs[2 * end] == pairs[2 * start]) {
            end++;
        }
        return end;
    }

    private boolean isSorted(long[] pairs, int from, int to) {
        int next = from + 1;
        while (next < to && compare((int) pairs[2 * next - 1], this, (int) pairs[2 * next + 1]) <= 0) {
            next++;
        }
        return next == to;
    }

    /** Returns whether keys with this prefix have eight equal characters. A last byte 0 may be padding; 255 stands for any above. */
    private boolean provesEqualCharacters(long prefix) {
        long characters = prefix ^ order.flippedBits();
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            if ((byte) (characters >>> shift) == -1) {
                return false;
            }
        }
        return encodedOrder != null && (byte) characters != 0;
    }

    /** Returns the rank of each key. Keys that compare as equal have the same rank. */
    int[] ranks() {
        long[] pairs = sort();
        int[] ranks = new int[size];
        for (int i = 1; i < size; i++) {
            int previous = (int) pairs[2 * i - 1];
            int key = (int) pairs[2 * i + 1];
            boolean isEqual = pairs[2 * i] == pairs[2 * i - 2] && compare(previous, this, key) == 0;
            ranks[key] = ranks[previous] + (isEqual ? 0 : 1);
        }
        return ranks;
    }
}
