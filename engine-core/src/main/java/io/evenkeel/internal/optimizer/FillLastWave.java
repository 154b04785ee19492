package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.internal.plan.ValueRouting;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Rounds the number of reducers up to a multiple of the task slots. Hash partitions take about equally long, so five of
 * them occupy two slots for as long as six do.
 *
 * <p>A dataset keeps its partition count, on which programs and JDBC ledgers rely, so the rule applies only where
 * nothing observes the partitions. A later plan that does repeats the shuffle and all after it, which must therefore
 * call only pure functions and return the same rows. To keep that rare, only an action that writes files resizes an
 * exchange, and others reuse the form that has run. Thread-safe: synchronized collections.
 */
final class FillLastWave extends OptionalRule {
    /** With more waves, or smaller files, the idle slots cost too little. */
    private static final int MAX_WAVES = 8;

    private static final long MIN_FILE_BYTES = 32 << 20;

    private final PlanContext context;
    private final Estimates estimates;
    private final FixedNodes fixedNodes;
    private final NodeCopies copies;

    /** The exchange with more reducers that was planned for each original one. */
    private final Map<PlanNode, PlanNode> resized = Collections.synchronizedMap(new WeakHashMap<>());

    private final Set<PlanNode> executed = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    FillLastWave(PlanContext context, Estimates estimates, NodeCopies copies, FixedNodes fixedNodes) {
        super(RuleName.FILL_LAST_WAVE);
        this.context = context;
        this.estimates = estimates;
        this.copies = copies;
        this.fixedNodes = fixedNodes;
    }

    /** Records the exchanges of any plan that is about to run. */
    void markExecuted(PlanNode plan) {
        PlanOrder.of(plan).stream().filter(ExchangeNode.class::isInstance).forEach(executed::add);
    }

    @Override
    public boolean produced(PlanNode node) {
        return resized.containsValue(node);
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        boolean writesFiles = request.sight() == PartitionVisibility.COUNT;
        if (!writesFiles && (request.sight() != PartitionVisibility.NONE || resized.isEmpty())) {
            return plan;
        }
        List<PlanNode> nodes = PlanOrder.of(plan);
        if (nodes.stream().noneMatch(node -> node instanceof ReduceNode && pays(node))) {
            return plan;
        }
        Set<PlanNode> observed =
                ObservedPartitions.of(nodes, false, (node, isObserved) -> isObserved || !takesAnyPartitions(node));
        PlanNode rewritten = fixedNodes.rewriteOthers(nodes, (node, inputs) -> {
            boolean resizes = node instanceof ReduceNode
                    && Collections.disjoint(observed, node.inputs())
                    && (inputs.stream().map(resized::get).allMatch(executed::contains)
                            || (writesFiles && pays(node) && inputs.stream().allMatch(this::mayResize)));
            return copies.withInputs(node, resizes ? resize(inputs) : inputs);
        });
        if (!request.isExplain()) {
            // The final plan may have a copy of an exchange with a runtime filter in its place.
            request.onExecution(finalPlan -> markExecuted(rewritten));
        }
        return rewritten;
    }

    private static boolean takesAnyPartitions(PlanNode node) {
        if (node instanceof PipeNode pipe) {
            return ObservedPartitions.isIndifferent(pipe);
        } else if (node instanceof MergeNode merge) {
            return merge.operator() instanceof MergeOperator.ReduceInPlace
                    && merge.inputs().size() == 1;
        } else if (node instanceof ExchangeNode exchange) {
            return ignoresOrder(exchange) && ScannedBeans.hasPureMapStage(exchange);
        }
        return node instanceof UnionNode || node instanceof ReduceNode;
    }

    private boolean pays(PlanNode reduce) {
        int slots = context.waveSize();
        return reduce.partitions() % slots != 0
                && reduce.partitions() > slots
                && reduce.partitions() < MAX_WAVES * slots
                && estimates.of(reduce).fileBytes().orElse(0) >= MIN_FILE_BYTES;
    }

    private boolean mayResize(PlanNode node) {
        ExchangeNode exchange = (ExchangeNode) node;
        return exchange.partitioning() instanceof Partitioning.Hash hash
                && !hash.isCountExplicit()
                && !executed.contains(exchange)
                && (exchange.input().determinism() == Determinism.DETERMINATE || ignoresOrder(exchange))
                && ScannedBeans.hasPureMapStage(exchange);
    }

    private static boolean ignoresOrder(ExchangeNode exchange) {
        return exchange.determinism() != Determinism.INDETERMINATE
                && exchange.combiner().filter(ValueRouting::isExact).isPresent();
    }

    /**
     * The exchanges of one operator must keep equal counts, although a cluster may have grown since one was planned.
     */
    private List<PlanNode> resize(List<PlanNode> exchanges) {
        int planned = exchanges.get(0).partitions();
        Partitioning filled = new Partitioning.Hash(planned + Math.floorMod(-planned, context.waveSize()));
        List<PlanNode> others = exchanges.stream()
                .map(exchange -> resized.computeIfAbsent(
                        exchange, original -> context.exchangeLike((ExchangeNode) original, filled)))
                .toList();
        return others.stream().mapToInt(PlanNode::partitions).distinct().count() == 1 ? others : exchanges;
    }
}
