package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first function of a Window operator, translated from the text of the plan back to SQL.
 *
 * <pre>
 * Window [sum(v#1) windowspecdefinition(k#2, ts#3 DESC NULLS LAST, specifiedwindowframe(RowFrame, -6, currentrow$())) AS …
 * </pre>
 *
 * @param function such as {@code sum(v)}
 * @param clauses ORDER BY and the frame, each after a blank; empty if the window has neither
 */
public record WindowText(String function, String clauses) {

    private static final WindowText UNKNOWN = new WindowText("yourFunction(v)", " ORDER BY yourOrder");

    private static final Pattern WINDOW = Pattern.compile(
            "Window \\[(.+?) windowspecdefinition\\((.*?)specifiedwindowframe\\((Row|Range)Frame, (.+?), (.+?)\\)\\) AS ");
    private static final Pattern SORT_ORDER = Pattern.compile(".* (?:ASC|DESC) NULLS (?:FIRST|LAST)");

    /** These functions take no frame. */
    private static final Pattern FIXED_FRAME =
            Pattern.compile("(?:row_number|rank|dense_rank|percent_rank|cume_dist|ntile|lag|lead)\\(.*");

    /** Parses the text of an operator. Parts that it does not show become placeholders. */
    public static WindowText of(String text) {
        // Spark computes expressions before the window, and names them _w0, _w1 and so on.
        Matcher window = WINDOW.matcher(text.replaceAll("#\\d+L?", "").replaceAll("\\b_w\\d+\\b", "yourExpression"));
        if (!window.lookingAt()) {
            return UNKNOWN;
        }
        List<String> order = new ArrayList<>();
        for (String expression : ExchangeText.expressions(window.group(2))) {
            if (SORT_ORDER.matcher(expression).matches()) {
                order.add(expression.replace(" ASC NULLS FIRST", "").replace(" DESC NULLS LAST", " DESC"));
            }
        }
        String function = function(window.group(1));
        String frame = frame(window.group(3), bound(window.group(4)), bound(window.group(5)));
        boolean implicit = order.isEmpty()
                ? frame.endsWith("UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING")
                : frame.equals(" RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW");
        return new WindowText(
                function,
                (order.isEmpty() ? "" : " ORDER BY " + String.join(", ", order))
                        + (implicit || FIXED_FRAME.matcher(function).matches() ? "" : frame));
    }

    /** The plan shows a rank with the sort keys as arguments, and the offset of lag negated. */
    private static String function(String text) {
        return text.replaceFirst("^(rank|dense_rank|percent_rank)\\(.*", "$1()")
                .replaceFirst("^(lag\\([^,]+, )-(\\d)", "$1$2");
    }

    private static String frame(String type, String lower, String upper) {
        return (type.equals("Row") ? " ROWS" : " RANGE") + " BETWEEN " + lower + " AND " + upper;
    }

    private static String bound(String text) {
        return switch (text) {
            case "unboundedpreceding$()" -> "UNBOUNDED PRECEDING";
            case "unboundedfollowing$()" -> "UNBOUNDED FOLLOWING";
            case "currentrow$()" -> "CURRENT ROW";
            default ->
                text.matches("-\\d+")
                        ? text.substring(1) + " PRECEDING"
                        : text.matches("\\d+") ? text + " FOLLOWING" : "yourBound";
        };
    }
}
