package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.lambda.CapturedObjects;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * The functions of a plan as its tasks get them, which depends on the other code of their stages. A node in several stages counts
 * towards the last. Confined to one thread.
 */
final class TaskFunctions {

    /** The functions and operators in the stage of each node. */
    private final Map<PlanNode, List<Object>> stageCode = new HashMap<>();

    private final Map<PlanNode, IdentityHashMap<Object, Object>> known = new HashMap<>();

    /** @param nodes inputs first */
    TaskFunctions(List<PlanNode> nodes) {
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            List<Object> code = stageCode.computeIfAbsent(node, last -> new ArrayList<>());
            addCode(node, code);
            node.inputs().stream()
                    .filter(input -> !(input instanceof ExchangeNode))
                    .forEach(input -> stageCode.putIfAbsent(input, code));
        }
    }

    private static void addCode(PlanNode node, List<Object> code) {
        if (node instanceof PipeNode pipe) {
            code.add(pipe.operator());
        } else if (node instanceof ExchangeNode exchange) {
            code.addAll(List.of(exchange.key(), exchange.value()));
            exchange.combiner().ifPresent(code::add);
        } else if (node instanceof ReduceNode reduce) {
            code.add(reduce.operator());
        } else if (node instanceof MergeNode merge) {
            code.add(merge.operator());
        }
    }

    /** Returns the task's copy of a function of a node. */
    Object of(PlanNode node, Object function) {
        return known.computeIfAbsent(node, first -> new IdentityHashMap<>())
                .computeIfAbsent(
                        function, own -> CapturedObjects.asInTask(own, stageCode.getOrDefault(node, List.of())));
    }
}
