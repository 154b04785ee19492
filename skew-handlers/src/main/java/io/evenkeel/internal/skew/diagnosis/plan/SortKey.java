package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key of an operator such as {@code Sort [price#1 DESC NULLS LAST], true, 0}.
 *
 * @param direction such as {@code DESC} or {@code ASC NULLS LAST}; the default order of nulls is left out
 */
public record SortKey(String expression, String direction) {

    private static final Pattern LIST = Pattern.compile("\\[(.*? NULLS (?:FIRST|LAST))\\]");
    private static final Pattern KEY = Pattern.compile("(.+) ((?:ASC|DESC) NULLS (?:FIRST|LAST))");

    /** Returns the keys of an operator; none unless its text shows all. */
    public static List<SortKey> of(String operator) {
        Matcher list = LIST.matcher(operator);
        List<SortKey> keys = new ArrayList<>();
        for (String expression : ExchangeText.expressions(list.find() ? list.group(1) : "")) {
            Matcher key = KEY.matcher(expression);
            if (!key.matches()) {
                return List.of();
            }
            keys.add(new SortKey(
                    key.group(1), key.group(2).replace("ASC NULLS FIRST", "ASC").replace("DESC NULLS LAST", "DESC")));
        }
        return Collections.unmodifiableList(keys);
    }

    /** Returns the key as part of an ORDER BY clause. */
    public String sql() {
        return direction.equals("ASC") ? expression : expression + " " + direction;
    }

    /** Returns the key as a call of a DataFrame function. */
    public String call() {
        return direction.toLowerCase(Locale.ROOT).replace(' ', '_') + "(\"" + expression + "\")";
    }
}
