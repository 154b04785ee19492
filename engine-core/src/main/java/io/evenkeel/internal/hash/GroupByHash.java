package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.RecentStrings;
import io.evenkeel.internal.vector.SingleRow;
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
public abstract sealed class GroupByHash permits BinaryKeyTable, DictionaryKeyTable, ObjectKeyTable {
    /** The group id of a key that is not in the table. */
    public static final int NONE = -1;

    final RowType type;
    final SpareArrays arrays;
    private @Nullable SingleRow oneKey;

    GroupByHash(RowType type, SpareArrays arrays) {
        this.arrays = arrays;
        this.type = type;
    }

    /** Creates an empty table for keys of a type. */
    public static GroupByHash of(RowType type) {
        return of(type, SpareArrays.NONE);
    }

    /**
     * Creates a table that takes its large arrays from a pool, and returns them as it grows and when it is {@link
     * #release}d.
     */
    public static GroupByHash of(RowType type, SpareArrays arrays) {
        if (KeyKind.of(type) == KeyKind.OBJECT) {
            return new ObjectKeyTable(type);
        }
        return type.kind() == RowType.Kind.ENCODED
                ? new DictionaryKeyTable(type, arrays)
                : new BinaryKeyTable(type, true, arrays);
    }

    /** Creates an empty table in which {@link #find(Object)} also finds keys that equal one of this type. */
    public static GroupByHash forAnyProbe(RowType type) {
        return KeyKind.forAnyProbe(type) == KeyKind.OBJECT ? new ObjectKeyTable(type) : of(type);
    }

    /** Creates a table in which values of any type are equal if their encodings are. They need no {@code equals}. */
    public static GroupByHash ofEncodings(RowType type) {
        return new BinaryKeyTable(type, false, SpareArrays.NONE);
    }

    /** Returns whether a table with this many groups finds a key faster as an object than in a batch that it must be encoded into. */
    public static boolean prefersObject(KeyKind kind, @Nullable Object key, int groups) {
        return kind == KeyKind.OBJECT
                || (key instanceof String text
                        && RecentStrings.holdsAll(text, groups, DictionaryKeyTable.RECENT_SLOTS));
    }

    /** Returns the type that all batches of keys must have. */
    public RowType rowType() {
        return type;
    }

    /** Returns the kind of the key type. */
    public KeyKind kind() {
        return KeyKind.of(type);
    }

    /** Returns the number of groups. */
    public abstract int size();

    /** Returns the number of groups that the table has room for after adding {@code more} keys. */
    public abstract int capacity(int more);

    /** Returns the memory use after adding {@code more} keys, except for the variable-width parts of those keys. */
    public abstract long bytes(int more);

    /** Returns the part of {@link #bytes} that variable-width values take. The size of decoded objects is an estimate. */
    public abstract long valueBytes();

    /** Returns the number of keys that one batch may hold, given the longest key. */
    public abstract int rowsAtATime();

    /** Stores the group id of each row in {@code groups}, or its complement {@code ~id} if the row has created the group. */
    public abstract void add(Batch keys, int[] groups);

    /**
     * Adds one key that the codec of the key type accepts, and returns its group id or the complement, as for a batch. The key is not
     * retained. Only new keys are encoded if the table {@link #prefersObject}; otherwise this is slower than a batch.
     */
    public abstract int add(@Nullable Object key);

    /** Stores the group id of each row in {@code groups}, or {@link #NONE}. */
    public abstract void find(Batch keys, int[] groups);

    /** Returns the group id of one key of any class, or {@link #NONE}. See {@link #forAnyProbe}. */
    public abstract int find(@Nullable Object key);

    /** Replaces the rows of {@code into} with the keys of the first {@code count} of these groups. */
    public abstract void keys(int[] groups, int count, Batch into);

    /**
     * Returns an empty table that replaces this one, which must have no views. It may take over its capacity, so that it need not
     * grow again. Batches that {@link #keys} has filled stay valid.
     */
    public GroupByHash cleared() {
        release();
        return of(type, arrays);
    }

    /** Ends the use of a table that has no views. Batches that {@link #keys} has filled stay valid. Idempotent. */
    public void release() {}

    /** Lets the table make room for this many groups when it next grows, which {@link #bytes} then includes. */
    public void expect(int groups) {}

    /** Adds keys that are known to differ from each other and from those in the table, as consecutive groups. */
    abstract void addDistinct(Batch keys);

    /** Returns a batch of one key, valid until the next call; null if the key type does not accept it. */
    final @Nullable Batch batchOf(@Nullable Object key) {
        if (oneKey == null) {
            oneKey = new SingleRow(type);
        }
        return oneKey.of(key);
    }

    /** Returns a table as by {@link #of} with the same groups and ids, whose key type must accept all keys in this one. */
    public GroupByHash widened(RowType wider) {
        GroupByHash widened = of(wider, arrays);
        Batch keys = new Batch(type);
        Batch recoded = new Batch(wider);
        int[] groups = new int[Math.min(size(), rowsAtATime())];
        for (int first = 0; first < size(); first += groups.length) {
            int count = Math.min(groups.length, size() - first);
            Positions.ascend(first, count, groups);
            keys(groups, count, keys);
            recoded.recode(keys);
            widened.addDistinct(recoded);
        }
        if (widened.size() != size()) {
            throw new IllegalStateException(
                    "distinct keys of " + type.ownCodec().descriptor() + " are equal as "
                            + wider.ownCodec().descriptor());
        }
        return widened;
    }

    /**
     * Returns a table that shares these groups and has its own scratch state. Once nothing is added any more and the table is safely
     * published, any number of threads may each take a view and call {@code find} and {@code keys} on it.
     */
    public abstract GroupByHash view();
}
