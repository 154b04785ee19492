package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.TopCombiner;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;

/**
 * Restores the exchanges that {@link RemoveRedundantExchange} has omitted, where a broadcast join saves a larger one. A node that
 * reduces in place returns the same rows, in the same partitions, as one that reads exchanges. Thread-safe.
 */
final class InPlaceReductions {
    private final PlanContext context;
    private final NodeCopies copies;

    InPlaceReductions(PlanContext context, JoinDecisions joins) {
        this.context = context;
        this.copies = new NodeCopies(context, joins);
    }

    /** Returns the side of a join in place that is shuffled to the partitions of the other; -1 if there is none, or no such join. */
    static int shuffledSide(PlanNode node) {
        if (node instanceof MergeNode merge
                && ReduceNode.operatorOf(node).orElse(null) instanceof ReduceOperator.AnyJoin) {
            for (int side = 0; side < node.inputs().size(); side++) {
                if (merge.shuffles(side)
                        && ((ReduceNode) merge.inputs().get(side)).operator() instanceof ReduceOperator.Pairs) {
                    return side;
                }
            }
        }
        return -1;
    }

    /** Returns whether a node is a join that shuffles at least one side. */
    static boolean isShufflingJoin(PlanNode node) {
        return JoinDecisions.isShuffleJoin(node) || shuffledSide(node) >= 0;
    }

    /** Returns that join if a node aggregates in its partitions, and could shuffle partial results instead; otherwise empty. */
    static Optional<PlanNode> joinBelowAggregation(PlanNode node) {
        if (!(node instanceof MergeNode
                && ReduceNode.operatorOf(node).orElse(null) instanceof ReduceOperator.Aggregate aggregate
                && inPlace(node).combinesOnMapSide())) {
            return Optional.empty();
        }
        return Optional.of(belowPipes(node.inputs().get(0)))
                .filter(join -> isShufflingJoin(join) && mergesSafely(aggregate.combiner()));
    }

    /** In place, states are neither serialised nor merged, so a program may work although its own could not be. */
    private static boolean mergesSafely(Combiner<?, ?> combiner) {
        if (combiner instanceof PartsCombiner<?> several) {
            return several.parts().stream().allMatch(part -> mergesSafely(part.combiner()));
        }
        if (combiner instanceof ObjectCombiner<?, ?> own) {
            return own.create() instanceof SameValue && Purity.isPureCombiner(own) && takesPlainValues(own.add());
        }
        return !(combiner instanceof TopCombiner);
    }

    /** Returns whether a function is declared on single values or records of these, which have no transient fields. */
    private static boolean takesPlainValues(Object reducer) {
        Class<?> type = SerializedLambdas.of(reducer)
                .<Class<?>>map(lambda -> MethodType.fromMethodDescriptorString(
                                lambda.getInstantiatedMethodType(),
                                reducer.getClass().getClassLoader())
                        .returnType())
                .orElse(Object.class);
        return RecordShape.isImmutable(type);
    }

    /** Returns the node at which the row operations that end with a node begin. */
    static PlanNode belowPipes(PlanNode node) {
        PlanNode at = node;
        while (at instanceof PipeNode pipe) {
            at = pipe.input();
        }
        return at;
    }

    /** Returns a join that has a {@link #shuffledSide} as a shuffle join of the given inputs. */
    ReduceNode shuffleJoin(PlanNode join, List<PlanNode> inputs) {
        return (ReduceNode) copies.once(join, inputs, () -> {
            int side = shuffledSide(join);
            ExchangeNode shuffled = ((ReduceNode) inputs.get(side)).exchanges().get(0);
            MergeOperator.KeyedSide other = inPlace(join).sides().get(1 - side);
            ExchangeNode added = context.exchangeLike(shuffled, inputs.get(1 - side), other.key(), other.value());
            return copies.reduce(
                    join.callSite(),
                    side == 0 ? List.of(shuffled, added) : List.of(added, shuffled),
                    inPlace(join).operator());
        });
    }

    /** Returns an aggregation above a join as one that shuffles the given input, which has lost the partitions of that join. */
    PlanNode shuffledAggregation(PlanNode aggregation, PlanNode join, List<PlanNode> inputs) {
        return copies.once(aggregation, inputs, () -> {
            ReduceNode reader = (ReduceNode)
                    (join instanceof ReduceNode ? join : join.inputs().get(shuffledSide(join)));
            ReduceOperator.Aggregate operator =
                    (ReduceOperator.Aggregate) inPlace(aggregation).operator();
            ExchangeNode exchange = context.combiningExchange(
                    aggregation.callSite(),
                    inputs.get(0),
                    inPlace(aggregation).sides().get(0),
                    reader.exchanges().get(0).partitioning(),
                    operator.combiner());
            return copies.reduce(aggregation.callSite(), List.of(exchange), operator);
        });
    }

    private static MergeOperator.ReduceInPlace inPlace(PlanNode node) {
        return (MergeOperator.ReduceInPlace) ((MergeNode) node).operator();
    }
}
