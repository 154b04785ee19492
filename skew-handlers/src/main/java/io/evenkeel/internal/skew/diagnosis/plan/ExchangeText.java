package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the shuffle's properties from the text of an exchange. Examples, by version of Spark:
 *
 * <pre>
 * 2.4  Exchange hashpartitioning(k#1, 200)
 * 3.0  Exchange RoundRobinPartitioning(7), false, [id=#23]             false: the program's number
 * 3.1  Exchange RoundRobinPartitioning(7), REPARTITION_WITH_NUM, [id=#23]
 * 3.2  Exchange hashpartitioning(k#1, 200), ENSURE_REQUIREMENTS, [plan_id=36]
 * </pre>
 */
record ExchangeText(String text) {

    private static final Pattern PARTITIONING = Pattern.compile("(?:hash|range|RoundRobin)[pP]artitioning\\(");
    private static final Pattern LAST_NUMBER = Pattern.compile("(?:^|, )(\\d{1,9})\\)");

    /** Spark shuffles by two expressions for the key of a null-safe join. */
    private static final Pattern NULL_SAFE_KEY = Pattern.compile("coalesce\\(([^,()]+), [^,()]*\\), isnull\\(\\1\\)");

    private static final Pattern EXPRESSION_ID = Pattern.compile("#\\d+L?");

    /** Returns whether the program specified the number of partitions. */
    boolean isProgram() {
        boolean unmarked = text.matches(".*RoundRobinPartitioning\\(\\d+\\)\\s*");
        return text.contains("REPARTITION_BY_NUM")
                || text.contains("REPARTITION_WITH_NUM")
                || text.contains("), false")
                || unmarked;
    }

    /** Returns whether the program asked for this shuffle, but not for a number. */
    boolean isRebalance() {
        return text.contains("REPARTITION_BY_COL") || text.contains(" REPARTITION,") || text.contains("REBALANCE_");
    }

    boolean isSingle() {
        return text.contains("SinglePartition");
    }

    boolean isRange() {
        return text.contains("rangepartitioning(");
    }

    Partitioning partitioning() {
        if (isSingle()) {
            return new Partitioning(PartitionedBy.SINGLE, 1, List.of());
        }
        Matcher matcher = PARTITIONING.matcher(text);
        if (!matcher.find()) {
            return Partitioning.UNKNOWN;
        }
        String arguments = text.substring(matcher.end());
        Matcher number = LAST_NUMBER.matcher(arguments);
        Partitioning found = Partitioning.UNKNOWN;
        // A key can end with a number, too: substring(k, 1, 3). If a string literal leaves a parenthesis open, the
        // last number counts.
        while (number.find()) {
            String keys = arguments.substring(0, number.start());
            found = new Partitioning(
                    isProgram() ? PartitionedBy.PROGRAM : PartitionedBy.SETTING,
                    Integer.parseInt(number.group(1)),
                    columns(NULL_SAFE_KEY.matcher(keys).replaceAll("$1")));
            if (count(keys, '(') <= count(keys, ')')) {
                break;
            }
        }
        return found;
    }

    private static long count(String text, char wanted) {
        return text.chars().filter(c -> c == wanted).count();
    }

    /** Returns the expressions of a list without their sort directions. */
    static List<String> columns(String list) {
        return expressions(list).stream()
                .map(each -> each.replaceAll(" (?:ASC|DESC) NULLS (?:FIRST|LAST)$", ""))
                .toList();
    }

    /** Splits a list of expressions at its outer commas, and removes Spark's expression ids. */
    static List<String> expressions(String list) {
        List<String> columns = new ArrayList<>();
        int depth = 0;
        int from = 0;
        for (int i = 0; i <= list.length(); i++) {
            char c = i == list.length() ? ',' : list.charAt(i);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            if (c == ',' && (depth <= 0 || i == list.length())) {
                String column = EXPRESSION_ID
                        .matcher(list.substring(from, i))
                        .replaceAll("")
                        .strip();
                if (!column.isEmpty()) {
                    columns.add(column);
                }
                from = i + 1;
            }
        }
        return columns;
    }
}
