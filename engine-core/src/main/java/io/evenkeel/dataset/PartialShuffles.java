package io.evenkeel.dataset;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.task.PartsThroughShuffles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Plans shuffles of records from files so that they bring only the components that an action looks at. A shuffle is written in
 * part once at most: an action that looks at more gets the whole one, which then serves all. Thread-safe.
 */
final class PartialShuffles {

    private final EngineSession session;

    /** The exchanges that bring whole records to some action. */
    @GuardedBy("this")
    private final Set<PlanNode> whole = Collections.newSetFromMap(new WeakHashMap<>());

    /** Those that bring parts of records, by the exchange in whose place they are. */
    @GuardedBy("this")
    private final Map<PlanNode, ExchangeNode> partial = new WeakHashMap<>();

    /** Nodes that were made anew on other inputs, so that their shuffles serve later actions. */
    @GuardedBy("this")
    private final Map<PlanNode, List<PlanNode>> known = new WeakHashMap<>();

    PartialShuffles(EngineSession session) {
        this.session = session;
    }

    /**
     * The plan that gives the same rows, as far as they are looked at.
     *
     * @param readers the functions that look at them; null for who may look at all there is, or keeps them
     */
    PlanNode planned(PlanNode plan, @Nullable List<SerializableFunction<Object, Object>> readers) {
        Map<PlanNode, SerializableFunction<Object, Object>> read = PartsThroughShuffles.of(plan, readers);
        return read.isEmpty() ? plan : remade(plan, read);
    }

    private synchronized PlanNode remade(PlanNode plan, Map<PlanNode, SerializableFunction<Object, Object>> read) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        Set<PlanNode> movable = RemadeNodes.movable(nodes);
        Map<PlanNode, PlanNode> planned = new HashMap<>();
        for (PlanNode node : nodes) {
            SerializableFunction<Object, Object> values = read.get(node);
            PlanNode made = node;
            if (values != null) {
                made = exchange((ExchangeNode) node, movable.contains(node) ? values : null);
            } else if (movable.contains(node)) {
                made = remade(
                        node,
                        node.inputs().stream()
                                .map(input -> planned.getOrDefault(input, input))
                                .toList());
            }
            planned.put(node, made);
        }
        return planned.getOrDefault(plan, plan);
    }

    /** @param values gives what is looked at; null if the exchange can't be replaced */
    @GuardedBy("this")
    private ExchangeNode exchange(ExchangeNode exchange, @Nullable SerializableFunction<Object, Object> values) {
        ExchangeNode before = partial.get(exchange);
        if (values == null || values.equals(exchange.value()) || whole.contains(exchange)) {
            whole.add(exchange);
            return exchange;
        } else if (before == null) {
            ExchangeNode made = session.exchange(
                    exchange.callSite(),
                    exchange.input(),
                    exchange.key(),
                    values,
                    exchange.partitioning(),
                    exchange.combiner());
            partial.put(exchange, made);
            return made;
        } else if (!PartsThroughShuffles.covers(before.value(), values)) {
            whole.add(exchange);
            return exchange;
        }
        return before;
    }

    @GuardedBy("this")
    private PlanNode remade(PlanNode node, List<PlanNode> inputs) {
        if (inputs.equals(node.inputs())) {
            return node;
        }
        List<PlanNode> earlier = known.computeIfAbsent(node, unknown -> new ArrayList<>());
        for (PlanNode made : earlier) {
            if (made.inputs().equals(inputs)) {
                return made;
            }
        }
        PlanNode made = node instanceof ReduceNode reduce
                ? RemadeNodes.reduce(session, reduce, inputs, reduce.operator().partial())
                : RemadeNodes.on(session, node, inputs);
        earlier.add(made);
        return made;
    }
}
