package io.evenkeel.internal.spill;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PartitionBuffer;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Pairs that are spilled by the hash of their keys, so that each partition can be processed alone. A partition that is still too large
 * is spilled again at the next level, which mixes the hashes differently. Confined to the task's thread.
 */
public final class PartitionedSpill implements Closeable {

    /** The number of partitions that hashes are mapped to. */
    public static final int PARTITIONS = 32;

    /** The size of the write buffer. It is not reserved, because a consumer may not acquire memory while it spills. */
    private static final long BUFFER_BYTES = 1 << 20;

    private final int level;
    private final Spiller file;
    private final BatchHasher hasher = new BatchHasher();
    private final int[] partitions = new int[Batch.MAX_ROWS];
    private @Nullable PartitionBuffer scatter;
    private int opened;

    public PartitionedSpill(SpillContext context, RowType rowType, int level) {
        this(context, rowType, level, PARTITIONS);
    }

    /** @param partitionCount at least {@link #PARTITIONS}; the caller assigns rows to the additional ones */
    public PartitionedSpill(SpillContext context, RowType rowType, int level, int partitionCount) {
        this.level = level;
        this.file = new Spiller(context, rowType, partitionCount);
        this.scatter = new PartitionBuffer(rowType, partitionCount, BUFFER_BYTES, file::write);
    }

    /** Adds pairs. Those of one key keep their order. */
    public void add(Batch pairs) throws IOException {
        long[] hashes = hasher.of(pairs.keys());
        for (int row = 0; row < pairs.size(); row++) {
            partitions[row] = partition(hashes[row]);
        }
        add(pairs, partitions);
    }

    /** Returns the partition of the keys with a {@link StructuralHash}. */
    public int partition(long hash) {
        return partition(hash, level, PARTITIONS);
    }

    /** Returns one of {@code count} partitions, a power of two, independently of those of shuffles and other levels. */
    public static int partition(long hash, int level, int count) {
        return (int) StructuralHash.finish(StructuralHash.step(level, hash)) & (count - 1);
    }

    /** Adds each pair to a given partition, or drops it for {@link PartitionBuffer#NOWHERE}. */
    public void add(Batch pairs, int[] partitionOfRow) throws IOException {
        Objects.requireNonNull(scatter).add(pairs, partitionOfRow);
    }

    /** Writes the buffered pairs, and counts all that were written since the last call as one spill. */
    public void flush() throws IOException {
        Objects.requireNonNull(scatter).flush();
        file.recordSpill();
    }

    /** Ends the writing. Partitions can be read from now on. */
    public void finish() throws IOException {
        flush();
        scatter = null;
        file.finish();
    }

    /** Returns whether a partition has not been opened yet. */
    public boolean hasNext() {
        return opened < PARTITIONS;
    }

    /** Returns the pairs of the next partition, which can be read until this spill is closed. */
    public BatchSource next() {
        return file.read(opened++);
    }

    /** Returns the {@link Spiller#size} of a partition. */
    public long size(int partition) {
        return file.size(partition);
    }

    /** Returns the pairs of a partition, in the same batches each time. */
    public BatchSource read(int partition) {
        return file.read(partition);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Closes all spills and empties the collection. */
    public static void closeAll(Collection<PartitionedSpill> spills) throws IOException {
        try {
            Cleanup.closeAll(spills);
        } finally {
            spills.clear();
        }
    }
}
