package io.evenkeel.internal.task;

import io.evenkeel.internal.cache.BlockTransfer;
import io.evenkeel.internal.exec.broadcast.BroadcastSource;
import io.evenkeel.internal.shuffle.read.ChunkSource;
import io.evenkeel.internal.straggler.RemoteSlots;

/**
 * An executor's connections to the driver and to other executors. Immutable.
 *
 * @param chunks where its tasks read shuffles
 * @param blocks accesses blocks cached on other executors
 * @param broadcasts where it fetches broadcast values
 * @param commits decides which attempt may commit
 * @param slots the slots of other executors, which its stragglers may use
 */
public record ExecutorLinks(
        ChunkSource chunks,
        BlockTransfer blocks,
        BroadcastSource broadcasts,
        CommitAuthority commits,
        RemoteSlots slots) {

    /** Creates the links of an executor that cannot use the slots of others. */
    public ExecutorLinks(
            ChunkSource chunks, BlockTransfer blocks, BroadcastSource broadcasts, CommitAuthority commits) {
        this(chunks, blocks, broadcasts, commits, RemoteSlots.NONE);
    }
}
