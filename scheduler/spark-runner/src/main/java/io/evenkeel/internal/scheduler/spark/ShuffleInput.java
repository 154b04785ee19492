package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ReducerSizes;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Objects;
import org.apache.spark.shuffle.ShuffleHandle;

/**
 * The metadata of a shuffle for the tasks that read it. Immutable by convention.
 *
 * @param maps the number of map tasks
 * @param sizes uncompressed bytes per reducer, of all maps together
 * @param boundaries for reducers that are read in parts, the first map of each part, followed by {@code maps}
 */
record ShuffleInput(
        ShuffleHandle handle, int maps, ReducerSizes sizes, KnownLayouts layouts, HashMap<Split, int[]> boundaries)
        implements Serializable {

    /** The reducers in {@code [first, end)}, read in a number of parts. */
    record Split(int first, int end, int parts) implements Serializable {

        static Split of(ShufflePartitionSpec share) {
            return new Split(share.first(), share.end(), share.parts());
        }
    }

    /** Returns the blocks of a share. A part is a range of maps, so it has the same rows even if a map is recomputed. */
    BlockRange blocks(ShufflePartitionSpec share) {
        BlockRange whole = new BlockRange(0, maps, share.first(), share.end());
        if (share.isWhole()) {
            return whole;
        }
        int[] firstMaps = Objects.requireNonNull(boundaries.get(Split.of(share)), share::toString);
        return whole.withMaps(firstMaps[share.part()], firstMaps[share.part() + 1]);
    }

    /** Returns about how many uncompressed bytes a share has. */
    long bytes(ShufflePartitionSpec share) {
        return sizes.bytes(share.first(), share.end()) / share.parts();
    }

    /** Describes the shuffle to the engine as if one map had written it. */
    MapStatus asOneMap(ShuffleId shuffle, TaskAttemptId reader, ExecutorId executor) {
        return new MapStatus(shuffle, new MapIndex(0), reader, executor, "", 0, layouts.list(), sizes);
    }
}
