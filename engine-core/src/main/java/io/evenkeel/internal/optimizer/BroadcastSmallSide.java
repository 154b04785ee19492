package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.CollectionSource;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.optimizer.JoinDecisions.Decision;
import io.evenkeel.internal.optimizer.JoinDecisions.Strategy;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Replaces a shuffle join by a broadcast join if one side is small and the other comes from large files. A job
 * fetches the build side, once per join. The result is partitioned like the probe side, so the rule applies only if
 * nothing downstream depends on the partitions of the join, or only on their number and that stays the same. An
 * aggregation that ran in those partitions gets an exchange instead. Thread-safe.
 */
final class BroadcastSmallSide extends OptionalRule {

    private static final List<Integer> EITHER_SIDE = List.of(0, 1);

    /**
     * A build side that is no scan must be this many times smaller. Its size is less certain, and in a loop it would be fetched in
     * every round, while a shuffle join reuses the shuffle of the other side.
     */
    private static final int MIN_RATIO_FOR_RESULTS = 8;

    /** From this size on, building the hash table takes longer than sampling the filters of the probe side. */
    private static final long LARGE_BUILD_BYTES = 16 << 20;

    private final PlanContext context;
    private final Estimates estimates;
    private final JoinDecisions joins;
    private final SelectivityEstimator selectivity;
    private final FixedNodes fixedNodes;
    private final NodeCopies copies;
    private final NodeCopies broadcasts;
    private final ComputedSides computed;
    private final InPlaceReductions inPlace;
    private final ResultSizes results;
    private final CacheRegistry caches;

    BroadcastSmallSide(
            PlanContext context,
            Estimates estimates,
            JoinDecisions joins,
            FixedNodes fixedNodes,
            CacheRegistry caches) {
        super(RuleName.BROADCAST_SMALL_SIDE);
        this.fixedNodes = fixedNodes;
        this.context = context;
        this.estimates = estimates;
        this.joins = joins;
        this.selectivity = new SelectivityEstimator(context);
        this.copies = new NodeCopies(context, joins);
        this.broadcasts = new NodeCopies(context, joins);
        this.computed = new ComputedSides(context, joins, caches);
        this.inPlace = new InPlaceReductions(context, joins);
        this.results = new ResultSizes(context);
        this.caches = caches;
    }

    @Override
    public boolean produced(PlanNode node) {
        return joins.has(node, Strategy.BROADCAST);
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        if (nodes.stream().noneMatch(InPlaceReductions::isShufflingJoin)) {
            return plan;
        }
        Set<PlanNode> observed = ObservedPartitions.byOperators(
                nodes,
                request.sight() == PartitionVisibility.NUMBERS || request.sight() == PartitionVisibility.BOUNDARIES);
        Set<PlanNode> counted = ObservedPartitions.byOperators(nodes, request.sight() != PartitionVisibility.NONE);
        Map<PlanNode, PlanNode> joinBelow = new HashMap<>();
        nodes.forEach(
                node -> InPlaceReductions.joinBelowAggregation(node).ifPresent(join -> joinBelow.put(node, join)));
        Set<PlanNode> aggregated = new HashSet<>(joinBelow.values());
        Set<PlanNode> replacedJoins = new HashSet<>();
        return fixedNodes.rewriteOthers(nodes, (node, inputs) -> {
            if (!InPlaceReductions.isShufflingJoin(node) || joins.of(node).isPresent()) {
                return Optional.ofNullable(joinBelow.get(node))
                        .filter(replacedJoins::contains)
                        .map(join -> inPlace.shuffledAggregation(node, join, inputs))
                        .orElseGet(() -> copies.withInputs(node, inputs));
            }
            Optional<PlanNode> replaced = observed.contains(node)
                    ? Optional.empty()
                    : replace(
                            node,
                            inputs,
                            new Limits(counted.contains(node), aggregated.contains(node), false, EITHER_SIDE),
                            request);
            if (replaced.isPresent()) {
                replacedJoins.add(node);
            } else if (counted.contains(node)) {
                request.onExecution(finalPlan -> computed.shuffled(node));
            }
            return replaced.or(() -> computed.shuffleJoin(node, inputs))
                    .orElseGet(() -> copies.withInputs(node, inputs));
        });
    }

