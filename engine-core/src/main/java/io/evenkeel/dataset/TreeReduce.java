package io.evenkeel.dataset;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.List;
import java.util.Optional;

/** Merges partition results in two steps: in about √n tasks for n partitions, and then on the driver. Stateless. */
final class TreeReduce {

    private TreeReduce() {}

    /** @param parts at most one row in each partition */
    static <A> Optional<A> merged(Dataset<A> parts, CallSite site, SerializableBiFunction<A, A, A> merge) {
        int width = (int) Math.ceil(Math.sqrt(parts.node.partitions()));
        PlanNode dealt = Reductions.plan(
                parts.session,
                site,
                new ReduceOperator.Rows(),
                List.of(new Side(
                        parts.node,
                        Projections.untyped(new Projections.NoKey<>()),
                        SameValue.function(),
                        Optional.empty())),
                new Partitioning.RoundRobin(width));
        Dataset<A> fewer = new Dataset<>(parts.session, dealt);
        return DriverFunctions.reduce(site, fewer.answersOf(site, Actions.reduce(merge)), merge);
    }
}
