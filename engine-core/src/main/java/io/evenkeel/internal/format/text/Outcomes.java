package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a condition can come to, for one row or for all rows of which only some things are known: a set of {@link #TRUE}, {@link
 * #FALSE} and {@link #UNKNOWN}, which is what comparisons with null give. One way of finding it for both keeps them together:
 * rows are left out unread only if none of them would be kept. Stateless.
 */
public final class Outcomes {

    public static final int TRUE = 1;
    public static final int FALSE = 2;
    public static final int UNKNOWN = 4;

    private Outcomes() {}

    /** What is known of the columns of a row, or of many rows. */
    @FunctionalInterface
    public interface Known {

        /** What is known of a column. */
        Values of(String column);
    }

    /** Whether rows may be kept. */
    public static boolean canBeTrue(ConditionNode condition, Known known) {
        return (of(condition, known) & TRUE) != 0;
    }

    /** Whether a file may have rows that are kept, by the columns in its path alone. */
    public static boolean admits(ConditionNode condition, List<PathColumn> path) {
        return path.isEmpty() || canBeTrue(condition, name -> ofPath(path, name).orElse(Values.ANY));
    }

    /** What is known of a column that the path of a file has. */
    public static Optional<Values> ofPath(List<PathColumn> path, String column) {
        return path.stream()
                .filter(known -> known.name().equals(column))
                .findFirst()
                .map(Values.Stored::new);
    }

    /** The outcomes that are possible, and maybe some that are not. */
    public static int of(ConditionNode condition, Known known) {
        if (condition instanceof ConditionNode.Compared compared) {
            return ofSides(
                    known.of(compared.column()).sides(compared.value()),
                    switch (compared.comparison()) {
                        case EQUAL -> Values.EQUAL;
                        case LESS -> Values.BELOW;
                        case AT_MOST -> Values.BELOW | Values.EQUAL;
                        case GREATER -> Values.ABOVE;
                        case AT_LEAST -> Values.ABOVE | Values.EQUAL;
                    });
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

    private static int ofSides(int sides, int wanted) {
        return ((sides & wanted) != 0 ? TRUE : 0)
                | ((sides & ~(wanted | Values.NULL)) != 0 ? FALSE : 0)
                | ((sides & Values.NULL) != 0 ? UNKNOWN : 0);
    }

    /**
     * Several conditions together, of which each may come to any of its outcomes.
     *
     * @param weakest what the others decide over
     * @param strongest what decides alone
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

    /** The columns that a condition names. */
    public static Set<String> columns(ConditionNode condition) {
        Set<String> columns = new LinkedHashSet<>();
        collect(condition, true, columns);
        return columns;
    }

    /** The columns that a condition compares with a value, without those that it only tests for null. */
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
