package io.evenkeel.dataset;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.join.BroadcastProbe;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.optimizer.Materializations.Lifetime;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Builds plans for skew strategies as the dataset operations do, for one user call. Thread-safe. */
final class SessionSkewContext implements SkewRewriting {

    private final EngineSession session;
    private final CallSite site;
    private final @Nullable Combiner<Object, Object> combiner;

    /**
     * The temporary caches by their input, for an operation that is planned again with another number of partitions.
     */
    private final Map<PlanNode, PlanNode> materialized = new ConcurrentHashMap<>();

    private volatile @Nullable PlanNode lastJobPlan;

    /** Creates the context of an operation that is not an aggregation. */
    SessionSkewContext(EngineSession session, CallSite site) {
        this(session, site, null);
    }

    /** @param combiner combines the values of a key, if the operation is an aggregation */
    SessionSkewContext(EngineSession session, CallSite site, @Nullable Combiner<Object, Object> combiner) {
        this.session = session;
        this.site = site;
        this.combiner = combiner;
    }

    @Override
    public CallSite callSite() {
        return site;
    }

    @Override
    public Configuration configuration() {
        return session.configuration();
    }

    @Override
    public CodecRegistry codecs() {
        return session.codecs();
    }

    @Override
    public int slots() {
        return session.slots();
    }

    @Override
    public Determinism determinism(Dataset<?> rows) {
        return rows.node.determinism();
    }

    @Override
    public <K, V, L, W> KeyedDataset<L, W> pipe(KeyedDataset<K, V> rows, Operator<Pair<K, V>, Pair<L, W>> operator) {
        return KeyedDataset.ofPairs(
                session, new PipeNode(session.newNode(), site, rows.node, operator, Determinism.DETERMINATE));
    }

    @Override
    @SuppressWarnings("unchecked") // the combined values are C, as the operation's type declares
    public <K, V, C> KeyedDataset<K, C> combine(KeyedDataset<K, V> rows, OptionalInt partitions) {
        return (KeyedDataset<K, C>) rows.combined(site, combiner(), partitions);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, C> KeyedDataset<K, C> merge(KeyedDataset<K, C> parts, OptionalInt partitions) {
        return (KeyedDataset<K, C>) parts.combined(site, Combiners.merging(combiner()), partitions);
    }

    private Combiner<Object, Object> combiner() {
        return Objects.requireNonNull(combiner, () -> site + " combines nothing");
    }

    @Override
    public <K, V> KeyedDataset<K, Iterable<V>> group(KeyedDataset<K, V> rows, OptionalInt partitions) {
        KeyedDataset<K, Iterable<V>> grouped = rows.groupedByKey(site);
        return partitions.isEmpty() ? grouped : grouped.withPartitions(partitions.getAsInt());
    }

    @Override
    public <K> KeyedDataset<K, Object> join(
            JoinType type, KeyedDataset<K, ?> left, KeyedDataset<K, ?> right, OptionalInt partitions) {
        return Joins.join(site, type, left, right, partitions);
    }

    @Override
    public int shufflePartitions(KeyedDataset<?, ?> left, KeyedDataset<?, ?> right) {
        return session.shufflePartitions(left.base, right.base);
    }

    @Override
    public <T> Optional<Broadcast<T>> broadcast(T value) {
        try {
            return Optional.of(session.broadcast(value));
        } catch (EngineException e) {
            if (e.code() != ErrorCode.OUT_OF_MEMORY) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public long buildBytesInStage(Dataset<?> rows) {
        return PlanOrder.of(rows.node, node -> node instanceof ExchangeNode ? List.of() : node.inputs()).stream()
                .mapToLong(node -> node instanceof PipeNode pipe && pipe.operator() instanceof BroadcastProbe probe
                        ? probe.buildBytes()
                        : 0)
                .sum();
    }

    @Override
    public LongAccumulator counter(String name) {
        return session.longAccumulator(name);
    }

    @Override
    public <K, V> KeyedDataset<K, V> materialize(KeyedDataset<K, V> rows) {
        PlanNode cached = materialized.get(rows.node);
        if (cached == null || !session.materializations().isTemporary(cached)) {
            cached = session.materializations().forSeveralJobs(site, rows.node, Lifetime.UNTIL_SHUFFLED);
            materialized.put(rows.node, cached);
        }
        return rows.readFrom(cached);
    }

    /** Returns the temporary cache in which {@link #materialize} stored these rows. */
    Optional<PlanNode> temporaryCopy(KeyedDataset<?, ?> rows) {
        return Optional.ofNullable(materialized.get(rows.node)).filter(session.materializations()::isTemporary);
    }

    @Override
    public void release(KeyedDataset<?, ?> rows) {
        session.materializations().expire(rows.node);
    }

    @Override
    public <K> KeyDistribution<K> sample(KeyedDataset<K, ?> rows, double fraction) {
        return KeyCounting.distribution(session, rows, fraction, inner("sample"));
    }

    @Override
    public <T, R> void run(Dataset<T> rows, PartitionAction<T, R> action, String what, ResultHandler<R> results) {
        lastJobPlan = rows.node;
        session.run(rows.node, action, inner(what), results);
    }

    /** Returns the plan of the last call of {@link #run}. */
    PlanNode lastJobPlan() {
        return Objects.requireNonNull(lastJobPlan);
    }

    @Override
    public <T, R> void runAsPlanned(
            Dataset<T> rows, PartitionAction<T, R> action, String what, ResultHandler<R> results) {
        session.runAsPlanned(rows.node, action, inner(what), results);
    }

    private CallSite inner(String what) {
        return new CallSite(what + " for " + site.operation(), site.place());
    }
}
