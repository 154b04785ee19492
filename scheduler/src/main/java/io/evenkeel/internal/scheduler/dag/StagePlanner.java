package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.id.JobId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.exchange.NullKeys;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.optimizer.CoalesceScans;
import io.evenkeel.internal.optimizer.WriteSubpartitions;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.ValueRouting;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.task.StageOutput;
import io.evenkeel.internal.task.StageProgram;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Divides plans into stages: a stage ends at each exchange, and everything narrow between two exchanges is one stage.
 * The stage that writes a shuffle is planned once in a session, so that jobs that share a shuffle share its stage.
 *
 * <p>Confined to one thread at a time.
 */
public final class StagePlanner {

    private final CodecRegistry codecs;
    private final AuxiliaryStages auxiliary;
    private final ExternalCache kept;
    private final CoalesceScans scans;
    private final WriteSubpartitions subpartitions;
    private final Map<ShuffleId, PlannedStage> byShuffle = new LinkedHashMap<>();
    private int nextStage;

    /**
     * Creates a planner that has planned nothing yet.
     *
     * @param codecs writes the bounds of sorts
     * @param usesAuxiliaryStages whether operators get stages that can process their hot partitions first
     * @param kept the datasets that another engine caches
     */
    public StagePlanner(
            CodecRegistry codecs,
            boolean usesAuxiliaryStages,
            ExternalCache kept,
            CoalesceScans scans,
            WriteSubpartitions subpartitions) {
        this.scans = scans;
        this.subpartitions = subpartitions;
        this.codecs = codecs;
        this.auxiliary = new AuxiliaryStages(usesAuxiliaryStages, kept, subpartitions);
        this.kept = kept;
    }

    /** Creates a planner for executors that cache all datasets themselves. */
    public StagePlanner(CodecRegistry codecs, boolean usesAuxiliaryStages) {
        this(codecs, usesAuxiliaryStages, ExternalCache.NOTHING, CoalesceScans.OFF, WriteSubpartitions.off());
    }

    /** Creates a planner that has planned nothing yet, and that plans no stages for hot reducers. */
    public StagePlanner(CodecRegistry codecs) {
        this(codecs, false);
    }

    /** Plans a job: the plan's stages, and a result stage that runs the action. */
    public PlannedJob plan(
            JobId job,
            PlanNode root,
            PartitionAction<Object, Object> action,
            List<PartitionIndex> partitions,
            CallSite callSite) {
        return plan(job, root, root, action, partitions, callSite);
    }

    /** Plans the job that computes a cached dataset for another engine to store. Its action must accept any partitions. */
    public PlannedJob planCache(
            JobId job, CacheNode cache, PartitionAction<Object, Object> action, List<PartitionIndex> partitions) {
        return plan(job, cache.input(), cache, action, partitions, cache.callSite());
    }

    /** @param read the node whose sites the result stage has: the root, or the cache of it */
    private PlannedJob plan(
            JobId job,
            PlanNode root,
            PlanNode read,
            PartitionAction<Object, Object> action,
            List<PartitionIndex> partitions,
            CallSite callSite) {
        Map<ShuffleId, PlannedStage> producers = producers(root, action.sight());
        StageSteps steps = StageSteps.upTo(root, kept, subpartitions);
        StageId id = new StageId(nextStage++);
        List<ReadSite> sites =
                ReadSites.ofResult(id, read, action, partitions.size() == root.partitions(), auxiliary, kept);
        ResultStage result = new ResultStage(
                id,
                root.partitions(),
                inputs(steps, sites),
                sites,
                root.determinism(),
                callSite.toString(),
                action.sight() == PartitionVisibility.COUNT ? SplitSizes.of(root) : List.of());
        addAuxiliary(result, producers);
        TreeMap<ShuffleId, ShuffleMapStage> specs = new TreeMap<>();
        producers.forEach((shuffle, stage) -> specs.put(shuffle, (ShuffleMapStage) stage.spec()));
        List<PlannedStage> stages = new ArrayList<>(producers.values());
        stages.add(new PlannedStage(
                result,
                new StageProgram(steps.steps(), new StageOutput.ToAnswer(action)),
                StageOperators.of(root, kept)));
        return new PlannedJob(new StageGraph(job, result, specs, partitions), stages);
    }

    /**
     * Forgets a shuffle that no plan references any more. Returns the stage that wrote it, and the auxiliary stages
     * that end with it.
     */
    public List<ShuffleMapStage> forget(ShuffleId shuffle) {
        subpartitions.forget(shuffle);
        return specs(Stream.concat(auxiliary.forget(shuffle).stream(), Stream.ofNullable(byShuffle.remove(shuffle))));
    }

    /** Forgets a result stage that does not run again. Returns the auxiliary stages that end with it. */
    public List<ShuffleMapStage> forget(StageId result) {
        return specs(auxiliary.forget(result).stream());
    }

    /** Forgets a dataset that is no longer cached. Returns the auxiliary stages that end with it. */
    public List<ShuffleMapStage> forget(NodeId dataset) {
        return specs(auxiliary.forget(dataset).stream());
    }

    private static List<ShuffleMapStage> specs(Stream<PlannedStage> stages) {
        return stages.map(stage -> (ShuffleMapStage) stage.spec()).toList();
    }

    /** Forgets stages that no longer fit their inputs, so that the next job plans them again. */
    public void forgetIf(Predicate<PlannedStage> isStale) {
        byShuffle.values().removeIf(isStale);
    }

