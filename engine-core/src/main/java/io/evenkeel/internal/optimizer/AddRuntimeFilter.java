package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.FilterOperator;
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
import java.util.OptionalLong;
import java.util.stream.Stream;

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
        List<Integer> sources = Stream.of(smaller, 1 - smaller)
                .filter(side -> canSupplyKeys(join, type, side))
                .toList();
        Optional<Source> source = sources.stream()
                .filter(side -> closesCycle(join, side))
                .map(side -> new Source(side, true))
                .findFirst()
                .or(() -> sources.stream()
                        .filter(side -> lacksKeys(join, type, side))
                        .map(side -> new Source(side, type == JoinType.SEMI && side == 1))
                        .findFirst());
        return source.flatMap(keys -> addFilter(join, type, keys, exchanges, request))
                .orElseGet(() -> copies.withInputs(join, exchanges));
    }

    /**
     * The side whose keys go into a filter.
     *
     * @param isSelective whether most rows of the other side are expected to find no match, however many keys there are
     */
    private record Source(int side, boolean isSelective) {}

    private Estimate estimate(ReduceNode join, int side) {
        return estimates.of(join.inputs().get(side));
    }

    /** The keys must be the same when they are recomputed, and the join must drop unmatched rows of the other side. */
    private boolean canSupplyKeys(ReduceNode join, JoinType type, int side) {
        boolean keepsOtherSide = side == 0 ? type.keepsRight() : type.keepsLeft();
        return !keepsOtherSide
                && join.inputs().get(side).determinism() != Determinism.INDETERMINATE
                && estimate(join, 1 - side).fileBytes().isPresent();
    }

    /** Returns whether a side probably lacks many keys of the other. A semi join is a filter itself, so few keys suggest that. */
    private boolean lacksKeys(ReduceNode join, JoinType type, int side) {
        Estimate own = estimate(join, side);
        Estimate other = estimate(join, 1 - side);
        return own.isMoreFilteredThan(other)
                || (type == JoinType.SEMI
                        && side == 1
                        && own.fileBytes().isPresent()
                        && 2 * own.filteredBytes() < other.filteredBytes());
    }

    /**
     * Returns whether a side is joined by a key that combines both inputs of an earlier, larger join, as the third edge of a triangle
     * is. Few such combinations exist, and that join may return far more rows than its files suggest.
     */
    private boolean closesCycle(ReduceNode join, int side) {
        OptionalLong bytes = estimate(join, side).fileBytes();
        ExchangeNode other = join.exchanges().get(1 - side);
        if (bytes.isEmpty()
                || bytes.getAsLong() > estimate(join, 1 - side).fileBytes().orElseThrow() / 2
                || JoinDecisions.shuffleJoinType(InPlaceReductions.belowPipes(other.input()))
                        .filter(JoinType::emitsPairs)
                        .isEmpty()) {
            return false;
        }
        PartsRead withKey = FunctionReads.of(other.key()).read(PartsRead.ALL);
        PartsRead anyway = PartsRead.NOTHING;
        for (PlanNode rows = other.input(); rows instanceof PipeNode pipe; rows = pipe.input()) {
            // A filter passes its rows on, and what it tests may be in the key as well.
            if (!(pipe.operator() instanceof FilterOperator)) {
                withKey = pipe.operator().partsRead(withKey);
                anyway = pipe.operator().partsRead(anyway);
            }
        }
        PartsRead ofKey = withKey.withoutInspected().value();
        PartsRead ofOthers = anyway.withoutInspected().value();
        return !ofKey.isAll()
                && !ofKey.key().equals(ofOthers.key())
                && !ofKey.value().equals(ofOthers.value());
    }

    private Optional<PlanNode> addFilter(
            ReduceNode join, JoinType type, Source keys, List<PlanNode> exchanges, Request request) {
        int source = keys.side();
        ExchangeNode target = (ExchangeNode) exchanges.get(1 - source);
        // Any action may follow explain().
        boolean allowsSubpartitions = !request.isExplain() && request.sight() != PartitionVisibility.NUMBERS;
        PlanNode hashes = copies.reduce(
                join.callSite(),
                List.of(exchanges.get(source)),
                new ReduceOperator.KeyHashes(type, source, allowsSubpartitions));
        long bytes = estimate(join, 1 - source).fileBytes().orElseThrow();
        return context.filterByKeys(join.callSite(), copies.pairsOf(target), bytes, keys.isSelective(), hashes)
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