    /**
     * @param isCounted whether the result must have as many partitions as the shuffle join
     * @param needsPurity whether an impure function rules out a broadcast, after which each reader of the join would call it again
     */
    private record Limits(boolean isCounted, boolean needsPurity, boolean isInPlace, List<Integer> buildSides) {
        /**
         * A join in place has taken its partition count from its small side, so the large side's own count may replace
         * that.
         */
        boolean allowsPartitions(int ofProbeSide, int ofJoin) {
            return !isCounted || ofProbeSide == ofJoin || (isInPlace && ofProbeSide > ofJoin);
        }
    }

    private Optional<PlanNode> replace(PlanNode join, List<PlanNode> inputs, Limits limits, Request request) {
        if (join instanceof ReduceNode shuffleJoin) {
            return broadcast(shuffleJoin, inputs, limits, request);
        }
        // Broadcasting the side that is in place saves the shuffle of the other.
        int side = 1 - InPlaceReductions.shuffledSide(join);
        OptionalLong probeBytes = estimates.of(inputs.get(1 - side)).fileBytes();
        if (probeBytes.isEmpty()
                || !hasKnownSize(inputs.get(1 - side).inputs().get(0))
                || !favors(join, side, 0, probeBytes.getAsLong())) {
            return Optional.empty();
        }
        ReduceNode shuffleJoin = inPlace.shuffleJoin(join, inputs);
        return broadcast(
                shuffleJoin, shuffleJoin.inputs(), new Limits(limits.isCounted(), true, true, List.of(side)), request);
    }

    /**
     * Returns whether an exchange is in the stage of a scan, which may be cached. In a later one, the size of the files says little about its rows.
     */
    private static boolean shufflesScan(PlanNode exchange) {
        PlanNode rows = InPlaceReductions.belowPipes(exchange.inputs().get(0));
        return rows instanceof CacheNode ? shufflesScan(rows) : rows instanceof SourceNode;
    }

    /** Returns whether the size of an exchange follows from that of its files, or can be measured in a cache. */
    private static boolean hasKnownSize(PlanNode exchange) {
        return shufflesScan(exchange) || ResultSizes.isCached(exchange.inputs().get(0));
    }

    private boolean isPure(PlanNode join) {
        return ScannedBeans.isPure(PlanOrder.of(join), caches);
    }

    private static boolean readsCollection(PlanNode join) {
        return PlanOrder.of(join).stream()
                .anyMatch(node -> node instanceof SourceNode source && source.source() instanceof CollectionSource);
    }

    private boolean favors(PlanNode join, int buildSide, long buildBytes, long probeBytes) {
        return buildSide == 0
                ? buildBytes < probeBytes && context.favorsBroadcast(join, buildBytes, probeBytes)
                : buildBytes <= probeBytes && context.favorsBroadcast(join, probeBytes, buildBytes);
    }

    /** Makes the joins of a plan that is not broadcast, as below a cache, read the sides that {@code explain()} fetched. */
    PlanNode withFetchedSides(PlanNode plan) {
        return fixedNodes.rewriteOthers(PlanOrder.of(plan), (node, inputs) -> {
            if (JoinDecisions.isShuffleJoin(node)) {
                computed.shuffled(node);
            }
            return computed.shuffleJoin(node, inputs).orElseGet(() -> copies.withInputs(node, inputs));
        });
    }

    /** Returns whether the engine chose the partitions of a join. */
    private static boolean isCountChosen(ReduceNode join) {
        return join.exchanges().get(0).partitioning() instanceof Partitioning.Hash hash && !hash.isCountExplicit();
    }

