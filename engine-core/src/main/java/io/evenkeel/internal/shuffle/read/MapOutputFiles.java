package io.evenkeel.internal.shuffle.read;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.stats.TaskCounters;
import java.util.List;

/**
 * Reads shuffles from the files that map tasks left with their executors. Thread-safe.
 *
 * @param access finds the files of the executors that wrote them
 * @param indexes this executor's index cache
 * @param settings how shuffles are read
 */
public record MapOutputFiles(MapOutputAccess access, KnownIndexes indexes, ShuffleSettings settings)
        implements ChunkSource {

    public MapOutputFiles(MapOutputAccess access, ShuffleSettings settings) {
        this(access, new KnownIndexes(), settings);
    }

    @Override
    public ChunkReader open(
            ShuffleId shuffle,
            ShufflePartitionSpec share,
            List<MapStatus> outputs,
            TaskCounters counters,
            TaskMemory memory) {
        return new ShuffleBlockReader(shuffle, share, outputs, access, indexes, settings, counters);
    }
}
