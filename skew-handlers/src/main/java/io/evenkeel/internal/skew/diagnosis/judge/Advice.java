package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An entry of the remedy catalog, and the values of its variables. Confined to one thread. */
final class Advice {

    private static final Pattern COLUMN = Pattern.compile("[A-Za-z]\\w*");
    private static final Pattern PLAIN_KEY = Pattern.compile("[\\w .@:/+-]{1,60}");

    private final String name;
    private final Map<String, String> values = new HashMap<>();

    /** Starts with the variables that every entry may use: key columns, hot key and number of partitions. */
    Advice(String name, StageFacts facts) {
        this.name = name;
        List<String> keys = columns(facts.plan().partitioning().keys());
        with("k", keys.get(0)).with("keys", String.join(", ", keys));
        with("quotedKeys", keys.stream().map(key -> '"' + key + '"').collect(Collectors.joining(", ")));
        with("cols", keys.stream().map(key -> "col(\"" + key + "\")").collect(Collectors.joining(", ")));
        Optional<String> hot = hotKey(facts);
        boolean isNull = hot.filter("null"::equals).isPresent();
        with("hot", isNull ? "NULL" : "'" + hot.filter(key -> keys.size() == 1).orElse("yourHotKey") + "'");
        with(
                "hotKeys",
                hot.map(key -> isNull || key.matches("-?\\d{1,9}") ? key : '"' + key + '"')
                        .orElse("yourHotKeys"));
        with("hotText", hot.orElse("yourHotKey"));
        withPartitions(facts, 2 * facts.cores());
    }

    /** Returns the hottest key, if it can be written into code as it is. */
    static Optional<String> hotKey(StageFacts facts) {
        return facts.hotKeys().stream()
                .findFirst()
                .map(HotKey::key)
                .filter(key -> PLAIN_KEY.matcher(key).matches() && !key.startsWith("sha256:"));
    }

    /** Returns the names of columns, or a placeholder if the plan has none or has expressions. */
    static List<String> columns(List<String> keys) {
        return !keys.isEmpty()
                        && keys.stream().allMatch(key -> COLUMN.matcher(key).matches())
                ? keys
                : List.of("k");
    }

    Advice with(String variable, Object value) {
        values.put(variable, value.toString());
        return this;
    }

    Advice with(WindowText window) {
        return with("function", window.function()).with("clauses", window.clauses());
    }

    /** Sets the number of partitions, and the call of the stage's RDD operator with it. */
    Advice withPartitions(StageFacts facts, int number) {
        String operator = facts.plan().operator();
        String call = switch (operator) {
            case "sortByKey" -> "sortByKey(true, " + number + ")";
            case "sortBy" -> "sortBy(f, true, " + number + ")";
            case "groupByKey", "distinct", "repartition" -> operator + "(" + number + ")";
            case "join", "cogroup", "leftOuterJoin", "rightOuterJoin", "fullOuterJoin" ->
                operator + "(other, " + number + ")";
            case "reduceByKey", "groupBy" -> operator + "(f, " + number + ")";
            case "partitionBy" ->
                facts.language() == Language.PYTHON
                        ? "partitionBy(" + number + ")"
                        : "partitionBy(new HashPartitioner(" + number + "))";
            case "aggregateByKey" ->
                switch (facts.language()) {
                    case PYTHON -> "aggregateByKey(zero, add, merge, " + number + ")";
                    case JAVA -> "aggregateByKey(zero, " + number + ", add, merge)";
                    case SCALA, SQL, EVENKEEL -> "aggregateByKey(zero, " + number + ")(add, merge)";
                };
            default -> "repartition(" + number + ")";
        };
        return with("n", number).with("call", call);
    }

    String name() {
        return name;
    }

    Map<String, String> values() {
        return values;
    }
}
