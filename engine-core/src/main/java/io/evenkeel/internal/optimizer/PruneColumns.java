package io.evenkeel.internal.optimizer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.SomeComponents;
import io.evenkeel.internal.lambda.SomeParts;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes shuffles of file records carry only the columns that downstream operators read. An exchange is written in pruned
 * form at most once: an action that needs other columns writes whole records, which serve all later actions that the
 * pruned form does not. The input of a top-n is treated like an exchange. Tasks apply the other half of the rule, the
 * pruning of scans. Thread-safe: one lock.
 *
 * <p>The two forms can deliver their rows in different orders, because reads are coalesced and split by size. Rows that
 * several jobs identify by position are therefore {@linkplain #pin pinned} to the form that the first job gets.
 */
final class PruneColumns extends OptionalRule {

    private final PlanContext context;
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

    /** The pinned nodes. */
    @GuardedBy("this")
    private final Map<PlanNode, Pin> pins = new WeakHashMap<>();

    /** The version of a pinned node. */
    private static final class Pin {
        boolean isDecided;

        /** Null if the node stays; a reference to it would keep the weak key alive. */
        @Nullable
        PlanNode copy;
    }

    PruneColumns(PlanContext context, NodeCopies copies) {
        super(RuleName.PRUNE_COLUMNS);
        this.context = context;
        this.copies = copies;
    }

    @Override
    public boolean produced(PlanNode node) {
        return node instanceof ExchangeNode exchange && isSelection(exchange.value());
    }

    /** Returns whether a function only declares the columns that are read. */
    static boolean isSelection(Object function) {
        return function instanceof SomeComponents || function instanceof SomeParts;
    }

    /** Returns whether a selection has all columns of another one of the same rows. */
    private static boolean covers(Object selection, Object wanted) {
        return selection instanceof SomeParts some
                ? some.read().and(((SomeParts) wanted).read()).equals(some.read())
                : ((SomeComponents) selection).covers((SomeComponents) wanted);
    }

    /** Makes all jobs read whole rows of a node, and compute them with the same exchanges. */
    synchronized void pin(PlanNode node) {
        pins.putIfAbsent(node, new Pin());
    }

    private synchronized boolean isPinned(PlanNode node) {
        return pins.containsKey(node);
    }

    /** Returns the version of a node that was rewritten: the first one if the node is pinned. */
    private synchronized PlanNode version(PlanNode node, PlanNode rewritten) {
        Pin pin = pins.get(node);
        if (pin == null) {
            return rewritten;
        } else if (!pin.isDecided) {
            pin.isDecided = true;
            pin.copy = rewritten.equals(node) ? null : rewritten;
        }
        return Objects.requireNonNullElse(pin.copy, node);
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        Set<PlanNode> pinned = nodes.stream().filter(this::isPinned).collect(Collectors.toSet());
        Map<PlanNode, SerializableFunction<Object, Object>> required =
                RequiredColumns.of(nodes, request.readers(), pinned);
        if (required.isEmpty() && pinned.isEmpty()) {
            return plan;
        }
        return NodeCopies.rewriteUp(
                nodes, (node, inputs) -> version(node, rewrite(node, inputs, required.get(node), request)));
    }

    private PlanNode rewrite(
            PlanNode node,
            List<PlanNode> inputs,
            @Nullable SerializableFunction<Object, Object> columns,
            Request request) {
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
    }

    private synchronized PlanNode choose(PlanNode node, SerializableFunction<Object, Object> wanted) {
        if (!isSelection(wanted)) {
            return node;
        }
        PlanNode earlier = pruned.get(node);
        if (earlier != null && executed.contains(earlier)) {
            return covers(inputOf(earlier).value(), wanted) ? earlier : node;
        } else if (whole.contains(node)) {
            return node;
        }
        if (earlier == null || !inputOf(earlier).value().equals(wanted)) {
            KeyedInput input = inputOf(node);
            earlier = node instanceof ExchangeNode exchange
                    ? context.exchangeLike(exchange, input.rows(), input.key(), wanted)
                    : copies.pairs(node.callSite(), input.rows(), input.key(), wanted);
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
