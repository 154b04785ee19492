package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.Surprise;
import java.util.List;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.plans.logical.RebalancePartitions;
import org.apache.spark.sql.catalyst.plans.logical.RepartitionByExpression;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.apache.spark.sql.catalyst.trees.TreeNodeTag;
import org.apache.spark.sql.execution.adaptive.LogicalQueryStage;
import org.apache.spark.sql.execution.adaptive.ShuffleQueryStageExec;
import scala.Option;

/**
 * Marks each shuffle stage with whether the query repartitions its rows by expressions later. Spark removes such a
 * repartition if the rows are already partitioned that way, so the physical plan does not show that the program relies
 * on it. Adaptive execution runs this rule before it creates stages. It does not change the plan. Stateless.
 */
final class RepartitionMarks extends Rule<LogicalPlan> {

    private static final TreeNodeTag<Boolean> REPARTITIONED = new TreeNodeTag<>("evenkeel.repartitioned");

    @Override
    public LogicalPlan apply(LogicalPlan query) {
        try {
            mark(query, false);
        } catch (Throwable e) {
            RewriteLog.logger().warn("Evenkeel cannot determine whether a query repartitions: {}", Surprise.of(e));
        }
        return query;
    }

    /** Returns whether it is known that no repartition follows the operators that read some inputs. */
    static boolean noneFollows(List<ShuffleInput> inputs) {
        List<Boolean> marks = inputs.stream()
                .map(input -> input.stage().getTagValue(REPARTITIONED))
                .filter(Option::isDefined)
                .map(Option::get)
                .toList();
        return !marks.isEmpty() && !marks.contains(true);
    }

    private static void mark(LogicalPlan node, boolean isRepartitioned) {
        if (node instanceof LogicalQueryStage stage) {
            Plans.nodes(stage.physicalPlan())
                    .filter(ShuffleQueryStageExec.class::isInstance)
                    .forEach(shuffle -> shuffle.setTagValue(REPARTITIONED, isRepartitioned));
        }
        boolean repartitions = node instanceof RepartitionByExpression || node instanceof RebalancePartitions;
        for (LogicalPlan child : Reflection.list(node, "children", LogicalPlan.class)) {
            mark(child, isRepartitioned || repartitions);
        }
    }
}
