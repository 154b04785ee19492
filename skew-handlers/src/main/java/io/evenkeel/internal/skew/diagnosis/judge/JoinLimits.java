package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists what the reader must do so that the rewrite of a SQL join keeps the result. The rewrite is made from the plan,
 * whose join differs from the program's: Spark casts keys, pushes conditions down, and turns set operations into joins.
 * Stateless.
 */
final class JoinLimits {

    private JoinLimits() {}

    /** Returns the limits, one per line, for code whose side {@code a} is the join's left side unless it is swapped. */
    static String of(JoinText join, boolean swapped) {
        List<String> limits = new ArrayList<>();
        limits.add("\"skewed\" is the " + (swapped ? "right" : "left")
                + " side of the join in the plan. Each side needs unique column names.");
        if (!JoinKeys.of(join, swapped).isTranslated() && !join.leftKeys().isEmpty()) {
            limits.add("In the plan, the keys of \"skewed\" are " + keys(join, swapped) + ", and those of \"other\" "
                    + keys(join, !swapped) + ". Each " + Advice.ANY_KEY
                    + " must be such an expression, with its casts, or rows lose their matches.");
        }
        if (!join.condition().isEmpty()) {
            limits.add("In the plan, yourOtherCondition is " + Words.cut(join.condition()) + ".");
        }
        limits.add(
                "If your join also has conditions on one side only, add them; the plan does not show them with the join.");
        limits.add(
                switch (join.type()) {
                    case "LeftSemi" -> "If the join stands for an INTERSECT, apply DISTINCT to its result.";
                    case "LeftAnti" -> "If the join stands for an EXCEPT, apply DISTINCT to its result.";
                    default ->
                        "The result has all columns of \"skewed\", then all of \"other\". If you joined by column name (USING), "
                                + (join.type().equals("FullOuter")
                                        ? "merge the key columns with coalesce."
                                        : "drop the key columns of \"other\".");
                });
        return String.join("\n", limits);
    }

    private static String keys(JoinText join, boolean isRight) {
        return Words.cut(String.join(", ", isRight ? join.rightKeys() : join.leftKeys()));
    }
}
