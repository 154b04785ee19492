package io.evenkeel.internal.cache;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.exec.project.CachedBatch;
import io.evenkeel.internal.exec.project.CachedBatches;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Records;
import java.io.Closeable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects rows in batches while memory lasts, and acquires it incrementally as their estimated size grows. Confined to
 * one thread.
 */
final class BatchUnroll implements Closeable {

    private static final long FIRST_BYTES = 4 * 1024;
    private static final long MOST_AHEAD_BYTES = 1 << 20;

    private final UnrollMemory memory;
    private final CachedBatches batches;
    private final Progress progress;
    private boolean full;

    BatchUnroll(UnrollMemory memory, ObjectSizes sizes, CodecRegistry codecs, Progress progress) {
        this.memory = memory;
        this.batches = new CachedBatches(sizes, codecs);
        this.progress = progress;
    }

    /** Consumes rows until they end or memory runs out. Returns true if they ended. */
    boolean fill(Records<Object> source) throws Exception {
        return source.forEachRemaining(new Adding()) && !full;
    }

    private final class Adding implements ColumnSink {

        @Override
        public boolean accept(@Nullable Object row) {
            return add(row);
        }

        @Override
        public int acceptAll(ColumnRows rows) throws Exception {
            int added = full ? -1 : batches.addAll(rows);
            if (added < 0) {
                return rows.push(this);
            }
            progress.rows(added);
            look();
            return rows.size();
        }

        @Override
        public boolean encodesStrings() {
            return true;
        }
    }

    private boolean add(@Nullable Object row) {
        progress.rows(1);
        batches.add(DetachedRows.detach(row));
        look();
        return !full;
    }

    private void look() {
        full = full || (batches.bytes() > memory.held() && !grow());
    }

    private boolean grow() {
        long missing = batches.bytes() - memory.held();
        long ahead = Math.min(MOST_AHEAD_BYTES, Math.max(FIRST_BYTES, memory.held() / 2));
        return memory.reserve(missing + ahead) || memory.reserve(missing);
    }

    /** Returns the rows consumed by an incomplete unroll; closing them releases the memory. */
    Records<Object> view() {
        return new BatchRows(batches.finish(), this);
    }

    /** Returns the block after all rows were consumed. The block takes over the memory. */
    MemoryBlock finish() {
        List<CachedBatch> rows = batches.finish();
        return new MemoryBlock.Rows(rows, memory.keep(batches.bytes()));
    }

    /** Releases the memory. */
    @Override
    public void close() {
        memory.close();
    }
}
