package io.evenkeel.internal.plan;

import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.DecimalCombiner;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.NumberCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.operator.ContentOperator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds operators that place rows by computed values. Such a row moves to another partition if its
 * value differs when it is recomputed, as a sum of doubles may (SPARK-51756). Stateless.
 */
public final class ValueRouting {

    private ValueRouting() {}

    /** Returns whether a plan places rows by values that may depend on the order in which they were computed. */
    public static boolean mayMoveRows(PlanNode plan) {
        Set<PlanNode> inexact = new HashSet<>();
        for (PlanNode node : PlanOrder.of(plan)) {
            boolean hasInexactInput = node.inputs().stream().anyMatch(inexact::contains);
            if (hasInexactInput && routesByValue(node)) {
                return true;
            } else if (hasInexactInput || computesFromOrder(node)) {
                inexact.add(node);
            }
        }
        return false;
    }

    /** Returns whether the keys of an exchange may be such values, as in a sort or an aggregation by a sum. */
    public static boolean hasCheckedKeys(ExchangeNode exchange) {
        if (exchange.partitions() == 1
                || exchange.partitioning() instanceof Partitioning.RoundRobin
                || exchange.determinism() != Determinism.UNORDERED) {
            return false;
        } else if (isByContent(exchange)) {
            return true; // a row may hold a value that differs between JVMs, such as a list of a set's elements
        }
        Set<PlanNode> seen = new HashSet<>();
        Deque<PlanNode> left = new ArrayDeque<>(exchange.inputs());
        while (!left.isEmpty()) {
            PlanNode node = left.remove();
            if (computesFromOrder(node)) {
                return true;
            }
            node.inputs().stream()
                    .filter(input -> input.determinism() != Determinism.DETERMINATE && seen.add(input))
                    .forEach(left::add);
        }
        return false;
    }

    /** Returns whether a node is an exchange of rows by the hash of their content. */
    public static boolean isByContent(PlanNode node) {
        PlanNode input = node instanceof ExchangeNode exchange ? exchange.input() : null;
        while (input instanceof PipeNode pipe && !(pipe.operator() instanceof ContentOperator)) {
            input = pipe.input();
        }
        return input instanceof PipeNode;
    }

    private static boolean routesByValue(PlanNode node) {
        if (node instanceof ExchangeNode exchange) {
            return exchange.partitions() > 1 && exchange.input().determinism() == Determinism.UNORDERED;
        }
        return node instanceof PipeNode pipe && pipe.operator().routesByValue();
    }

    private static boolean computesFromOrder(PlanNode node) {
        return ReduceNode.operatorOf(node)
                .filter(operator -> computesFromOrder(operator, node))
                .isPresent();
    }

    private static boolean computesFromOrder(ReduceOperator operator, PlanNode node) {
        if (operator instanceof ReduceOperator.Aggregate aggregate) {
            return !isExact(aggregate.combiner());
        }
        boolean keepsValues = operator instanceof ReduceOperator.Rows
                || operator instanceof ReduceOperator.Pairs
                || operator instanceof ReduceOperator.Sort
                || operator instanceof ReduceOperator.Join;
        return !keepsValues && node.determinism() != Determinism.DETERMINATE;
    }

    /** Returns whether the result of a combiner is the same for any order of its values. */
    public static boolean isExact(Combiner<?, ?> combiner) {
        if (combiner instanceof PartsCombiner<?> several) {
            return several.parts().stream().allMatch(part -> isExact(part.combiner()));
        }
        return combiner instanceof LongCombiner
                || combiner instanceof DecimalCombiner
                || (combiner instanceof NumberCombiner numbers && numbers.kind() == NumberCombiner.Kind.LONG_SUM);
    }
}
