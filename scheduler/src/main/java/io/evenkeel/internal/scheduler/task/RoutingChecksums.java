package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.PartitionIndex;
import java.util.HashMap;
import java.util.Map;

/**
 * The routing checksums of the maps of a shuffle, which show whether a recomputed map has sent a row to another reducer. The splits
 * of a partition may divide its rows differently each time, so only the sum of their checksums is compared, once the shuffle is
 * complete. Confined to the scheduler's thread.
 */
final class RoutingChecksums {

    /** The effect of a map output on the readers of the shuffle. */
    enum Change {
        NONE,
        /** The first checksum is known. */
        FIRST,
        /** Rows have moved since the shuffle was last complete. */
        MOVED
    }

    private final Map<PartitionIndex, Long> ofWholeMaps = new HashMap<>();
    private final Map<PartitionIndex, Long> ofSplits = new HashMap<>();
    private long sumOfSplits;

    /**
     * Records the checksum of a map, which is 0 if no value decides its reducers.
     *
     * @param isComplete whether the shuffle has all its outputs now
     */
    Change replace(PartitionIndex map, long checksum, boolean isSplit, boolean isComplete) {
        Change change = Change.NONE;
        if (isSplit) {
            ofSplits.put(map, checksum);
        } else {
            Long before = checksum == 0 ? ofWholeMaps.remove(map) : ofWholeMaps.put(map, checksum);
            change = between(before == null ? 0 : before, checksum);
        }
        if (!isComplete) {
            return change;
        }
        long before = sumOfSplits;
        sumOfSplits = ofSplits.values().stream().mapToLong(Long::longValue).sum();
        Change ofSum = between(before, sumOfSplits);
        return ofSum.compareTo(change) > 0 ? ofSum : change;
    }

    /** Returns whether values have decided the reducers of any map. */
    boolean hasAny() {
        return !ofWholeMaps.isEmpty() || sumOfSplits != 0;
    }

    private static Change between(long before, long after) {
        return before == after ? Change.NONE : before == 0 ? Change.FIRST : Change.MOVED;
    }
}
