package io.evenkeel.dataset;

import io.evenkeel.function.Partitioner;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.PulledRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Merges partition results in two steps: in about √n tasks for n partitions, and then on the driver. Stateless. */
final class TreeReduce {

    private TreeReduce() {}

    /**
     * Applies a function to the rows of each task, and pairs its results with the task's number.
     *
     * @param seesPartitions whether there must be one task for each partition
     */
    record PerTask<T, A>(String name, SerializableFunction<Iterator<T>, Iterator<A>> function, boolean seesPartitions)
            implements Operator<T, Pair<Integer, A>> {

        @Override
        public String whyPartitionsMatter() {
            return ZeroValues.NOT_NEUTRAL;
        }

        @Override
        public Records<Pair<Integer, A>> open(Records<T> input, TaskContext context) throws Exception {
            List<Pair<Integer, A>> results = new ArrayList<>();
            int task = context.attempt().partition().value();
            function.apply(new PulledRows<>(input)).forEachRemaining(result -> results.add(new Pair<>(task, result)));
            return new IteratorRecords<>(results.iterator(), input::close);
        }
    }

    /** Distributes the results of tasks round-robin. */
    private record ByTask(int partitions) implements Partitioner<Object> {

        @Override
        public int partition(Object task) {
            return (Integer) task % partitions;
        }
    }

    /** @param perTask returns at most one result */
    static <T, A> Optional<A> merged(
            Dataset<T> rows, CallSite site, PerTask<T, A> perTask, SerializableBiFunction<A, A, A> merge) {
        Dataset<A> parts = new Dataset<>(rows.session, rows.pipeInOrder(site, perTask));
        int width = (int) Math.ceil(Math.sqrt(parts.node.partitions()));
        PlanNode dealt = Reductions.plan(
                parts.session,
                site,
                new ReduceOperator.Rows(),
                List.of(new Side(
                        parts.node,
                        Projections.untyped(new Projections.PairKey<>()),
                        Projections.untyped(new Projections.PairValue<>()),
                        Optional.empty())),
                new Partitioning.Custom(new ByTask(width)));
        Dataset<A> fewer = new Dataset<>(parts.session, dealt);
        return DriverFunctions.reduce(site, fewer.answersOf(site, Actions.reduce(merge)), merge);
    }
}
