package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists what the reader must do so that the rewrite of a SQL join keeps the result. The rewrite is made from the optimized
 * plan, and no log proves that its join is the program's, so every rewrite has a warning. Stateless.
 */
final class JoinLimits {

    /** Spark folds constants, moves conditions into and out of joins, evaluates Python functions separately and narrows outer joins. */
    private static final String FROM_PLAN =
            "The join in this code is the one that Spark planned, which can differ from yours."
                    + " Add every condition of your join that it lacks."
                    + " Do not use it if your join has another type, or if it has a condition that your join lacks."
                    + " Then compare the result with the old one.";

    /** Spark moves a semi or anti join below a projection, and casts the keys of IN and of set operations in one. */
    private static final String HIDDEN_KEYS =
            "The plan can hide renames and casts of this join's keys, and then other rows match."
                    + " The code may name columns of \"skewed\" as they were before you renamed them: use the names in your join."
                    + " If the keys of the two sides differ in type, first cast them to one type in your query, and check its result.";

    private JoinLimits() {}

    /** Returns the warning for a salt whose keys the reader has to fill in; otherwise it is empty. */
    static String saltWarning(JoinText join, JoinKeys keys, boolean swapped) {
        if (keys.isTranslated() || join.leftKeys().isEmpty()) {
            return "";
        }
        return "Rows lose their matches unless each " + Advice.ANY_KEY
                + " is the expression that the join compares, with its casts and the padding of CHAR columns."
                + " The plan has them in Spark's internal forms: "
                + String.join(", ", join.keys(swapped)) + " for \"skewed\" and "
                + String.join(", ", join.keys(!swapped)) + " for \"other\".";
    }

    /** Returns the warning for any rewrite of a join. */
    static String warning(JoinText join, JoinKeys keys) {
        if (!isFilter(join)) {
            return FROM_PLAN;
        }
        String warning = FROM_PLAN + " " + HIDDEN_KEYS;
        // A set operation compares all columns by <=>.
        if (keys.isTranslated() && keys.nullSafeKeys() < keys.own().size()) {
            return warning;
        }
        return warning + " If the join stands for an " + (join.type().equals("LeftSemi") ? "INTERSECT" : "EXCEPT")
                + ", apply DISTINCT to its result, or it keeps duplicate rows.";
    }

    /** Returns the limits, one per line, for code whose side {@code a} is the join's left side unless it is swapped. */
    static String limits(JoinText join, JoinKeys keys, boolean swapped) {
        List<String> limits = new ArrayList<>();
        limits.add("\"skewed\" is the " + (swapped ? "right" : "left")
                + " side of the join in the plan. Each side needs unique column names.");
        if (keys.isTranslated() && !join.condition().isEmpty()) {
            limits.add("In the plan, yourOtherCondition is " + Words.cut(join.condition())
                    + ". Write it as in your join, with a for \"skewed\" and b for \"other\".");
        }
        if (keys.hasCast()) {
            limits.add(
                    "The plan also shows functions such as try_to_date as a cast. If your join has one, use it instead.");
            limits.add("If a filter removes values that the cast rejects, apply it to that side before this code.");
        }
        if (!isFilter(join)) {
            limits.add(
                    "The result has all columns of \"skewed\", then all of \"other\". If you joined by column name (USING),"
                            + " keep the keys of your left side; of a right join those of the right side, of a full join their coalesce.");
            limits.add("If the join stands for a subquery, first write that as a join with the same result."
                    + " For example, a count without matches is 0 in a subquery, but null after a left join.");
        }
        return String.join("\n", limits);
    }

    private static boolean isFilter(JoinText join) {
        return join.type().equals("LeftSemi") || join.type().equals("LeftAnti");
    }
}
