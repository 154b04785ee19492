package io.evenkeel.internal.memory;

import java.io.IOException;

/**
 * A structure of a task that holds execution memory and can release it by spilling to disk.
 *
 * <p>It is asked to spill only on the task's thread and outside any lock, but also while one of its own
 * {@link MemoryLease leases} grows; so it acquires memory before it changes anything, and rechecks its state
 * afterwards. It must not acquire memory while it spills: {@link TaskMemory} rejects that. Consumers are compared by
 * identity: they don't override {@code equals}.
 */
public interface MemoryConsumer {

    /** Returns its name for messages, such as {@code external sorter}. */
    String name();

    /** Returns the kind of memory that it holds, which never changes. */
    default MemoryMode mode() {
        return MemoryMode.ON_HEAP;
    }

    /**
     * Frees memory by spilling, if it can right now. Only the bytes that its leases release count.
     *
     * @param wantedBytes how much is needed; freeing more is fine
     */
    void spill(long wantedBytes) throws IOException;
}
