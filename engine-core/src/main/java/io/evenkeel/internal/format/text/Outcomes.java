package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The possible results of a predicate, for one row or for rows that are only partly known: a set of {@link #TRUE},
 * {@link #FALSE} and {@link #UNKNOWN}, the result of comparisons with null. Both cases share one evaluator, so rows are
 * pruned only if none of them would be selected. Stateless.
 */
public final class Outcomes {

    public static final int TRUE = 1;
    public static final int FALSE = 2;
    public static final int UNKNOWN = 4;

    private Outcomes() {}

    /** The known column values of a row, or of many rows. */
    @FunctionalInterface
    public interface Known {

        /** Returns the known values of a column. */
        Values of(String column);
    }

    /** Returns whether any row may be selected. */
    public static boolean canBeTrue(ConditionNode condition, Known known) {
        return (of(condition, known) & TRUE) != 0;
    }

    /** Returns whether a file may have selected rows, judging by its partition columns alone. */
    public static boolean admits(ConditionNode condition, List<PathColumn> path) {
        return admits(condition, path, ValueOrder.TextReading.USUAL);
    }

    /** Returns the same for a reader that parses paths in another notation. */
    static boolean admits(ConditionNode condition, List<PathColumn> path, ValueOrder.TextReading reading) {
        return path.isEmpty()
                || canBeTrue(condition, name -> ofPath(path, name, reading).orElse(Values.ANY));
    }

    /** Returns the value of a partition column. */
    public static Optional<Values> ofPath(List<PathColumn> path, String column) {
        return ofPath(path, column, ValueOrder.TextReading.USUAL);
    }

    /** Returns the same for a reader that parses paths in another notation. */
    public static Optional<Values> ofPath(List<PathColumn> path, String column, ValueOrder.TextReading reading) {
        return path.stream()
                .filter(known -> known.name().equals(column))
                .findFirst()
                .map(known -> new Values.Stored(known, reading));
    }

    /** Returns a superset of the possible outcomes. */
    public static int of(ConditionNode condition, Known known) {
        if (condition instanceof ConditionNode.Compared compared) {
            return ofSides(known.of(compared.column()).sides(compared.value()), sidesOf(compared.comparison()));
        } else if (condition instanceof ConditionNode.Missing missing) {
            Values values = known.of(missing.column());
            return (values.mayBeNull() ? TRUE : 0) | (values.mayBeThere() ? FALSE : 0);
        } else if (condition instanceof ConditionNode.Typed typed) {
            return of(typed.condition(), column -> known.of(column).as(typed.type()));
        } else if (condition instanceof ConditionNode.AllOf all) {
            return together(all.conditions(), known, TRUE, FALSE);
        } else if (condition instanceof ConditionNode.AnyOf any) {
            return together(any.conditions(), known, FALSE, TRUE);
        } else if (condition instanceof ConditionNode.Not not) {
            int inner = of(not.condition(), known);
            return (inner & UNKNOWN) | (inner & TRUE) << 1 | (inner & FALSE) >>> 1;
        }
        throw new IllegalArgumentException("not a predicate: " + condition);
    }

    /** Returns the bits of {@link Values} for which a comparison is true. */
    static int sidesOf(ConditionNode.Comparison comparison) {
        return switch (comparison) {
            case EQUAL -> Values.EQUAL;
            case LESS -> Values.BELOW;
            case AT_MOST -> Values.BELOW | Values.EQUAL;
            case GREATER -> Values.ABOVE;
            case AT_LEAST -> Values.ABOVE | Values.EQUAL;
        };
    }

    private static int ofSides(int sides, int wanted) {
        return ((sides & wanted) != 0 ? TRUE : 0)
                | ((sides & ~(wanted | Values.NULL)) != 0 ? FALSE : 0)
                | ((sides & Values.NULL) != 0 ? UNKNOWN : 0);
    }

    /**
     * Combines the possible outcomes of several predicates.
     *
     * @param weakest the identity of the operator
     * @param strongest the outcome that alone decides the result
     */
    private static int together(List<ConditionNode> conditions, Known known, int weakest, int strongest) {
        int outcomes = weakest;
        for (ConditionNode condition : conditions) {
            int next = of(condition, known);
            int both = (outcomes | next) & strongest;
            if (((outcomes | next) & UNKNOWN) != 0
                    && (outcomes & (weakest | UNKNOWN)) != 0
                    && (next & (weakest | UNKNOWN)) != 0) {
                both |= UNKNOWN;
            }
            both |= outcomes & next & weakest;
            outcomes = both;
        }
        return outcomes;
    }

    /** Returns the columns that a predicate references. */
    public static Set<String> columns(ConditionNode condition) {
        Set<String> columns = new LinkedHashSet<>();
        collect(condition, true, columns);
        return columns;
    }

    /** Returns the columns that a predicate compares with a value, without those that it only tests for null. */
    public static Set<String> comparedColumns(ConditionNode condition) {
        Set<String> columns = new LinkedHashSet<>();
        collect(condition, false, columns);
        return columns;
    }

    private static void collect(ConditionNode condition, boolean withNullTests, Set<String> columns) {
        if (condition instanceof ConditionNode.Compared compared) {
            columns.add(compared.column());
        } else if (condition instanceof ConditionNode.Missing missing && withNullTests) {
            columns.add(missing.column());
        } else if (condition instanceof ConditionNode.Typed typed) {
            collect(typed.condition(), withNullTests, columns);
        } else if (condition instanceof ConditionNode.AllOf all) {
            all.conditions().forEach(each -> collect(each, withNullTests, columns));
        } else if (condition instanceof ConditionNode.AnyOf any) {
            any.conditions().forEach(each -> collect(each, withNullTests, columns));
        } else if (condition instanceof ConditionNode.Not not) {
            collect(not.condition(), withNullTests, columns);
        }
    }
}
