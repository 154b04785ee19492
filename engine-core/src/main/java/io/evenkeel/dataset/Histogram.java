package io.evenkeel.dataset;

import java.util.List;

/**
 * The number of values in each of several adjacent buckets. Immutable.
 *
 * @param bounds the bucket bounds in ascending order, one more than there are buckets
 * @param counts the number of values in each bucket; a bucket includes its lower bound and excludes its upper bound,
 *     except that the last bucket includes both
 */
public record Histogram(List<Double> bounds, List<Long> counts) {

    /** Copies both lists. */
    public Histogram {
        bounds = List.copyOf(bounds);
        counts = List.copyOf(counts);
    }
}
