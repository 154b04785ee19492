package io.evenkeel.internal.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.storage.CachedSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of one executor in LRU order, with their pins. It only does bookkeeping: the caller writes files and
 * releases memory.
 *
 * <p>Thread-safe: one lock, held briefly and never while acquiring memory, writing or waiting.
 */
final class BlockTable {

    /** Published blocks have no owner; the others are visible only to their owner. */
    private record Key(BlockId id, @Nullable TaskAttemptId owner) {}

    /** The parts of a block that are no longer needed: memory to release, a file to delete. */
    record Leftovers(@Nullable MemoryBlock memory, @Nullable DiskBlock disk) {}

    /** A block as it was found; its memory is pinned. */
    record Found(
            StoredBlock block,
            @Nullable MemoryBlock memory,
            @Nullable DiskBlock disk) {}

    /** A block chosen for eviction; it is pinned, and no other thread drops it. */
    record Victim(StoredBlock block, MemoryBlock memory, boolean toDisk) {}

    @GuardedBy("this")
    private final Map<Key, StoredBlock> blocks = new LinkedHashMap<>(16, 0.75f, true);

    /** The unpublished blocks of each attempt; some may have been removed since. */
    @GuardedBy("this")
    private final Map<TaskAttemptId, Set<BlockId>> byMaker = new HashMap<>();

    @GuardedBy("this")
    private boolean closed;

    /** Finds a block that this attempt may read, and pins its memory. */
    synchronized @Nullable Found find(BlockId id, @Nullable TaskAttemptId reader) {
        StoredBlock block = blocks.get(new Key(id, null));
        if (block == null && reader != null) {
            block = blocks.get(new Key(id, reader));
        }
        if (block == null) {
            return null;
        }
        MemoryBlock memory = block.memory();
        if (memory != null) {
            memory.pin();
        }
        return new Found(block, memory, block.disk());
    }

    /** Releases a pin. Returns true if the caller must release the memory. */
    synchronized boolean unpin(MemoryBlock memory) {
        return memory.unpin();
    }

    /**
     * Adds a block that is visible only to its creator, and pins its memory. Returns false if the executor has ended or
     * the attempt has already added the block.
     */
    synchronized boolean add(StoredBlock block) {
        if (closed || blocks.putIfAbsent(new Key(block.id(), block.producer()), block) != null) {
            return false;
        }
        byMaker.computeIfAbsent(block.producer(), producer -> new LinkedHashSet<>())
                .add(block.id());
        if (block.memory() != null) {
            block.memory().pin();
        }
        return true;
    }

    /**
     * Attaches a pinned in-memory copy to a block on disk. If the block was removed or already has a copy, this one is
     * released after it is read.
     */
    synchronized void addMemory(StoredBlock block, MemoryBlock memory) {
        memory.pin();
        if (isPresent(block) && block.memory() == null) {
            block.setMemory(memory);
        } else {
            memory.retire();
        }
    }

    @GuardedBy("this")
    private boolean isPresent(StoredBlock block) {
        return blocks.get(keyOf(block)) == block;
    }

    private static Key keyOf(StoredBlock block) {
        return new Key(block.id(), block.isPublished() ? null : block.producer());
    }

    /**
     * Returns the blocks to evict: unpinned ones, least recently used first.
     *
     * @param except the dataset whose blocks are exempt; null for none
     * @param allOrNothing whether to return none if evicting all candidates would not free enough
     */
    synchronized List<Victim> victims(
            MemoryMode mode, long wantedBytes, @Nullable NodeId except, boolean allOrNothing) {
        List<Victim> victims = new ArrayList<>();
        long bytes = 0;
        for (StoredBlock block : blocks.values()) {
            MemoryBlock memory = block.memory();
            if (bytes < wantedBytes
                    && memory != null
                    && memory.mode() == mode
                    && !memory.isPinned()
                    && !memory.isDropping()
                    && !belongsTo(block, except)) {
                victims.add(new Victim(block, memory, block.level().usesDisk() && block.disk() == null));
                bytes += memory.heldBytes();
            }
        }
        if (allOrNothing && bytes < wantedBytes) {
            return List.of();
        }
        victims.forEach(victim -> {
            victim.memory().setDropping(true);
            victim.memory().pin();
        });
        return List.copyOf(victims);
    }

    private static boolean belongsTo(StoredBlock block, @Nullable NodeId dataset) {
        return block.id() instanceof BlockId.DatasetBlock part && part.dataset().equals(dataset);
    }

