package io.evenkeel.internal.shuffle;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import java.util.HashMap;
import java.util.Map;

/**
 * What the driver knows of one shuffle: how much each reducer gets, and which keys have much of it. Sums are exact as long
 * as no output was replaced; of a replaced one is subtracted what its status tells, which is exact for large shares only.
 * Confined to the driver's loop.
 */
public final class ShuffleStatistics {

    private final long[] reducerBytes;
    private final long[] reducerRecords;
    private final Map<MapIndex, Output> outputs = new HashMap<>();
    private final MapSketches keys = new MapSketches();

    /** What is kept of one output. */
    private record Output(ReducerSizes bytes, ReducerSizes records) {}

    /** @param reducers how many there are */
    public ShuffleStatistics(int reducers) {
        this.reducerBytes = new long[reducers];
        this.reducerRecords = new long[reducers];
    }

    /** Counts an output that readers see from now on, in place of an earlier one of the same map. */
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

    /** How many maps were counted. */
    public int maps() {
        return outputs.size();
    }

    /** Bytes on disk for each reducer. The caller owns the array. */
    public long[] reducerBytes() {
        return reducerBytes.clone();
    }

    /** Records for each reducer. The caller owns the array. */
    public long[] reducerRecords() {
        return reducerRecords.clone();
    }

    /** The keys with much of the records or bytes, of all outputs together. */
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
