package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.apache.spark.sql.execution.FilterExec;
import org.apache.spark.sql.execution.ProjectExec;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.adaptive.BroadcastQueryStageExec;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import org.apache.spark.sql.execution.joins.BaseJoinExec;
import org.apache.spark.sql.execution.window.WindowExec;

/**
 * Builds the operators of a region for some hot keys of one shape, whose rows are read in slices. Confined to the
 * planning thread.
 */
final class HotBranch {

    private final Region region;
    private final List<HotKey> keys;

    /** The operators built so far whose first streamed child returns exact rows. */
    private final Set<SparkPlan> withExactInput = Collections.newSetFromMap(new IdentityHashMap<>());

    HotBranch(Region region, List<HotKey> keys) {
        this.region = region;
        this.keys = keys;
    }

    SparkPlan build() {
        return build(region.root()).plan();
    }

    private HotRows build(SparkPlan node) {
        Operator operator = Operator.of(node);
        if (operator == Operator.INPUT) {
            return read(region.indexOf(node));
        }
        List<SparkPlan> children = Operator.streamedChildren(node);
        HotRows rows = build(children.get(0));
        if (rows.isExact()) {
            withExactInput.add(node);
        }
        if (operator == Operator.JOIN) {
            return new HotJoin(
                            new Join((BaseJoinExec) node), region, keys.get(0).shape())
                    .build(rows, build(children.get(1)));
        }
        if (operator == Operator.ROW_WISE || !rows.isSplit()) {
            return perPartition(node, rows);
        }
        return switch (operator) {
            case AGGREGATE -> aggregate((BaseAggregateExec) node, rows);
            case WINDOW -> new HotWindow((WindowExec) node, region).build(rows);
            // The first rows of a key are among the first rows of its slices.
            case GROUP_LIMIT -> perPartition(node, perPartition(node, rows).gathered());
            case INPUT, ROW_WISE, JOIN, GLOBAL_SORT, UNKNOWN -> throw new Declined("it has " + node.nodeName());
        };
    }

    private HotRows read(int index) {
        ShuffleInput input = region.inputs().get(index);
        List<Slice> slices = new ArrayList<>();
        List<Integer> keyOfSlice = new ArrayList<>();
        for (int key = 0; key < keys.size(); key++) {
            List<Slice> own = keys.get(key).slices().get(index);
            slices.addAll(own);
            keyOfSlice.addAll(Collections.nCopies(own.size(), key));
        }
        List<UnsafeRow> values =
                keyOfSlice.stream().map(key -> keys.get(key).key()).toList();
        RDD<InternalRow> rows =
                Partitions.map(input.readSlices(slices), new KeepKey(input.boundKeys(), values, slices));
        return new HotRows(input.scan(rows), keyOfSlice, input.isExact());
    }

    /** Applies an operator with one streamed child to each partition. */
    private static HotRows perPartition(SparkPlan node, HotRows rows) {
        SparkPlan[] children = Plans.children(node).stream()
                .map(child -> child instanceof BroadcastQueryStageExec ? child : rows.plan())
                .toArray(SparkPlan[]::new);
        boolean isExact = rows.isExact()
                && Determinism.ofOperator(node) == Determinism.EXACT
                && Plans.children(node).stream()
                        .filter(BroadcastQueryStageExec.class::isInstance)
                        .allMatch(broadcast -> Determinism.of(broadcast) == Determinism.EXACT);
        boolean keepsChunks = node instanceof ProjectExec || node instanceof FilterExec;
        return new HotRows(
                Plans.over(node, children), rows.keys(), isExact, keepsChunks ? rows.chunkOrder() : List.of());
    }

    /** Shuffles the partial aggregates of the slices to their groups. */
    private HotRows aggregate(BaseAggregateExec aggregate, HotRows rows) {
        if (CollectionSizes.appliesTo(aggregate, region)) {
            return new CollectionSizes(aggregate).build(rows);
        }
        boolean isComplete = Aggregates.isComplete(aggregate) && !Aggregates.followsPartial(aggregate);
        Declined.unless(isComplete || Aggregates.followsPartial(aggregate), "the aggregation has no partial step");
        HotRows partial = isComplete ? perPartition(Aggregates.partialStep(aggregate), rows) : rows;
        // A group with an inexact value could move to another task when it is computed again, and be lost or doubled.
        SparkPlan grouping = isComplete ? (SparkPlan) aggregate : Plans.withoutSort(Plans.child((SparkPlan) aggregate));
        boolean spreadsGroups = withExactInput.contains(grouping)
                && region.isFinerThanKey((SparkPlan) aggregate, "groupingExpressions");
        int partitions = spreadsGroups ? rows.partitions() : 1;
        // A step that merges groups for a distinct aggregate can require fewer columns than it groups by.
        SparkPlan shuffled = isComplete
                ? Plans.hashed(partial.plan(), Aggregates.groupingAttributes(aggregate), partitions)
                : Plans.shuffled(
                        partial.plan(),
                        Plans.requiredDistribution((SparkPlan) aggregate).get(0).createPartitioning(partitions));
        return perPartition(
                isComplete ? Aggregates.finalStep(aggregate) : (SparkPlan) aggregate,
                partial.shuffled(shuffled, partitions));
    }

    /** Keeps the rows of each partition's key and stripe. */
    private record KeepKey(List<Expression> key, List<UnsafeRow> values, List<Slice> slices)
            implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer partition, Iterator<InternalRow> rows) {
            UnsafeProjection keyOf = Expressions.projection(key);
            UnsafeRow value = values.get(partition);
            Slice slice = slices.get(partition);
            return Partitions.transform(
                    rows, row -> slice.contains(row) && value.equals(keyOf.apply(row)) ? row : null);
        }
    }
}
