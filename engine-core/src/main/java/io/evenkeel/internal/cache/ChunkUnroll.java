package io.evenkeel.internal.cache;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.memory.DirectBlock;
import io.evenkeel.internal.memory.DirectMemory;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Collects encoded chunks while there is memory for them, on the heap or outside it. Confined to one thread. */
abstract class ChunkUnroll implements Closeable {

    final UnrollMemory memory;

    private ChunkUnroll(UnrollMemory memory) {
        this.memory = memory;
    }

    /** Reserves the memory for a block of known size at once; returns false if it is unavailable. */
    abstract boolean reserve(List<DiskBlock.Part> parts);

    /** Adds a chunk; returns false, without adding it, if there is no memory for it. */
    abstract boolean add(SerializedBatch chunk);

    /** Returns the chunks added so far, which must be read before this is closed. */
    abstract MemoryBlock view();

    /** Returns the block, which takes over the memory. */
    abstract MemoryBlock finish();

    /** Releases the memory, unless a block has taken it over. Idempotent. */
    @Override
    public abstract void close();

    /** Retains the chunks' own arrays. */
    static final class OnHeap extends ChunkUnroll {

        /** The object overhead of a chunk. */
        private static final long OVERHEAD_BYTES = 64;

        private final List<SerializedBatch> chunks = new ArrayList<>();
        private long spent;

        OnHeap(UnrollMemory memory) {
            super(memory);
        }

        @Override
        boolean add(SerializedBatch chunk) {
            long missing = spent + cost(chunk.bytes().length) - memory.held();
            if (missing > 0 && !memory.reserve(missing)) {
                return false;
            }
            spent += cost(chunk.bytes().length);
            chunks.add(chunk);
            return true;
        }

        private static long cost(int bytes) {
            return bytes + OVERHEAD_BYTES;
        }

        @Override
        boolean reserve(List<DiskBlock.Part> parts) {
            return memory.reserve(
                    parts.stream().mapToLong(part -> cost(part.length())).sum());
        }

        @Override
        MemoryBlock view() {
            return new MemoryBlock.Chunks(chunks, 0);
        }

        @Override
        MemoryBlock finish() {
            return new MemoryBlock.Chunks(chunks, memory.keep(spent));
        }

        @Override
        public void close() {
            chunks.clear();
            memory.close();
        }
    }

    /** Copies the chunks into slabs. */
    static final class OffHeap extends ChunkUnroll {

        private final DirectMemory pool;
        private final List<DirectBlock> slabs = new ArrayList<>();
        private final List<MemoryBlock.Slabs.Part> parts = new ArrayList<>();
        private long position;

        OffHeap(UnrollMemory memory, DirectMemory pool) {
            super(memory);
            this.pool = pool;
        }

        @Override
        boolean add(SerializedBatch chunk) {
            long wanted = DirectMemory.slabsFor(position + chunk.length());
            long missing = wanted * DirectMemory.SLAB_BYTES - memory.held();
            if ((missing > 0 && !memory.reserve(missing)) || !take(wanted - slabs.size())) {
                return false;
            }
            parts.add(new MemoryBlock.Slabs.Part(chunk.codec(), chunk.rows(), position, chunk.length()));
            int done = 0;
            while (done < chunk.length()) {
                ByteBuffer slab =
                        slabs.get((int) (position / DirectMemory.SLAB_BYTES)).buffer();
                int start = (int) (position % DirectMemory.SLAB_BYTES);
                int step = Math.min(chunk.length() - done, DirectMemory.SLAB_BYTES - start);
                slab.put(start, chunk.bytes(), done, step);
                done += step;
                position += step;
            }
            return true;
        }

        /**
         * The JVM may have less memory than was granted: the block then does not fit, and closing releases its slabs.
         */
        private boolean take(long wanted) {
            try {
                for (long i = 0; i < wanted; i++) {
                    slabs.add(pool.takeSlab());
                }
                return true;
            } catch (EngineException e) {
                LoggerFactory.getLogger(ChunkUnroll.class).warn("A block is not cached off-heap", e);
                return false;
            }
        }

        @Override
        boolean reserve(List<DiskBlock.Part> diskParts) {
            long bytes = diskParts.stream().mapToLong(DiskBlock.Part::length).sum();
            return memory.reserve(DirectMemory.slabsFor(bytes) * DirectMemory.SLAB_BYTES);
        }

        @Override
        MemoryBlock view() {
            return new MemoryBlock.Slabs(pool, slabs, parts);
        }

        @Override
        MemoryBlock finish() {
            MemoryBlock form = view();
            memory.keep(form.heldBytes());
            slabs.clear();
            return form;
        }

        @Override
        public void close() {
            slabs.forEach(pool::give);
            slabs.clear();
            memory.close();
        }
    }
}
