package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Predicate pushdown through joins. A filter after a join stays where it is, and each input gets an {@link
 * ImpliedPredicate} for the rows that could not pass it. Later rules treat those like the filters of a user: they
 * broadcast an input that has become small, or build a runtime filter from it.
 *
 * <p>Only the first reader of a join gets such a copy of it. All others share the shuffles of the original, for which
 * the inputs are computed again, so the functions before the filter must be pure. Thread-safe: synchronized
 * collections.
 */
final class PushFilterThroughJoin extends OptionalRule {

    /** Larger plans come from loops; checking their purity for each filter would take too long. */
    private static final int MAX_NODES = 500;

    private final PlanContext context;
    private final NodeCopies copies;
    private final FixedNodes fixedNodes;
    private final CacheRegistry caches;

    /** The user's predicate from which each implied one was derived. */
    private final Map<Object, Object> origins = Collections.synchronizedMap(new WeakHashMap<>());

    /** The joins that a job has run, or has run a filtered copy of. */
    private final Set<PlanNode> executed = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    PushFilterThroughJoin(PlanContext context, NodeCopies copies, FixedNodes fixedNodes, CacheRegistry caches) {
        super(RuleName.PUSH_FILTER_THROUGH_JOIN);
        this.context = context;
        this.copies = copies;
        this.fixedNodes = fixedNodes;
        this.caches = caches;
    }

    @Override
    public boolean produced(PlanNode node) {
        return predicateOf(node).filter(origins::containsKey).isPresent();
    }

    private static Optional<SerializablePredicate<?>> predicateOf(PlanNode node) {
        return node instanceof PipeNode pipe && pipe.operator() instanceof FilterOperator<?> filter
                ? Optional.of(filter.predicate())
                : Optional.empty();
    }

    private boolean filtersJoin(PlanNode node) {
        return predicateOf(node).isPresent()
                && !produced(node)
                && JoinDecisions.isShuffleJoin(InPlaceReductions.belowPipes(node));
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        PlanNode rewritten = nodes.stream().anyMatch(this::filtersJoin) ? rewrite(nodes, request) : plan;
        request.onExecution(finalPlan -> {
            markExecuted(nodes);
            markExecuted(rewritten.equals(plan) ? List.of() : PlanOrder.of(rewritten));
        });
        return rewritten;
    }

    private void markExecuted(List<PlanNode> nodes) {
        nodes.stream().filter(JoinDecisions::isShuffleJoin).forEach(executed::add);
    }

    private PlanNode rewrite(List<PlanNode> nodes, Request request) {
        Set<PlanNode> kept = ObservedPartitions.needingAllRows(nodes, request.sight() == PartitionVisibility.NUMBERS);
        // An outer join distributes null keys round-robin, so their partitions depend on the rows before them.
        kept.addAll(ObservedPartitions.byOperators(nodes, false));
        Set<PlanNode> irreplaceable = new HashSet<>(nodes);
        irreplaceable.removeAll(fixedNodes.replaceable(nodes));
        Set<PlanNode> shared = PlanOrder.shared(nodes);
        return fixedNodes.rewriteOthers(nodes, (node, inputs) -> {
            PlanNode copy = copies.withInputs(node, inputs);
            PlanNode result = filtersJoin(node) && !kept.contains(node)
                    ? copies.once(copy, List.of(), () -> pushed((PipeNode) copy, irreplaceable))
                    : copy;
            if (shared.contains(node)) {
                irreplaceable.add(result);
            }
            return result;
        });
    }

    /** @param irreplaceable the nodes that must run as they are, or that have other readers */
    private PlanNode pushed(PipeNode filter, Set<PlanNode> irreplaceable) {
        SerializablePredicate<?> predicate = predicateOf(filter).orElseThrow();
        List<PlanNode> below = PlanOrder.of(filter.input());
        if (below.size() > MAX_NODES
                || filter.determinism() == Determinism.INDETERMINATE
                || below.stream().anyMatch(node -> isImpliedBy(node, predicate))
                || !ScannedBeans.isPure(below, caches)) {
            return filter;
        }
        JoinTree tree = JoinTree.of(filter.input(), node -> !irreplaceable.contains(node) && !executed.contains(node));
        if (!tree.hasJoin()) {
            return filter;
        }
        Decision decision = LambdaAnalyzer.portableDecision(predicate, tree.shape());
        PlanNode rows = tree.withLeaves(
                leaf -> ImpliedPredicate.of(decision, leaf.shape())
                        .map(implied -> filtered(leaf.node(), implied, filter))
                        .orElse(leaf.node()),
                copies);
        return rows.equals(filter.input()) ? filter : copies.copy(filter, List.of(rows));
    }

    /** The plans of the jobs that later rules start have been through this rule already. */
    private boolean isImpliedBy(PlanNode node, Object predicate) {
        return predicateOf(node).map(origins::get).filter(predicate::equals).isPresent();
    }

    private PlanNode filtered(PlanNode rows, SerializablePredicate<Object> implied, PipeNode origin) {
        origins.put(implied, predicateOf(origin).orElseThrow());
        return new PipeNode(
                context.newNode(), origin.callSite(), rows, new FilterOperator<>(implied), Determinism.DETERMINATE);
    }
}
