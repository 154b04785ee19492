package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.cache.DeserializedRows;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.memory.MemoryLender;
import io.evenkeel.internal.record.Records;
import org.apache.spark.TaskContext;

/**
 * The Spark resources of a running task. Immutable; its parts belong to the task's thread.
 *
 * @param context Spark's task, which may run several engine tasks: one that needs a persisted partition also computes
 *     it if it is lost
 * @param kept the persisted datasets that it reads
 * @param output receives the rows of the dataset that it computes for Spark to cache, if any
 * @param partition what it computes
 * @param lender where it borrows memory
 */
record RunningTask(
        StagePartition partition,
        TaskContext context,
        CachedInputs kept,
        FrameStore output,
        CodecRegistry codecs,
        MemoryLender lender) {

    /** Returns the rows of a cached partition. */
    Records<Object> kept(BlockId.DatasetBlock block) {
        for (StagePartition.Cached cached : partition.cached()) {
            if (cached.block().equals(block)) {
                return DeserializedRows.of(
                        kept.open(block.dataset(), cached.writer().value()), codecs);
            }
        }
        throw new IllegalStateException("the task was sent without " + block.name());
    }
}
