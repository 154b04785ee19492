package io.evenkeel.internal.shuffle.segment;

import org.jspecify.annotations.Nullable;

/** The buffers of one layout; a reducer without rows of that layout has none. Confined to the task's thread. */
final class Lane {

    private final @Nullable ReducerBuffer[] byReducer;
    private int layout;

    Lane(int reducers, int layout) {
        this.byReducer = new ReducerBuffer[reducers];
        this.layout = layout;
    }

    int layout() {
        return layout;
    }

    /** Switches to another layout; the buffers must be empty. */
    void begin(int newLayout) {
        layout = newLayout;
    }

    ReducerBuffer of(int reducer) {
        ReducerBuffer buffer = byReducer[reducer];
        if (buffer == null) {
            buffer = new ReducerBuffer();
            byReducer[reducer] = buffer;
        }
        return buffer;
    }

    /** Returns the reducer's buffer, or null if it has no rows. */
    @Nullable
    ReducerBuffer filled(int reducer) {
        ReducerBuffer buffer = byReducer[reducer];
        return buffer != null && buffer.records() > 0 ? buffer : null;
    }

    /** Returns the number of buffered bytes. */
    long bytes() {
        long bytes = 0;
        for (@Nullable ReducerBuffer buffer : byReducer) {
            bytes += buffer == null ? 0 : buffer.filled();
        }
        return bytes;
    }

    /** Releases all memory; the buffers must be empty. */
    void drop() {
        for (@Nullable ReducerBuffer buffer : byReducer) {
            if (buffer != null) {
                buffer.drop();
            }
        }
    }
}
