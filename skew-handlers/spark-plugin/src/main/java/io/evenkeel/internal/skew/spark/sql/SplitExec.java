package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.plans.physical.Partitioning;
import org.apache.spark.sql.catalyst.trees.TreeNode;
import org.apache.spark.sql.execution.SparkPlan;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Seq;

/**
 * Returns the rows of a rewritten region. Its second child is Spark's own plan of the region, which never runs, but
 * keeps the earlier stages in the query's plan. Spark looks there for observed metrics, and so do its UI and listeners.
 *
 * <p>The class is public because Spark copies plans by reflection. For {@code Seq}, see {@link SelectedPartitions}.
 * Immutable.
 */
@SuppressWarnings("unchecked") // Scala erases the return types of some inherited methods
public final class SplitExec extends SparkPlan {

    private static final long serialVersionUID = 1;

    private final SparkPlan rewritten;
    private final SparkPlan original;

    public SplitExec(SparkPlan rewritten, SparkPlan original) {
        this.rewritten = rewritten;
        this.original = original;
    }

    @Override
    public String nodeName() {
        return "EvenkeelSplit";
    }

    @Override
    public RDD<InternalRow> doExecute() {
        return rewritten.execute();
    }

    @Override
    public Seq<Attribute> output() {
        return Reflection.scalaList(Plans.output(rewritten));
    }

    @Override
    public Seq<SortOrder> outputOrdering() {
        return Reflection.scalaList(Plans.ordering(original));
    }

    @Override
    public Partitioning outputPartitioning() {
        return rewritten.outputPartitioning();
    }

    @Override
    public Seq<SparkPlan> children() {
        return Reflection.scalaList(List.of(rewritten, original));
    }

    @Override
    public SparkPlan withNewChildrenInternal(scala.collection.IndexedSeq<SparkPlan> children) {
        return over(children);
    }

    /** Returns a copy with other children. This is the method's signature in Scala 2.13. */
    public TreeNode<SparkPlan> withNewChildrenInternal(scala.collection.immutable.IndexedSeq<SparkPlan> children) {
        return over(children);
    }

    private static SplitExec over(Object children) {
        List<SparkPlan> plans = Reflection.elements(children, SparkPlan.class);
        return new SplitExec(plans.get(0), plans.get(1));
    }

    @Override
    public int productArity() {
        return 2;
    }

    @Override
    public Object productElement(int index) {
        return List.of(rewritten, original).get(index);
    }

    @Override
    public boolean canEqual(Object other) {
        return other instanceof SplitExec;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SplitExec split && rewritten.equals(split.rewritten) && original.equals(split.original);
    }

    @Override
    public int hashCode() {
        return rewritten.hashCode();
    }
}
