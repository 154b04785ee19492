package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import io.evenkeel.internal.plan.ReduceNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The services of a session that rules use; implemented by the dataset package, which this one cannot import. Thread-safe. */
public interface PlanContext {

    NodeId newNode();

    /** Returns a new temporary cache that takes the place of a {@linkplain CacheNode#isReplaceable replaceable} one. */
    CacheNode cacheLike(CacheNode original, PlanNode input);

    /** Returns an exchange with a new shuffle, at the call site and with the partitioning and combiner of another. */
    ExchangeNode exchangeLike(
            ExchangeNode original, PlanNode input, SerializableFunction<?, ?> key, SerializableFunction<?, ?> value);

    /** Returns an exchange with a new shuffle that differs from another only in its partitioning. */
    ExchangeNode exchangeLike(ExchangeNode original, Partitioning partitioning);

    /** Returns the number of task slots, or 1 if a setting fixes the partition count of shuffles. */
    int waveSize();

    /** Returns a new exchange that combines the values of a key. */
    ExchangeNode combiningExchange(
            CallSite site,
            PlanNode input,
            MergeOperator.KeyedSide side,
            Partitioning partitioning,
            Combiner<Object, Object> combiner);

    /** Runs a job on some partitions of a plan. */
    <R> void run(
            PlanNode plan,
            PartitionAction<Object, R> action,
            List<PartitionIndex> partitions,
            CallSite site,
            ResultHandler<R> results);

    /** Runs a job that returns the number of rows in each partition. */
    long[] countRows(PlanNode plan, CallSite site);

    /** Runs a job that estimates the size as objects of a part of each row in the first partitions. */
    long measure(PlanNode plan, int partitions, SerializableFunction<Object, Object> part, CallSite site);

    /** Returns whether a join of inputs with these file sizes should broadcast the smaller one. */
    boolean favorsBroadcast(PlanNode join, long leftBytes, long rightBytes);

    /** Runs the job that fetches the smaller side of a join for which {@link #favorsBroadcast} holds. */
    BroadcastAttempt broadcastJoin(
            ReduceNode join, PlanNode leftPairs, PlanNode rightPairs, long leftBytes, long rightBytes);

    /**
     * The outcome of a broadcast.
     *
     * @param joined the broadcast join, or a shuffle join if the side turned out to be too large
     * @param buildSide the plan that was fetched
     * @param copies the temporary caches that hold the pairs of impure sides, by side: 0 for the left, 1 for the right
     */
    record BroadcastAttempt(PlanNode joined, PlanNode buildSide, Map<Integer, PlanNode> copies) {}

    /** Keeps a temporary cache until its rows have been shuffled, or it {@linkplain #expire expires}. */
    void retain(PlanNode cache);

    /** Removes a temporary cache after the next job that does not read it. */
    void expire(PlanNode cache);

    /**
     * Returns the pairs whose keys pass a Bloom filter of the given hashes; empty if a filter would not pay. May run a
     * job.
     *
     * @param bytes the size of the files that the pairs come from
     * @param isSelective whether most pairs are expected to find no match, however many keys there are
     */
    Optional<PlanNode> filterByKeys(CallSite site, PlanNode pairs, long bytes, boolean isSelective, PlanNode keyHashes);
}
