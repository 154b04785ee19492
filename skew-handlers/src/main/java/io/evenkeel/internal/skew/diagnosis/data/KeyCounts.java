package io.evenkeel.internal.skew.diagnosis.data;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Key frequencies in bounded memory. Exact while the keys fit its capacity; above that a Misra–Gries summary: when the
 * table is full, its median count is subtracted from every key, and keys with no count left are dropped.
 *
 * <p>A key with count {@code c} in the table occurred at least {@code c} and at most {@code c + error} times, and one
 * that is not in it at most {@code error} times. Each purge subtracts at least {@code capacity / 2} times what it adds
 * to the error, so that the error is at most {@code 2 n / capacity} for {@code n} occurrences.
 *
 * <p>Confined to one thread.
 */
final class KeyCounts {

    /** A key with lower and upper bounds on its count. */
    record Key(String text, long atLeast, long atMost) {}

    private final int capacity;
    private final Map<String, long[]> counts = new HashMap<>();
    private long occurrences;
    private long error;

    KeyCounts(int capacity) {
        if (capacity < 2) {
            throw new IllegalArgumentException("capacity must be at least 2: " + capacity);
        }
        this.capacity = capacity;
    }

    void add(String key) {
        occurrences++;
        long[] count = counts.get(key);
        if (count != null) {
            count[0]++;
            return;
        }
        if (counts.size() == capacity) {
            purge();
        }
        counts.put(key, new long[] {1});
    }

    private void purge() {
        long[] sorted =
                counts.values().stream().mapToLong(count -> count[0]).sorted().toArray();
        long median = sorted[sorted.length / 2];
        counts.values().removeIf(count -> {
            count[0] -= median;
            return count[0] <= 0;
        });
        error += median;
    }

    long occurrences() {
        return occurrences;
    }

    /** Returns the maximum undercount of a key; 0 while the counts are exact. */
    long error() {
        return error;
    }

    /** Returns a lower bound on the number of distinct keys, which is exact while the counts are. */
    int distinctAtLeast() {
        return counts.size();
    }

    /** Returns up to {@code most} keys with the highest counts. */
    List<Key> top(int most) {
        return counts.entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<String, long[]> entry) -> -entry.getValue()[0])
                        .thenComparing(Map.Entry::getKey))
                .limit(most)
                .map(entry -> new Key(entry.getKey(), entry.getValue()[0], entry.getValue()[0] + error))
                .toList();
    }
}
