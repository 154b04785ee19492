package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.plans.ExistenceJoin;
import org.apache.spark.sql.catalyst.plans.FullOuter$;
import org.apache.spark.sql.catalyst.plans.InnerLike;
import org.apache.spark.sql.catalyst.plans.JoinType;
import org.apache.spark.sql.catalyst.plans.LeftAnti$;
import org.apache.spark.sql.catalyst.plans.LeftOuter$;
import org.apache.spark.sql.catalyst.plans.LeftSemi$;
import org.apache.spark.sql.catalyst.plans.RightOuter$;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.joins.BaseJoinExec;

/** The semantics of a shuffled equi-join. Immutable. */
record Join(BaseJoinExec node) {

    String typeName() {
        return node.joinType() instanceof ExistenceJoin
                ? "Existence"
                : node.joinType().toString();
    }

    List<Expression> keys(boolean left) {
        return Reflection.list(node, left ? "leftKeys" : "rightKeys", Expression.class);
    }

    SparkPlan side(boolean left) {
        return Plans.children((SparkPlan) node).get(left ? 0 : 1);
    }

    /** Returns whether the result depends on whether a row of one side has any match. */
    boolean tracksMatches(boolean left) {
        JoinType type = node.joinType();
        return left
                ? !(type instanceof InnerLike || type instanceof RightOuter$)
                : type instanceof RightOuter$ || type instanceof FullOuter$;
    }

    /** Returns whether this is a semi, anti or existence join, which returns no columns of the right side. */
    boolean onlyTestsExistence() {
        JoinType type = node.joinType();
        return type instanceof LeftSemi$ || type instanceof LeftAnti$ || type instanceof ExistenceJoin;
    }

    /** Returns whether the type is one of those that all supported versions of Spark have. */
    boolean hasKnownType() {
        JoinType type = node.joinType();
        return onlyTestsExistence() || tracksMatches(false) || type instanceof InnerLike || type instanceof LeftOuter$;
    }

    /** Returns whether one row with a key in an input is a match for every row with that key on the other side. */
    boolean isMatchedByKeyAlone(boolean left, Region region) {
        int input = region.indexOf(Plans.withoutSort(side(left)));
        return node.condition().isEmpty()
                && input >= 0
                // If a column occurs twice, the other side may be partitioned by only one of its two counterparts.
                && keys(left).stream().map(Expression::canonicalized).distinct().count()
                        == keys(left).size()
                && Expressions.same(keys(left), region.inputs().get(input).keys());
    }
}
