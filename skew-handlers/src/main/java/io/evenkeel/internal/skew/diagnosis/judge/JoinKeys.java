package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The condition of an equi-join, translated from the plan back to SQL over the sides {@code a} and {@code b}. A part
 * that cannot be translated becomes a placeholder, so that the code fails instead of joining other rows.
 *
 * @param own the key columns of {@code a}
 * @param other the key columns of {@code b}
 * @param nullsNeverMatch whether it is certain that rows with a null in any key have no match
 */
record JoinKeys(List<String> own, List<String> other, String on, boolean nullsNeverMatch) {

    private static final JoinKeys UNKNOWN =
            new JoinKeys(List.of(Advice.ANY_KEY), List.of(Advice.ANY_KEY), "yourJoinCondition", false);

    /** Spark plans {@code x <=> y} as two keys: {@code coalesce(x, DEFAULT)} and {@code isnull(x)}. */
    private static final Pattern COALESCE = Pattern.compile("coalesce\\(([^,()]+), [^,()]*\\)");

    /** Translates a join; {@code a} is its left side unless it is swapped. */
    static JoinKeys of(JoinText join, boolean swapped) {
        List<String> ownKeys = swapped ? join.rightKeys() : join.leftKeys();
        List<String> otherKeys = swapped ? join.leftKeys() : join.rightKeys();
        if (ownKeys.isEmpty() || ownKeys.size() != otherKeys.size()) {
            return UNKNOWN;
        }
        List<String> own = new ArrayList<>();
        List<String> other = new ArrayList<>();
        List<String> terms = new ArrayList<>();
        boolean nullsNeverMatch = true;
        int i = 0;
        while (i < ownKeys.size()) {
            boolean nullSafe = isNullSafe(ownKeys, i) && isNullSafe(otherKeys, i);
            List<String> pair = Advice.columns(List.of(key(ownKeys, i, nullSafe), key(otherKeys, i, nullSafe)));
            if (pair.size() < 2) {
                return UNKNOWN;
            }
            nullsNeverMatch &= !nullSafe;
            own.add(pair.get(0));
            other.add(pair.get(1));
            terms.add("a." + pair.get(0) + (nullSafe ? " <=> b." : " = b.") + pair.get(1));
            i += nullSafe ? 2 : 1;
        }
        if (!join.condition().isEmpty()) {
            terms.add("(yourOtherCondition)");
        }
        return new JoinKeys(own, other, String.join(" AND ", terms), nullsNeverMatch);
    }

    /** Returns whether the keys are columns, and not placeholders. */
    boolean isTranslated() {
        return !equals(UNKNOWN);
    }

    /** Returns the predicate for the rows of {@code a} that have a null in a key. */
    String anyNull() {
        return own.stream().map(key -> "a." + key + " IS NULL").collect(Collectors.joining(" OR "));
    }

    /** Returns the predicate for the other rows of {@code a}. */
    String noNull() {
        return own.stream().map(key -> "a." + key + " IS NOT NULL").collect(Collectors.joining(" AND "));
    }

    private static boolean isNullSafe(List<String> keys, int i) {
        Matcher coalesce = COALESCE.matcher(keys.get(i));
        return coalesce.matches() && i + 1 < keys.size() && keys.get(i + 1).equals("isnull(" + coalesce.group(1) + ")");
    }

    private static String key(List<String> keys, int i, boolean nullSafe) {
        return nullSafe ? COALESCE.matcher(keys.get(i)).replaceFirst("$1") : keys.get(i);
    }
}
