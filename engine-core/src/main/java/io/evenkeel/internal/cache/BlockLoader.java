package io.evenkeel.internal.cache;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryMode;
import io.evenkeel.internal.record.Records;
import java.io.IOException;

/** Loads a block from disk back into memory while it is read, if there is room. Confined to the task's thread. */
final class BlockLoader {

    private final BlockStore store;
    private final BlockTable table;
    private final StoredBlock block;
    private final Progress progress;

    BlockLoader(BlockStore store, BlockTable table, StoredBlock block, Runnable check) {
        this.store = store;
        this.table = table;
        this.block = block;
        this.progress = new Progress(check);
    }

    /** Returns the rows of the chunks. The chunks are closed with the rows, or at once if the block was loaded. */
    Records<Object> load(SerializedBatches chunks, DiskBlock disk) throws Exception {
        try {
            if (block.level().isDeserialized() && disk.parts().stream().anyMatch(this::holdsRecords)) {
                // A job decodes only the columns that it reads, whereas loading would decode all.
                return DeserializedRows.of(chunks, store.codecs());
            }
            return block.level().isDeserialized() ? objects(chunks) : encoded(chunks, disk);
        } catch (Throwable e) {
            Closing.after(e, chunks);
            throw e;
        }
    }

    private boolean holdsRecords(DiskBlock.Part part) {
        return RowType.of(store.codecs().fromDescriptor(part.codec()))
                        .withoutNull()
                        .kind()
                == RowType.Kind.PARTS;
    }

    private Records<Object> objects(SerializedBatches chunks) throws Exception {
        Records<Object> rows = DeserializedRows.of(chunks, store.codecs());
        BatchUnroll unroll = new BatchUnroll(
                store.unrollMemory(block.id(), MemoryMode.of(block.level().usesOffHeap())),
                store.objectSizes(),
                store.codecs(),
                progress);
        try {
            if (unroll.fill(rows)) {
                rows.close();
                return loaded(unroll.finish());
            }
            return new ConcatenatedRows(unroll.view(), rows);
        } catch (Throwable e) {
            unroll.close();
            throw e;
        }
    }

    private Records<Object> encoded(SerializedBatches chunks, DiskBlock disk) throws IOException {
        ChunkUnroll unroll =
                store.chunkUnroll(block.id(), MemoryMode.of(block.level().usesOffHeap()));
        try {
            if (!unroll.reserve(disk.parts())) {
                unroll.close();
                return DeserializedRows.of(chunks, store.codecs());
            }
            boolean fits = true;
            for (SerializedBatch chunk = chunks.next(); chunk != null && fits; chunk = chunks.next()) {
                fits = unroll.add(chunk);
            }
            if (!fits) {
                throw new IOException("the memory reserved for " + block.id().name() + " can't be used");
            }
            chunks.close();
            return loaded(unroll.finish());
        } catch (Throwable e) {
            unroll.close();
            throw e;
        }
    }

    private Records<Object> loaded(MemoryBlock memory) {
        table.addMemory(block, memory);
        return store.rowsOf(memory);
    }
}
