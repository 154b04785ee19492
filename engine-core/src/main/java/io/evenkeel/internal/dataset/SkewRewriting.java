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
 * What {@link SkewStrategies} build plans with. All nodes bear the call site of the operation that the user called.
 * Thread-safe.
 */
public interface SkewRewriting {

    /** The operation that is rewritten. */
    CallSite callSite();

    Configuration configuration();

    CodecRegistry codecs();

    /** How many tasks run at a time. */
    int slots();

    /** What a dataset promises when it is computed a second time. */
    Determinism determinism(Dataset<?> rows);

    /** Puts a narrow operator, which gives the same for the same rows in the same order, on pairs; it gives pairs. */
    <K, V, L, W> KeyedDataset<L, W> pipe(KeyedDataset<K, V> rows, Operator<Pair<K, V>, Pair<L, W>> operator);

    /** The plain aggregation. */
    <K, V, C> KeyedDataset<K, C> combine(KeyedDataset<K, V> rows, OptionalInt partitions);

    /** Combines what {@link #combine} made of parts of the values. */
    <K, C> KeyedDataset<K, C> merge(KeyedDataset<K, C> parts, OptionalInt partitions);

    /** The plain grouping. */
    <K, V> KeyedDataset<K, Iterable<V>> group(KeyedDataset<K, V> rows, OptionalInt partitions);

    /** The plain join. Its values are pairs or left values, as the type says. */
    <K> KeyedDataset<K, Object> join(
            JoinType type, KeyedDataset<K, ?> left, KeyedDataset<K, ?> right, OptionalInt partitions);

    /** Into how many partitions a shuffle of these goes when nobody says. */
    int shufflePartitions(KeyedDataset<?, ?> left, KeyedDataset<?, ?> right);

    /** Gives a value to all tasks; empty if it is too large to be broadcast. */
    <T> Optional<Broadcast<T>> broadcast(T value);

    /** Returns the estimated size of the broadcast build sides that the tasks which compute a dataset hold. */
    long buildBytesInStage(Dataset<?> rows);

    /** A counter with a name that tells what for. */
    LongAccumulator counter(String name);

    /**
     * The same rows for a strategy that reads them before the operation does. Unless their functions are proven pure, a job
     * writes them to a temporary cache, so that these functions run once per row.
     */
    <K, V> KeyedDataset<K, V> materialize(KeyedDataset<K, V> rows);

    /** Notes that the operation does not read rows from {@link #materialize} again. */
    void release(KeyedDataset<?, ?> rows);

    /** Which keys have most rows. Runs a job. */
    <K> KeyDistribution<K> sample(KeyedDataset<K, ?> rows, double fraction);

    /** Runs an action on all partitions. */
    <T, R> void run(Dataset<T> rows, PartitionAction<T, R> action, String what, ResultHandler<R> results);

    /** The same on a plan that stays as it is, so that its shuffles serve the job that follows. */
    <T, R> void runAsPlanned(Dataset<T> rows, PartitionAction<T, R> action, String what, ResultHandler<R> results);
}
