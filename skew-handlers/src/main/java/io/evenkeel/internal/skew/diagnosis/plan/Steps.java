package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The computations of a stage and all upstream stages, without Spark's expression and plan ids.
 *
 * @param sources the inputs, such as file paths
 * @param conditions the predicates of filters and joins
 * @param early the predicates that are applied before the first per-row function call
 * @param expressions the expressions that are evaluated for each row
 * @param aggregations the grouping keys and aggregate functions
 */
public record Steps(
        Set<String> sources,
        Set<String> conditions,
        Set<String> early,
        Set<String> expressions,
        Set<String> aggregations) {

    public static final Steps NONE = new Steps(Set.of(), Set.of(), Set.of(), Set.of(), Set.of());

    private static final Pattern LOCATION = Pattern.compile("Location: \\w+(?:\\s?\\(\\d+ paths\\))?\\s?\\[([^\\],]+)");
    /** Matches the partition filters, which select the directories of a table to read. */
    private static final Pattern DIRECTORIES = Pattern.compile("PartitionFilters: \\[([^\\]]+)");

    private static final Pattern EXPRESSION_ID = Pattern.compile("#\\d+L?|plan_id=\\d+|\\[id=\\d+\\]");
    private static final Pattern LIST = Pattern.compile("\\[([^\\[\\]]*(?:\\[[^\\[\\]]*\\][^\\[\\]]*)*)\\]");
    private static final Pattern CALL = Pattern.compile("\\b(?!cast\\b|isnotnull\\b|isnull\\b)[A-Za-z_]\\w*>?\\(");
    private static final double ALIKE = 0.75;
    private static final int MAX_SAID = 3;
    private static final int MAX_TEXT = 60;

    /** Copies the sets, in their order. */
    public Steps {
        sources = Set.copyOf(sources);
        conditions = Set.copyOf(conditions);
        early = Set.copyOf(early);
        expressions = Collections.unmodifiableSet(new LinkedHashSet<>(expressions));
        aggregations = Collections.unmodifiableSet(new LinkedHashSet<>(aggregations));
    }

    static Steps of(List<PlanNode> nodes) {
        Set<String> sources = new LinkedHashSet<>();
        Set<String> conditions = new LinkedHashSet<>();
        Set<String> early = new LinkedHashSet<>();
        Set<String> expressions = new LinkedHashSet<>();
        Set<String> aggregations = new LinkedHashSet<>();
        for (PlanNode node : nodes) {
            String text = EXPRESSION_ID.matcher(node.text()).replaceAll("");
            if (isSource(node)) {
                Matcher location = LOCATION.matcher(text);
                sources.add(location.find() ? location.group(1) : text);
                Matcher directories = DIRECTORIES.matcher(text);
                if (directories.find()) {
                    conditions.add(directories.group(1));
                    early.add(directories.group(1));
                }
            } else if (node.name().equals("Filter") || node.name().contains("Join")) {
                conditions.add(text);
                // A filter on a computed column is pushed below the projection with a copy of the call, which then runs
                // for all rows.
                if (expressions.stream()
                        .noneMatch(each -> calls(each) && text.contains(each.replaceFirst(" AS \\w+$", "")))) {
                    early.add(text);
                }
            } else if (node.name().contains("Aggregate")) {
                addAggregations(text, aggregations);
            } else if (node.name().equals("Project")
                    || node.name().equals("Generate")
                    || node.name().equals("Window")
                    || node.name().contains("Python")) {
                for (List<String> list : lists(text)) {
                    for (String expression : list) {
                        if (expression.contains("(")) {
                            expressions.add(expression);
                        }
                        if (calls(expression)) {
                            early.clear(); // the nodes seen so far run later: a plan is listed top down
                        }
                    }
                }
            }
        }
        return new Steps(sources, conditions, early, expressions, aggregations);
    }

    private static boolean isSource(PlanNode node) {
        return OperatorKind.of(node.name(), node.text()) == OperatorKind.SCAN
                || node.name().equals("Range")
                || PlanFragments.isCache(node);
    }

    /** The first list has the keys, the second the functions. */
    private static void addAggregations(String text, Set<String> aggregations) {
        boolean keys = true;
        for (List<String> list : lists(text)) {
            for (String expression : list) {
                aggregations.add(keys ? "by " + expression : expression);
            }
            keys = false;
        }
    }

    private static List<List<String>> lists(String text) {
        List<List<String>> lists = new ArrayList<>();
        Matcher matcher = LIST.matcher(text);
        while (matcher.find()) {
            lists.add(ExchangeText.columns(matcher.group(1)));
        }
        return lists;
    }

    /** Returns whether it does more than read. */
    public boolean isWork() {
        return !sources.isEmpty() && !calculations().isEmpty();
    }

    /**
     * Returns whether both compute nearly the same. Spark prunes what an action doesn't need, so one may do less; but
     * if their predicates differ, they must share a per-row expression.
     */
    public boolean isLike(Steps other) {
        boolean shares = expressions.stream().anyMatch(other.expressions::contains);
        boolean contains = conditions.containsAll(other.conditions) || other.conditions.containsAll(conditions);
        return likeness(calculations(), other.calculations()) >= ALIKE
                && (conditions.equals(other.conditions) || (contains && shares));
    }

    /** Returns whether both call the same functions on the same rows, regardless of later selection or aggregation. */
    public boolean sharesCalls(Steps other) {
        boolean contains = early.containsAll(other.early) || other.early.containsAll(early);
        return contains && likeness(called(), other.called()) >= ALIKE;
    }

    private Set<String> called() {
        return expressions.stream().filter(Steps::calls).collect(Collectors.toSet());
    }

    /** Returns whether an expression costs more than arithmetic. */
    private static boolean calls(String expression) {
        return CALL.matcher(expression).find();
    }

    /** Returns the fraction of the smaller set of calculations that the other also has; 0 if one is empty. */
    private static double likeness(Set<String> own, Set<String> others) {
        int shorter = Math.min(own.size(), others.size());
        long same = own.stream().filter(others::contains).count();
        return shorter == 0 ? 0 : Math.min(1, (double) same / shorter);
    }

    private Set<String> calculations() {
        Set<String> all = new LinkedHashSet<>(aggregations);
        all.addAll(expressions);
        return all;
    }

    /** Returns whether all sources are generated ranges. Many programs start with one, to produce different rows. */
    public boolean isGenerated() {
        return sources.stream().allMatch(source -> source.startsWith("Range "));
    }

    /** Returns a summary of its sources and computations. */
    public String text() {
        List<String> parts = new ArrayList<>();
        parts.add("read " + cut(sources.stream().findFirst().orElse("")));
        // A plan is listed top down, so the first step comes last.
        List<String> steps = new ArrayList<>(calculations());
        Collections.reverse(steps);
        steps.stream().limit(MAX_SAID).forEach(step -> parts.add(cut(step)));
        return String.join(", ", parts);
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "…";
    }

    /** Returns whether one calls every function that the other calls. Column pruning removes the rest from the other. */
    public boolean computesSame(Steps other) {
        return sources.equals(other.sources) && (equals(other) || likeness(called(), other.called()) == 1);
    }

    /** Returns the steps that the other has too. */
    public Steps sharedWith(Steps other) {
        return new Steps(
                sources,
                both(conditions, other.conditions),
                both(early, other.early),
                both(expressions, other.expressions),
                both(aggregations, other.aggregations));
    }

    private static Set<String> both(Set<String> own, Set<String> others) {
        Set<String> both = new LinkedHashSet<>(own);
        both.retainAll(others);
        return both;
    }
}
