package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.Literal;
import org.apache.spark.sql.catalyst.expressions.Not;
import org.apache.spark.sql.catalyst.plans.ExistenceJoin;
import org.apache.spark.sql.catalyst.plans.Inner$;
import org.apache.spark.sql.catalyst.plans.JoinType;
import org.apache.spark.sql.catalyst.plans.LeftAnti$;
import org.apache.spark.sql.catalyst.plans.LeftOuter$;
import org.apache.spark.sql.catalyst.plans.LeftSemi$;
import org.apache.spark.sql.catalyst.plans.RightOuter$;
import org.apache.spark.sql.execution.FilterExec;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.joins.SortMergeJoinExec;
import org.apache.spark.sql.types.DataTypes;

/**
 * Joins the rows of hot keys: each task joins one partition of the left side with one of the right side.
 *
 * <p>That finds every matching pair once. But a task cannot tell that a row has no match at all if the other side is
 * split. Then either the census has proved that all rows match, or {@link MatchFlags} combines what the tasks found.
 * Immutable.
 */
final class HotJoin {

    /** For each task, its key and the partitions that it joins. */
    private record Grid(List<Integer> keys, List<Integer> left, List<Integer> right) {}

    private final Join join;
    private final SparkPlan node;
    private final Region region;
    private final HotKey.Shape shape;

    HotJoin(Join join, Region region, HotKey.Shape shape) {
        this.join = join;
        this.node = (SparkPlan) join.node();
        this.region = region;
        this.shape = shape;
    }

    HotRows build(HotRows left, HotRows right) {
        if (shape.hasNull()) {
            return withoutMatches(left, right);
        }
        if (join.onlyTestsExistence() && isMatchProved(false)) {
            return withMatches(left);
        }
        // A side that several tasks read must give all of them the same rows, so it may have to be stored first.
        HotRows first = right.isSplit() && !left.isSplit() ? reproducible(left, true) : left;
        HotRows second = left.isSplit() && !right.isSplit() ? reproducible(right, false) : right;
        if (left.isSplit() && right.isSplit()) {
            Declined.unless(
                    isReproducible(left, true) && isReproducible(right, false),
                    "a side of the join may differ when it is computed again");
        }
        return first.isMixed() == second.isMixed() ? joined(first, second) : joined(mixed(first), mixed(second));
    }

    private boolean isReproducible(HotRows side, boolean isLeft) {
        return side.isExact()
                || Plans.nodes(join.side(isLeft)).allMatch(each -> Determinism.ofOperator(each) == Determinism.EXACT);
    }

    private HotRows reproducible(HotRows side, boolean isLeft) {
        if (isReproducible(side, isLeft)) {
            return side;
        }
        // If the stored rows are lost, some tasks have read one version of them, and the others will read the next.
        Declined.unless(
                Plans.nodes(join.side(isLeft)).allMatch(Determinism::differsAtMostByRounding),
                "a side of the join may differ when it is computed again");
        return side.gathered();
    }

    private static HotRows mixed(HotRows side) {
        return side.isSplit() || side.partitions() == 1
                ? HotRows.mixed(side.plan(), side.partitions(), side.isExact())
                : side.gathered();
    }

    /** Returns whether one side is known to have a match for every row of the other. */
    private boolean isMatchProved(boolean byLeft) {
        return join.isMatchedByKeyAlone(byLeft, region)
                && shape.isSplit().get(region.indexOf(Plans.withoutSort(join.side(byLeft))));
    }

    /** Keys with a null match nothing. */
    private HotRows withoutMatches(HotRows left, HotRows right) {
        List<HotRows> parts = new ArrayList<>();
        if (join.tracksMatches(true) && !(join.node().joinType() instanceof LeftSemi$)) {
            parts.add(unmatched(left, true));
        }
        if (join.tracksMatches(false)) {
            parts.add(unmatched(right, false));
        }
        return parts.isEmpty() ? nothing(left) : union(parts);
    }

    /** Every left row of a semi, anti or existence join has a match, so the right side is not read. */
    private HotRows withMatches(HotRows left) {
        if (join.node().joinType() instanceof LeftAnti$) {
            return nothing(left);
        }
        List<Expression> flag =
                join.node().joinType() instanceof ExistenceJoin ? List.of(Literal.TrueLiteral()) : List.of();
        return union(List.of(
                left.with(Plans.project(left.plan(), Expressions.concat(Plans.output(left.plan()), flag)))));
    }

