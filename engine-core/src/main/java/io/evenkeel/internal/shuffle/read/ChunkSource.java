package io.evenkeel.internal.shuffle.read;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.stats.TaskCounters;
import java.util.List;

/** The source from which tasks read shuffle rows. Thread-safe. */
@FunctionalInterface
public interface ChunkSource {

    /**
     * Opens a share of a shuffle; the caller closes it.
     *
     * @param outputs the statuses of the maps that wrote the shuffle
     * @param counters where reads are counted
     * @param memory accounts for the buffers of the reader
     */
    ChunkReader open(
            ShuffleId shuffle,
            ShufflePartitionSpec share,
            List<MapStatus> outputs,
            TaskCounters counters,
            TaskMemory memory);
}