    /** Returns the stages that write the exchanges of a plan, each after those that it needs. */
    private Map<ShuffleId, PlannedStage> producers(PlanNode root, PartitionVisibility sight) {
        List<PlanNode> order = PlanOrder.of(root, kept::inputs);
        Map<ShuffleId, NullKeys> nullKeys = new HashMap<>();
        for (PlanNode node : order) {
            if (node instanceof ReduceNode reduce) {
                for (int side = 0; side < reduce.exchanges().size(); side++) {
                    ExchangeNode exchange = reduce.exchanges().get(side);
                    nullKeys.put(exchange.shuffle(), nullKeys(reduce.operator(), side, exchange));
                }
            }
        }
        Map<ShuffleId, PlannedStage> producers = new LinkedHashMap<>();
        subpartitions.plan(order, sight);
        CoalesceScans scansOfJob = scans.forJob(order, sight);
        for (PlanNode node : order) {
            if (node instanceof ExchangeNode exchange) {
                NullKeys ofSide = Objects.requireNonNull(nullKeys.get(exchange.shuffle()), exchange::toString);
                PlannedStage stage = producer(exchange, ofSide, scansOfJob);
                addAuxiliary(stage.spec(), producers);
                producers.put(exchange.shuffle(), stage);
            }
        }
        return producers;
    }

    /** Adds the auxiliary stages that a stage needs, each after those that it needs itself. */
    private void addAuxiliary(StageSpec stage, Map<ShuffleId, PlannedStage> producers) {
        for (ShuffleId input : stage.inputs()) {
            if (input.isOfParts() && !producers.containsKey(input)) {
                PlannedStage producer = auxiliary.stage(input);
                addAuxiliary(producer.spec(), producers);
                producers.put(input, producer);
            }
        }
    }

    private static List<ShuffleId> inputs(StageSteps steps, List<ReadSite> sites) {
        Set<ShuffleId> inputs = new LinkedHashSet<>(steps.shufflesRead());
        sites.forEach(site -> inputs.addAll(site.allShuffles()));
        return List.copyOf(inputs);
    }

    /** Returns the stage that writes an exchange. */
    private PlannedStage producer(ExchangeNode exchange, NullKeys nullKeys, CoalesceScans scansOfJob) {
        PlannedStage known = byShuffle.get(exchange.shuffle());
        if (known == null) {
            PlanNode rows = exchange.partitioning() instanceof Partitioning.Hash && nullKeys != NullKeys.SPREAD
                    ? scansOfJob.inputOf(exchange)
                    : exchange.input();
            StageSteps steps = StageSteps.upTo(rows, kept, subpartitions);
            List<ReadSite> sites = ReadSites.ofMaps(exchange, nullKeys == NullKeys.SPREAD, auxiliary, kept);
            ShuffleMapStage spec = new ShuffleMapStage(
                    new StageId(nextStage++),
                    rows.partitions(),
                    inputs(steps, sites),
                    sites,
                    exchange.determinism(),
                    exchange.callSite().toString(),
                    exchange.shuffle(),
                    exchange.partitions(),
                    SplitSizes.of(rows));
            known = new PlannedStage(
                    spec,
                    new StageProgram(steps.steps(), output(exchange, nullKeys)),
                    StageOperators.of(exchange.input(), kept));
            byShuffle.put(exchange.shuffle(), known);
        }
        return known;
    }

    private StageOutput output(ExchangeNode exchange, NullKeys nullKeys) {
        Combiner<Object, Object> combiner = exchange.combiner().orElse(null);
        return new StageOutput.ToShuffle(
                spec(exchange),
                exchange.key(),
                exchange.value(),
                rule(exchange, nullKeys),
                combiner,
                ValueRouting.hasCheckedKeys(exchange));
    }

    /**
     * Returns the handling of null keys on one side of a join. They are distributed round-robin only if a recomputation
     * distributes them in the same way.
     */
    private static NullKeys nullKeys(ReduceOperator operator, int side, ExchangeNode exchange) {
        if (operator instanceof ReduceOperator.KeyHashes hashes) {
            return nullKeys(new ReduceOperator.Join(hashes.type()), hashes.side(), exchange);
        }
        boolean isPlain = exchange.partitioning() instanceof Partitioning.Hash
                && exchange.combiner().isEmpty();
        if (isPlain
                && operator instanceof ReduceOperator.AnyJoin join
                && !join.type().matchesNull()) {
            boolean keeps = side == 0 ? join.type().keepsLeft() : join.type().keepsRight();
            boolean isOrdered = exchange.input().determinism() != Determinism.UNORDERED;
            return !keeps ? NullKeys.DROPPED : isOrdered ? NullKeys.SPREAD : NullKeys.TOGETHER;
        }
        return NullKeys.TOGETHER;
    }

    /** Returns the exchange as writers see it. */
    public static ShuffleSpec spec(ExchangeNode exchange) {
        return new ShuffleSpec(exchange.shuffle(), exchange.partitions());
    }

    private PartitionRule rule(ExchangeNode exchange, NullKeys nullKeys) {
        int partitions = exchange.partitions();
        if (exchange.partitioning() instanceof Partitioning.Hash) {
            return new PartitionRule.ByHash(partitions, nullKeys, subpartitions.count(exchange.shuffle()));
        } else if (exchange.partitioning() instanceof Partitioning.RoundRobin) {
            boolean sorted = exchange.input().determinism() == Determinism.UNORDERED;
            return new PartitionRule.ByOrdinal(partitions, sorted);
        } else if (exchange.partitioning() instanceof Partitioning.Range range) {
            List<Object> bounds = range.bounds().get();
            return new PartitionRule.ByRange(
                    partitions, EncodedRows.encode(bounds == null ? List.of() : bounds, codecs), range.order());
        }
        if (exchange.partitioning() instanceof Partitioning.Custom custom) {
            return new PartitionRule.ByFunction(custom.partitioner());
        }
        throw new IllegalStateException("unknown partitioning " + exchange.partitioning());
    }
}
