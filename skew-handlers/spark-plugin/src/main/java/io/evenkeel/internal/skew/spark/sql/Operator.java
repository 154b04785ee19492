package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import org.apache.spark.sql.catalyst.plans.physical.BroadcastDistribution;
import org.apache.spark.sql.catalyst.plans.physical.UnspecifiedDistribution$;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.UnionExec;
import org.apache.spark.sql.execution.adaptive.BroadcastQueryStageExec;

/** Classifies physical operators by the partitioning that they require of their input. */
enum Operator {
    /** Reads a materialized shuffle. */
    INPUT,
    /** Is correct for any partitioning of its streamed child. */
    ROW_WISE,
    JOIN,
    /** An aggregation that needs all rows of a group. */
    AGGREGATE,
    WINDOW,
    /** Keeps the first rows of each window partition. */
    GROUP_LIMIT,
    GLOBAL_SORT,
    UNKNOWN;

    static Operator of(SparkPlan node) {
        if (!node.getClass().getName().startsWith("org.apache.spark.sql.execution.")) {
            return UNKNOWN;
        }
        return switch (node.getClass().getSimpleName()) {
            case "AQEShuffleReadExec", "ShuffleQueryStageExec" -> INPUT;
            case "ProjectExec",
                    "FilterExec",
                    "GenerateExec",
                    "ExpandExec",
                    "BroadcastHashJoinExec",
                    "BatchEvalPythonExec",
                    "ArrowEvalPythonExec" -> ROW_WISE;
            case "SortMergeJoinExec", "ShuffledHashJoinExec" -> JOIN;
            case "HashAggregateExec", "ObjectHashAggregateExec", "SortAggregateExec" ->
                requiresPartitioning(node) ? AGGREGATE : ROW_WISE;
            case "WindowExec" -> WINDOW;
            case "WindowGroupLimitExec" -> requiresPartitioning(node) ? GROUP_LIMIT : ROW_WISE;
            case "SortExec" -> requiresPartitioning(node) ? GLOBAL_SORT : ROW_WISE;
            default -> UNKNOWN;
        };
    }

    /** Returns whether a node may rely on which rows share a partition. A join that Spark has split still does. */
    static boolean reliesOnPartitioning(SparkPlan node) {
        return requiresPartitioning(node) || (streamedChildren(node).size() > 1 && !(node instanceof UnionExec));
    }

    /** Returns the children that are not broadcast. */
    static List<SparkPlan> streamedChildren(SparkPlan node) {
        return Plans.children(node).stream()
                .filter(child -> !(child instanceof BroadcastQueryStageExec))
                .toList();
    }

    private static boolean requiresPartitioning(SparkPlan node) {
        return Plans.requiredDistribution(node).stream()
                .anyMatch(required ->
                        !(required instanceof UnspecifiedDistribution$ || required instanceof BroadcastDistribution));
    }
}
