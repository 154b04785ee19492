package io.evenkeel.internal.memory;

/**
 * Evicts cached blocks to free their memory. Called outside every lock, on the thread that wants the memory; acquires
 * nothing from the memory manager. Thread-safe.
 */
@FunctionalInterface
public interface StorageEvictor {

    /** Evicts nothing. */
    StorageEvictor NONE = (mode, wantedBytes) -> 0;

    /**
     * Drops blocks of one kind of memory, least recently used first, and none that is being read.
     *
     * @param wantedBytes how much is needed; freeing more is fine
     * @return how many bytes were passed to {@link MemoryManager#releaseStorage} by this call; 0 if nothing can be
     *     dropped
     */
    long evict(MemoryMode mode, long wantedBytes);
}
