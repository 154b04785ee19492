package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.cache.BatchSerializer;
import io.evenkeel.internal.cache.BlockStore;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the rows of a persisted dataset for Spark to cache. They are not a task result: the task passes them to Spark
 * directly. Immutable.
 *
 * @param session the session that owns the dataset
 */
record KeepRows(long session, NodeId dataset) implements PartitionAction<Object, Object> {

    @Override
    public PartitionVisibility sight() {
        return PartitionVisibility.NONE;
    }

    @Override
    @SuppressWarnings("NullAway") // no result
    public @Nullable Object run(Records<Object> rows, TaskContext context) throws Exception {
        FrameStore frames = ExecutorSide.of(session).running(context.attempt()).output();
        int partition = context.partition().value();
        new BatchSerializer(context.codecs(), BlockStore.CHUNK_BYTES, context::checkCancelled)
                .serialize(rows, batch -> {
                    frames.add(CachedFrame.write(dataset, partition, batch));
                    return true;
                });
        return null;
    }
}