    /**
     * Removes a victim from memory.
     *
     * @param disk its copy on disk; null if none was written
     */
    synchronized Leftovers dropped(Victim victim, @Nullable DiskBlock disk) {
        StoredBlock block = victim.block();
        MemoryBlock memory = victim.memory();
        boolean present = isPresent(block);
        if (present) {
            block.setMemory(null);
            if (disk != null) {
                block.setDisk(disk);
            }
            if (block.disk() == null) {
                blocks.remove(keyOf(block));
            }
        }
        memory.setDropping(false);
        boolean last = memory.unpin();
        boolean free = memory.retire() || last;
        return new Leftovers(free ? memory : null, present ? null : disk);
    }

    /** Leaves a victim in memory because it could not be written and can't be recomputed. */
    synchronized @Nullable MemoryBlock spared(Victim victim) {
        victim.memory().setDropping(false);
        return victim.memory().unpin() ? victim.memory() : null;
    }

    /** Drops a block's missing or corrupt file. */
    synchronized @Nullable DiskBlock damaged(StoredBlock block) {
        DiskBlock disk = block.disk();
        if (disk == null || !isPresent(block)) {
            return null;
        }
        block.setDisk(null);
        if (block.memory() == null) {
            blocks.remove(keyOf(block));
        }
        return disk;
    }

    /** Returns the unpublished blocks of an attempt. */
    synchronized List<BlockId> unpublished(TaskAttemptId producer) {
        List<BlockId> found = new ArrayList<>();
        for (BlockId id : byMaker.getOrDefault(producer, Set.of())) {
            if (blocks.containsKey(new Key(id, producer))) {
                found.add(id);
            }
        }
        return found;
    }

    /** Makes a block visible to all tasks, unless one with its id is already published. */
    synchronized void publish(BlockId id, TaskAttemptId producer) {
        StoredBlock block = blocks.get(new Key(id, producer));
        if (block != null && !blocks.containsKey(new Key(id, null))) {
            blocks.remove(new Key(id, producer));
            block.publish();
            blocks.put(new Key(id, null), block);
        }
    }

    /** Removes the unpublished blocks of an attempt. */
    synchronized List<Leftovers> discard(TaskAttemptId producer) {
        Set<BlockId> made = byMaker.remove(producer);
        if (made == null) {
            return List.of();
        }
        List<Leftovers> leftovers = new ArrayList<>();
        for (BlockId id : made) {
            StoredBlock block = blocks.remove(new Key(id, producer));
            if (block != null) {
                leftovers.add(leftoversOf(block));
            }
        }
        return List.copyOf(leftovers);
    }

    private static Leftovers leftoversOf(StoredBlock block) {
        MemoryBlock memory = block.memory();
        boolean free = memory != null && memory.retire();
        return new Leftovers(free ? memory : null, block.disk());
    }

    synchronized boolean isPublished(BlockId id) {
        return blocks.containsKey(new Key(id, null));
    }

    /** Returns the size of each dataset's published blocks. */
    synchronized List<CachedSize> sizes() {
        Stream.Builder<CachedSize> sizes = Stream.builder();
        for (StoredBlock block : blocks.values()) {
            if (block.isPublished() && block.id() instanceof BlockId.DatasetBlock part) {
                MemoryBlock memory = block.memory();
                DiskBlock disk = block.disk();
                sizes.add(new CachedSize(
                        part.dataset(), memory == null ? 0 : memory.heldBytes(), disk == null ? 0 : disk.bytes()));
            }
        }
        return List.copyOf(CachedSize.totals(sizes.build()).values());
    }

    /** Removes blocks; those that are being read retain their memory until the read ends. */
    synchronized List<Leftovers> remove(Predicate<StoredBlock> unwanted) {
        List<Leftovers> leftovers = new ArrayList<>();
        blocks.values().removeIf(block -> {
            if (unwanted.test(block)) {
                leftovers.add(leftoversOf(block));
                return true;
            }
            return false;
        });
        return leftovers;
    }

    /** Removes all blocks and rejects new ones. */
    synchronized List<Leftovers> close() {
        closed = true;
        return remove(block -> true);
    }

    /** Returns the number of in-memory blocks that are being read. */
    synchronized long pinned() {
        return blocks.values().stream()
                .map(StoredBlock::memory)
                .filter(Objects::nonNull)
                .filter(MemoryBlock::isPinned)
                .count();
    }

    /** Returns the number of blocks, published or not. */
    synchronized int size() {
        return blocks.size();
    }
}
