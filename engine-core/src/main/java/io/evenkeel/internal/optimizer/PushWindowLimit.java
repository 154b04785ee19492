package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.window.PartialGroupLimit;
import io.evenkeel.internal.exec.window.WindowSpec;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Puts a {@link PartialGroupLimit} before the shuffle of a window that only a filter on the rank reads. Any other
 * reader of the window shuffles its input again, which must therefore be pure and deterministic. Thread-safe.
 */
final class PushWindowLimit extends OptionalRule {
    private final PlanContext context;
    private final NodeCopies copies;
    private final FixedNodes fixedNodes;

    PushWindowLimit(PlanContext context, NodeCopies copies, FixedNodes fixedNodes) {
        super(RuleName.PUSH_WINDOW_LIMIT);
        this.context = context;
        this.copies = copies;
        this.fixedNodes = fixedNodes;
    }

    @Override
    public boolean produced(PlanNode node) {
        return node instanceof PipeNode pipe && pipe.operator() instanceof PartialGroupLimit;
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        if (nodes.stream().noneMatch(PushWindowLimit::filtersWindow)) {
            return plan;
        }
        Set<PlanNode> shared = PlanOrder.shared(nodes);
        Set<PlanNode> kept = ObservedPartitions.needingAllRows(nodes, false);
        return fixedNodes.rewriteOthers(nodes, (node, inputs) -> {
            PlanNode copy = copies.withInputs(node, inputs);
            boolean applies = filtersWindow(node)
                    && !kept.contains(node)
                    && !shared.contains(inputOf(node))
                    && !shared.contains(inputOf(inputOf(node)));
            return applies ? copies.once(copy, List.of(), () -> pushed((PipeNode) copy)) : copy;
        });
    }

    private static PlanNode inputOf(PlanNode node) {
        return node.inputs().get(0);
    }

    private static boolean filtersWindow(PlanNode node) {
        return node instanceof PipeNode filter
                && filter.operator() instanceof FilterOperator
                && filter.input() instanceof PipeNode select
                && select.input() instanceof ReduceNode reduce
                && reduce.operator() instanceof ReduceOperator.Window;
    }

    private PlanNode pushed(PipeNode filter) {
        PipeNode select = (PipeNode) filter.input();
        ReduceNode window = (ReduceNode) select.input();
        ExchangeNode exchange = window.exchanges().get(0);
        WindowSpec spec = ((ReduceOperator.Window) window.operator())
                .readBy(List.of(select.operator(), filter.operator()))
                .spec();
        Optional<PartialGroupLimit> limit = mayLimit(exchange)
                ? PartialGroupLimit.of(
                        exchange.key(), spec, SchemaLineage.of(exchange.input()).map(KnownSchemas::formOf))
                : Optional.empty();
        if (limit.isEmpty()) {
            return filter;
        }
        PlanNode rows = new PipeNode(
                context.newNode(), exchange.callSite(), exchange.input(), limit.get(), Determinism.DETERMINATE);
        for (PlanNode node : List.of(exchange, window, select, filter)) {
            rows = copies.copy(node, List.of(rows));
        }
        return rows;
    }

    private boolean mayLimit(ExchangeNode exchange) {
        return !produced(exchange.input())
                && exchange.determinism() == Determinism.DETERMINATE
                && exchange.partitioning() instanceof Partitioning.Hash
                && (exchange.value() instanceof SameValue || PruneColumns.isSelection(exchange.value()))
                && ScannedBeans.hasPureRowFunctions(exchange);
    }
}
