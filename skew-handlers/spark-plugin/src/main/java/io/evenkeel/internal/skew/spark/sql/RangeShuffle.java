package io.evenkeel.internal.skew.spark.sql;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.spark.TaskContext;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.BaseOrdering;
import org.apache.spark.sql.catalyst.expressions.BoundReference;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.catalyst.expressions.JoinedRow;
import org.apache.spark.sql.catalyst.expressions.RowOrdering$;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.apache.spark.sql.catalyst.plans.physical.HashPartitioning;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.internal.SQLConf;
import org.apache.spark.sql.types.DataTypes;

/**
 * Shuffles rows into consecutive ranges of an order. The ranges depend only on which rows each input partition has.
 * Those of Spark's range partitioner also depend on the RDD's ID and on the order in which rows arrive, so they differ
 * between runs of a query. Stateless.
 */
final class RangeShuffle {

    // Both as in Spark's range partitioner.
    private static final int OVERSAMPLING = 3;
    private static final int MAX_SAMPLE_SIZE = 1_000_000;

    /** Limits what the driver receives. An order that breaks ties has all columns, however wide they are. */
    private static final int MAX_SAMPLE_BYTES = 32 << 20;

    private RangeShuffle() {}

    /** Runs a job that samples the rows, and returns them in at most as many partitions. Ties share a partition. */
    static SparkPlan of(SparkPlan rows, List<SortOrder> order) {
        SparkPlan unsorted = Plans.withoutSort(rows);
        RDD<InternalRow> input = Plans.execute(unsorted);
        List<Attribute> columns = Plans.output(unsorted);
        List<Attribute> keys = columns.stream()
                .filter(column ->
                        order.stream().anyMatch(each -> each.references().contains(column)))
                .toList();
        List<Expression> boundKeys =
                keys.stream().map(key -> Expressions.bound(key, columns)).toList();
        List<SortOrder> boundOrder = order.stream()
                .map(each -> Reflection.create(
                        SortOrder.class,
                        Expressions.bound(each.child(), keys),
                        each.direction(),
                        each.nullOrdering(),
                        List.of()))
                .toList();
        SparkPlan sortedKeys = Plans.sorted(Plans.project(Plans.scanLike(unsorted, input), keys), order);
        List<InternalRow> starts = starts(Plans.execute(sortedKeys), comparator(boundOrder));
        int ranges = starts.size() + 1;
        Attribute label = Expressions.attribute(DataTypes.IntegerType);
        SparkPlan labelled = Plans.scan(
                Partitions.map(input, new AppendLabel(boundKeys, boundOrder, starts, labels(ranges))),
                Expressions.concat(columns, List.of(label)),
                List.of());
        return Plans.project(Plans.hashed(labelled, List.of(label), ranges), columns);
    }

    /** Returns the first key of each range but the first, given keys that are sorted within their partitions. */
    private static List<InternalRow> starts(RDD<InternalRow> sorted, Comparator<InternalRow> order) {
        int partitions = sorted.getNumPartitions();
        int size = Math.min(SQLConf.get().rangeExchangeSampleSizePerPartition(), MAX_SAMPLE_SIZE / partitions);
        Map<InternalRow, Double> weights = new TreeMap<>(order);
        double total = 0;
        TakeSample sampler = new TakeSample(OVERSAMPLING * size, MAX_SAMPLE_BYTES / partitions);
        for (Sample sample : Partitions.summarize(sorted, sampler)) {
            double weight = (double) sample.population() / sample.rows().size();
            sample.rows().forEach(row -> weights.merge(row, weight, Double::sum));
            total += sample.population();
        }
        List<InternalRow> starts = new ArrayList<>();
        double before = 0;
        int previous = 0;
        for (Map.Entry<InternalRow, Double> ties : weights.entrySet()) {
            int range = (int) ((before + ties.getValue() / 2) / total * partitions);
            if (before > 0 && range > previous) {
                starts.add(ties.getKey());
            }
            previous = range;
            before += ties.getValue();
        }
        return starts;
    }

    /** Returns for each partition a row with one integer that Spark's hash partitioning sends there. */
    private static List<InternalRow> labels(int partitions) {
        List<Expression> key = List.of(new BoundReference(0, DataTypes.IntegerType, false));
        Expression partitionOf =
                Reflection.create(HashPartitioning.class, key, partitions).partitionIdExpression();
        Map<Integer, InternalRow> labels = new TreeMap<>();
        for (int value = 0; labels.size() < partitions; value++) {
            InternalRow label = new GenericInternalRow(new Object[] {value});
            labels.putIfAbsent((Integer) partitionOf.eval(label), label);
        }
        return List.copyOf(labels.values());
    }

    private static Comparator<InternalRow> comparator(List<SortOrder> boundOrder) {
        return (BaseOrdering) Reflection.call(RowOrdering$.MODULE$, "createObject", boundOrder);
    }

    record Sample(List<UnsafeRow> rows, long population) implements Serializable {}

    private record Drawn(double number, UnsafeRow row) {}

    /**
     * Draws a number for each row, with a fixed seed for each partition. Keeps the rows with the lowest numbers: as
     * many as both limits allow, but at least one.
     */
    record TakeSample(int maxRows, int maxBytes) implements Partitions.Summarizer<Sample> {
        @Override
        public Sample summarize(Iterator<InternalRow> rows) {
            SplittableRandom random = new SplittableRandom(TaskContext.getPartitionId());
            PriorityQueue<Drawn> kept = new PriorityQueue<>(
                    Comparator.comparingDouble(Drawn::number).reversed());
            double threshold = 1;
            long bytes = 0;
            long count = 0;
            for (; rows.hasNext(); count++) {
                UnsafeRow row = (UnsafeRow) rows.next();
                double number = random.nextDouble();
                if (number < threshold) {
                    kept.add(new Drawn(number, row.copy()));
                    bytes += row.getSizeInBytes();
                }
                while (kept.size() > 1 && (kept.size() > maxRows || bytes > maxBytes)) {
                    Drawn dropped = kept.remove();
                    threshold = dropped.number();
                    bytes -= dropped.row().getSizeInBytes();
                }
            }
            return new Sample(kept.stream().map(Drawn::row).toList(), count);
        }
    }

    private record AppendLabel(
            List<Expression> keys, List<SortOrder> order, List<InternalRow> starts, List<InternalRow> labels)
            implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer partition, Iterator<InternalRow> rows) {
            Comparator<InternalRow> comparator = comparator(order);
            UnsafeProjection keyOf = Expressions.projection(keys);
            JoinedRow joined = new JoinedRow();
            return Partitions.transform(rows, row -> {
                int found = Collections.binarySearch(starts, keyOf.apply(row), comparator);
                return joined.apply(row, labels.get(found >= 0 ? found + 1 : -found - 1));
            });
        }
    }
}
