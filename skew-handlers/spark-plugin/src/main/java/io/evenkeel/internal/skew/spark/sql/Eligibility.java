package io.evenkeel.internal.skew.spark.sql;

import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateExpression;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import org.apache.spark.sql.execution.joins.BaseJoinExec;
import org.apache.spark.sql.execution.window.WindowExec;

/** Decides from the plan alone, before any job runs, which inputs of a region can be split. Stateless. */
final class Eligibility {

    private Eligibility() {}

    /** Declines if no input of the region may be split. */
    static void checkRegion(Region region, ExtensionSettings settings) {
        if (region.isSort()) {
            settings.require(SkewRule.SORTS);
            Declined.unless(
                    region.indexOf(Plans.child(region.root())) == 0
                            && region.inputs().get(0).isByRange(),
                    "the sort does not read its own shuffle");
        }
        for (ShuffleInput input : region.inputs()) {
            if (!region.isSort()) {
                Declined.unless(!input.isByRange(), "it relies on a range partitioning");
                Expressions.requireBinaryKeys(input.keys());
            }
            Declined.unless(
                    !input.isRepartition() || region.keyedOperators().isEmpty(),
                    "the program asked for this partitioning");
        }
    }

    /** Declines unless each operator between an input and the root can process a key in several tasks. */
    static void checkInput(Region region, ShuffleInput input, ExtensionSettings settings) {
        boolean isAfterJoin = false;
        for (SparkPlan node : region.keyedOperators()) {
            if (!reads(node, input)) {
                continue;
            }
            if (isAfterJoin) {
                settings.require(SkewRule.AFTER_JOINS);
            }
            switch (Operator.of(node)) {
                case JOIN -> {
                    settings.require(SkewRule.JOINS);
                    Join join = new Join((BaseJoinExec) node);
                    checkJoin(join, reads(join.side(true), input), region);
                    isAfterJoin = true;
                }
                case AGGREGATE -> checkAggregate((BaseAggregateExec) node, region, settings);
                case WINDOW -> {
                    settings.require(SkewRule.WINDOWS);
                    Declined.unless(input.isExact(), "the input of the window may differ when it is computed again");
                    WindowFunctions.check((WindowExec) node);
                }
                case GROUP_LIMIT -> {
                    settings.require(SkewRule.WINDOWS);
                    Declined.unless(!region.isFinerThanKey(node, "partitionSpec"), "a top-N window has a finer key");
                }
                case GLOBAL_SORT -> Declined.unless(region.isSort(), "it relies on a sort");
                case INPUT, ROW_WISE, UNKNOWN -> throw new IllegalStateException(node.nodeName() + " is not keyed");
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // equal nodes are different inputs
    private static boolean reads(SparkPlan node, ShuffleInput input) {
        return Plans.nodes(node).anyMatch(each -> each == input.node());
    }

    private static void checkJoin(Join join, boolean isLeft, Region region) {
        Declined.unless(join.hasKnownType(), "the join has the type " + join.typeName());
        Declined.unless(
                !join.tracksMatches(!isLeft)
                        || join.isMatchedByKeyAlone(isLeft, region)
                        || Determinism.of(join.side(!isLeft)) == Determinism.EXACT,
                "the outer side of the join may differ when it is computed again");
    }

    private static void checkAggregate(BaseAggregateExec aggregate, Region region, ExtensionSettings settings) {
        if (CollectionSizes.appliesTo(aggregate, region)) {
            settings.require(SkewRule.COLLECTION_SIZES);
            return;
        }
        for (AggregateExpression call : Aggregates.calls(aggregate)) {
            Declined.unless(
                    Aggregates.isDecomposable(call),
                    "the aggregation has " + call.aggregateFunction().prettyName());
        }
        Declined.unless(
                Aggregates.followsPartial(aggregate) || Aggregates.isComplete(aggregate),
                "the rows were already aggregated before the shuffle");
    }
}
