package io.evenkeel.internal.shuffle;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Map;

/**
 * The statistics that a map task collected while writing. Only the driver needs it; readers get the {@link MapStatus}.
 * Immutable by convention: nothing writes to the arrays.
 *
 * @param reducerBytes bytes on disk per reducer
 * @param reducerRecords records per reducer
 * @param keys the most frequent keys; empty if keys were not sketched
 * @param names the keys that may turn out to be hot, as strings, by their hash
 * @param routingChecksum the task's {@link io.evenkeel.internal.shuffle.sketch.RoutingChecksum}; 0 if no value decides
 *     a reducer
 */
@SuppressWarnings("ArrayRecordComponent") // handed over once, at task end; copying a million longs would be waste
public record MapStatistics(
        long[] reducerBytes, long[] reducerRecords, KeySketch keys, Map<Long, String> names, long routingChecksum)
        implements Serializable {

    /** Creates the statistics of a task that distributes its rows by their keys or positions. */
    public MapStatistics(long[] reducerBytes, long[] reducerRecords, KeySketch keys, Map<Long, String> names) {
        this(reducerBytes, reducerRecords, keys, names, 0);
    }

    private Object writeReplace() {
        ByteWriter out = new ByteWriter(2 * reducerBytes.length);
        for (long bytes : reducerBytes) {
            out.writeVarLong(bytes);
        }
        for (long records : reducerRecords) {
            out.writeVarLong(records);
        }
        return new Serialized(reducerBytes.length, out.toByteArray(), keys, names, routingChecksum);
    }

    /** The serialised form: both arrays as variable-length integers. */
    private record Serialized(
            int reducers, byte[] counts, KeySketch keys, Map<Long, String> names, long routingChecksum)
            implements Serializable {

        private Object readResolve() {
            ByteReader in = new ByteReader(counts);
            long[] bytes = new long[reducers];
            long[] records = new long[reducers];
            Arrays.setAll(bytes, reducer -> in.readVarLong());
            Arrays.setAll(records, reducer -> in.readVarLong());
            return new MapStatistics(bytes, records, keys, names, routingChecksum);
        }
    }
}
