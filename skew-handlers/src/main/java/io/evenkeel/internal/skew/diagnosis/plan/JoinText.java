package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The arguments of a join operator in a SQL plan, without expression ids.
 *
 * <pre>
 * SortMergeJoin [k#1], [id#4], LeftOuter, (ts#2 &gt; start#5)
 * BroadcastNestedLoopJoin BuildRight, Inner, ((mail#1 = a#4) OR (phone#2 = b#5))
 * CartesianProduct (ts#1 &gt;= start#4)
 * </pre>
 *
 * @param type such as {@code Inner} or {@code LeftOuter}; empty if the text is not that of a join of two tables
 * @param condition what a pair must satisfy besides having equal keys; empty if nothing
 */
public record JoinText(List<String> leftKeys, List<String> rightKeys, String type, String condition) {

    private static final Pattern KEYED =
            Pattern.compile("(?!Streaming)\\w+Join(?:\\(skew=true\\))? \\[(.*?)\\], \\[(.*?)\\], (\\w+)(.*)");
    private static final Pattern NESTED_LOOP = Pattern.compile("\\w*NestedLoopJoin \\w+, (\\w+)(?:\\(\\w*\\))?(.*)");
    private static final Pattern CARTESIAN = Pattern.compile("\\w*CartesianProduct(.*)");

    /** The build side comes before the condition, and the flags of broadcast joins after it. */
    private static final Pattern OTHER_ARGUMENTS = Pattern.compile("^(?:, (?:Gpu)?Build\\w+)|(?:, (?:true|false))+$");

    /** Copies the keys. */
    public JoinText {
        leftKeys = List.copyOf(leftKeys);
        rightKeys = List.copyOf(rightKeys);
    }

    /** Parses the text of an operator; what it lacks stays empty. */
    public static JoinText of(String operator) {
        String text = operator.replaceAll("#\\d+L?", "").strip();
        Matcher keyed = KEYED.matcher(text);
        if (keyed.lookingAt()) {
            return new JoinText(
                    ExchangeText.columns(keyed.group(1)),
                    ExchangeText.columns(keyed.group(2)),
                    keyed.group(3),
                    condition(keyed.group(4)));
        }
        Matcher loop = NESTED_LOOP.matcher(text);
        if (loop.lookingAt()) {
            return new JoinText(List.of(), List.of(), loop.group(1), condition(loop.group(2)));
        }
        Matcher cartesian = CARTESIAN.matcher(text);
        return cartesian.lookingAt()
                ? new JoinText(List.of(), List.of(), "Inner", condition(cartesian.group(1)))
                : new JoinText(List.of(), List.of(), "", "");
    }

    /** Returns the key expressions of one side. */
    public List<String> keys(boolean isRight) {
        return isRight ? rightKeys : leftKeys;
    }

    private static String condition(String rest) {
        return OTHER_ARGUMENTS
                .matcher(rest)
                .replaceAll("")
                .replaceFirst("^,", "")
                .strip();
    }
}
