package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.Surprise;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.apache.spark.sql.catalyst.trees.TreeNodeTag;
import org.apache.spark.sql.execution.SampleExec;
import org.apache.spark.sql.execution.SparkPlan;

/**
 * Marks the operators whose rows the query samples later. {@code randomSplit} runs one query for each part, and the
 * parts are disjoint only if all these queries partition the rows alike. A non-deterministic expression counts as a
 * sample, because {@code rand(seed)} and generated IDs also depend on a row's position.
 *
 * <p>Adaptive execution runs this rule on each physical plan before it divides the plan into stages, and copies of an
 * operator keep the mark. A mark on the input stages could come too late: if Spark reuses finished shuffles, it creates
 * the stage that reads them in the same step. The rule does not change the plan. Stateless.
 */
final class SampleMarks extends Rule<SparkPlan> {

    private static final TreeNodeTag<Boolean> SAMPLED = new TreeNodeTag<>("evenkeel.sampled");
    private static final TreeNodeTag<Boolean> EXAMINED = new TreeNodeTag<>("evenkeel.examined");

    @Override
    public SparkPlan apply(SparkPlan query) {
        try {
            mark(query);
            // Leaves are shared with the query's earlier plans, so their marks would say nothing about this one.
            Plans.nodes(query)
                    .filter(node -> !Plans.children(node).isEmpty())
                    .forEach(node -> node.setTagValue(EXAMINED, true));
        } catch (Throwable e) {
            RewriteLog.logger().warn("Evenkeel cannot determine whether a query samples: {}", Surprise.of(e));
        }
        return query;
    }

    /** Returns whether it is known that no sample follows an operator of a plan, in its own stage or a later one. */
    static boolean noneFollows(SparkPlan plan) {
        return Plans.nodes(plan).anyMatch(node -> node.getTagValue(EXAMINED).isDefined())
                && Plans.nodes(plan).noneMatch(node -> node.getTagValue(SAMPLED).isDefined());
    }

    private static void mark(SparkPlan node) {
        if (node instanceof SampleExec
                || !Reflection.list(node, "expressions", Expression.class).stream()
                        .allMatch(Expression::deterministic)) {
            Plans.nodes(node).forEach(sampled -> sampled.setTagValue(SAMPLED, true));
        } else {
            Plans.children(node).forEach(SampleMarks::mark);
        }
    }
}
