package io.evenkeel.internal.shuffle.read;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.ToLongFunction;

/**
 * How many rows each map has written for the partitions that tasks of one executor read in splits. Every split needs all
 * these counts to find its rows, and they are in the index files. Sharing them reduces the index reads from maps × splits
 * to maps + splits.
 *
 * <p>Thread-safe, and never waits: a task reads whichever counts are still missing.
 */
final class MapRowCounts {

    private static final int MAX_PARTITIONS = 64;

    private record Partitions(ShuffleId shuffle, int first, int end) {}

    /** @param plusOne the rows of each output plus one; 0 if unknown */
    private record Counts(List<MapStatus> outputs, AtomicLongArray plusOne) {

        boolean areOf(List<MapStatus> others) {
            boolean same = outputs.size() == others.size();
            for (int map = 0; same && map < others.size(); map++) {
                same = outputs.get(map).attempt().equals(others.get(map).attempt())
                        && outputs.get(map).indexChecksum() == others.get(map).indexChecksum();
            }
            return same;
        }
    }

    private final Map<Partitions, Counts> known = new ConcurrentHashMap<>();

    /**
     * Returns the rows of each map output for the partitions of a split.
     *
     * @param index reads the count of one output
     */
    long[] of(ShufflePartitionSpec split, List<MapStatus> outputs, ToLongFunction<MapStatus> index) {
        if (known.size() >= MAX_PARTITIONS) {
            known.clear();
        }
        Counts counts = known.compute(
                new Partitions(outputs.get(0).shuffle(), split.first(), split.end()),
                (key, old) -> old != null && old.areOf(outputs)
                        ? old
                        : new Counts(outputs, new AtomicLongArray(outputs.size())));
        long[] rows = new long[outputs.size()];
        int start = (int) split.from(rows.length); // concurrent splits begin at different maps, and so share the work
        for (int step = 0; step < rows.length; step++) {
            int map = (start + step) % rows.length;
            if (counts.plusOne().get(map) == 0) {
                counts.plusOne().set(map, index.applyAsLong(outputs.get(map)) + 1);
            }
            rows[map] = counts.plusOne().get(map) - 1;
        }
        return rows;
    }
}
