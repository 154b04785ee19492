package io.evenkeel.internal.exec.project;

import org.jspecify.annotations.Nullable;

/** A batch that is being filled. Confined to one thread. */
abstract sealed class OpenBatch permits OpenColumns, OpenObjects {

    private int capacity;
    private int size;

    OpenBatch(int capacity) {
        this.capacity = capacity;
    }

    public final int size() {
        return size;
    }

    /** Adds a row that it {@link #takes}. */
    public final void add(@Nullable Object row) {
        if (size == capacity) {
            capacity *= 2;
            resize(capacity);
        }
        put(size, row);
        size++;
    }

    /** Says that so many rows were put behind the others, for which there was room. */
    public final void added(int rows) {
        size += rows;
    }

    /** Begins anew at the first place. */
    public final void clear() {
        size = 0;
    }

    /** The rows as they are read. */
    public final RowBatch finish() {
        if (size < capacity) {
            capacity = size;
            resize(size);
        }
        return batch();
    }

    /** What it takes, without what it shares with others and the objects that it refers to. */
    public final long bytes() {
        return capacity * rowBytes();
    }

    abstract boolean takes(@Nullable Object row);

    abstract void put(int at, @Nullable Object row);

    abstract void resize(int rows);

    abstract RowBatch batch();

    abstract long rowBytes();

    /** Nothing comes behind it that shares anything with it. */
    abstract void finishShared();

    /** What it shares with those before it. */
    abstract long sharedBytes();

    /** One for the rows that come next. */
    abstract OpenBatch next(int rows);
}
