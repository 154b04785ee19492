package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateFunction;
import org.apache.spark.sql.catalyst.expressions.aggregate.Average;
import org.apache.spark.sql.catalyst.expressions.aggregate.Count;
import org.apache.spark.sql.catalyst.expressions.aggregate.Max;
import org.apache.spark.sql.catalyst.expressions.aggregate.Min;
import org.apache.spark.sql.catalyst.expressions.aggregate.Sum;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.adaptive.AdaptiveSparkPlanExec;
import org.apache.spark.sql.execution.adaptive.QueryStageExec;
import org.apache.spark.sql.execution.adaptive.ShuffleQueryStageExec;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import org.apache.spark.sql.execution.columnar.InMemoryTableScanExec;
import org.apache.spark.sql.execution.exchange.ReusedExchangeExec;
import org.apache.spark.sql.execution.exchange.ShuffleExchangeExec;

/** The reproducibility of a plan's result when it reruns, as after an executor loss. Ordered from worst to best. */
enum Determinism {
    /** It may return other rows. */
    RANDOM,
    /** Values may depend on the order in which shuffled rows arrive, as do {@code first} and sums of doubles. */
    ORDER_DEPENDENT,
    /** It returns the same rows, bit for bit, though in any order. */
    EXACT;

    private static final Set<String> EXACT_OPERATORS = Set.of(
            "ShuffleExchangeExec",
            "BroadcastExchangeExec",
            "BroadcastNestedLoopJoinExec",
            "CartesianProductExec",
            "UnionExec",
            "CoalesceExec",
            "CollectMetricsExec",
            "WholeStageCodegenExec",
            "InputAdapter",
            "ColumnarToRowExec",
            "RowToColumnarExec",
            "SerializeFromObjectExec",
            "DeserializeToObjectExec",
            "MapElementsExec");

    /** Returns the level of a plan, including the stages and caches that it reads. */
    static Determinism of(SparkPlan plan) {
        Determinism level = EXACT;
        Set<SparkPlan> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<SparkPlan> pending = new ArrayDeque<>(List.of(plan));
        while (!pending.isEmpty()) {
            SparkPlan node = pending.pop();
            if (seen.add(node)) {
                level = Collections.min(List.of(level, ofOperator(node)));
                pending.addAll(sources(node));
            }
        }
        return level;
    }

    /** Returns the level of one operator, given exact input. */
    static Determinism ofOperator(SparkPlan node) {
        List<Expression> expressions = Reflection.list(node, "expressions", Expression.class);
        if (!expressions.stream().allMatch(Expression::deterministic) || isIndeterminate(node)) {
            return RANDOM;
        }
        boolean isExact = switch (Operator.of(node)) {
            case INPUT, JOIN, GLOBAL_SORT -> true;
            case ROW_WISE, AGGREGATE ->
                !node.nodeName().equals("WindowGroupLimit")
                        && expressions.stream().flatMap(Expressions::nodes).allMatch(Determinism::isExact);
            case WINDOW, GROUP_LIMIT -> false;
            case UNKNOWN ->
                Plans.children(node).isEmpty()
                        || node instanceof SplitExec
                        || EXACT_OPERATORS.contains(node.getClass().getSimpleName());
        };
        return isExact ? EXACT : ORDER_DEPENDENT;
    }

    /** Returns whether an operator, given exact input, can change no more than the last bits of floating-point values. */
    static boolean differsAtMostByRounding(SparkPlan node) {
        return ofOperator(node) == EXACT
                || (node instanceof BaseAggregateExec aggregate
                        && Aggregates.calls(aggregate).stream()
                                .map(call -> (Expression) call.aggregateFunction())
                                .allMatch(function -> isExact(function) || isRounded(function)));
    }

    private static boolean isRounded(Expression function) {
        return Expressions.isFloatingPoint(function.dataType())
                && (function instanceof Sum
                        || function instanceof Average
                        || function instanceof Min
                        || function instanceof Max);
    }

    private static boolean isIndeterminate(SparkPlan node) {
        return node instanceof ShuffleQueryStageExec stage
                && stage.shuffle() instanceof ShuffleExchangeExec exchange
                && Reflection.call(exchange.shuffleDependency().rdd(), "outputDeterministicLevel")
                        .toString()
                        .equals("INDETERMINATE");
    }

    private static boolean isExact(Expression expression) {
        if (expression instanceof Min || expression instanceof Max) {
            return Expressions.isBinaryComparable(expression.dataType());
        }
        if (expression instanceof Sum || expression instanceof Average) {
            return !Expressions.isFloatingPoint(expression.dataType());
        }
        return expression instanceof Count || !(expression instanceof AggregateFunction);
    }

    private static List<SparkPlan> sources(SparkPlan node) {
        if (node instanceof QueryStageExec stage) {
            return List.of(stage.plan());
        } else if (node instanceof ReusedExchangeExec reused) {
            return List.of(reused.child());
        } else if (node instanceof InMemoryTableScanExec scan) {
            return List.of(scan.relation().cachedPlan());
        } else if (node instanceof AdaptiveSparkPlanExec adaptive) {
            return List.of(adaptive.executedPlan());
        }
        return Plans.children(node);
    }
}
