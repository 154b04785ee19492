package io.evenkeel.internal.skew.strategy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import java.util.Optional;

/**
 * Decides whether a join side is broadcast although the program did not ask for it, and limits its memory. Immutable.
 *
 * <p>Each executor builds the whole hash table while its tasks wait, whereas the slots share the work of a shuffle. So the larger the
 * other side is per slot, the larger a broadcast may be. Limits that the user has set are never exceeded.
 *
 * @param heapBytes the heap of the driver
 */
record AutomaticBroadcast(Configuration configuration, int slots, long heapBytes) {

    /** Sides that differ by less are shuffled as fast. */
    private static final int MIN_RATIO = 3;

    /**
     * Heap-based limits replace the defaults if each slot would shuffle this multiple of the build side's file size.
     */
    private static final double MIN_RATIO_PER_SLOT = 1.5;

    /** The driver holds a side several times over: as results, as a hash table, and serialized. */
    private static final int HEAP_PER_OBJECT_BYTE = 16;

    private static final long MAX_OBJECT_BYTES = 1L << 30;

    /** How much larger rows are assumed to be in a hash table than in compressed files. */
    private static final int OBJECT_BYTES_PER_FILE_BYTE = 6;

    static AutomaticBroadcast of(Configuration configuration, int slots) {
        return new AutomaticBroadcast(configuration, slots, Runtime.getRuntime().maxMemory());
    }

    /** Returns the memory limit for a side of unknown size: the threshold, or less on a small heap. */
    ByteSize limit() {
        return new ByteSize(
                Math.min(configuration.get(StrategySettings.BROADCAST_THRESHOLD).bytes(), heapLimit()));
    }

    /** Returns the memory limit for the smaller of two sides with these file sizes; empty if it is to be shuffled. */
    Optional<ByteSize> limit(long smaller, long larger) {
        boolean followsHeap = smaller <= larger / MIN_RATIO_PER_SLOT / Math.max(1, slots)
                && !configuration.isSet(StrategySettings.BROADCAST_THRESHOLD);
        long objectBytes = Math.min(heapLimit(), MAX_OBJECT_BYTES);
        long fileBytes = configuration.get(StrategySettings.SMALL_FILES).bytes();
        if (followsHeap && !configuration.isSet(StrategySettings.SMALL_FILES)) {
            fileBytes = Math.max(fileBytes, objectBytes / OBJECT_BYTES_PER_FILE_BYTE);
        }
        boolean pays = smaller <= fileBytes
                && smaller <= larger / MIN_RATIO
                && larger >= configuration.get(StrategySettings.LARGE_FILES).bytes();
        return pays ? Optional.of(followsHeap ? new ByteSize(objectBytes) : limit()) : Optional.empty();
    }

    private long heapLimit() {
        return heapBytes / HEAP_PER_OBJECT_BYTE;
    }
}
