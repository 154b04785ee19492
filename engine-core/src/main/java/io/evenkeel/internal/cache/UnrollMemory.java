package io.evenkeel.internal.cache;

import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.memory.StorageEvictor;
import java.io.Closeable;

/**
 * The storage memory of a block that is being unrolled. Confined to one thread; closing it without {@link #keep}
 * releases all of it.
 */
final class UnrollMemory implements Closeable {

    private final MemoryManager manager;
    private final MemoryMode mode;
    private final StorageEvictor evictor;
    private long held;

    UnrollMemory(MemoryManager manager, MemoryMode mode, StorageEvictor evictor) {
        this.manager = manager;
        this.mode = mode;
        this.evictor = evictor;
    }

    long held() {
        return held;
    }

    /** Reserves more bytes; returns false if they are unavailable. */
    boolean reserve(long bytes) {
        if (!manager.acquireStorage(mode, bytes, true, evictor)) {
            return false;
        }
        held += bytes;
        return true;
    }

    /** Transfers the given bytes, at most those held, to the stored block, and releases the rest. */
    long keep(long bytes) {
        long kept = Math.min(bytes, held);
        manager.unrolled(mode, kept);
        held -= kept;
        close();
        return kept;
    }

    @Override
    public void close() {
        long rest = held;
        held = 0;
        manager.releaseStorage(mode, rest, true);
    }
}
