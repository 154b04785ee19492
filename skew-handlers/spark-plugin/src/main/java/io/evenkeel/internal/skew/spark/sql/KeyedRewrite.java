package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.Literal;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import org.apache.spark.sql.types.DataTypes;

/**
 * Builds the replacement of a region that is partitioned by hash. It is the union of three kinds of copies of the
 * region, and every key is in exactly one: the reducers without hot keys, read as Spark planned; the other keys of the
 * hot reducers, shuffled again; and a {@link HotBranch} for each shape of hot keys. Stateless.
 */
final class KeyedRewrite {

    private KeyedRewrite() {}

    static RDD<InternalRow> build(Region region, KeyCensus census, SplitPlan plan) {
        List<SparkPlan> copies = new ArrayList<>();
        Map<HotKey.Shape, List<HotKey>> shapes = plan.keys().stream()
                .collect(Collectors.groupingBy(HotKey::shape, LinkedHashMap::new, Collectors.toList()));
        shapes.values().forEach(keys -> copies.add(new HotBranch(region, keys).build()));
        copies.add(region.reading(input -> remainder(region.inputs().get(input), input, census, plan)));
        List<PlannedTasks.Task> cold = region.plannedTasks().without(plan.reducers());
        if (!cold.isEmpty()) {
            copies.add(region.reading(index -> {
                ShuffleInput input = region.inputs().get(index);
                return input.scan(input.read(
                        cold.stream().map(task -> task.reads().get(index)).toList()));
            }));
        }
        return Plans.unionLike(region.root(), copies);
    }

    /** Returns whether building may run jobs, as it does for windows and collection sizes over split rows. */
    static boolean runsJobs(Region region, SplitPlan plan) {
        return region.keyedOperators().stream()
                .filter(node -> Operator.of(node) == Operator.WINDOW
                        || (node instanceof BaseAggregateExec aggregate
                                && CollectionSizes.appliesTo(aggregate, region)))
                .flatMap(Plans::nodes)
                .map(region::indexOf)
                .anyMatch(input -> input >= 0
                        && plan.keys().stream()
                                .anyMatch(key -> key.shape().isSplit().get(input)));
    }

    private static SparkPlan remainder(ShuffleInput input, int index, KeyCensus census, SplitPlan plan) {
        List<Slice> slices = plan.reducers().stream()
                .flatMap(reducer -> census.slices(index, reducer).stream())
                .toList();
        List<UnsafeRow> hot = plan.keys().stream().map(HotKey::key).toList();
        RDD<InternalRow> rows = Partitions.map(input.readSlices(slices), new DropKeys(input.boundKeys(), hot));
        // The keys of one reducer agree in their hash modulo the number of reducers; a further column mixes it again.
        List<Expression> keys = Expressions.concat(input.keys(), List.of(new Literal(1, DataTypes.IntegerType)));
        return Plans.hashed(input.scan(rows), keys, plan.remainderTasks());
    }

    private record DropKeys(List<Expression> key, List<UnsafeRow> dropped) implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer partition, Iterator<InternalRow> rows) {
            UnsafeProjection keyOf = Expressions.projection(key);
            Set<UnsafeRow> keys = new HashSet<>(dropped);
            return Partitions.transform(rows, row -> keys.contains(keyOf.apply(row)) ? null : row);
        }
    }
}
