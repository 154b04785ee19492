package io.evenkeel.internal.flat;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Shredding;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.sort.SpillContext;
import io.evenkeel.internal.sort.SpilledParts;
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

    private final Shredding shredding;
    private final int level;
    private final SpilledParts file;
    private final FlatHashes hashes = new FlatHashes();
    private final int[] partitions = new int[FlatRows.MOST_ROWS];
    private @Nullable BlockScatter scatter;
    private int opened;

    public PartitionedSpill(SpillContext context, Shredding shredding, int level) throws IOException {
        this.shredding = shredding;
        this.level = level;
        this.file = new SpilledParts(context, PARTITIONS);
        this.scatter = new BlockScatter(shredding, PARTITIONS, GATHERED_BYTES, file::write);
    }

    /** Takes all that an input has left. */
    public void addAll(FlatInput input) throws IOException {
        for (FlatRows pairs = input.next(); pairs != null; pairs = input.next()) {
            add(pairs);
        }
    }

    /** Takes pairs; those of a key keep their order. */
    public void add(FlatRows pairs) throws IOException {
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
    public FlatInput next() {
        ByteReader left = file.blocks(opened++);
        ByteWriter block = new ByteWriter(0);
        ColumnBlocks blocks = new ColumnBlocks();
        FlatRows pairs = new FlatRows(shredding);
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
