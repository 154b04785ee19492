package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Loads the build side into a {@link JoinTable}, as much at a time as memory allows. Confined to the task's thread. */
final class BuildSide {
    private final JoinSpec spec;
    private final RowType pairType;
    private final BatchSource input;
    private final MemoryLease memory;
    private final long maxBytes;
    private @Nullable JoinTable table;

    /** The batch that was read last and did not fit. */
    private @Nullable Batch pending;

    /** @param memory covers the table; the caller closes it */
    BuildSide(JoinSpec spec, RowType pairType, BatchSource input, MemoryLease memory, long maxBytes) {
        this.spec = spec;
        this.pairType = pairType;
        this.input = input;
        this.memory = memory;
        this.maxBytes = maxBytes;
    }

    /** Lets the first block use the memory of an earlier table of the same side, which nothing may read any more. */
    void reuse(JoinTable earlier) {
        table = earlier.cleared();
    }

    /**
     * Loads the next rows. The caller continues with {@link #takeTable} or {@link #unload}.
     *
     * @param mustProgress whether to load one batch even without a reservation; a batch is bounded, and in memory
     *     already
     */
    void loadBlock(boolean mustProgress) throws IOException {
        JoinTable block = table == null ? spec.newTable(pairType) : table;
        table = block;
        for (pending = pending == null ? input.next() : pending; pending != null; pending = input.next()) {
            long index = spec.hasCondition() ? MatchIndex.ROW_BYTES * ((long) block.size() + pending.size()) : 0;
            if (!memory.growWithin(block.bytes(pending) + index, maxBytes) && !(mustProgress && block.size() == 0)) {
                break;
            }
            block.add(pending);
            block.ownFlatDictionaries();
            input.recycle();
        }
    }

    /** Returns the finished table of the last block. */
    JoinTable takeTable() {
        JoinTable block = Objects.requireNonNull(table);
        table = null;
        block.finish();
        return block;
    }

    /** Returns whether rows remain after the last block. */
    boolean hasMore() {
        return pending != null;
    }

    /** Returns the rows of the last block and all remaining ones. Those of a key keep their order. The memory is released midway. */
    BatchSource unload() {
        BatchSource all = new BatchSource() {
            private @Nullable BatchSource fromTable =
                    Objects.requireNonNull(table).pairs(group -> true);

            @Override
            public @Nullable Batch next() throws IOException {
                if (fromTable == null) {
                    return input.next();
                }
                Batch rows = fromTable.next();
                if (rows != null) {
                    return rows;
                }
                fromTable = null;
                memory.close();
                return pending;
            }
        };
        table = null;
        return all;
    }
}
