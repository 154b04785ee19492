package io.evenkeel.internal.cache;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.record.Records;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the rows of one block and passes them on. It unrolls the block in memory; a block that does not fit goes to
 * disk as a whole or, if the level has no disk, is passed on uncached. Confined to the task's thread.
 */
final class BlockWriter {

    private final BlockStore store;
    private final BlockId id;
    private final StorageLevel level;
    private final TaskAttemptId producer;
    private final Runnable check;
    private final CodecRegistry codecs;

    BlockWriter(BlockStore store, BlockId id, StorageLevel level, TaskAttemptId producer, Runnable check) {
        this.store = store;
        this.id = id;
        this.level = level;
        this.producer = producer;
        this.check = check;
        this.codecs = store.codecs();
    }

    /** Stores the rows and returns the same rows; on failure, the caller closes the input. */
    Records<Object> keep(Records<Object> rows) throws Exception {
        if (level.usesMemory() && level.isDeserialized()) {
            return keepObjects(rows);
        } else if (level.usesMemory()) {
            return keepChunks(rows);
        }
        return store.canWrite(id) ? keepOnDiskOrFail(rows) : rows;
    }

    /** Writes the rows to disk even if an earlier attempt could not, for readers that must all get the same rows. */
    Records<Object> keepOnDiskOrFail(Records<Object> rows) throws Exception {
        return onDisk(rows, List.of(), new BatchSerializer(codecs, store.chunkBytes(), check));
    }

    private Records<Object> keepObjects(Records<Object> rows) throws Exception {
        BatchUnroll unroll = new BatchUnroll(
                store.unrollMemory(id, MemoryMode.ON_HEAP), store.objectSizes(), codecs, new Progress(check));
        try {
            if (unroll.fill(rows)) {
                rows.close();
                return store.add(new StoredBlock(id, level, producer, unroll.finish(), null));
            }
            Records<Object> all = new ConcatenatedRows(unroll.view(), rows);
            return level.usesDisk() && store.canWrite(id) ? keepOnDiskOrFail(all) : all;
        } catch (Throwable e) {
            unroll.close();
            throw e;
        }
    }

    private Records<Object> keepChunks(Records<Object> rows) throws Exception {
        ChunkUnroll unroll = store.chunkUnroll(id, MemoryMode.of(level.usesOffHeap()));
        try {
            BatchSerializer encoder = new BatchSerializer(codecs, store.chunkBytes(), check);
            SerializedBatch tooMuch = collect(rows, encoder, unroll);
            if (tooMuch == null) {
                rows.close();
                return store.add(new StoredBlock(id, level, producer, unroll.finish(), null));
            }
            SerializedBatches begun = new BlockChunks(unroll.view(), codecs, store.chunkBytes(), unroll::close);
            if (level.usesDisk() && store.canWrite(id)) {
                Records<Object> stored = onDisk(rows, List.of(begun, new ListedChunks(List.of(tooMuch))), encoder);
                unroll.close();
                return stored;
            }
            List<SerializedBatch> later = new ArrayList<>(List.of(tooMuch));
            later.addAll(encoder.rest());
            Records<Object> taken = new ConcatenatedRows(
                    DeserializedRows.of(begun, codecs), DeserializedRows.of(new ListedChunks(later), codecs));
            if (encoder.hasTakenAll()) {
                rows.close();
                return taken;
            }
            return new ConcatenatedRows(taken, rows);
        } catch (Throwable e) {
            unroll.close();
            throw e;
        }
    }

    /** Encodes rows into memory; returns the chunk that did not fit, or null if all did. */
    private @Nullable SerializedBatch collect(Records<Object> rows, BatchSerializer encoder, ChunkUnroll unroll)
            throws Exception {
        List<SerializedBatch> tooMuch = new ArrayList<>(1);
        encoder.serialize(rows, chunk -> unroll.add(chunk) || !tooMuch.add(chunk));
        return tooMuch.isEmpty() ? null : tooMuch.get(0);
    }

    /** Writes the block to disk (existing chunks, the encoder's buffer, the remaining rows) and reads it back. */
    private Records<Object> onDisk(Records<Object> rows, List<SerializedBatches> begun, BatchSerializer encoder)
            throws Exception {
        DiskBlock disk;
        boolean[] isComputing = {false}; // the rows' own exceptions are no failures of the disk
        try (DiskBlockWriter file = store.newFile(id, producer)) {
            for (SerializedBatches some : begun) {
                for (SerializedBatch chunk = some.next(); chunk != null; chunk = some.next()) {
                    file.write(chunk);
                }
            }
            isComputing[0] = true;
            encoder.serialize(rows, chunk -> {
                isComputing[0] = false;
                file.write(chunk);
                isComputing[0] = true;
                return true;
            });
            isComputing[0] = false;
            disk = file.finish();
        } catch (IOException e) {
            throw isComputing[0] ? e : store.writeFailed(id, e);
        }
        rows.close();
        return store.add(new StoredBlock(id, level, producer, null, disk));
    }
}
