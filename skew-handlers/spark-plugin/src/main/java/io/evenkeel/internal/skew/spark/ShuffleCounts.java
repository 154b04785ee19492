package io.evenkeel.internal.skew.spark;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The key counts of an application's most recent shuffles. Thread-safe: guarded by itself. */
final class ShuffleCounts {

    /** A shuffle takes some kilobytes, and applications may run for weeks. */
    private static final int MOST_SHUFFLES = 5_000;

    private final Map<Integer, CountedShuffle> shuffles = new LinkedHashMap<>();

    synchronized void begin(int shuffleId, int reducers) {
        shuffles.put(shuffleId, new CountedShuffle(reducers));
        if (shuffles.size() > MOST_SHUFFLES) {
            shuffles.remove(shuffles.keySet().iterator().next());
        }
    }

    void add(int shuffleId, int mapIndex, KeyCounts counts) {
        of(shuffleId).ifPresent(shuffle -> shuffle.add(mapIndex, counts));
    }

    synchronized Optional<CountedShuffle> of(int shuffleId) {
        return Optional.ofNullable(shuffles.get(shuffleId));
    }
}
