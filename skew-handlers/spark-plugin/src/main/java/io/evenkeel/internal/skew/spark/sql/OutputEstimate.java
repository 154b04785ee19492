package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.joins.BaseJoinExec;

/** Estimates the bytes that the joins and windows of a region produce from given numbers of rows. Immutable. */
final class OutputEstimate {

    private enum Matching {
        /** All rows have one key, so a join returns the product. */
        ALL,
        /** The key is null. */
        NONE,
        /** The rows have many keys, and are assumed to have one match each. */
        ONE
    }

    private record Result(double rows, double bytes) {}

    /** An operator or an input, with what the estimate needs of it. */
    private record Node(Operator operator, int input, int width, boolean keepsRows, List<Node> children) {}

    private final Node root;

    OutputEstimate(Region region) {
        this.root = node(region.root(), region);
    }

    private static Node node(SparkPlan plan, Region region) {
        Operator operator = Operator.of(plan);
        List<Node> children = operator == Operator.INPUT
                ? List.of()
                : Operator.streamedChildren(plan).stream()
                        .map(child -> node(child, region))
                        .toList();
        boolean keepsRows = switch (operator) {
            case JOIN -> !new Join((BaseJoinExec) plan).onlyTestsExistence();
            case AGGREGATE -> region.isFinerThanKey(plan, "groupingExpressions");
            case GROUP_LIMIT -> false;
            case INPUT, ROW_WISE, WINDOW, GLOBAL_SORT, UNKNOWN -> true;
        };
        return new Node(
                operator, region.indexOf(plan), 8 + 8 * Plans.output(plan).size(), keepsRows, children);
    }

    double ofKey(double[] rowsByInput, boolean isNull) {
        return estimate(root, rowsByInput, isNull ? Matching.NONE : Matching.ALL)
                .bytes();
    }

    double ofRareKeys(double[] rowsByInput) {
        return estimate(root, rowsByInput, Matching.ONE).bytes();
    }

    private static Result estimate(Node node, double[] rowsByInput, Matching matching) {
        if (node.operator() == Operator.INPUT) {
            return new Result(rowsByInput[node.input()], 0);
        }
        Result first = estimate(node.children().get(0), rowsByInput, matching);
        if (node.operator() == Operator.WINDOW) {
            return new Result(first.rows(), first.bytes() + first.rows() * node.width());
        } else if (node.operator() != Operator.JOIN) {
            return node.keepsRows() || matching == Matching.ONE ? first : new Result(1, first.bytes());
        }
        Result second = estimate(node.children().get(1), rowsByInput, matching);
        // A key that the census did not report may still have a few rows.
        double pairs = switch (matching) {
            case ALL -> Math.max(1, first.rows()) * Math.max(1, second.rows());
            case NONE -> first.rows() + second.rows();
            case ONE -> Math.max(first.rows(), second.rows());
        };
        double rows = node.keepsRows() ? pairs : first.rows();
        return new Result(rows, first.bytes() + second.bytes() + rows * node.width());
    }
}
