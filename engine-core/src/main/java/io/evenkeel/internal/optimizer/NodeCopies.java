package io.evenkeel.internal.optimizer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.UnionNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Copies plan nodes onto other inputs, and remembers one rule's replacements for as long as the original nodes are
 * reachable. Later actions thus get the same exchanges and reuse their shuffle output. Thread-safe: one lock.
 */
final class NodeCopies {

    /** @param node null if the original stays; a reference to it would keep the weak key alive */
    private record Replacement(
            List<PlanNode> inputs, @Nullable PlanNode node) {}

    private final PlanContext context;
    private final JoinDecisions joins;

    @GuardedBy("this")
    private final Map<PlanNode, List<Replacement>> replacements = new WeakHashMap<>();

    NodeCopies(PlanContext context, JoinDecisions joins) {
        this.context = context;
        this.joins = joins;
    }

    /** Returns the node itself if it has these inputs, or else its copy on them. */
    PlanNode withInputs(PlanNode node, List<PlanNode> inputs) {
        return inputs.equals(node.inputs()) ? node : once(node, inputs, () -> copy(node, inputs));
    }

    /** Returns what replaced a node with these inputs before, or else computes it, outside the lock. */
    PlanNode once(PlanNode node, List<PlanNode> inputs, Supplier<PlanNode> replacement) {
        return find(node, inputs).orElseGet(() -> remember(node, inputs, replacement.get()));
    }

    private synchronized Optional<PlanNode> find(PlanNode node, List<PlanNode> inputs) {
        return replacements.getOrDefault(node, List.of()).stream()
                .filter(earlier -> earlier.inputs().equals(inputs))
                .findFirst()
                .map(earlier -> Objects.requireNonNullElse(earlier.node(), node));
    }

    private synchronized PlanNode remember(PlanNode node, List<PlanNode> inputs, PlanNode replacement) {
        Optional<PlanNode> concurrent = find(node, inputs);
        if (concurrent.isEmpty()) {
            replacements
                    .computeIfAbsent(node, unknown -> new ArrayList<>())
                    .add(new Replacement(inputs, replacement.equals(node) ? null : replacement));
        }
        return concurrent.orElse(replacement);
    }

    /** Returns a new node that does the same on other inputs. */
    PlanNode copy(PlanNode node, List<PlanNode> inputs) {
        PlanNode copy;
        if (node instanceof PipeNode pipe) {
            copy = new PipeNode(context.newNode(), node.callSite(), inputs.get(0), pipe.operator(), pipe.promise());
        } else if (node instanceof UnionNode) {
            copy = new UnionNode(context.newNode(), node.callSite(), inputs);
        } else if (node instanceof MergeNode merge) {
            copy = new MergeNode(context.newNode(), node.callSite(), inputs, merge.operator());
        } else if (node instanceof CacheNode cache) {
            copy = context.cacheLike(cache, inputs.get(0));
        } else if (node instanceof ExchangeNode exchange) {
            copy = context.exchangeLike(exchange, inputs.get(0), exchange.key(), exchange.value());
        } else {
            copy = reduce(node.callSite(), inputs, ((ReduceNode) node).operator());
        }
        joins.of(node).ifPresent(decision -> joins.put(copy, decision));
        return copy;
    }

    ReduceNode reduce(CallSite site, List<PlanNode> exchanges, ReduceOperator operator) {
        return new ReduceNode(
                context.newNode(),
                site,
                exchanges.stream().map(ExchangeNode.class::cast).toList(),
                operator);
    }

    /** Returns the keys and values that an exchange would write, as pairs. */
    PlanNode pairsOf(PlanNode node) {
        ExchangeNode exchange = (ExchangeNode) node;
        return pairs(exchange.callSite(), exchange.input(), exchange.key(), exchange.value());
    }

    PlanNode pairs(
            CallSite site,
            PlanNode rows,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value) {
        Operator<?, ?> toPairs = new MapOperator<>(site.operation(), new Projections.ToPair<>(key, value));
        return new PipeNode(context.newNode(), site, rows, toPairs, Determinism.DETERMINATE);
    }
}
