package io.evenkeel.internal.spill;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.sort.SpillContext;
import io.evenkeel.internal.sort.SpilledParts;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.BlockScatter;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Pairs that do not fit into memory, on disk by the hashes of their keys: each partition can be worked on alone. One that is
 * still too large is spilled again, a level deeper, where keys fall otherwise. Confined to the task's thread.
 */
public final class PartitionedSpill implements Closeable {
    private static final int PARTITIONS = 32;

    /** It is not granted: who spills may take nothing. */
    private static final long GATHERED_BYTES = 1 << 20;

    private final RowType rowType;
    private final int level;
    private final SpilledParts file;
    private final BatchHasher hashes = new BatchHasher();
    private final int[] partitions = new int[Batch.MOST_ROWS];
    private @Nullable BlockScatter scatter;
    private int opened;

    public PartitionedSpill(SpillContext context, RowType rowType, int level) throws IOException {
        this.rowType = rowType;
        this.level = level;
        this.file = new SpilledParts(context, PARTITIONS);
        this.scatter = new BlockScatter(rowType, PARTITIONS, GATHERED_BYTES, file::write);
    }

    /** Takes all that an input has left. */
    public void addAll(BatchSource input) throws IOException {
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            add(pairs);
        }
    }

    /** Takes pairs; those of a key keep their order. */
    public void add(Batch pairs) throws IOException {
        long[] ofKeys = hashes.of(pairs.keys());
        for (int row = 0; row < pairs.size(); row++) {
            partitions[row] = (int) StructuralHash.finish(StructuralHash.step(level, ofKeys[row])) & (PARTITIONS - 1);
        }
        Objects.requireNonNull(scatter).add(pairs, partitions);
    }

    /** Writes what it has gathered, which counts as one spill. */
    public void flush() throws IOException {
        Objects.requireNonNull(scatter).flush();
        file.count();
    }

    /** Takes no more; partitions can be opened from now on. */
    public void finish() throws IOException {
        flush();
        scatter = null;
        file.finish();
    }

    /** Whether a partition was not opened yet. */
    public boolean hasNext() {
        return opened < PARTITIONS;
    }

    /** That of the next partition, as {@link SpilledParts#size} has it. */
    public long nextSize() {
        return file.size(opened);
    }

    /** The pairs of the next partition, as long as this is open. */
    public BatchSource next() {
        ByteReader left = file.blocks(opened++);
        ByteWriter block = new ByteWriter(0);
        BatchSerde blocks = new BatchSerde();
        Batch pairs = new Batch(rowType);
        return () -> {
            int rows = file.read(left, block);
            if (rows == 0) {
                return null;
            }
            blocks.read(new ByteReader(block.array()), rows, 0, rows, pairs);
            return pairs;
        };
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Closes and removes them. */
    public static void closeAll(Collection<PartitionedSpill> spills) throws IOException {
        Cleanup cleanup = new Cleanup();
        for (PartitionedSpill spill : spills) {
            cleanup.run(spill::close);
        }
        spills.clear();
        cleanup.throwFailure();
    }
}
