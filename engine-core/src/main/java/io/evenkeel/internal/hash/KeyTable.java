package io.evenkeel.internal.hash;

import io.evenkeel.internal.vector.Batch;
import org.jspecify.annotations.Nullable;

/** The storage of a {@link GroupByHash} for one key type. The methods have the contracts that are documented there. */
sealed interface KeyTable permits BinaryKeyTable, DictionaryKeyTable, ObjectKeyTable {
    int size();

    int capacity(int more);

    long bytes(int more);

    long valueBytes();

    int rowsAtATime();

    void add(Batch keys, int[] groups);

    int add(@Nullable Object key);

    /** Adds keys that are known to differ from each other and from those in the table, as consecutive groups. */
    void addDistinct(Batch keys);

    void find(Batch keys, int[] groups);

    int find(@Nullable Object key);

    void keys(int[] groups, int count, Batch into);

    KeyTable view();
}
