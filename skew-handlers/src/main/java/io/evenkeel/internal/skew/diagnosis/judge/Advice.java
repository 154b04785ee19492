package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.plan.Language;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import io.evenkeel.internal.skew.diagnosis.plan.WindowText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An entry of the remedy catalog, and the values of its variables. Confined to one thread. */
final class Advice {

    static final String ANY_KEY = "yourKey";

    /** Other names with a leading underscore are Spark's aliases for precomputed expressions. */
    private static final Pattern COLUMN = Pattern.compile("[A-Za-z]\\w*|_id|_c?\\d+");

    /** Names that need backticks. Expressions have parentheses, or start with a keyword. */
    private static final Pattern QUOTED_COLUMN = Pattern.compile("(?!CASE |NOT )\\p{L}[\\p{L}\\p{N}_ -]*");

    /** Spark's name for the result of a Python function. */
    private static final Pattern PYTHON_RESULT = Pattern.compile("pythonUDF\\d+");

    private static final Pattern PLAIN_KEY = Pattern.compile("[\\w .@:/+-]{1,60}");

    private final String name;
    private final Map<String, String> values = new HashMap<>();
    private String callSite;

    /** Starts with the variables that every entry may use: key columns, hot key and number of partitions. */
    Advice(String name, StageFacts facts) {
        this.name = name;
        this.callSite = facts.plan().callSite();
        List<String> keys = columns(facts.plan().partitioning().keys());
        withKeys(facts.plan().partitioning().keys());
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
        List<String> names =
                keys.stream().map(Advice::column).flatMap(Optional::stream).toList();
        return !keys.isEmpty() && names.size() == keys.size() ? names : List.of(ANY_KEY);
    }

    /** Returns the name of a column as code needs it; empty for another expression. */
    static Optional<String> column(String key) {
        if (PYTHON_RESULT.matcher(key).matches()) {
            return Optional.empty();
        }
        return COLUMN.matcher(key).matches()
                ? Optional.of(key)
                : Optional.of("`" + key + "`")
                        .filter(unused -> QUOTED_COLUMN.matcher(key).matches());
    }

    Advice with(String variable, Object value) {
        values.put(variable, value.toString());
        return this;
    }

    /** Sets the key columns from the expressions of a plan. */
    Advice withKeys(List<String> expressions) {
        List<String> keys = columns(expressions);
        with("k", keys.get(0)).with("keys", String.join(", ", keys));
        with("quotedKeys", keys.stream().map(key -> '"' + key + '"').collect(Collectors.joining(", ")));
        return with("cols", keys.stream().map(key -> "col(\"" + key + "\")").collect(Collectors.joining(", ")));
    }

    Advice with(WindowText window) {
        return with("function", window.function()).with("clauses", window.clauses());
    }

    /** Sets the number of partitions, and the call of the stage's RDD operator with it. */
    Advice withPartitions(StageFacts facts, int number) {
        String operator = facts.plan().operator();
        String call = switch (operator) {
            case "sortByKey" -> "sortByKey(yourAscending, " + number + ")";
            case "sortBy" -> "sortBy(f, yourAscending, " + number + ")";
            case "groupByKey", "distinct", "repartition" -> operator + "(" + number + ")";
            case "join", "cogroup", "leftOuterJoin", "rightOuterJoin", "fullOuterJoin" ->
                operator + "(other, " + number + ")";
            case "reduceByKey", "groupBy" -> operator + "(f, " + number + ")";
            case "partitionBy" ->
                facts.language() == Language.PYTHON
                        ? "partitionBy(" + number + ")      # keep your partition function, if any"
                        : "partitionBy(new HashPartitioner(" + number + "))      // or your partitioner";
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

    /** Points the code at a line, unless that is empty. */
    Advice at(String line) {
        callSite = line.isEmpty() ? callSite : line;
        return this;
    }

    /** Points the code at the line that created the newest such RDD of the stage, if the log has it. */
    Advice at(StageFacts facts, Predicate<RddInfo> changed) {
        if (!facts.plan().sql()) {
            facts.stage().rdds().stream()
                    .filter(changed)
                    .max(Comparator.comparingInt(RddInfo::id))
                    .map(rdd -> StagePlans.lineOf(rdd.callSite()))
                    .ifPresent(this::at);
        }
        return this;
    }

    /** Points the code at the line that reads the input of the stage. */
    Advice atSource(StageFacts facts) {
        return at(facts, rdd -> rdd.parents().isEmpty());
    }

    String callSite() {
        return callSite;
    }

    String name() {
        return name;
    }

    Map<String, String> values() {
        return values;
    }
}
