package io.evenkeel.internal.cache;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.storage.StorageLevel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reaches the blocks of other executors. Thread-safe. */
public interface BlockTransfer {

    /** Returns whether the dataset is still persisted. */
    boolean isKept(NodeId dataset);

    /** Returns whether a dataset's lost blocks can be recomputed. */
    boolean canRepeat(NodeId dataset);

    /** Returns the other executors that have published a block, in the order in which to try them. */
    List<ExecutorId> holders(BlockId block);

    /** Returns the other live executors, in the order in which a replica of the block is offered to them. */
    List<ExecutorId> peers(BlockId block);

    /** Returns the chunks of a block; empty if that executor no longer has it. The caller closes them. */
    Optional<SerializedBatches> fetch(ExecutorId from, BlockId block) throws IOException;

    /**
     * Sends another executor a replica, which belongs to the same attempt as the original.
     *
     * @param chunks which the caller closes
     * @return false if it can't store it
     */
    boolean replicate(ExecutorId to, BlockId block, StorageLevel level, TaskAttemptId owner, SerializedBatches chunks)
            throws Exception;

    /** Reports that a block published on this executor may be lost. */
    default void lost(BlockId block) {}

    /** Returns the transfer of an executor without peers. */
    static BlockTransfer alone() {
        return new NoTransfer(true);
    }

    /** Returns the transfer of an executor that caches no datasets, because they are cached elsewhere. */
    static BlockTransfer keepingNothing() {
        return new NoTransfer(false);
    }
}
