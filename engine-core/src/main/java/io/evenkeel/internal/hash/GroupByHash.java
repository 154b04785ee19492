package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/**
 * Maps keys of any type to dense group ids, from 0 in the order of their first appearance. This is the hash table of aggregations,
 * joins and grouping.
 *
 * <p>Two keys are in one group if they are equal by {@link StructuralEquality}; null is a key like any other. The key type selects
 * the {@link KeyKind} that decides this at the lowest cost. A group keeps the key that it was created with: if {@code -0.0} comes
 * before {@code 0.0}, {@link #keys} returns {@code -0.0}.
 *
 * <p>The table reserves no memory. Its owner asks {@link #bytes} before adding a batch. Confined to one thread, but see {@link
 * #view}.
 */
public final class GroupByHash {
    /** The group id of a key that is not in the table. */
    public static final int NONE = -1;

    private final boolean comparesEncodings;
    private RowType type;
    private KeyTable table;

    /** Creates an empty table for keys of a type. */
    public GroupByHash(RowType type) {
        this(type, false, newTable(type, false));
    }

    private GroupByHash(RowType type, boolean comparesEncodings, KeyTable table) {
        this.comparesEncodings = comparesEncodings;
        this.type = type;
        this.table = table;
    }

    /** Creates a table in which values of any type are equal if their encodings are. They need no {@code equals}. */
    public static GroupByHash ofEncodings(RowType type) {
        return new GroupByHash(type, true, newTable(type, true));
    }

    private static KeyTable newTable(RowType type, boolean comparesEncodings) {
        if (comparesEncodings) {
            return new BinaryKeyTable(type, false);
        } else if (KeyKind.of(type) == KeyKind.OBJECT) {
            return new ObjectKeyTable(type.ownCodec());
        }
        return type.kind() == RowType.Kind.ENCODED ? new DictionaryKeyTable(type) : new BinaryKeyTable(type, true);
    }

    /** Returns the type that all batches of keys must have. */
    public RowType rowType() {
        return type;
    }

    public KeyKind kind() {
        return comparesEncodings ? KeyKind.BINARY : KeyKind.of(type);
    }

    /** Returns the number of groups. */
    public int size() {
        return table.size();
    }

    /** Returns the number of groups that the table has room for after adding {@code more} keys. */
    public int capacity(int more) {
        return table.capacity(more);
    }

    /** Returns the memory use after adding {@code more} keys, except for the variable-width parts of those keys. */
    public long bytes(int more) {
        return table.bytes(more);
    }

    /** Returns the part of {@link #bytes} that variable-width values take. The size of decoded objects is an estimate. */
    public long valueBytes() {
        return table.valueBytes();
    }

    /** Returns the number of keys that one batch may hold, given the longest key. */
    public int rowsAtATime() {
        return table.rowsAtATime();
    }

    /** Stores the group id of each row in {@code groups}, or its complement {@code ~id} if the row has created the group. */
    public void add(Batch keys, int[] groups) {
        table.add(keys, groups);
    }

    /**
     * Adds one key that the codec of the key type accepts, and returns its group id or the complement, as for a batch. The key is not
     * retained. For {@link KeyKind#OBJECT} this is faster than a batch, because only new keys are encoded; otherwise it is slower.
     */
    public int add(@Nullable Object key) {
        return table.add(key);
    }

    /** Stores the group id of each row in {@code groups}, or {@link #NONE}. */
    public void find(Batch keys, int[] groups) {
        table.find(keys, groups);
    }

    /** Returns the group id of one key of any class, or {@link #NONE}. */
    public int find(@Nullable Object key) {
        return table.find(key);
    }

    /** Replaces the rows of {@code into} with the keys of the first {@code count} of these groups. */
    public void keys(int[] groups, int count, Batch into) {
        table.keys(groups, count, into);
    }

    /**
     * Removes all groups from a table that has no views. It may keep its capacity, so that it need not grow again. Batches that
     * {@link #keys} has filled stay valid.
     */
    public void clear() {
        table = table instanceof BinaryKeyTable binary
                ? binary.recycle(!comparesEncodings)
                : newTable(type, comparesEncodings);
    }

    /** Changes the key type to one whose codec accepts all keys in the table. Group ids stay the same. */
    public void widen(RowType wider) {
        KeyTable widened = newTable(wider, comparesEncodings);
        Batch keys = new Batch(type);
        Batch recoded = new Batch(wider);
        int[] groups = new int[Math.min(size(), rowsAtATime())];
        for (int first = 0; first < size(); first += groups.length) {
            int count = Math.min(groups.length, size() - first);
            ascend(first, count, groups);
            keys(groups, count, keys);
            recoded.recode(keys);
            widened.addDistinct(recoded);
        }
        if (widened.size() != size()) {
            throw new IllegalStateException(
                    "distinct keys of " + type.ownCodec().descriptor() + " are equal as "
                            + wider.ownCodec().descriptor());
        }
        type = wider;
        table = widened;
    }

    /**
     * Returns a table that shares these groups and has its own scratch state. Once nothing is added any more and the table is safely
     * published, any number of threads may each take a view and call {@code find} and {@code keys} on it.
     */
    public GroupByHash view() {
        return new GroupByHash(type, comparesEncodings, table.view());
    }

    /** Fills the start of an array with {@code count} consecutive integers. */
    public static void ascend(int first, int count, int[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = first + i;
        }
    }
}
