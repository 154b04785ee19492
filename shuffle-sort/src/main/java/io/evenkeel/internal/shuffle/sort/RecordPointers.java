package io.evenkeel.internal.shuffle.sort;

/**
 * Pointers to the records in memory, each with its reducer, and the scratch space to sort them. The owner accounts for
 * the memory.
 *
 * <p>Confined to one thread.
 */
abstract sealed class RecordPointers permits PackedRecordPointers, WideRecordPointers {

    /** The capacity when new or reset. */
    static final int INITIAL_CAPACITY = 1024;

    private int count;

    /** Returns the most compact pointers that can address this many reducers. */
    static RecordPointers forReducers(int reducers) {
        return reducers < PackedPointers.MAX_PARTITIONS ? new PackedRecordPointers() : new WideRecordPointers();
    }

    /** Returns the heap bytes needed for this many pointers. */
    abstract long memoryBytes(int capacity);

    abstract int capacity();

    /** Returns the next larger capacity, or the current one if that is the maximum. */
    abstract int nextCapacity();

    abstract void grow(int capacity);

    final int count() {
        return count;
    }

    final boolean hasRoom() {
        return count < capacity();
    }

    final void add(int reducer, int page, int offset) {
        set(count++, reducer, page, offset);
    }

    abstract void set(int index, int reducer, int page, int offset);

    /** Sorts stably by reducer. */
    abstract void sort();

    abstract int reducer(int index);

    abstract int page(int index);

    abstract int offset(int index);

    /** Removes all pointers and restores the initial capacity. */
    final void reset() {
        count = 0;
        if (capacity() > INITIAL_CAPACITY) {
            shrink();
        }
    }

    abstract void shrink();
}
