package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The arguments of a join operator in a SQL plan, without expression ids.
 *
 * <pre>
 * SortMergeJoin [k#1], [id#4], LeftOuter
 * BroadcastNestedLoopJoin BuildRight, Inner, ((mail#1 = a#4) OR (phone#2 = b#5))
 * CartesianProduct (ts#1 &gt;= start#4)
 * </pre>
 *
 * @param type such as {@code Inner} or {@code LeftOuter}
 * @param condition of a nested loop join; empty if it has none
 */
public record JoinText(List<String> leftKeys, List<String> rightKeys, String type, String condition) {

    private static final Pattern KEYS = Pattern.compile("\\[([^\\]]*)\\], \\[([^\\]]*)\\]");
    private static final Pattern TYPE =
            Pattern.compile("\\b(?:Inner|Cross|(?:Left|Right|Full)Outer|LeftSemi|LeftAnti)\\b");
    private static final Pattern CONDITION = Pattern.compile("(?:CartesianProduct|NestedLoopJoin \\w+, \\w+,) (.+)");

    /** Copies the keys. */
    public JoinText {
        leftKeys = List.copyOf(leftKeys);
        rightKeys = List.copyOf(rightKeys);
    }

    /** Parses the text of an operator; what it lacks stays empty, and the type is then {@code Inner}. */
    public static JoinText of(String operator) {
        String text = operator.replaceAll("#\\d+L?", "");
        Matcher keys = KEYS.matcher(text);
        Matcher type = TYPE.matcher(text);
        Matcher condition = CONDITION.matcher(text);
        boolean keyed = keys.find();
        return new JoinText(
                keyed ? ExchangeText.columns(keys.group(1)) : List.of(),
                keyed ? ExchangeText.columns(keys.group(2)) : List.of(),
                type.find() ? type.group() : "Inner",
                condition.find() ? condition.group(1) : "");
    }
}
