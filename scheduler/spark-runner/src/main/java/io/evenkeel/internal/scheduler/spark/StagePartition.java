package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.plan.adapt.TaskReadSpec;
import java.io.Serializable;
import java.util.List;
import org.apache.spark.Partition;
import org.jspecify.annotations.Nullable;

/**
 * One task of a stage, as a partition of its RDD. Spark sends it with that task alone. Immutable by convention.
 *
 * @param index its number in the RDD
 * @param task its number in the stage
 * @param program which of the stage's programs it runs
 * @param split the serialised split of its sources; null if it reads none
 * @param slice what it reads of shuffles; null for its partition as planned
 * @param cached the cached partitions that it reads
 * @param hosts the hosts that store its input
 */
@SuppressWarnings("ArrayRecordComponent") // sent once
record StagePartition(
        int index,
        PartitionIndex task,
        int program,
        byte @Nullable [] split,
        @Nullable TaskReadSpec slice,
        List<Cached> cached,
        List<String> hosts)
        implements Partition {

    /**
     * A partition of a cached RDD.
     *
     * @param writer the task that computes it
     * @param input the RDD's number among the stage's cached inputs
     * @param isCheckpoint whether the RDD is a complete local checkpoint
     */
    record Cached(
            BlockId.DatasetBlock block, PartitionIndex writer, int input, Partition partition, boolean isCheckpoint)
            implements Serializable {}

    /** Returns the block that this task computes, if its stage computes a cached dataset. */
    BlockId.DatasetBlock block(NodeId dataset) {
        return slice == null
                ? new BlockId.DatasetBlock(dataset, task)
                : new BlockId.DatasetBlock(dataset, new PartitionIndex(slice.partition()), slice.piece());
    }

    /** Compares by identity, as Spark's partitions do: the components reach through the whole lineage. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return index;
    }

    @Override
    public String toString() {
        return "partition " + index;
    }
}
