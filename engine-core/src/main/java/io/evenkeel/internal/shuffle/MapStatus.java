package io.evenkeel.internal.shuffle;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.RecordLayout;
import java.io.Serializable;
import java.util.List;

/**
 * The driver's record of a committed map output. Immutable.
 *
 * @param shuffle the exchange it belongs to
 * @param map the map task that produced it
 * @param attempt the attempt that wrote it
 * @param executor the executor that stores it
 * @param indexFile path of its index file there
 * @param indexChecksum checksum of the index, to detect a swapped file
 * @param layouts how its records are encoded: each layout that a record was written in
 * @param sizes bytes per reducer, in compressed form
 * @param subpartitionSizes bytes per row of the index, which has the same number of rows for each reducer
 */
public record MapStatus(
        ShuffleId shuffle,
        MapIndex map,
        TaskAttemptId attempt,
        ExecutorId executor,
        String indexFile,
        int indexChecksum,
        List<RecordLayout> layouts,
        ReducerSizes sizes,
        ReducerSizes subpartitionSizes)
        implements Serializable {

    /** Copies the layouts. */
    public MapStatus {
        layouts = List.copyOf(layouts);
    }

    /** Describes an output without subpartitions. */
    public MapStatus(
            ShuffleId shuffle,
            MapIndex map,
            TaskAttemptId attempt,
            ExecutorId executor,
            String indexFile,
            int indexChecksum,
            List<RecordLayout> layouts,
            ReducerSizes sizes) {
        this(shuffle, map, attempt, executor, indexFile, indexChecksum, layouts, sizes, sizes);
    }

    /** Returns the number of subpartitions of each reducer. */
    public int subpartitions() {
        return subpartitionSizes.reducers() / sizes.reducers();
    }

    /** Returns the output as its files show it, where each subpartition is a reducer. */
    public MapStatus asStored() {
        return new MapStatus(shuffle, map, attempt, executor, indexFile, indexChecksum, layouts, subpartitionSizes);
    }
}
