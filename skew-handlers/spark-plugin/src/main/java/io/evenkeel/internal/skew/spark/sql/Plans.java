package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.NamedExpression;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.plans.physical.Distribution;
import org.apache.spark.sql.catalyst.plans.physical.HashPartitioning;
import org.apache.spark.sql.catalyst.plans.physical.Partitioning;
import org.apache.spark.sql.catalyst.plans.physical.SinglePartition$;
import org.apache.spark.sql.catalyst.plans.physical.UnknownPartitioning;
import org.apache.spark.sql.execution.CollapseCodegenStages;
import org.apache.spark.sql.execution.ProjectExec;
import org.apache.spark.sql.execution.RDDScanExec;
import org.apache.spark.sql.execution.SortExec;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.exchange.ShuffleExchangeExec;
import org.apache.spark.sql.internal.SQLConf;

/** Reads and builds Spark's physical plans. Stateless. */
final class Plans {

    private static final String RETRY_ON_CHECKSUM_MISMATCH =
            "spark.sql.shuffle.orderIndependentChecksum.enableFullRetryOnMismatch";

    private Plans() {}

    static List<SparkPlan> children(SparkPlan node) {
        return Reflection.list(node, "children", SparkPlan.class);
    }

    static SparkPlan child(SparkPlan node) {
        return children(node).get(0);
    }

    static SparkPlan withChildren(SparkPlan node, List<SparkPlan> children) {
        return (SparkPlan) Reflection.call(node, "withNewChildren", children);
    }

    static List<Attribute> output(SparkPlan node) {
        return Reflection.list(node, "output", Attribute.class);
    }

    /** Returns a node and all its descendants within the stage. */
    static Stream<SparkPlan> nodes(SparkPlan node) {
        return Stream.concat(Stream.of(node), children(node).stream().flatMap(Plans::nodes));
    }

    /** Returns the order within a node's partitions, as far as it can be computed from the node's output. */
    static List<SortOrder> ordering(SparkPlan node) {
        Predicate<Expression> isAvailable = value -> value.references().subsetOf(node.outputSet());
        List<SortOrder> ordering = new ArrayList<>();
        for (SortOrder order : Reflection.list(node, "outputOrdering", SortOrder.class)) {
            List<Expression> equal =
                    Expressions.children(order).stream().filter(isAvailable).toList();
            if (equal.isEmpty()) {
                break;
            }
            ordering.add(Reflection.create(
                    SortOrder.class,
                    equal.get(0),
                    order.direction(),
                    order.nullOrdering(),
                    equal.subList(1, equal.size())));
        }
        return ordering;
    }

    static List<SortOrder> requiredOrdering(SparkPlan node, int child) {
        return Reflection.elements(
                Reflection.list(node, "requiredChildOrdering", Object.class).get(child), SortOrder.class);
    }

    static List<Distribution> requiredDistribution(SparkPlan node) {
        return Reflection.list(node, "requiredChildDistribution", Distribution.class);
    }

    /** Returns a node over other children, which are sorted where the node needs that and they are not. */
    static SparkPlan over(SparkPlan node, SparkPlan... children) {
        return withChildren(
                node,
                IntStream.range(0, children.length)
                        .mapToObj(i -> sorted(children[i], requiredOrdering(node, i)))
                        .toList());
    }

    /** Returns rows that are sorted within each partition; adds a sort only if they are not yet. */
    static SparkPlan sorted(SparkPlan rows, List<SortOrder> order) {
        Object satisfied =
                Reflection.call(Reflection.companion(SortOrder.class), "orderingSatisfies", ordering(rows), order);
        return (Boolean) satisfied ? rows : Reflection.create(SortExec.class, order, false, rows);
    }

    static SparkPlan withoutSort(SparkPlan node) {
        return node instanceof SortExec sort ? sort.child() : node;
    }

    static SparkPlan shuffled(SparkPlan rows, Partitioning partitioning) {
        // The new stage gets the session's settings from execute.
        SparkPlan unsorted = withoutSort(rows);
        return Reflection.create(ShuffleExchangeExec.class, partitioning, scanLike(unsorted, execute(unsorted)));
    }

    static SparkPlan hashed(SparkPlan rows, List<? extends Expression> keys, int partitions) {
        return shuffled(rows, Reflection.create(HashPartitioning.class, keys, partitions));
    }

    /** Returns all rows in one partition. */
    static SparkPlan gathered(SparkPlan rows) {
        return shuffled(rows, SinglePartition$.MODULE$);
    }

    /**
     * Returns the rows of an exchange whose mappers may write other values when they run again, such as partial sums of
     * doubles, and of which every version is right. Spark from 4.1 on can compare checksums of the versions, and then
     * fails the job if a task of the final stage has already finished.
     */
    static SparkPlan acceptingAnyVersion(SparkPlan exchange) {
        SQLConf conf = SQLConf.get().clone();
        conf.setConfString(RETRY_ON_CHECKSUM_MISMATCH, "false");
        return scanLike(exchange, SQLConf.withExistingConf(conf, exchange::execute));
    }

    static SparkPlan project(SparkPlan rows, List<? extends Expression> columns) {
        List<Expression> named = columns.stream()
                .map(column -> column instanceof NamedExpression ? column : Expressions.alias(column))
                .toList();
        return Reflection.create(ProjectExec.class, named, rows);
    }

    static SparkPlan scan(RDD<InternalRow> rows, List<? extends Attribute> output, List<SortOrder> ordering) {
        return scan(rows, output, ordering, "rows");
    }

    static SparkPlan scan(
            RDD<InternalRow> rows, List<? extends Attribute> output, List<SortOrder> ordering, String name) {
        return Reflection.create(
                RDDScanExec.class, output, rows, name, new UnknownPartitioning(rows.getNumPartitions()), ordering);
    }

    /** Returns a scan of rows that have the columns and the order of a node. */
    static SparkPlan scanLike(SparkPlan node, RDD<InternalRow> rows) {
        return scan(rows, output(node), ordering(node));
    }

    /** Returns the partitions of all plans, one after the other, each in the order that a node promises. */
    static RDD<InternalRow> unionLike(SparkPlan node, List<SparkPlan> plans) {
        List<SortOrder> ordering = ordering(node);
        return Partitions.union(
                plans.stream().map(plan -> execute(sorted(plan, ordering))).toList());
    }

    /** Returns the RDD of a plan, with whole-stage code generation if the session has it. */
    static RDD<InternalRow> execute(SparkPlan plan) {
        return new WithSessionSettings(
                Reflection.create(CollapseCodegenStages.class).apply(plan).execute());
    }
}
