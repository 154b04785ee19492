package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.exec.operator.StoredSource;
import io.evenkeel.internal.id.CachePiece;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a persisted dataset, which Spark caches and delivers to the task. Immutable.
 *
 * @param session the session that owns the dataset
 * @param partitions the number of partitions
 */
record CachedSource(long session, NodeId dataset, int partitions) implements StoredSource {

    @Override
    public String describe() {
        return "persisted " + dataset;
    }

    @Override
    public Serializable split(int partition) {
        return partition;
    }

    @Override
    public Records<Object> open(Serializable split, TaskContext context) throws Exception {
        return open((Integer) split, null, context);
    }

    @Override
    public Records<Object> open(int partition, @Nullable CachePiece piece, TaskContext context) {
        BlockId.DatasetBlock block = new BlockId.DatasetBlock(dataset, new PartitionIndex(partition), piece);
        return ExecutorSide.of(session).running(context.attempt()).kept(block);
    }
}
