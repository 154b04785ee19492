package io.evenkeel.internal.cache;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.memory.DirectMemory;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.StorageEvictor;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.CachedSize;
import io.evenkeel.internal.storage.DiskFailedException;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One executor's cached blocks of persisted datasets, in memory and on disk.
 *
 * <p>A block is visible only to the attempt that created it until the driver has accepted that attempt and
 * {@link #publish} is called (SPARK-41497). A reader pins an in-memory block until it closes the rows; a pinned block
 * is not evicted, and if it is removed, its memory is released after the last reader. An unreadable block is dropped
 * and recomputed.
 *
 * <p>Thread-safe. Files are written and memory is acquired outside of locks; where both are needed, the table's lock is
 * taken before the memory manager's, and only to release memory.
 */
public final class BlockStore implements CachedBlocks {

    /** The approximate maximum size of a serialised batch once it is deserialised. */
    public static final int CHUNK_BYTES = 1 << 20;

    /** Computes the rows of a block. */
    @FunctionalInterface
    public interface RowsSource {
        Records<Object> open() throws Exception;
    }

    private final ExecutorId executor;
    private final MemoryManager manager;
    private final LocalDirectories directories;
    private final BlockFiles files;
    private final CodecRegistry codecs;
    private final BlockTransfer transfer;
    private final int chunkBytes;
    private final DirectMemory slabs;
    private final ObjectSizes objectSizes = new ObjectSizes();
    private final BlockTable table = new BlockTable();
    /** Blocks that could not be written to any disk. A writer that misses an entry only makes one more futile try. */
    private final Set<BlockId> unwritable = ConcurrentHashMap.newKeySet();

    private final AtomicInteger nextFile = new AtomicInteger();
    private final AtomicInteger evictions = new AtomicInteger();
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Creates a store that evicts blocks when tasks need the memory that storage has borrowed. */
    public BlockStore(
            ExecutorId executor,
            MemoryManager manager,
            LocalDirectories directories,
            BlockFiles files,
            CodecRegistry codecs,
            BlockTransfer transfer,
            int chunkBytes) {
        this.executor = executor;
        this.manager = manager;
        this.slabs = manager.direct();
        this.directories = directories;
        this.files = files;
        this.codecs = codecs;
        this.transfer = transfer;
        this.chunkBytes = chunkBytes;
        manager.evictBy((mode, wanted) -> evict(mode, wanted, null, false));
    }

    /**
     * Returns the rows of a partition: from this executor, from another one, or computed and then cached at the given
     * level.
     *
     * @param reader the attempt that also sees its own unpublished blocks, and owns a new one
     * @param check throws if the task was cancelled
     */
    public Records<Object> readOrKeep(
            BlockId.DatasetBlock id, StorageLevel level, TaskAttemptId reader, Runnable check, RowsSource source)
            throws Exception {
        return readOrKeep(id, level, null, reader, check, source);
    }

    /**
     * Returns the rows of a partition of any cache, temporary or not.
     *
     * @param temporary null if the program has asked for the cache
     */
    public Records<Object> readOrKeep(
            BlockId.DatasetBlock id,
            StorageLevel level,
            @Nullable TemporaryCache temporary,
            TaskAttemptId reader,
            Runnable check,
            RowsSource source)
            throws Exception {
        if (level == StorageLevel.NONE || !transfer.isKept(id.dataset())) {
            return source.open();
        }
        Records<Object> known = read(id, reader, check);
        if (known == null) {
            known = readRemote(id);
        }
        if (known != null) {
            return known;
        }
        Records<Object> rows = source.open();
        try {
            if (temporary != null) {
                TemporaryRows checked = TemporaryRows.of(rows, codecs);
                String lostMessage = temporary.lostMessage();
                if (lostMessage != null && checked.areSerializable()) {
                    throw new EngineException(ErrorCode.INPUT_UNREADABLE, lostMessage);
                }
                return checked.areSerializable()
                        ? new BlockWriter(this, id, level, reader, check).keepOnDiskOrFail(checked)
                        : new BlockWriter(this, id, StorageLevel.MEMORY_ONLY, reader, check).keep(checked);
            }
            Records<Object> kept = new BlockWriter(this, id, level, reader, check).keep(rows);
            if (level.copies() > 1) {
                replicate(id, level, reader);
            }
            return kept;
        } catch (Throwable e) {
            Closing.after(e, rows);
            throw e;
        }
    }

    /** Returns the locally cached rows; null if they are absent or unreadable. */
    private @Nullable Records<Object> read(BlockId id, TaskAttemptId reader, Runnable check) throws Exception {
        BlockTable.Found found = table.find(id, reader);
        if (found == null) {
            return null;
        }
        if (found.memory() != null) {
            return rowsOf(found.memory());
        }
        StoredBlock block = found.block();
        DiskBlock disk = Objects.requireNonNull(found.disk());
        try {
            SerializedBatches chunks = open(block, disk, !block.level().isDeserialized());
            return block.level().usesMemory()
                    ? new BlockLoader(this, table, block, check).load(chunks, disk)
                    : DeserializedRows.of(chunks, codecs);
        } catch (ClosedChannelException e) {
            throw e; // interrupted
        } catch (IOException | EngineException e) {
            if (e instanceof EngineException known && known.code() != ErrorCode.CORRUPT_DATA) {
                throw e;
            }
            damaged(block, e);
            return null;
        }
    }

    /** Returns the rows of an in-memory block, which is pinned until they are closed. */
    Records<Object> rowsOf(MemoryBlock memory) {
        return memory instanceof MemoryBlock.Rows rows
                ? new BatchRows(rows.batches(), () -> unpin(memory))
                : DeserializedRows.of(chunksOf(memory), codecs);
    }

    private SerializedBatches chunksOf(MemoryBlock pinned) {
        return new BlockChunks(pinned, codecs, chunkBytes, () -> unpin(pinned));
    }

    private SerializedBatches open(StoredBlock block, DiskBlock disk, boolean ownArrays) throws IOException {
        SerializedBatches chunks = new DiskBlockReader(block.id(), disk, files.open(disk.path()), ownArrays);
        return WatchedChunks.of(block.id(), chunks, e -> damaged(block, e));
    }

    private void damaged(StoredBlock block, Exception problem) {
        DiskBlock lost = table.damaged(block);
        if (lost != null) {
            transfer.lost(block.id());
            log().warn("{} is lost on {} and will be recomputed", block.id().name(), executor, problem);
            delete(lost.path());
        }
    }

    private @Nullable Records<Object> readRemote(BlockId id) {
        for (ExecutorId holder : transfer.holders(id)) {
            try {
                Optional<SerializedBatches> chunks = transfer.fetch(holder, id);
                if (chunks.isPresent()) {
                    return DeserializedRows.of(WatchedChunks.of(id, chunks.get(), e -> {}), codecs);
                }
            } catch (IOException | EngineException e) {
                log().warn("{} can't be read from {}", id.name(), holder, e);
            }
        }
        return null;
    }

    /**
     * Returns a published block as chunks, or empty if it is absent. Its memory is pinned until they are closed.
     *
     * @throws IOException if it can't be read
     */
    public Optional<SerializedBatches> chunks(BlockId id) throws IOException {
        return chunks(id, null);
    }

    /** Returns a block as chunks, including one that is visible only to this attempt. */
    public Optional<SerializedBatches> chunks(BlockId id, @Nullable TaskAttemptId reader) throws IOException {
        BlockTable.Found found = table.find(id, reader);
        if (found == null) {
            return Optional.empty();
        }
        return Optional.of(
                found.memory() != null
                        ? chunksOf(found.memory())
                        : open(found.block(), Objects.requireNonNull(found.disk()), false));
    }

    private void replicate(BlockId id, StorageLevel level, TaskAttemptId producer) throws IOException {
        int wanted = level.copies() - 1;
        for (ExecutorId peer : transfer.peers(id)) {
            Optional<SerializedBatches> chunks = chunks(id, producer);
            if (chunks.isEmpty()) {
                return; // it did not fit here, so there is nothing to copy
            }
            try (SerializedBatches copied = chunks.get()) {
                wanted -= transfer.replicate(peer, id, level, producer, copied) ? 1 : 0;
            } catch (Exception e) {
                log().warn("{} could not be copied to {}", id.name(), peer, e);
            }
            if (wanted == 0) {
                return;
            }
        }
        if (warned.compareAndSet(false, true)) {
            log().warn(
                            "{} requests {} replicas, but there are too few other executors with"
                                    + " room: of {} there are {}",
                            level,
                            level.copies(),
                            id.name(),
                            level.copies() - wanted);
        }
    }

    /**
     * Stores a replica from another executor; it belongs to the attempt that created the original.
     *
     * @return false if there is no room for it
     */
    public boolean receive(BlockId id, StorageLevel level, TaskAttemptId producer, SerializedBatches chunks)
            throws Exception {
        new BlockWriter(this, id, level, producer, () -> {})
                .keep(DeserializedRows.of(chunks, codecs))
                .close();
        return table.unpublished(producer).contains(id);
    }

    /**
     * Adds a block and returns its rows.
     *
     * @throws EngineException with {@link ErrorCode#EXECUTOR_LOST} if the executor has ended
     */
    Records<Object> add(StoredBlock block) throws IOException {
        MemoryBlock memory = block.memory();
        DiskBlock disk = block.disk();
        Records<Object> fromDisk = disk == null ? null : DeserializedRows.of(open(block, disk, false), codecs);
        if (!table.add(block)) {
            if (memory != null) {
                giveBack(memory);
            }
            if (fromDisk != null) {
                fromDisk.close();
                delete(Objects.requireNonNull(disk).path());
            }
            throw new EngineException(ErrorCode.EXECUTOR_LOST, executor + " has ended; it no longer stores blocks");
        }
        return memory == null ? Objects.requireNonNull(fromDisk) : rowsOf(memory);
    }

    UnrollMemory unrollMemory(BlockId id, MemoryMode mode) {
        NodeId own = id instanceof BlockId.DatasetBlock part ? part.dataset() : null;
        StorageEvictor evictor = (kind, wanted) -> evict(kind, wanted, own, true);
        return new UnrollMemory(manager, mode, evictor);
    }

    /** Returns an evictor for other users of storage memory. */
    public StorageEvictor evictor() {
        return (mode, wanted) -> evict(mode, wanted, null, true);
    }

    ChunkUnroll chunkUnroll(BlockId id, MemoryMode mode) {
        UnrollMemory memory = unrollMemory(id, mode);
        return switch (mode) {
            case ON_HEAP -> new ChunkUnroll.OnHeap(memory);
            case OFF_HEAP -> new ChunkUnroll.OffHeap(memory, slabs);
        };
    }

    /** Evicts blocks; those whose level has a disk are written there first, outside of locks. */
    private long evict(MemoryMode mode, long wantedBytes, @Nullable NodeId except, boolean allOrNothing) {
        long freed = 0;
        for (BlockTable.Victim victim : table.victims(mode, wantedBytes, except, allOrNothing)) {
            DiskBlock disk = victim.toDisk() ? toDisk(victim) : null;
            if (disk == null && victim.toDisk() && !canRepeat(victim.block().id())) {
                MemoryBlock removed = table.spared(victim);
                clear(new BlockTable.Leftovers(removed, null));
                freed += removed == null ? 0 : removed.heldBytes();
                continue;
            }
            BlockTable.Leftovers leftovers = table.dropped(victim, disk);
            freed += leftovers.memory() == null ? 0 : leftovers.memory().heldBytes();
            clear(leftovers);
            if (!table.isPublished(victim.block().id())) {
                transfer.lost(victim.block().id());
            }
            evictions.incrementAndGet();
        }
        return freed;
    }

    /** Writes a victim to disk. Returns null on failure; the block is then lost and recomputed (SPARK-22083). */
    private @Nullable DiskBlock toDisk(BlockTable.Victim victim) {
        BlockId id = victim.block().id();
        try (DiskBlockWriter file = newFile(id, victim.block().producer());
                SerializedBatches chunks = new BlockChunks(victim.memory(), codecs, chunkBytes, () -> {})) {
            for (SerializedBatch chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
                file.write(chunk);
            }
            return file.finish();
        } catch (Throwable e) { // also an Error: the rows may belong to a job other than the one that needs the memory
            log().warn(
                            "{} could not be written to disk when memory was short",
                            id.name(),
                            Thrown.of(e).printable());
            return null;
        }
    }

    private boolean canRepeat(BlockId id) {
        return !(id instanceof BlockId.DatasetBlock part) || transfer.canRepeat(part.dataset());
    }

    DiskBlockWriter newFile(BlockId id, TaskAttemptId producer) throws IOException {
        String name = id.name() + "-" + producer.fileToken() + "-" + nextFile.getAndIncrement();
        return new DiskBlockWriter(files, directories, name);
    }

    /** Records that a block could not be written, so that the next attempt skips it. Returns the exception to throw. */
    IOException writeFailed(BlockId id, IOException problem) {
        if (!(problem instanceof ClosedChannelException)) {
            unwritable.add(id);
        }
        return problem instanceof DiskFailedException || problem instanceof ClosedChannelException
                ? problem
                : new DiskFailedException(Path.of(id.name()), problem);
    }

    boolean canWrite(BlockId id) {
        return !unwritable.contains(id);
    }

    void unpin(MemoryBlock memory) {
        if (table.unpin(memory)) {
            giveBack(memory);
        }
    }

    /** Releases the memory of an unused block. */
    void giveBack(MemoryBlock memory) {
        memory.free();
        manager.releaseStorage(memory.mode(), memory.heldBytes(), false);
    }

    private void clear(BlockTable.Leftovers leftovers) {
        if (leftovers.memory() != null) {
            giveBack(leftovers.memory());
        }
        if (leftovers.disk() != null) {
            delete(leftovers.disk().path());
        }
    }

    private void delete(Path path) {
        try {
            files.delete(path);
        } catch (IOException e) {
            log().warn("{} stays until its executor's directories are removed", path, e);
        }
    }

    @Override
    public List<BlockId> unpublished(TaskAttemptId producer) {
        return table.unpublished(producer);
    }

    @Override
    public void publish(BlockId id, TaskAttemptId producer) {
        table.publish(id, producer);
    }

    @Override
    public boolean isPublished(BlockId id) {
        return table.isPublished(id);
    }

    @Override
    public List<CachedSize> sizes() {
        return table.sizes();
    }

    @Override
    public void discard(TaskAttemptId producer) {
        table.discard(producer).forEach(this::clear);
    }

    @Override
    public void remove(NodeId dataset) {
        remove(block -> block.id() instanceof BlockId.DatasetBlock part
                && part.dataset().equals(dataset));
        unwritable.removeIf(
                id -> id instanceof BlockId.DatasetBlock part && part.dataset().equals(dataset));
    }

    private void remove(Predicate<StoredBlock> unwanted) {
        table.remove(unwanted).forEach(this::clear);
    }

    CodecRegistry codecs() {
        return codecs;
    }

    int chunkBytes() {
        return chunkBytes;
    }

    ObjectSizes objectSizes() {
        return objectSizes;
    }

    /** Returns the number of blocks evicted from memory. */
    public int evictions() {
        return evictions.get();
    }

    /** Returns the number of in-memory blocks that are being read. */
    public long pinned() {
        return table.pinned();
    }

    /** Returns the number of blocks, published or not. */
    public int size() {
        return table.size();
    }

    /** Returns the bytes of storage memory that blocks hold, including blocks being unrolled. */
    public long memoryBytes(MemoryMode mode) {
        return manager.storageHeld(mode);
    }

    @Override
    public void close() {
        table.close().forEach(this::clear);
    }

    private static Logger log() {
        return LoggerFactory.getLogger(BlockStore.class);
    }
}
