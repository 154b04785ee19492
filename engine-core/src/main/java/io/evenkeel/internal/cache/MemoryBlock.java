package io.evenkeel.internal.cache;

import io.evenkeel.internal.exec.project.CachedBatch;
import io.evenkeel.internal.memory.DirectBlock;
import io.evenkeel.internal.memory.DirectMemory;
import io.evenkeel.internal.memory.MemoryMode;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A block in memory. Its content never changes; readers pin it, and its memory is released when it is retired and
 * unpinned. The counts are guarded by the lock of the {@link BlockTable}.
 */
abstract class MemoryBlock {

    private final MemoryMode mode;
    private final long heldBytes;
    private int pins;
    private boolean retired;

    /** Whether a thread is about to drop it. */
    private boolean dropping;

    MemoryBlock(MemoryMode mode, long heldBytes) {
        this.mode = mode;
        this.heldBytes = heldBytes;
    }

    final MemoryMode mode() {
        return mode;
    }

    /** Returns the bytes that the memory manager granted for it. */
    final long heldBytes() {
        return heldBytes;
    }

    final boolean isPinned() {
        return pins > 0;
    }

    final boolean isDropping() {
        return dropping;
    }

    final void setDropping(boolean value) {
        dropping = value;
    }

    final void pin() {
        pins++;
    }

    /** Releases a pin. Returns true if the caller must release the memory now. */
    final boolean unpin() {
        pins--;
        return retired && pins == 0;
    }

    /** Marks that it will not be pinned again. Returns true if the caller must release the memory now. */
    final boolean retire() {
        boolean first = !retired;
        retired = true;
        return first && pins == 0;
    }

    /** Frees native memory, once, after the last reader. */
    void free() {}

    /** Rows in batches. */
    static final class Rows extends MemoryBlock {

        private final List<CachedBatch> batches;

        Rows(List<CachedBatch> batches, long heldBytes) {
            super(MemoryMode.ON_HEAP, heldBytes);
            this.batches = List.copyOf(batches);
        }

        List<CachedBatch> batches() {
            return batches;
        }
    }

    /** Encoded rows on the heap. */
    static final class Chunks extends MemoryBlock {

        private final List<SerializedBatch> chunks;

        Chunks(List<SerializedBatch> chunks, long heldBytes) {
            super(MemoryMode.ON_HEAP, heldBytes);
            this.chunks = List.copyOf(chunks);
        }

        List<SerializedBatch> chunks() {
            return chunks;
        }
    }

    /** Encoded rows outside the heap: chunk after chunk, over slabs. */
    static final class Slabs extends MemoryBlock {

        /** A chunk's location. */
        record Part(String codec, int rows, long offset, int length) {}

        private final DirectMemory pool;
        private final List<DirectBlock> slabs;
        private final List<Part> parts;

        Slabs(DirectMemory pool, List<DirectBlock> slabs, List<Part> parts) {
            super(MemoryMode.OFF_HEAP, (long) slabs.size() * DirectMemory.SLAB_BYTES);
            this.pool = pool;
            this.slabs = List.copyOf(slabs);
            this.parts = List.copyOf(parts);
        }

        List<Part> parts() {
            return parts;
        }

        /** Copies a chunk's bytes; safe from many threads. */
        void copy(Part part, byte[] target) {
            long position = part.offset();
            int done = 0;
            while (done < part.length()) {
                ByteBuffer slab =
                        slabs.get((int) (position / DirectMemory.SLAB_BYTES)).buffer();
                int start = (int) (position % DirectMemory.SLAB_BYTES);
                int step = Math.min(part.length() - done, DirectMemory.SLAB_BYTES - start);
                slab.get(start, target, done, step);
                done += step;
                position += step;
            }
        }

        @Override
        void free() {
            slabs.forEach(pool::give);
        }
    }
}
