package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.KeyConversions;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The joins, maps and filters through which a filter may be pushed down: their functions are pure and cannot
 * throw, and dropping an input row drops just the output rows that contain it. Any other node is a leaf. A node that
 * is read twice, as in a self join, occurs twice. Immutable.
 *
 * @param shape that of the node's rows
 * @param inputs those whose rows may be dropped, by their index; none for a leaf
 */
record JoinTree(PlanNode node, ValueShape shape, Map<Integer, JoinTree> inputs) {

    /** Bounds the work for the plans of loops, in which self joins double the size of the tree. */
    private static final int MAX_NODES = 100;

    /** Returns the tree that ends with a node, and passes through only nodes that may be replaced. */
    static JoinTree of(PlanNode root, Predicate<PlanNode> isReplaceable) {
        return new Builder(isReplaceable).of(root);
    }

    boolean hasJoin() {
        return (node instanceof ReduceNode && !inputs.isEmpty())
                || inputs.values().stream().anyMatch(JoinTree::hasJoin);
    }

    /** Returns the plan in which each leaf is replaced; the node itself if none changes. */
    PlanNode withLeaves(Function<JoinTree, PlanNode> replacement, NodeCopies copies) {
        if (inputs.isEmpty()) {
            return replacement.apply(this);
        }
        List<PlanNode> replaced = new ArrayList<>(node.inputs());
        inputs.forEach((index, input) -> replaced.set(index, input.withLeaves(replacement, copies)));
        return replaced.equals(node.inputs()) ? node : copies.copy(node, replaced);
    }

    /** Confined to one thread. */
    private static final class Builder {
        private final Predicate<PlanNode> isReplaceable;
        private final IntSupplier ids = IntStream.iterate(0, id -> id + 1).iterator()::nextInt;
        private int nodes;

        Builder(Predicate<PlanNode> isReplaceable) {
            this.isReplaceable = isReplaceable;
        }

        JoinTree of(PlanNode node) {
            if (++nodes > MAX_NODES) {
                return unknown(node);
            } else if (node instanceof SourceNode source) {
                return ScannedRows.layout(source.source())
                        .map(layout ->
                                ValueShape.of(layout.form(), source.source().columnsWithoutNulls(), ids))
                        .map(shape -> new JoinTree(node, shape, Map.of()))
                        .orElseGet(() -> unknown(node));
            } else if (node instanceof CacheNode cache) {
                return new JoinTree(node, of(cache.input()).shape, Map.of());
            } else if (node instanceof PipeNode pipe) {
                return piped(pipe);
            }
            return node instanceof ReduceNode reduce && reduce.operator() instanceof ReduceOperator.Join join
                    ? joined(reduce, join)
                    : unknown(node);
        }

        private JoinTree unknown(PlanNode node) {
            return new JoinTree(node, ValueShape.opaque(Object.class, ids), Map.of());
        }

        private JoinTree piped(PipeNode pipe) {
            if (pipe.operator() instanceof MapOperator<?, ?> map) {
                return mapped(pipe, of(pipe.input()), map.function(), true);
            } else if (pipe.operator() instanceof FilterOperator<?> filter) {
                JoinTree input = of(pipe.input());
                return above(
                        pipe,
                        input.shape,
                        input,
                        isTotal(LambdaAnalyzer.portableDecision(filter.predicate(), input.shape)));
            } else if (pipe.operator() instanceof NameOperator) {
                JoinTree input = of(pipe.input());
                return above(pipe, input.shape, input, true);
            }
            return unknown(pipe);
        }

        /** Returns whether a predicate returns true or false for every row, and has no other effect. */
        private static boolean isTotal(Decision decision) {
            return decision instanceof Decision.Branch branch
                    ? isTotal(branch.ifTrue()) && isTotal(branch.ifFalse())
                    : decision != Decision.Outcome.UNKNOWN;
        }

        private JoinTree mapped(PlanNode node, JoinTree input, SerializableFunction<?, ?> function, boolean mayPass) {
            Analysis analysis = LambdaAnalyzer.analyze(function, input.shape);
            return above(node, input.shape.after(analysis.result(), ids), input, mayPass && analysis.isRemovable());
        }

        private JoinTree above(PlanNode node, ValueShape shape, JoinTree input, boolean passes) {
            return new JoinTree(node, shape, passes && isReplaceable.test(node) ? Map.of(0, input) : Map.of());
        }

        /** Returns the tree of an exchange, with the shape of its values. */
        private JoinTree side(ExchangeNode exchange) {
            JoinTree input = of(exchange.input());
            List<SerializableFunction<Object, Object>> steps = new ArrayList<>(Projections.steps(exchange.key()));
            while (!steps.isEmpty() && KeyConversions.includes(steps.get(steps.size() - 1))) {
                steps.remove(steps.size() - 1);
            }
            SerializableFunction<Object, Object> key = steps.stream().reduce(SameValue.function(), Projections::inTurn);
            boolean mayPass = !exchange.isReused()
                    && LambdaAnalyzer.analyze(key, input.shape).isRemovable();
            return mapped(exchange, input, exchange.value(), mayPass);
        }

        private JoinTree joined(ReduceNode node, ReduceOperator.Join join) {
            JoinType type = join.type();
            List<JoinTree> sides = node.exchanges().stream().map(this::side).toList();
            ValueShape left = sides.get(0).shape;
            ValueShape right = sides.get(1).shape;
            ValueShape value = type.emitsPairs()
                    ? ValueShape.pair(
                            type.keepsRight() ? left.orNull(ids) : left,
                            type.keepsLeft() ? right.orNull(ids) : right,
                            ids)
                    : left;
            // The rows of a side that may be read in parts do not affect each other's results.
            Set<Integer> independent = isReplaceable.test(node) ? join.traits().splittable() : Set.of();
            Map<Integer, JoinTree> inputs = new HashMap<>();
            independent.stream()
                    .filter(side -> !sides.get(side).inputs.isEmpty())
                    .forEach(side -> inputs.put(side, sides.get(side)));
            return new JoinTree(node, ValueShape.pair(ValueShape.opaque(Object.class, ids), value, ids), inputs);
        }
    }
}
