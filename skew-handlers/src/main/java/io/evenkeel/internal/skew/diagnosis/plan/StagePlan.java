package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The plan of a stage.
 *
 * @param operator the operator that determines the partitioning, such as {@code reduceByKey} or {@code SortMergeJoin};
 *     empty if unknown
 * @param kind the kind of that operator, as far as remedies differ
 * @param detail the operator with its arguments, from the SQL plan; empty without one
 * @param callSite line of the program; empty if unknown
 * @param parents the stages whose shuffle it reads
 * @param execution the SQL query that it belongs to, or -1
 * @param streaming whether it belongs to a micro-batch of a streaming query
 * @param query description of that query; empty without one
 * @param nodes operators of the SQL plan that ran in it, last to run first; empty without one
 * @param joinInputs the shuffles that its joins read, from left to right; empty without a SQL plan
 * @param lineage the stage's operators and all below them, including those of other stages
 * @param write the files it writes
 */
public record StagePlan(
        String operator,
        OperatorKind kind,
        String detail,
        String callSite,
        List<Integer> parents,
        long execution,
        boolean streaming,
        String query,
        Partitioning partitioning,
        List<PlanNode> nodes,
        List<JoinInput> joinInputs,
        List<PlanNode> lineage,
        Optional<FileWrite> write) {

    /** Matches paths such as {@code hdfs://host/orders} or {@code file:/orders}; a path may contain spaces. */
    private static final Pattern PATH = Pattern.compile("[A-Za-z][\\w+.-]*:/|/");

    /** Copies the lists. */
    public StagePlan {
        parents = List.copyOf(parents);
        nodes = List.copyOf(nodes);
        joinInputs = List.copyOf(joinInputs);
        lineage = List.copyOf(lineage);
    }

    /** Returns whether it belongs to a SQL query. */
    public boolean sql() {
        return execution >= 0;
    }

    /** Returns its computations, including those of all earlier stages. */
    public Steps steps() {
        return Steps.of(lineage);
    }

    /** Returns its own computations. */
    public Steps ownSteps() {
        return Steps.of(nodes);
    }

    /** Returns the paths of the files that it reads directly, as far as the SQL plan names them. */
    public List<String> files() {
        return ownSteps().sources().stream()
                .filter(source -> PATH.matcher(source).lookingAt())
                .toList();
    }

    /** Returns the first operator whose name contains a word, from the end of the stage on. */
    public Optional<PlanNode> node(String word) {
        return nodes.stream().filter(node -> node.name().contains(word)).findFirst();
    }

    /** Returns the operator that describes a stage better than its source; empty if the stage reads a shuffle. */
    public Optional<PlanNode> mainStep() {
        return kind == OperatorKind.SCAN || kind == OperatorKind.OTHER
                ? Stream.of("Coalesce", "Python", "Join", "Generate")
                        .flatMap(word -> node(word).stream())
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the operator with its key columns or its line, such as {@code SortMergeJoin on customer}; may be empty. */
    public String summary() {
        String name = operator.equals("Exchange")
                ? "repartition"
                : mainStep().map(PlanNode::name).orElse(operator);
        if (!partitioning.keys().isEmpty()) {
            return name + " on " + String.join(", ", partitioning.keys());
        }
        return callSite.isEmpty() || name.isEmpty()
                ? name
                : name + " at " + callSite.substring(callSite.lastIndexOf('/') + 1);
    }
}
