package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.joins.BaseJoinExec;
import org.apache.spark.sql.types.DataType;

/**
 * The operators of a stage that rely on one partitioning, from the topmost of them down to the shuffles they read.
 *
 * <p>The inputs are partitioned by corresponding keys, and each operator only combines rows whose keys are equal. The
 * operators therefore return the same rows for any assignment of whole keys to tasks, and the result of the region is
 * the union of its results for disjoint sets of keys. Confined to the planning thread.
 */
final class Region {

    private final SparkPlan root;
    private final List<ShuffleInput> inputs = new ArrayList<>();
    private final List<SparkPlan> keyedOperators = new ArrayList<>();
    private final PlannedTasks plannedTasks;

    /** Declines if the plan has an operator or an input that the extension does not know. */
    Region(SparkPlan root) {
        this.root = root;
        collect(root);
        ShuffleInput first = inputs.get(0);
        for (ShuffleInput input : inputs) {
            Declined.unless(
                    input.reducers() == first.reducers() && keyTypes(input).equals(keyTypes(first)),
                    "its inputs are not aligned");
        }
        this.plannedTasks = new PlannedTasks(inputs);
    }

    private static List<DataType> keyTypes(ShuffleInput input) {
        return input.keys().stream().map(Expression::dataType).toList();
    }

    private void collect(SparkPlan node) {
        Operator operator = Operator.of(node);
        Declined.unless(operator != Operator.UNKNOWN, "the stage has the operator " + node.nodeName());
        if (operator == Operator.INPUT) {
            inputs.add(new ShuffleInput(node));
            return;
        }
        Operator.streamedChildren(node).forEach(this::collect);
        if (operator != Operator.ROW_WISE) {
            keyedOperators.add(node);
        }
    }

    SparkPlan root() {
        return root;
    }

    List<ShuffleInput> inputs() {
        return Collections.unmodifiableList(inputs);
    }

    PlannedTasks plannedTasks() {
        return plannedTasks;
    }

    List<DataType> keyTypes() {
        return keyTypes(inputs.get(0));
    }

    /** Returns the operators that rely on the partitioning, children before parents. */
    List<SparkPlan> keyedOperators() {
        return Collections.unmodifiableList(keyedOperators);
    }

    List<SparkPlan> operators(Operator kind) {
        return keyedOperators.stream().filter(node -> Operator.of(node) == kind).toList();
    }

    boolean isSort() {
        return Operator.of(root) == Operator.GLOBAL_SORT;
    }

    /** Returns the position of the input that a node is, or -1. Two inputs can be equal as plans. */
    @SuppressWarnings("ReferenceEquality") // equal nodes are different inputs
    int indexOf(SparkPlan node) {
        return IntStream.range(0, inputs.size())
                .filter(i -> inputs.get(i).node() == node)
                .findFirst()
                .orElse(-1);
    }

    /** Returns whether a list of grouping or partitioning expressions of a node has more than the region's key. */
    boolean isFinerThanKey(SparkPlan node, String expressions) {
        return Reflection.list(node, expressions, Object.class).size()
                > keyTypes().size();
    }

    /** Returns the same operators over other rows for each input, given by its position. */
    SparkPlan reading(IntFunction<SparkPlan> rows) {
        return reading(root, rows);
    }

    private SparkPlan reading(SparkPlan node, IntFunction<SparkPlan> rows) {
        int input = indexOf(node);
        return input >= 0
                ? rows.apply(input)
                : Plans.withChildren(
                        node,
                        Plans.children(node).stream()
                                .map(child -> reading(child, rows))
                                .toList());
    }

    /** Returns the names of the operators for the log, such as {@code SortMergeJoin FullOuter + Window}. */
    String name() {
        return keyedOperators.isEmpty()
                ? "partitioned write"
                : keyedOperators.stream()
                        .map(node -> node.nodeName().replace("(skew=true)", "")
                                + (node instanceof BaseJoinExec join ? " " + new Join(join).typeName() : ""))
                        .distinct()
                        .collect(Collectors.joining(" + "));
    }
}
