package io.evenkeel.dataset;

import io.evenkeel.internal.dataset.SkewStrategies;
import io.evenkeel.internal.operator.FilterOperator;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Plans a join so that a side of which conditions leave a part is shuffled first, and the other side brings only rows whose keys
 * that one may have. Rows and partitions of the join stay the same. Confined to one thread.
 */
final class FilteredJoins {

    /** What a condition is taken to leave. It only decides which side goes first, so nothing is looked at for it. */
    private static final double LEFT_BY_CONDITION = 0.25;

    private final EngineSession session;
    private final SkewStrategies strategies;
    private final Map<PlanNode, OptionalLong> sizes;

    /** Which share of their keys nodes are taken to leave. */
    private final Map<PlanNode, Double> shares = new HashMap<>();

    /** @param sizes how many bytes of files the rows of nodes come from */
    FilteredJoins(EngineSession session, SkewStrategies strategies, Map<PlanNode, OptionalLong> sizes) {
        this.session = session;
        this.strategies = strategies;
        this.sizes = sizes;
    }

    /** Takes note of a node, behind those that it reads. */
    void see(PlanNode node) {
        DoubleSummaryStatistics ofInputs =
                node.inputs().stream().mapToDouble(this::share).summaryStatistics();
        double share = node.inputs().isEmpty() ? 1 : ofInputs.getMax();
        if (node instanceof PipeNode pipe && pipe.operator() instanceof FilterOperator) {
            share *= LEFT_BY_CONDITION;
        } else if (node instanceof ReduceNode reduce && reduce.operator() instanceof ReduceOperator.Join join) {
            share = keeps(join.type(), 0) || keeps(join.type(), 1) ? share : ofInputs.getMin() * ofInputs.getMax();
        }
        shares.put(node, share);
    }

    private double share(PlanNode node) {
        return shares.getOrDefault(node, 1.0);
    }

    private static boolean keeps(JoinType type, int side) {
        return side == 0 ? type.keepsLeft() : type.keepsRight();
    }

    /**
     * The join with one side filtered; empty where that is not allowed, or would not pay. May run a job.
     *
     * @param exchanges what has become of those of the join
     */
    Optional<PlanNode> planned(ReduceNode join, List<PlanNode> exchanges) {
        JoinType type = ((ReduceOperator.Join) join.operator()).type();
        int first = leftBytes(join, 0) <= leftBytes(join, 1) ? 0 : 1;
        if (!mayGoFirst(join, type, first)) {
            first = 1 - first;
        }
        return mayGoFirst(join, type, first) ? filtered(join, type, first, exchanges) : Optional.empty();
    }

    private double leftBytes(ReduceNode join, int side) {
        return size(join, side).orElse(0) * share(join.inputs().get(side));
    }

    private OptionalLong size(ReduceNode join, int side) {
        return sizes.getOrDefault(join.inputs().get(side), OptionalLong.empty());
    }

    /** Keys that may be others when they are computed again tell nothing. */
    private boolean mayGoFirst(ReduceNode join, JoinType type, int side) {
        PlanNode first = join.inputs().get(side);
        return share(first) < 1
                && first.determinism() != Determinism.INDETERMINATE
                && !keeps(type, 1 - side)
                && size(join, 1 - side).isPresent();
    }

    private Optional<PlanNode> filtered(ReduceNode join, JoinType type, int first, List<PlanNode> exchanges) {
        ExchangeNode other = (ExchangeNode) exchanges.get(1 - first);
        PlanNode hashes = RemadeNodes.reduce(
                session, join, List.of(exchanges.get(first)), new ReduceOperator.KeyHashes(type, first));
        return strategies
                .withKeys(
                        new PlanRewriting(session, join.callSite()),
                        SmallSides.side(session, other),
                        size(join, 1 - first).orElseThrow(),
                        new Dataset<long[]>(session, hashes))
                .map(rows -> {
                    List<PlanNode> both = new ArrayList<>(exchanges);
                    both.set(
                            1 - first,
                            session.exchange(
                                    other.callSite(),
                                    rows.node,
                                    new Projections.PairKey<>(),
                                    new Projections.PairValue<>(),
                                    other.partitioning(),
                                    other.combiner()));
                    return RemadeNodes.on(session, join, both);
                });
    }
}
