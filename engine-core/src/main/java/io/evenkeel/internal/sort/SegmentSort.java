package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.PrimitiveKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A stable sort within each segment of a batch of keys. Every field becomes one or more words, which are packed into a prefix with as
 * few bits as their ranges in the batch need. Confined to one thread.
 */
public final class SegmentSort {
    private final KeyOrder order;

    /** The first {@link #used} arrays have the unsigned words of the keys, the most significant first. */
    private final List<long[]> words = new ArrayList<>();

    private final long[] pairs = new long[2 * Batch.MAX_ROWS];
    private final long[] work = new long[2 * Batch.MAX_ROWS];
    private int used;

    /** Whether keys with equal prefixes are equal. */
    private boolean isExact;

    /** Whether the leading fields of a batch have not decided its order. Later batches then go by all fields at once. */
    private boolean hadTies;

    public SegmentSort(KeyOrder order) {
        this.order = order;
    }

    /**
     * Stores the positions of the keys in their order.
     *
     * @param starts the first position of each segment, followed by the number of keys
     * @return false if the keys can only be compared as objects
     */
    public boolean sort(Batch keys, int[] starts, int[] into) {
        int fields = addFields(keys);
        boolean isSorted = fields == order.fields().size();
        if (isSorted || (fields > 0 && !hadTies)) {
            sortSegments(keys.size(), starts);
            // A last field that only breaks ties, such as a string id, is often not needed.
            isSorted = isSorted || !hasTies(starts);
        }
        if (!isSorted) {
            if (!useRanks(keys)) {
                return false;
            }
            hadTies = true;
            sortSegments(keys.size(), starts);
        }
        copyPositions(keys.size(), into);
        return true;
    }

    private void sortSegments(int count, int[] starts) {
        pack(count);
        PointerSort.Ties ties = isExact ? null : this::compare;
        for (int segment = 1; segment < starts.length; segment++) {
            if (starts[segment] - starts[segment - 1] > 1) {
                PointerSort.sort(pairs, starts[segment - 1], starts[segment], work, ties);
            }
        }
    }

    private boolean hasTies(int[] starts) {
        for (int segment = 1; segment < starts.length; segment++) {
            for (int index = starts[segment - 1] + 1; index < starts[segment]; index++) {
                if (equalsPrevious(index)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether the key at an index of the last result equals the one before it, which must be in its segment. */
    public boolean equalsPrevious(int index) {
        return pairs[2 * index] == pairs[2 * index - 2]
                && (isExact || compare(pairs[2 * index + 1], pairs[2 * index - 1]) == 0);
    }

    /** Adds the words of the leading fields that have the order of their words, and returns the number of those fields. */
    private int addFields(Batch keys) {
        used = 0;
        Batch rest = keys;
        int last = order.fields().size() - 1;
        for (int field = 0; field <= last; field++) {
            Batch values = rest;
            if (field < last) {
                Batch pair = rest.present(); // the pairs that hold the fields are never null
                if (pair.rowType().kind() != RowType.Kind.PARTS) {
                    return field;
                }
                values = pair.keys();
                rest = pair.values();
            }
            int before = used;
            if (!addField(values, order.fields().get(field))) {
                used = before;
                return field;
            }
        }
        return last + 1;
    }

    /** Returns false if the order of the field is not that of its words. */
    private boolean addField(Batch field, KeyOrder.Direction direction) {
        int count = field.size();
        Batch values = field.present();
        RowType type = values.rowType();
        long[] flags = values == field || field.column(0).isAlwaysSet()
                ? null
                : field.column(0).words(count);
        if (flags != null) {
            addWord(flags, PrimitiveKind.BOOLEAN, !direction.nullsFirst(), count);
        }
        if (type.kind() != RowType.Kind.NUMBER && type.kind() != RowType.Kind.LOGICAL) {
            return false;
        }
        boolean isDecimal = type.type() == BigDecimal.class;
        PrimitiveKind kind = PrimitiveKind.ofWords(type);
        for (int column = 0; column < (isDecimal ? 2 : values.columns()); column++) {
            addWord(values.column(column).words(count), kind, direction.isDescending(), count);
            if (flags != null) {
                replaceAbsent(words.get(used - 1), flags, count);
            }
        }
        // Decimals must have one scale, and none may be too long for a word.
        long[] scales = words.get(used - 1);
        return !isDecimal
                || (values.column(2).dictionary().size() == 1 && Arrays.equals(scales, 0, count - 1, scales, 1, count));
    }

    private long[] newWord() {
        if (used == words.size()) {
            words.add(new long[Batch.MAX_ROWS]);
        }
        return words.get(used++);
    }

    private void addWord(long[] values, PrimitiveKind kind, boolean isDescending, int count) {
        long[] word = newWord();
        long flipped = isDescending ? -1 : 0;
        for (int row = 0; row < count; row++) {
            word[row] = kind.ordered(values[row]) ^ flipped;
        }
    }

    /** Gives all nulls the word of one value, so that they tie and do not widen the range. */
    private static void replaceAbsent(long[] word, long[] flags, int count) {
        int first = 0;
        while (first < count - 1 && flags[first] == 0) {
            first++;
        }
        for (int row = 0; row < count; row++) {
            word[row] = word[flags[row] == 0 ? first : row];
        }
    }

    /** Replaces the words by the rank of each key in the whole batch, unless that would run a comparison of the user's. */
    private boolean useRanks(Batch keys) {
        if (KeyNormalizer.of(keys.rowType(), order, Map.of()) == null) {
            return false;
        }
        SortKeys encoded = new SortKeys(SortOrder.byFields(keys.rowType(), order));
        for (int row = 0; row < keys.size(); row++) {
            encoded.add(keys, row);
        }
        used = 0;
        long[] word = newWord();
        int[] ranks = encoded.ranks();
        for (int row = 0; row < ranks.length; row++) {
            word[row] = ranks[row];
        }
        return true;
    }

    private void pack(int count) {
        for (int row = 0; row < count; row++) {
            pairs[2 * row] = 0;
            pairs[2 * row + 1] = row;
        }
        int free = Long.SIZE;
        for (int i = 0; i < used && free >= 0; i++) {
            free -= append(words.get(i), count, free);
        }
        isExact = free >= 0;
    }

    /** Appends a word to the prefixes, or as many of its leading bits as are free, and returns how many it has. */
    private int append(long[] word, int count, int free) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        for (int row = 0; row < count; row++) {
            min = Math.min(min, word[row] ^ Long.MIN_VALUE);
            max = Math.max(max, word[row] ^ Long.MIN_VALUE);
        }
        int width = Long.SIZE - Long.numberOfLeadingZeros(max - min);
        int taken = Math.min(width, free);
        for (int row = 0; taken > 0 && row < count; row++) {
            pairs[2 * row] = (pairs[2 * row] << taken) | (((word[row] ^ Long.MIN_VALUE) - min) >>> (width - taken));
        }
        return width;
    }

    private int compare(long left, long right) {
        int result = 0;
        for (int i = 0; i < used && result == 0; i++) {
            result = Long.compareUnsigned(words.get(i)[(int) left], words.get(i)[(int) right]);
        }
        return result;
    }

    private void copyPositions(int count, int[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = (int) pairs[2 * i + 1];
        }
    }
}