    private Optional<PlanNode> broadcast(ReduceNode join, List<PlanNode> exchanges, Limits limits, Request request) {
        long[] files = join.inputs().stream()
                .flatMapToLong(side -> estimates.of(side).fileBytes().stream())
                .toArray();
        if (files.length < 2 || (limits.isCounted() && !isCountChosen(join))) {
            return Optional.empty();
        }
        // The probe side counts as it is now: an earlier broadcast may have changed its partitions.
        List<Integer> sides = limits.buildSides().stream()
                .filter(side -> limits.allowsPartitions(
                        exchanges.get(1 - side).inputs().get(0).partitions(), join.partitions()))
                .filter(side -> favors(join, side, 0, files[1 - side]))
                .toList();
        if (sides.isEmpty() || ((limits.needsPurity() || readsCollection(join)) && !isPure(join))) {
            return Optional.empty();
        }
        // A large side may be small after pruning, its filters or its aggregation.
        // It is sampled only if that could change the decision.
        List<long[]> estimated = isPure(join) ? List.of(files, scannedBytes(exchanges, files)) : List.of(files);
        for (boolean samples : List.of(false, true)) {
            for (long[] sizes : estimated) {
                for (int side : sides) {
                    long[] bytes = sizes.clone();
                    if (samples) {
                        sample(join, exchanges, side, bytes);
                    }
                    if (pays(join, exchanges, side, bytes)) {
                        return broadcast(join, exchanges, side, bytes, limits, request);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private boolean pays(ReduceNode join, List<PlanNode> exchanges, int side, long[] bytes) {
        long build = bytes[side];
        long probe = bytes[1 - side];
        if (!favors(join, side, build, probe)) {
            return false;
        } else if (build <= probe / MIN_RATIO_FOR_RESULTS) {
            return true;
        }
        return shufflesScan(exchanges.get(side))
                && (build < LARGE_BUILD_BYTES || favors(join, side, build, filtered(join, 1 - side, probe)));
    }

    /** Returns the part of a side's bytes that a sample of its filters leaves. */
    private long filtered(ReduceNode join, int side, long bytes) {
        return (long) (bytes * selectivity.of(join.exchanges().get(side).input(), join.callSite()));
    }

    /**
     * These sizes depend on the action, so only a pure join uses them. They are positive, since a limit of 0 turns
     * broadcasts off.
     */
    private static long[] scannedBytes(List<PlanNode> exchanges, long[] files) {
        return EITHER_SIDE.stream()
                .mapToLong(side ->
                        Math.max(1, ScanColumns.bytes(exchanges.get(side)).orElse(files[side])))
                .toArray();
    }

    /** Measures the probe side if it is a cached result, and then the build side unless the probe side is too small. */
    private void sample(ReduceNode join, List<PlanNode> exchanges, int side, long[] bytes) {
        ExchangeNode build = (ExchangeNode) exchanges.get(side);
        ExchangeNode probe = (ExchangeNode) exchanges.get(1 - side);
        if (hasKnownSize(probe) && ResultSizes.isAggregate(build.input()) && isPure(join)) {
            boolean hasValues = !(join.operator() instanceof ReduceOperator.Join plain)
                    || plain.type().emitsPairs();
            if (!shufflesScan(probe)) {
                bytes[1 - side] = results.fileBytes(probe, true, join.callSite());
            }
            if (favors(join, side, 0, bytes[1 - side])) {
                bytes[side] = results.fileBytes(build, hasValues, join.callSite());
            }
        } else {
            bytes[side] = filtered(join, side, bytes[side]);
        }
    }

    private Optional<PlanNode> broadcast(
            ReduceNode join, List<PlanNode> exchanges, int buildSide, long[] bytes, Limits limits, Request request) {
        if (computed.wouldRepeat(join, exchanges.get(buildSide))) {
            return Optional.empty();
        }
        PlanNode joined = fetch(join, exchanges, bytes[0], bytes[1], request);
        if (!limits.allowsPartitions(joined.partitions(), join.partitions())) {
            return Optional.empty(); // an earlier action has broadcast the other side
        }
        if (!request.isExplain() && produced(joined)) {
            request.onExecution(finalPlan -> computed.broadcast(join));
        }
        return Optional.of(joined);
    }

    private PlanNode fetch(
            ReduceNode join, List<PlanNode> exchanges, long leftBytes, long rightBytes, Request request) {
        return broadcasts.once(join, exchanges, () -> {
            PlanContext.BroadcastAttempt attempt = context.broadcastJoin(
                    join, copies.pairsOf(exchanges.get(0)), copies.pairsOf(exchanges.get(1)), leftBytes, rightBytes);
            PlanNode joined = attempt.joined();
            joins.put(
                    joined,
                    joined instanceof PipeNode
                            ? new Decision(Strategy.BROADCAST, attempt.buildSide())
                            : new Decision(Strategy.FALLBACK, null));
            estimates.inherit(joined, join);
            if (request.isExplain()) {
                computed.fetched(join, attempt.copies());
            }
            return joined;
        });
    }
}
