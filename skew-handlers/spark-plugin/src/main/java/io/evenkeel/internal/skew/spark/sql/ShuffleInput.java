package io.evenkeel.internal.skew.spark.sql;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkEnv;
import org.apache.spark.rdd.RDD;
import org.apache.spark.scheduler.MapStatus;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.plans.physical.HashPartitioning;
import org.apache.spark.sql.catalyst.plans.physical.Partitioning;
import org.apache.spark.sql.catalyst.plans.physical.RangePartitioning;
import org.apache.spark.sql.execution.CoalescedPartitionSpec;
import org.apache.spark.sql.execution.ShufflePartitionSpec;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.adaptive.AQEShuffleReadExec;
import org.apache.spark.sql.execution.adaptive.ShuffleQueryStageExec;
import org.apache.spark.sql.execution.exchange.ENSURE_REQUIREMENTS$;
import org.apache.spark.sql.execution.exchange.ShuffleExchangeExec;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** A materialized shuffle as one stage reads it. Confined to the planning thread. */
final class ShuffleInput {

    private final SparkPlan node;
    private final ShuffleQueryStageExec stage;
    private final ShuffleExchangeExec exchange;
    private final List<Expression> keys;
    private final long[] compressedBytes;
    private final double totalBytes;
    private final double totalRows;
    private @Nullable Determinism determinism;

    /** Declines unless the node reads a shuffle by hash or by range that Spark's own exchange has written. */
    ShuffleInput(SparkPlan node) {
        this.node = node;
        this.stage = (ShuffleQueryStageExec) (node instanceof AQEShuffleReadExec read ? read.child() : node);
        Declined.unless(stage.shuffle() instanceof ShuffleExchangeExec, "another extension wrote its shuffle");
        Declined.unless(stage.isMaterialized() && stage.mapStats().isDefined(), "an input is empty");
        this.exchange = (ShuffleExchangeExec) stage.shuffle();
        this.compressedBytes = stage.mapStats().get().bytesByPartitionId();
        // Spark's metrics count a mapper again each time that it runs again, but the sizes of the blocks do not.
        double writtenBytes = exchange.longMetric("shuffleBytesWritten").value();
        double current = Math.min(1, Arrays.stream(compressedBytes).sum() / Math.max(1, writtenBytes));
        this.totalBytes = current * exchange.runtimeStatistics().sizeInBytes().doubleValue();
        this.totalRows = current * exchange.runtimeStatistics().rowCount().get().doubleValue();
        Partitioning partitioning = stage.outputPartitioning();
        if (partitioning instanceof HashPartitioning) {
            this.keys = Reflection.list(partitioning, "expressions", Expression.class);
        } else {
            Declined.unless(partitioning instanceof RangePartitioning, "an input is not partitioned by a key");
            this.keys = Reflection.list(partitioning, "ordering", SortOrder.class).stream()
                    .map(SortOrder::child)
                    .toList();
        }
    }

    SparkPlan node() {
        return node;
    }

    ShuffleQueryStageExec stage() {
        return stage;
    }

    ShuffleExchangeExec exchange() {
        return exchange;
    }

    List<Expression> keys() {
        return keys;
    }

    /** Returns the normalized keys as expressions over this input's rows. */
    List<Expression> boundKeys() {
        List<Attribute> columns = Plans.output(node);
        return keys.stream()
                .map(key -> Expressions.bound(Expressions.normalized(key), columns))
                .toList();
    }

    boolean isByRange() {
        return stage.outputPartitioning() instanceof RangePartitioning;
    }

    /** Returns whether the program asked for this shuffle. */
    boolean isRepartition() {
        return !(exchange.shuffleOrigin() instanceof ENSURE_REQUIREMENTS$);
    }

    boolean hasOnlyKeyColumns() {
        return Plans.output(node).stream()
                .allMatch(
                        column -> keys.stream().anyMatch(key -> key.references().contains(column)));
    }

    boolean isExact() {
        if (determinism == null) {
            determinism = Determinism.of(node);
        }
        return determinism == Determinism.EXACT;
    }

    int reducers() {
        return compressedBytes.length;
    }

    int mappers() {
        return exchange.numMappers();
    }

    long compressedBytes(int reducer) {
        return compressedBytes[reducer];
    }

    double totalCompressedBytes() {
        return Math.max(1, Arrays.stream(compressedBytes).sum());
    }

    double totalBytes() {
        return totalBytes;
    }

    double totalRows() {
        return Math.max(1, totalRows);
    }

    /** Returns the compressed size of each mapper's block for a reducer, plus one so that none is zero. */
    double[] blockSizes(int reducer) {
        MapOutputTrackerMaster tracker = (MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker();
        MapStatus[] statuses = tracker.shuffleStatuses()
                .apply(stage.mapStats().get().shuffleId())
                .mapStatuses();
        // The status of a lost output is null.
        return Arrays.stream(statuses)
                .mapToDouble(status -> status == null ? 1 : 1 + status.getSizeForBlock(reducer))
                .toArray();
    }

    /** Returns what each task reads in Spark's own plan. */
    List<ShufflePartitionSpec> plannedTasks() {
        return node instanceof AQEShuffleReadExec
                ? Reflection.list(node, "partitionSpecs", ShufflePartitionSpec.class)
                : IntStream.range(0, reducers())
                        .mapToObj(reducer -> reducerRange(reducer, reducer + 1))
                        .toList();
    }

    static ShufflePartitionSpec reducerRange(int start, int end) {
        return new CoalescedPartitionSpec(start, end, Option.empty());
    }

    RDD<InternalRow> read(List<ShufflePartitionSpec> tasks) {
        return exchange.getShuffleRDD(tasks.toArray(ShufflePartitionSpec[]::new));
    }

    RDD<InternalRow> readSlices(List<Slice> slices) {
        return read(slices.stream().map(Slice::spec).toList());
    }

    SparkPlan scan(RDD<InternalRow> rows) {
        return Plans.scan(rows, Plans.output(node), List.of());
    }
}
