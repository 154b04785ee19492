package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.id.ShuffleId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Predicts the size of reducer buffers from their final size in earlier map tasks. If most held a large part of a
 * chunk, the next task starts with chunk-sized buffers; growing them in steps would copy them each time, with CPU cache
 * misses.
 *
 * <p>Thread-safe: the last task to finish wins.
 */
public final class BufferForecast {

    private static final int MOST_SHUFFLES = 1024;

    private final Map<ShuffleId, Integer> firstBytes = new ConcurrentHashMap<>();

    /** Returns the initial buffer size in bytes. */
    int firstBytes(ShuffleId shuffle) {
        return firstBytes.getOrDefault(shuffle, ReducerBuffer.FIRST_BYTES);
    }

    /**
     * Records how full a map task's buffers were after its last row.
     *
     * @param averageBytes the mean over all reducers, including empty ones
     */
    void ended(ShuffleId shuffle, long averageBytes, int chunkBytes) {
        if (firstBytes.size() >= MOST_SHUFFLES) {
            firstBytes.clear();
        }
        firstBytes.put(
                shuffle, averageBytes > chunkBytes / ReducerBuffer.GROWTH ? chunkBytes : ReducerBuffer.FIRST_BYTES);
    }
}
