package io.evenkeel.internal.dataset;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeptRows;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.internal.plan.JoinType;
import java.util.Optional;

/**
 * Rewrites joins and aggregations so that hot keys do less harm; found by {@link java.util.ServiceLoader}. What it gives has
 * the rows that the plain operation has. Thread-safe.
 */
public interface SkewStrategies {

    /**
     * A join as a {@link Skew} says.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT} if a step is not for this kind of join
     */
    <K, V, W> KeyedDataset<K, Object> join(
            SkewRewriting rewriting, JoinType type, KeyedDataset<K, V> left, KeyedDataset<K, W> right, Skew skew);

    /**
     * How to join two sides without a shuffle, where the files that one comes from are small beside those of the other.
     *
     * @param left how many bytes the files of the left side have
     * @param right the same for the right side
     * @return empty if both are to be shuffled
     */
    default Optional<Skew> broadcast(SkewRewriting rewriting, JoinType type, long left, long right) {
        return Optional.empty();
    }

    /**
     * One side of a join without most of the rows whose keys the other side has not. May run a job.
     *
     * @param bytes how many the files have that the rows come from
     * @param hashes those of the keys of the other side
     * @return empty where that would not pay
     */
    default <K, V> Optional<KeyedDataset<K, V>> withKeys(
            SkewRewriting rewriting, KeyedDataset<K, V> rows, long bytes, Dataset<long[]> hashes) {
        return Optional.empty();
    }

    /**
     * An aggregation as a {@link Skew} says; what combines the values, the rewriting knows.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT} if a step is not for aggregations
     */
    <K, V, C> KeyedDataset<K, C> combine(SkewRewriting rewriting, KeyedDataset<K, V> rows, Skew skew);

    /**
     * All values of each key as a {@link Skew} says, which can drop keys and say how many partitions there are.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT} if a step does more
     */
    <K, V> KeyedDataset<K, Iterable<V>> group(SkewRewriting rewriting, KeyedDataset<K, V> rows, Skew skew);

    /** The rows without those of some keys, with the count of what was dropped. */
    <K, V> KeptRows<K, V> drop(SkewRewriting rewriting, KeyedDataset<K, V> rows, SkewStep step);
}
