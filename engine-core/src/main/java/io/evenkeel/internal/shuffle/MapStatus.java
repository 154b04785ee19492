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
 */
public record MapStatus(
        ShuffleId shuffle,
        MapIndex map,
        TaskAttemptId attempt,
        ExecutorId executor,
        String indexFile,
        int indexChecksum,
        List<RecordLayout> layouts,
        ReducerSizes sizes)
        implements Serializable {

    /** Copies the layouts. */
    public MapStatus {
        layouts = List.copyOf(layouts);
    }
}
