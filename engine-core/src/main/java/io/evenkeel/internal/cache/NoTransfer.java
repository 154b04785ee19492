package io.evenkeel.internal.cache;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.storage.StorageLevel;
import java.util.List;
import java.util.Optional;

/**
 * No other executors. Immutable.
 *
 * @param keeps whether datasets are cached at all
 */
record NoTransfer(boolean keeps) implements BlockTransfer {

    @Override
    public boolean isKept(NodeId dataset) {
        return keeps;
    }

    @Override
    public boolean canRepeat(NodeId dataset) {
        return true;
    }

    @Override
    public List<ExecutorId> holders(BlockId block) {
        return List.of();
    }

    @Override
    public List<ExecutorId> peers(BlockId block) {
        return List.of();
    }

    @Override
    public Optional<SerializedBatches> fetch(ExecutorId from, BlockId block) {
        return Optional.empty();
    }

    @Override
    public boolean replicate(
            ExecutorId to, BlockId block, StorageLevel level, TaskAttemptId owner, SerializedBatches chunks) {
        return false;
    }
}
