package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.optimizer.Estimates.Estimate;
import io.evenkeel.internal.optimizer.JoinDecisions.Decision;
import io.evenkeel.internal.optimizer.JoinDecisions.Strategy;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shuffles the filtered side of a join first, builds a Bloom filter of its keys, and drops rows of the other side that
 * cannot match before they are shuffled. The keys are read from the shuffle output, which the join reuses, so no user
 * function runs twice. The rows and partitions of the join do not change. Thread-safe.
 */
final class AddRuntimeFilter extends OptionalRule {

    private final PlanContext context;
    private final Estimates estimates;
    private final JoinDecisions joins;
    private final FixedNodes fixedNodes;
    private final NodeCopies copies;
    private final NodeCopies filtered;

    AddRuntimeFilter(PlanContext context, Estimates estimates, JoinDecisions joins, FixedNodes fixedNodes) {
        super(RuleName.ADD_RUNTIME_FILTER);
        this.fixedNodes = fixedNodes;
        this.context = context;
        this.estimates = estimates;
        this.joins = joins;
        this.copies = new NodeCopies(context, joins);
        this.filtered = new NodeCopies(context, joins);
    }

    @Override
    public boolean produced(PlanNode node) {
        return joins.has(node, Strategy.RUNTIME_FILTER);
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        if (nodes.stream().noneMatch(JoinDecisions::isShuffleJoin)) {
            return plan;
        }
        return fixedNodes.rewriteOthers(
                nodes,
                (node, inputs) -> JoinDecisions.isShuffleJoin(node) && !produced(node)
                        ? filtered.once(node, inputs, () -> addFilter((ReduceNode) node, inputs, request))
                        : copies.withInputs(node, inputs));
    }

    private PlanNode addFilter(ReduceNode join, List<PlanNode> exchanges, Request request) {
        JoinType type = JoinDecisions.shuffleJoinType(join).orElseThrow();
        int smaller = estimate(join, 0).filteredBytes() <= estimate(join, 1).filteredBytes() ? 0 : 1;
        int source = canSupplyKeys(join, type, smaller) ? smaller : 1 - smaller;
        Optional<PlanNode> rewritten = canSupplyKeys(join, type, source)
                ? addFilter(join, type, source, exchanges, request)
                : Optional.empty();
        return rewritten.orElseGet(() -> copies.withInputs(join, exchanges));
    }

    private Estimate estimate(ReduceNode join, int side) {
        return estimates.of(join.inputs().get(side));
    }

    /**
     * Returns whether a join is likely to drop most rows of one side even if the other has no filter. A semi join exists to do so.
     * A key that combines both inputs of an earlier join closes a cycle, as the third edge of a triangle does, and few
     * combinations exist.
     */
    private static boolean isSelective(ReduceNode join, JoinType type, int side) {
        if (type == JoinType.SEMI && side == 0) {
            return true;
        }
        ExchangeNode exchange = join.exchanges().get(side);
        PartsRead withKey = FunctionReads.of(exchange.key()).read(PartsRead.ALL);
        PartsRead anyway = PartsRead.NOTHING;
        PlanNode rows = exchange.input();
        for (; rows instanceof PipeNode pipe; rows = pipe.input()) {
            withKey = pipe.operator().partsRead(withKey);
            anyway = pipe.operator().partsRead(anyway);
        }
        PartsRead ofKey = withKey.withoutInspected().value();
        PartsRead ofOthers = anyway.withoutInspected().value();
        return JoinDecisions.shuffleJoinType(rows).filter(JoinType::emitsPairs).isPresent()
                && !ofKey.isAll()
                && !ofKey.key().equals(ofOthers.key())
                && !ofKey.value().equals(ofOthers.value());
    }

    private boolean isMuchSmaller(ReduceNode join, int side) {
        return estimate(join, side).fileBytes().isPresent()
                && 2 * estimate(join, side).filteredBytes()
                        <= estimate(join, 1 - side).filteredBytes();
    }

    /** The keys must be the same when they are recomputed, and the join must drop unmatched rows of the other side. */
    private boolean canSupplyKeys(ReduceNode join, JoinType type, int side) {
        boolean keepsOtherSide = side == 0 ? type.keepsRight() : type.keepsLeft();
        return !keepsOtherSide
                && join.inputs().get(side).determinism() != Determinism.INDETERMINATE
                && (estimate(join, side).isMoreFilteredThan(estimate(join, 1 - side))
                        || (isMuchSmaller(join, side) && isSelective(join, type, 1 - side)))
                && estimate(join, 1 - side).fileBytes().isPresent();
    }

    private Optional<PlanNode> addFilter(
            ReduceNode join, JoinType type, int source, List<PlanNode> exchanges, Request request) {
        ExchangeNode target = (ExchangeNode) exchanges.get(1 - source);
        // Any action may follow explain().
        boolean allowsSubpartitions = !request.isExplain() && request.sight() != PartitionVisibility.NUMBERS;
        PlanNode hashes = copies.reduce(
                join.callSite(),
                List.of(exchanges.get(source)),
                new ReduceOperator.KeyHashes(type, source, allowsSubpartitions));
        long bytes = estimate(join, 1 - source).fileBytes().orElseThrow();
        return context.filterByKeys(
                        join.callSite(), copies.pairsOf(target), bytes, isSelective(join, type, 1 - source), hashes)
                .map(pairs -> {
                    List<PlanNode> both = new ArrayList<>(exchanges);
                    both.set(
                            1 - source,
                            context.exchangeLike(
                                    target, pairs, new Projections.PairKey<>(), new Projections.PairValue<>()));
                    PlanNode rewritten = copies.copy(join, both);
                    joins.put(rewritten, new Decision(Strategy.RUNTIME_FILTER, null));
                    return rewritten;
                });
    }
}
