package io.evenkeel.internal.optimizer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.PrunedComponents;
import io.evenkeel.internal.lambda.SelectedParts;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Makes shuffles of file records carry only the columns that downstream operators read. An exchange is written in pruned
 * form at most once: an action that needs other columns writes whole records, which serve all later actions that the
 * pruned form does not. The two forms can deliver their rows in different orders, but one job reads only one of them. The
 * input of a top-n is treated like an exchange. Tasks apply the other half of the rule, the pruning of scans.
 * Thread-safe: one lock.
 */
final class PruneColumns extends OptionalRule {

    private final PlanContext context;
    private final FixedNodes fixedNodes;
    private final NodeCopies copies;

    /** The nodes that a job has run with whole records. */
    @GuardedBy("this")
    private final Set<PlanNode> whole = Collections.newSetFromMap(new WeakHashMap<>());

    /** The latest pruned version of each node. */
    @GuardedBy("this")
    private final Map<PlanNode, PlanNode> pruned = new WeakHashMap<>();

    /** The pruned versions that a job has run, as opposed to those that were only explained. */
    @GuardedBy("this")
    private final Set<PlanNode> executed = Collections.newSetFromMap(new WeakHashMap<>());

    PruneColumns(PlanContext context, NodeCopies copies, FixedNodes fixedNodes) {
        super(RuleName.PRUNE_COLUMNS);
        this.fixedNodes = fixedNodes;
        this.context = context;
        this.copies = copies;
    }

    @Override
    public boolean produced(PlanNode node) {
        return node instanceof ExchangeNode exchange
                && selectionOf(exchange.value()).isPresent();
    }

    /** Returns whether a function only declares the columns that are read. */
    static boolean isSelection(Object function) {
        return function instanceof PrunedComponents || function instanceof SelectedParts;
    }

    /** Returns the selection with which a value function ends, if it has been pruned. */
    static Optional<Object> selectionOf(Object value) {
        return Projections.userFunctions(value).stream()
                .filter(PruneColumns::isSelection)
                .findAny();
    }
    /** Returns whether a selection has all columns of another one of the same rows. */
    private static boolean covers(Object selection, Object wanted) {
        return selection instanceof SelectedParts some
                ? some.read().and(((SelectedParts) wanted).read()).equals(some.read())
                : ((PrunedComponents) selection).covers((PrunedComponents) wanted);
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        Map<PlanNode, SerializableFunction<Object, Object>> required = RequiredColumns.of(plan, request.readers());
        if (required.isEmpty()) {
            return plan;
        }
        return fixedNodes.rewriteOthers(PlanOrder.of(plan), (node, inputs) -> {
            SerializableFunction<Object, Object> columns = required.get(node);
            if (columns != null) {
                PlanNode chosen = choose(node, columns);
                request.onExecution(finalPlan -> markExecuted(node, chosen));
                return chosen;
            }
            if (node instanceof ReduceNode reduce && !inputs.equals(node.inputs())) {
                return copies.once(
                        node,
                        inputs,
                        () -> copies.reduce(
                                node.callSite(), inputs, reduce.operator().partial()));
            }
            return copies.withInputs(node, inputs);
        });
    }

    private synchronized PlanNode choose(PlanNode node, SerializableFunction<Object, Object> wanted) {
        if (!isSelection(wanted)) {
            return node;
        }
        PlanNode earlier = pruned.get(node);
        if (earlier != null && executed.contains(earlier)) {
            return covers(selectionOf(inputOf(earlier).value()).orElseThrow(), wanted) ? earlier : node;
        } else if (whole.contains(node)) {
            return node;
        }
        if (earlier == null || !selectionOf(inputOf(earlier).value()).equals(Optional.of(wanted))) {
            KeyedInput input = inputOf(node);
            SerializableFunction<Object, Object> value = Projections.inTurn(input.value(), wanted);
            earlier = node instanceof ExchangeNode exchange
                    ? context.exchangeLike(exchange, input.rows(), input.key(), value)
                    : copies.pairs(node.callSite(), input.rows(), input.key(), value);
            pruned.put(node, earlier);
        }
        return earlier;
    }

    private static KeyedInput inputOf(PlanNode node) {
        return KeyedInput.of(node).orElseThrow();
    }

    private synchronized void markExecuted(PlanNode node, PlanNode chosen) {
        (chosen.equals(node) ? whole : executed).add(chosen);
    }
}