    private HotRows joined(HotRows left, HotRows right) {
        Grid grid = grid(left, right);
        SparkPlan leftTasks = Plans.scanLike(left.plan(), Partitions.select(Plans.execute(left.plan()), grid.left()));
        SparkPlan rightTasks =
                Plans.scanLike(right.plan(), Partitions.select(Plans.execute(right.plan()), grid.right()));
        boolean isExact = left.isExact() && right.isExact();
        boolean leftIsRepeated = join.tracksMatches(true) && right.isSplit();
        boolean rightIsRepeated = join.tracksMatches(false) && left.isSplit();
        if (!leftIsRepeated && !rightIsRepeated) {
            return new HotRows(Plans.over(node, leftTasks, rightTasks), grid.keys(), isExact);
        }
        Declined.unless(join.hasKnownType(), "the join has the type " + join.typeName());
        List<HotRows> parts = new ArrayList<>();
        if (!join.onlyTestsExistence()) {
            JoinType type = join.tracksMatches(true) && !leftIsRepeated
                    ? LeftOuter$.MODULE$
                    : join.tracksMatches(false) && !rightIsRepeated ? RightOuter$.MODULE$ : Inner$.MODULE$;
            parts.add(new HotRows(sortMergeJoin(type, true, leftTasks, rightTasks), grid.keys(), isExact));
        }
        if (leftIsRepeated && !isMatchProved(false)) {
            parts.add(flagged(true, left, leftTasks, rightTasks, grid.left(), isExact));
        }
        if (rightIsRepeated && !isMatchProved(true)) {
            parts.add(flagged(false, right, rightTasks, leftTasks, grid.right(), isExact));
        }
        return union(parts);
    }

    private static Grid grid(HotRows left, HotRows right) {
        Grid grid = new Grid(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int key : new LinkedHashSet<>(left.keys())) {
            List<Integer> rightPartitions = right.partitionsOf(key);
            for (int leftPartition : left.partitionsOf(key)) {
                grid.keys().addAll(Collections.nCopies(rightPartitions.size(), key));
                grid.left().addAll(Collections.nCopies(rightPartitions.size(), leftPartition));
                grid.right().addAll(rightPartitions);
            }
        }
        return grid;
    }

    /** Returns the part of the result that depends on whether a row of one side has a match in any task. */
    private HotRows flagged(
            boolean isLeft, HotRows side, SparkPlan own, SparkPlan other, List<Integer> partitions, boolean isExact) {
        Declined.unless(side.isExact(), "the outer side of the join may differ when it is computed again");
        // Other tasks find the pairs of an outer join. If they read other rows, a row is in both parts or in neither.
        Declined.unless(
                isExact || join.onlyTestsExistence(), "a side of the join may differ when it is computed again");
        JoinType type = join.node().joinType();
        Attribute exists = Expressions.attribute(DataTypes.BooleanType);
        SparkPlan perTask = sortMergeJoin(new ExistenceJoin(exists), isLeft, own, other);
        int tasks = Math.max(side.partitions(), partitions.size() / 4);
        SparkPlan rows = MatchFlags.combine(perTask, partitions, tasks);
        if (!(type instanceof ExistenceJoin)) {
            Expression wanted = type instanceof LeftSemi$ ? exists : new Not(exists);
            rows = Plans.project(new FilterExec(wanted, rows), Plans.output(own));
        }
        HotRows result = HotRows.mixed(rows, tasks, isExact);
        return join.onlyTestsExistence() ? result : unmatched(result, isLeft);
    }

    private SparkPlan sortMergeJoin(JoinType type, boolean firstIsLeft, SparkPlan first, SparkPlan second) {
        SparkPlan joined = Reflection.create(
                SortMergeJoinExec.class,
                join.keys(firstIsLeft),
                join.keys(!firstIsLeft),
                type,
                join.node().condition(),
                first,
                second);
        return Plans.over(joined, first, second);
    }

    /** Joins rows with nothing, which pads them with nulls. */
    private HotRows unmatched(HotRows side, boolean isLeft) {
        SparkPlan rows = Plans.scanLike(side.plan(), Plans.execute(side.plan()));
        SparkPlan none = Plans.scanLike(join.side(!isLeft), empty(side.partitions()));
        return side.with(isLeft ? Plans.over(node, rows, none) : Plans.over(node, none, rows));
    }

    private HotRows nothing(HotRows like) {
        List<Integer> keys = like.keys().stream().distinct().toList();
        return new HotRows(Plans.scanLike(node, empty(keys.size())), keys, true);
    }

    private RDD<InternalRow> empty(int partitions) {
        return Partitions.empty(
                region.inputs().get(0).exchange().shuffleDependency().rdd().context(), partitions);
    }

    /** Returns all parts, with the columns and the order of the original join. */
    private HotRows union(List<HotRows> parts) {
        SparkPlan all = Plans.scanLike(
                node, Plans.unionLike(node, parts.stream().map(HotRows::plan).toList()));
        List<Integer> keys =
                parts.stream().flatMap(part -> part.keys().stream()).toList();
        boolean isExact = parts.stream().allMatch(HotRows::isExact);
        return keys.contains(HotRows.ANY_KEY)
                ? HotRows.mixed(all, keys.size(), isExact)
                : new HotRows(all, keys, isExact);
    }
}
