package io.evenkeel.internal.dataset;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.config.Configuration;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyDistribution;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The operations with which {@link SkewStrategies} build plans. All nodes carry the call site of the user's operation.
 * Thread-safe.
 */
public interface SkewRewriting {

    /** Returns the call site of the operation being rewritten. */
    CallSite callSite();

    Configuration configuration();

    CodecRegistry codecs();

    /** Returns the number of tasks that run concurrently. */
    int slots();

    /** Returns a dataset's guarantee on recomputation. */
    Determinism determinism(Dataset<?> rows);

    /** Applies a narrow operator from pairs to pairs. It must be deterministic for the same rows in the same order. */
    <K, V, L, W> KeyedDataset<L, W> pipe(KeyedDataset<K, V> rows, Operator<Pair<K, V>, Pair<L, W>> operator);

    /** Returns the aggregation without skew handling. */
    <K, V, C> KeyedDataset<K, C> combine(KeyedDataset<K, V> rows, OptionalInt partitions);

    /** Merges the partial aggregates that {@link #combine} produced. */
    <K, C> KeyedDataset<K, C> merge(KeyedDataset<K, C> parts, OptionalInt partitions);

    /** Returns the grouping without skew handling. */
    <K, V> KeyedDataset<K, Iterable<V>> group(KeyedDataset<K, V> rows, OptionalInt partitions);

    /** Returns the join without skew handling. Its values are pairs or left values, depending on the join type. */
    <K> KeyedDataset<K, Object> join(
            JoinType type, KeyedDataset<K, ?> left, KeyedDataset<K, ?> right, OptionalInt partitions);

    /** Returns the default number of shuffle partitions for these inputs. */
    int shufflePartitions(KeyedDataset<?, ?> left, KeyedDataset<?, ?> right);

    /** Broadcasts a value to all tasks; returns empty if it is too large. */
    <T> Optional<Broadcast<T>> broadcast(T value);

    /** Returns the estimated size of the broadcast build sides that the tasks which compute a dataset hold. */
    long buildBytesInStage(Dataset<?> rows);

    /** Returns a counter with a descriptive name. */
    LongAccumulator counter(String name);

    /**
     * Returns the same rows for a strategy that reads them before the operation does. Unless their functions are proven
     * pure, a job writes them to a temporary cache, so that these functions run once per row.
     */
    <K, V> KeyedDataset<K, V> materialize(KeyedDataset<K, V> rows);

    /** Notes that the operation does not read rows from {@link #materialize} again. */
    void release(KeyedDataset<?, ?> rows);

    /** Returns the keys with the most rows. Runs a job. */
    <K> KeyDistribution<K> sample(KeyedDataset<K, ?> rows, double fraction);

    /** Runs an action on all partitions. */
    <T, R> void run(Dataset<T> rows, PartitionAction<T, R> action, String what, ResultHandler<R> results);

    /** Runs an action without rewriting the plan, so that the following job can reuse its shuffles. */
    <T, R> void runAsPlanned(Dataset<T> rows, PartitionAction<T, R> action, String what, ResultHandler<R> results);
}
