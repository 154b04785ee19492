package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import java.util.Map;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.NamedExpression;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateExpression;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateFunction;
import org.apache.spark.sql.catalyst.expressions.aggregate.Complete$;
import org.apache.spark.sql.catalyst.expressions.aggregate.DeclarativeAggregate;
import org.apache.spark.sql.catalyst.expressions.aggregate.Final$;
import org.apache.spark.sql.catalyst.expressions.aggregate.First;
import org.apache.spark.sql.catalyst.expressions.aggregate.HyperLogLogPlusPlus;
import org.apache.spark.sql.catalyst.expressions.aggregate.Last;
import org.apache.spark.sql.catalyst.expressions.aggregate.Partial$;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import scala.Option;

/** Reads and splits physical aggregations. Stateless. */
final class Aggregates {

    private Aggregates() {}

    static List<AggregateExpression> calls(BaseAggregateExec aggregate) {
        return Reflection.list(aggregate, "aggregateExpressions", AggregateExpression.class);
    }

    /** Returns whether a function has a small state and does not pick a row by its position. */
    static boolean isDecomposable(AggregateExpression call) {
        AggregateFunction function = call.aggregateFunction();
        return function instanceof HyperLogLogPlusPlus
                || (function instanceof DeclarativeAggregate
                        && !(function instanceof First || function instanceof Last));
    }

    /** Returns whether a partial aggregation in the same stage reduces the input. */
    static boolean followsPartial(BaseAggregateExec aggregate) {
        SparkPlan child = Plans.withoutSort(Plans.child((SparkPlan) aggregate));
        // A complete aggregation can directly follow the final step of another one.
        return child instanceof BaseAggregateExec
                && (Operator.of(child) == Operator.ROW_WISE || !isComplete(aggregate));
    }

    /** Returns whether an aggregation reads plain rows, because Spark merged its partial and final step. */
    static boolean isComplete(BaseAggregateExec aggregate) {
        return calls(aggregate).stream().allMatch(call -> call.mode() instanceof Complete$ && !call.isDistinct())
                && Operator.of(Plans.withoutSort(Plans.child((SparkPlan) aggregate))) != Operator.INPUT;
    }

    /** Returns the partial step of a {@linkplain #isComplete complete} aggregation. */
    static SparkPlan partialStep(BaseAggregateExec aggregate) {
        List<Attribute> buffers = calls(aggregate).stream()
                .flatMap(call ->
                        Reflection.list(call.aggregateFunction(), "inputAggBufferAttributes", Attribute.class).stream())
                .toList();
        return Reflection.copy(
                (SparkPlan) aggregate,
                SparkPlan.class,
                Map.of(
                        "requiredChildDistributionExpressions", Option.empty(),
                        "aggregateExpressions", inMode(aggregate, Map.of("mode", Partial$.MODULE$)),
                        "aggregateAttributes", Reflection.list(aggregate, "aggregateBufferAttributes", Object.class),
                        "initialInputBufferOffset", 0,
                        "resultExpressions", Expressions.concat(groupingAttributes(aggregate), buffers)));
    }

    /** Returns the final step of a {@linkplain #isComplete complete} aggregation. */
    static SparkPlan finalStep(BaseAggregateExec aggregate) {
        List<Attribute> grouping = groupingAttributes(aggregate);
        return Reflection.copy(
                (SparkPlan) aggregate,
                SparkPlan.class,
                Map.of(
                        "groupingExpressions", grouping,
                        "aggregateExpressions",
                                inMode(aggregate, Map.of("mode", Final$.MODULE$, "filter", Option.empty())),
                        "initialInputBufferOffset", grouping.size()));
    }

    static List<Attribute> groupingAttributes(BaseAggregateExec aggregate) {
        return Reflection.list(aggregate, "groupingExpressions", NamedExpression.class).stream()
                .map(NamedExpression::toAttribute)
                .toList();
    }

    private static List<AggregateExpression> inMode(BaseAggregateExec aggregate, Map<String, Object> changes) {
        return calls(aggregate).stream()
                .map(call -> Reflection.copy(call, AggregateExpression.class, changes))
                .toList();
    }
}
