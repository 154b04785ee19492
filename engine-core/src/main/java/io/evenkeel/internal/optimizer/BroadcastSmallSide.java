package io.evenkeel.internal.optimizer;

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
import io.evenkeel.internal.plan.UnionNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Replaces a shuffle join by a broadcast join if one side comes from small files and the other from large ones. A job
 * fetches the build side, once per join. The result is partitioned like the probe side, so the rule applies only if
 * nothing downstream depends on the partitions of the join, or only on their number and that stays the same. Thread-safe.
 */
final class BroadcastSmallSide extends OptionalRule {

    private final PlanContext context;
    private final Estimates estimates;
    private final JoinDecisions joins;
    private final SelectivityEstimator selectivity;
    private final FixedNodes fixedNodes;
    private final NodeCopies copies;
    private final NodeCopies broadcasts;
    private final ComputedSides computed;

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
    }

    @Override
    public boolean produced(PlanNode node) {
        return joins.has(node, Strategy.BROADCAST);
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        if (nodes.stream().noneMatch(JoinDecisions::isShuffleJoin)) {
            return plan;
        }
        Set<PlanNode> observed = withObservedPartitions(
                nodes,
                request.sight() == PartitionVisibility.NUMBERS || request.sight() == PartitionVisibility.BOUNDARIES);
        Set<PlanNode> counted = withObservedPartitions(nodes, request.sight() != PartitionVisibility.NONE);
        return fixedNodes.rewriteOthers(nodes, (node, inputs) -> {
            if (!JoinDecisions.isShuffleJoin(node) || joins.of(node).isPresent()) {
                return copies.withInputs(node, inputs);
            }
            Optional<PlanNode> replaced;
            if (observed.contains(node) || (counted.contains(node) && !keepsCount((ReduceNode) node))) {
                request.onExecution(finalPlan -> computed.shuffled(node));
                replaced = Optional.empty();
            } else {
                replaced = broadcast((ReduceNode) node, inputs, counted.contains(node), request);
                if (replaced.isEmpty() && counted.contains(node)) {
                    request.onExecution(finalPlan -> computed.shuffled(node));
                }
            }
            return replaced.or(() -> computed.shuffleJoin(node, inputs))
                    .orElseGet(() -> copies.withInputs(node, inputs));
        });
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

    /** Returns the nodes whose partitioning the action or a downstream operator depends on. */
    private static Set<PlanNode> withObservedPartitions(List<PlanNode> nodes, boolean isRootObserved) {
        Set<PlanNode> observed = new HashSet<>();
        if (isRootObserved) {
            observed.add(nodes.get(nodes.size() - 1));
        }
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            if (observesInputs(node, observed.contains(node))) {
                observed.addAll(node.inputs());
            }
        }
        return observed;
    }

    private static boolean observesInputs(PlanNode node, boolean isObserved) {
        if (node instanceof ExchangeNode exchange) {
            return !(exchange.partitioning() instanceof Partitioning.Hash
                    || exchange.partitioning() instanceof Partitioning.Range);
        }
        if (node instanceof CacheNode cache && cache.isReplaceable()) {
            return isObserved;
        }
        return isObserved
                || (node instanceof PipeNode pipe ? pipe.operator().seesPartitions() : !(node instanceof UnionNode));
    }

    /** Returns whether the engine chose the partitions of a join, and a side that it could probe with has as many. */
    private static boolean keepsCount(ReduceNode join) {
        return join.exchanges().get(0).partitioning() instanceof Partitioning.Hash hash
                && !hash.isCountExplicit()
                && join.exchanges().stream().anyMatch(side -> side.input().partitions() == join.partitions());
    }

    /** @param isCounted whether the result must have as many partitions as the shuffle join */
    private Optional<PlanNode> broadcast(
            ReduceNode join, List<PlanNode> exchanges, boolean isCounted, Request request) {
        OptionalLong leftFiles = estimates.of(join.inputs().get(0)).fileBytes();
        OptionalLong rightFiles = estimates.of(join.inputs().get(1)).fileBytes();
        if (leftFiles.isEmpty() || rightFiles.isEmpty()) {
            return Optional.empty();
        }
        long left = leftFiles.getAsLong();
        long right = rightFiles.getAsLong();
        if (context.favorsBroadcast(join, left, right)) {
            return broadcast(join, exchanges, left, right, isCounted, request);
        }
        // A large side may be small after its filters. It is sampled only if that could change the decision.
        long filteredLeft = context.favorsBroadcast(join, 0, right) ? filteredBytes(join, 0, left) : left;
        if (context.favorsBroadcast(join, filteredLeft, right)) {
            return broadcast(join, exchanges, filteredLeft, right, isCounted, request);
        }
        long filteredRight = context.favorsBroadcast(join, left, 0) ? filteredBytes(join, 1, right) : right;
        return context.favorsBroadcast(join, left, filteredRight)
                ? broadcast(join, exchanges, left, filteredRight, isCounted, request)
                : Optional.empty();
    }

    private long filteredBytes(ReduceNode join, int side, long bytes) {
        return (long) (bytes * selectivity.of(join.exchanges().get(side).input(), join.callSite()));
    }

    private Optional<PlanNode> broadcast(
            ReduceNode join,
            List<PlanNode> exchanges,
            long leftBytes,
            long rightBytes,
            boolean isCounted,
            Request request) {
        int buildSide = leftBytes < rightBytes ? 0 : 1;
        if (computed.wouldRepeat(join, exchanges.get(buildSide))
                || (isCounted && join.exchanges().get(1 - buildSide).input().partitions() != join.partitions())) {
            return Optional.empty();
        }
        PlanNode joined = fetch(join, exchanges, leftBytes, rightBytes, request);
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
