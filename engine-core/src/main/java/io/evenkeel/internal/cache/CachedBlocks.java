package io.evenkeel.internal.cache;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.storage.CachedSize;
import java.util.List;

/** The driver's view of one executor's cached blocks, wherever the executor runs. Thread-safe. */
public interface CachedBlocks extends AutoCloseable {

    /** Returns the unpublished blocks of an attempt. */
    List<BlockId> unpublished(TaskAttemptId producer);

    /** Makes a block of an accepted attempt visible to all tasks. */
    void publish(BlockId id, TaskAttemptId producer);

    /** Returns whether a block is published. */
    boolean isPublished(BlockId id);

    /** Removes the unpublished blocks of an attempt. */
    void discard(TaskAttemptId producer);

    /** Removes the blocks of a dataset; tasks that read them continue. */
    void remove(NodeId dataset);

    /** Returns the size of each dataset's published blocks. */
    List<CachedSize> sizes();

    /** Removes all blocks and rejects new ones. Idempotent. */
    @Override
    void close();
}
