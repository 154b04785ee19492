package io.evenkeel.dataset;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.optimizer.Materializations.Countable;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.record.Pair;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Numbers rows. Stateless. */
final class Numbering {

    private Numbering() {}

    private static <T> SerializableBiFunction<Long, T, Pair<T, Long>> pairWithNumber() {
        return (number, row) -> new Pair<>(row, number);
    }

    /** Numbers the rows consecutively from 0. Counts them first if there is more than one partition. */
    static <T> PlanNode byIndex(Dataset<T> input, CallSite site) {
        int partitions = input.node.partitions();
        if (partitions == 1) {
            return input.pipeInOrder(
                    site,
                    new NumberOperator<T, Pair<T, Long>>(
                            "zipWithIndex", new long[1], 1, new long[0], pairWithNumber()));
        }
        Countable countable = input.session.materializations().forCounting(site, input.node);
        Dataset<T> rows = new Dataset<>(input.session, countable.rows());
        TreeMap<PartitionIndex, Long> counts = new TreeMap<>();
        rows.session.<T, Long>run(unsorted(rows.session, countable.counted()), Actions.countEach(), site, counts::put);
        long[] expected = counts.values().stream().mapToLong(Long::longValue).toArray();
        long[] first = new long[partitions];
        for (int partition = 1; partition < partitions; partition++) {
            first[partition] = first[partition - 1] + expected[partition - 1];
        }
        return rows.pipeInOrder(
                site, new NumberOperator<T, Pair<T, Long>>("zipWithIndex", first, 1, expected, pairWithNumber()));
    }

    /** Returns a plan with the same rows in each partition, without a last step that only sorts them. */
    private static PlanNode unsorted(EngineSession session, PlanNode rows) {
        return rows instanceof ReduceNode sort
                        && sort.operator() instanceof ReduceOperator.Sort
                        && !session.optimizer().caches().isPersisted(rows)
                ? new ReduceNode(session.newNode(), sort.callSite(), sort.exchanges(), new ReduceOperator.Rows())
                : rows;
    }

    /** Numbers the rows uniquely, leaving gaps if partitions differ in size. */
    static <T> PlanNode unique(Dataset<T> rows, CallSite site) {
        int partitions = rows.node.partitions();
        return rows.pipeInOrder(
                site,
                new NumberOperator<T, Pair<T, Long>>(
                        "zipWithUniqueId",
                        LongStream.range(0, partitions).toArray(),
                        partitions,
                        new long[0],
                        pairWithNumber()));
    }

    /**
     * Maps each row together with a salt below {@code numbers}, assigned round-robin. Rows without a fixed order get one
     * salt per partition, so that a recomputation assigns the same salts.
     */
    static <T, R> PlanNode salted(
            Dataset<T> rows, CallSite site, String name, int numbers, SerializableBiFunction<Long, T, R> function) {
        long[] first = IntStream.range(0, rows.node.partitions()).asLongStream().toArray();
        SerializableBiFunction<Long, T, R> wrapped = (number, row) -> function.apply(number % numbers, row);
        long step = rows.node.determinism() == Determinism.UNORDERED ? 0 : 1;
        return rows.pipe(site, new NumberOperator<>(name, first, step, new long[0], wrapped));
    }
}
