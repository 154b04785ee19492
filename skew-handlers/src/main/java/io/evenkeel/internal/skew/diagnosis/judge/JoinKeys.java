package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.JoinText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The condition of an equi-join, translated from the plan back to SQL over the sides {@code a} and {@code b}. A part
 * that cannot be translated becomes a placeholder, so that the code fails instead of joining other rows.
 *
 * @param own the keys of {@code a}
 * @param other the keys of {@code b}
 * @param nullSafeKeys how many of the keys are compared by {@code <=>}
 */
record JoinKeys(List<Key> own, List<Key> other, String on, int nullSafeKeys) {

    private static final List<Key> ANY = List.of(new Key(Advice.ANY_KEY, ""));
    private static final JoinKeys UNKNOWN = new JoinKeys(ANY, ANY, "(yourJoinCondition)", 0);

    /** Spark plans {@code x <=> y} as two keys: {@code coalesce(x, DEFAULT)} and {@code isnull(x)}. */
    private static final Pattern COALESCE = Pattern.compile("coalesce\\(([^,()]+), [^,()]*\\)");

    private static final Pattern CAST = Pattern.compile("cast\\(([^()]+) as (\\w+(?:\\(\\d+,\\d+\\))?)\\)");

    /**
     * A column, and the type in which the join compares it. A salt has to use that type too: the number 7 matches the
     * string "007", which is not equal to "7".
     *
     * @param type empty if it is the column's own
     */
    record Key(String column, String type) {

        /** Returns the expression, with a qualifier such as {@code a.} or an empty one. */
        String sql(String qualifier) {
            return type.isEmpty() ? qualifier + column : "cast(" + qualifier + column + " as " + type + ")";
        }
    }

    /** Translates a join; {@code a} is its left side unless it is swapped. */
    static JoinKeys of(JoinText join, boolean swapped) {
        List<String> ownKeys = join.keys(swapped);
        List<String> otherKeys = join.keys(!swapped);
        if (ownKeys.isEmpty() || ownKeys.size() != otherKeys.size()) {
            return UNKNOWN;
        }
        List<Key> own = new ArrayList<>();
        List<Key> other = new ArrayList<>();
        List<String> terms = new ArrayList<>();
        int i = 0;
        while (i < ownKeys.size()) {
            boolean nullSafe = isNullSafe(ownKeys, i) && isNullSafe(otherKeys, i);
            Optional<Key> a = key(ownKeys.get(i), nullSafe);
            Optional<Key> b = key(otherKeys.get(i), nullSafe);
            if (a.isEmpty() || b.isEmpty()) {
                return UNKNOWN;
            }
            own.add(a.get());
            other.add(b.get());
            terms.add(a.get().sql("a.") + (nullSafe ? " <=> " : " = ") + b.get().sql("b."));
            i += nullSafe ? 2 : 1;
        }
        if (!join.condition().isEmpty()) {
            terms.add("(yourOtherCondition)");
        }
        return new JoinKeys(own, other, String.join(" AND ", terms), ownKeys.size() - own.size());
    }

    /** Returns whether the keys are those of the plan, and not placeholders. */
    boolean isTranslated() {
        return !equals(UNKNOWN);
    }

    /** Returns whether it is certain that rows with a null in any key have no match. */
    boolean nullsNeverMatch() {
        return isTranslated() && nullSafeKeys == 0;
    }

    boolean hasCast() {
        return Stream.concat(own.stream(), other.stream())
                .anyMatch(key -> !key.type().isEmpty());
    }

    /** Returns the key columns of {@code a}, each once. */
    List<String> ownColumns() {
        return own.stream().map(Key::column).distinct().toList();
    }

    /** Returns the predicate for the rows of {@code a} that have a null in a key. */
    String anyNull() {
        String any = own.stream().map(key -> key.sql("a.") + " IS NULL").collect(Collectors.joining(" OR "));
        return own.size() == 1 ? any : "(" + any + ")";
    }

    /** Returns the predicate for the other rows of {@code a}. */
    String noNull() {
        return own.stream().map(key -> key.sql("a.") + " IS NOT NULL").collect(Collectors.joining(" AND "));
    }

    private static boolean isNullSafe(List<String> keys, int i) {
        Matcher coalesce = COALESCE.matcher(keys.get(i));
        return coalesce.matches() && i + 1 < keys.size() && keys.get(i + 1).equals("isnull(" + coalesce.group(1) + ")");
    }

    private static Optional<Key> key(String expression, boolean nullSafe) {
        String compared = nullSafe ? COALESCE.matcher(expression).replaceFirst("$1") : expression;
        Matcher cast = CAST.matcher(compared);
        return cast.matches()
                ? Advice.column(cast.group(1)).map(column -> new Key(column, cast.group(2)))
                : Advice.column(compared).map(column -> new Key(column, ""));
    }
}
