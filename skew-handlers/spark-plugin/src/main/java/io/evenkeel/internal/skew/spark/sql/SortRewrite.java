package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.BaseOrdering;
import org.apache.spark.sql.catalyst.expressions.BoundReference;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.RowOrdering$;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.apache.spark.sql.execution.ShufflePartitionSpec;

/**
 * Builds the replacement of a global sort with dominant values. The reducer of such a value becomes a task with the
 * smaller rows, one task for each slice of the value's rows, and a task with the larger rows. The partitions stay in
 * the order of the sort. Stateless.
 */
final class SortRewrite {

    private SortRewrite() {}

    static RDD<InternalRow> build(Region region, KeyCensus census, SplitPlan plan) {
        ShuffleInput input = region.inputs().get(0);
        List<PlannedTasks.Task> cold = region.plannedTasks().without(plan.reducers());
        List<RDD<InternalRow>> parts = new ArrayList<>();
        int previous = -1;
        for (HotKey key : plan.keys().stream()
                .sorted(Comparator.comparingInt(HotKey::reducer))
                .toList()) {
            addBetween(input, cold, previous, key.reducer(), parts);
            List<Slice> all = census.slices(0, key.reducer());
            RDD<InternalRow> others = Plans.execute(
                    Plans.gathered(input.scan(keep(region, key, input.readSlices(all), Set.of(-1, 1), List.of()))));
            List<Slice> slices = key.slices().get(0);
            parts.add(keep(region, key, others, Set.of(-1), List.of()));
            parts.add(keep(region, key, input.readSlices(slices), Set.of(0), slices));
            parts.add(keep(region, key, others, Set.of(1), List.of()));
            previous = key.reducer();
        }
        addBetween(input, cold, previous, input.reducers(), parts);
        return Plans.execute(region.reading(index -> input.scan(Partitions.union(parts))));
    }

    private static void addBetween(
            ShuffleInput input, List<PlannedTasks.Task> tasks, int after, int before, List<RDD<InternalRow>> parts) {
        List<ShufflePartitionSpec> reads = tasks.stream()
                .filter(task -> task.start() > after && task.start() < before)
                .map(task -> task.reads().get(0))
                .toList();
        if (!reads.isEmpty()) {
            parts.add(input.read(reads));
        }
    }

    private static RDD<InternalRow> keep(
            Region region, HotKey key, RDD<InternalRow> rows, Set<Integer> signs, List<Slice> slices) {
        ShuffleInput input = region.inputs().get(0);
        List<SortOrder> order = Reflection.list(input.stage().outputPartitioning(), "ordering", SortOrder.class);
        List<SortOrder> ofKey = IntStream.range(0, order.size())
                .mapToObj(i -> Reflection.create(
                        SortOrder.class,
                        new BoundReference(i, order.get(i).dataType(), true),
                        order.get(i).direction(),
                        order.get(i).nullOrdering(),
                        List.of()))
                .toList();
        return Partitions.map(rows, new KeepByComparison(input.boundKeys(), ofKey, key.key(), signs, slices));
    }

    /** Keeps rows by how they compare with a value in the sort's own order, which knows collations and NaN. */
    private record KeepByComparison(
            List<Expression> key, List<SortOrder> order, UnsafeRow value, Set<Integer> signs, List<Slice> slices)
            implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer partition, Iterator<InternalRow> rows) {
            UnsafeProjection keyOf = Expressions.projection(key);
            BaseOrdering ordering = (BaseOrdering) Reflection.call(RowOrdering$.MODULE$, "createObject", order);
            return Partitions.transform(rows, row -> {
                boolean isKept = (slices.isEmpty() || slices.get(partition).contains(row))
                        && signs.contains(Integer.signum(ordering.compare(keyOf.apply(row), value)));
                return isKept ? row : null;
            });
        }
    }
}
