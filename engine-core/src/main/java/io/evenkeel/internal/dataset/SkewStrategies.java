package io.evenkeel.internal.dataset;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeptRows;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.internal.exec.operator.KeyHashBatch;
import io.evenkeel.internal.plan.JoinType;
import java.util.Optional;

/**
 * Rewrites joins and aggregations so that hot keys do less harm; found by {@link java.util.ServiceLoader}. A rewritten
 * operation returns the same rows as the original. Thread-safe.
 */
public interface SkewStrategies {

    /**
     * Returns a join with the given {@link Skew} handling.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT} if a step does not apply to this kind of
     *     join
     */
    <K, V, W> KeyedDataset<K, Object> join(
            SkewRewriting rewriting, JoinType type, KeyedDataset<K, V> left, KeyedDataset<K, W> right, Skew skew);

    /**
     * Returns a strategy that joins without a shuffle, if one side's files are small compared with the other's.
     *
     * @param left the size of the left side's files, in bytes
     * @param right the size of the right side's files, in bytes
     * @return empty if both sides must be shuffled
     */
    default Optional<Skew> broadcast(SkewRewriting rewriting, JoinType type, long left, long right) {
        return Optional.empty();
    }

    /**
     * Returns one side of a join without most of the rows whose keys are absent from the other side. May run a job.
     *
     * @param bytes the size of the files that the rows come from
     * @param isSelective whether most rows are expected to find no match, however many keys there are
     * @param hashes the key hashes of the other side
     * @return empty if filtering would not pay off
     */
    default <K, V> Optional<KeyedDataset<K, V>> withKeys(
            SkewRewriting rewriting,
            KeyedDataset<K, V> rows,
            long bytes,
            boolean isSelective,
            Dataset<KeyHashBatch> hashes) {
        return Optional.empty();
    }

    /**
     * Returns an aggregation with the given {@link Skew} handling; the rewriting supplies the combiner.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT} if a step does not apply to aggregations
     */
    <K, V, C> KeyedDataset<K, C> combine(SkewRewriting rewriting, KeyedDataset<K, V> rows, Skew skew);

    /**
     * Groups the values by key with the given {@link Skew} handling, which can drop keys and set the partition count.
     *
     * @throws io.evenkeel.error.EngineException with {@code INVALID_ARGUMENT} if a step does more
     */
    <K, V> KeyedDataset<K, Iterable<V>> group(SkewRewriting rewriting, KeyedDataset<K, V> rows, Skew skew);

    /** Returns the rows without those of certain keys, with a count of the dropped rows. */
    <K, V> KeptRows<K, V> drop(SkewRewriting rewriting, KeyedDataset<K, V> rows, SkewStep step);
}
