package io.evenkeel.internal.shuffle;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import java.util.HashMap;
import java.util.Map;

/**
 * The driver's statistics of one shuffle: the size of each reducer's input, and the frequent keys. Sums are exact until
 * an output is replaced; the sizes in its status are then subtracted, and those are exact only for large blocks.
 * Confined to the driver's loop.
 */
public final class ShuffleStatistics {

    private final long[] reducerBytes;
    private final long[] reducerRecords;
    private final Map<MapIndex, Output> outputs = new HashMap<>();
    private final MapSketches keys = new MapSketches();

    /** The retained sizes of one output. */
    private record Output(ReducerSizes bytes, ReducerSizes records) {}

    /** @param reducers the number of reducers */
    public ShuffleStatistics(int reducers) {
        this.reducerBytes = new long[reducers];
        this.reducerRecords = new long[reducers];
    }

    /** Adds an output that is now visible to readers, replacing any earlier output of the same map. */
    public void add(MapStatus status, MapStatistics statistics) {
        long exactFrom = reducers() <= ReducerSizes.MAX_OUTLIERS ? 1 : Long.MAX_VALUE;
        Output output = new Output(status.sizes(), ReducerSizes.of(statistics.reducerRecords(), exactFrom));
        Output replaced = outputs.put(status.map(), output);
        for (int reducer = 0; reducer < reducerBytes.length; reducer++) {
            if (replaced != null) {
                reducerBytes[reducer] =
                        Math.max(0, reducerBytes[reducer] - replaced.bytes().bytes(reducer));
                reducerRecords[reducer] =
                        Math.max(0, reducerRecords[reducer] - replaced.records().bytes(reducer));
            }
            reducerBytes[reducer] += statistics.reducerBytes()[reducer];
            reducerRecords[reducer] += statistics.reducerRecords()[reducer];
        }
        keys.put(status.map(), statistics.keys());
    }

    public int reducers() {
        return reducerBytes.length;
    }

    /** Returns the number of maps counted. */
    public int maps() {
        return outputs.size();
    }

    /** Returns the bytes on disk for each reducer. The caller owns the array. */
    public long[] reducerBytes() {
        return reducerBytes.clone();
    }

    /** Returns the records for each reducer. The caller owns the array. */
    public long[] reducerRecords() {
        return reducerRecords.clone();
    }

    /** Returns the keys with a large share of the records or bytes, over all outputs. */
    public KeySketch keys() {
        return keys.all();
    }

    /** Returns about how many records each map wrote for the reducers in {@code [first, end)}. All maps must be counted. */
    public long[] recordsByMap(int first, int end) {
        long[] records = new long[maps()];
        outputs.forEach((map, output) -> records[map.value()] = output.records().bytes(first, end));
        return records;
    }

    /** Returns about how much each map wrote for a reducer. All maps must be counted. */
    public MapSizes sizesByMap(int reducer) {
        long[] bytes = new long[maps()];
        outputs.forEach((map, output) -> bytes[map.value()] = output.bytes().bytes(reducer));
        return new MapSizes(recordsByMap(reducer, reducer + 1), bytes);
    }
}
