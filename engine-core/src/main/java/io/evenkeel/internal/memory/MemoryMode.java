package io.evenkeel.internal.memory;

/** The kind of memory. Each kind has its own pool, and neither substitutes for the other. */
public enum MemoryMode {
    ON_HEAP,
    OFF_HEAP;

    public static MemoryMode of(boolean offHeap) {
        return offHeap ? OFF_HEAP : ON_HEAP;
    }
}
