package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanMetric;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.log.RddInfo;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The operators of a SQL plan, split where rows leave a stage: at exchanges, and where a persisted table or a subquery
 * is computed. A stage runs the part whose metrics its tasks reported. Of an exchange, what it writes belongs to the
 * part below and what is read from it to the part above. Confined to one thread.
 */
final class PlanFragments {

    private static final Pattern CODEGEN = Pattern.compile("(?:Gpu)?WholeStageCodegen \\((\\d{1,6})\\)");
    /** A reused exchange has a copy of another exchange of the plan below it. */
    private static final int COPY = -1;

    private final List<PlanNode> nodes;
    private final int[] fragments;
    private final Map<Long, Integer> fragmentOfMetric = new HashMap<>();

    PlanFragments(List<PlanNode> nodes) {
        this.nodes = nodes;
        this.fragments = new int[nodes.size()];
        for (int i = 0; i < fragments.length; i++) {
            int parent = nodes.get(i).parent();
            if (parent < 0) {
                fragments[i] = 0;
            } else if (fragments[parent] == COPY || nodes.get(parent).name().startsWith("Reused")) {
                fragments[i] = COPY;
            } else {
                fragments[i] = isCut(nodes.get(parent)) ? below(parent) : fragments[parent];
            }
            addMetrics(i);
        }
    }

    private void addMetrics(int place) {
        PlanNode node = nodes.get(place);
        if (fragments[place] == COPY) {
            return;
        }
        for (PlanMetric metric : node.metrics()) {
            boolean written = isExchange(node)
                    && (metric.name().startsWith("shuffle ") || metric.name().equals("data size"));
            fragmentOfMetric.putIfAbsent(metric.accumulator(), written ? below(place) : fragments[place]);
        }
    }

    private static int below(int place) {
        return place + 1;
    }

    private static boolean isCut(PlanNode node) {
        return isExchange(node)
                || node.name().contains("BroadcastExchange")
                || isCache(node)
                || node.name().startsWith("Subquery");
    }

    static boolean isExchange(PlanNode node) {
        return node.name().endsWith("Exchange")
                && !node.name().startsWith("Reused")
                && !node.name().contains("BroadcastExchange");
    }

    static boolean isCache(PlanNode node) {
        return node.name().contains("InMemoryTableScan") || node.name().contains("InMemoryRelation");
    }

    /** Returns the indexes of the operators that a stage ran, top down; empty if the plan has none of it. */
    List<Integer> of(StageLog stage) {
        Map<Integer, Integer> hits = new HashMap<>();
        for (Map.Entry<Long, Integer> metric : fragmentOfMetric.entrySet()) {
            if (stage.reported(metric.getKey())) {
                hits.merge(metric.getValue(), 1, Integer::sum);
            }
        }
        if (hits.isEmpty()) {
            countNames(stage, hits);
        }
        Optional<Integer> most =
                hits.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
        List<Integer> places = new ArrayList<>();
        for (int i = 0; i < fragments.length && most.isPresent(); i++) {
            if (fragments[i] == most.get()) {
                places.add(i);
            }
        }
        return places;
    }

    /** Without metrics, matches operators by the names that RDDs inherit from them. */
    private void countNames(StageLog stage, Map<Integer, Integer> hits) {
        for (RddInfo rdd : stage.rdds()) {
            Matcher codegen = CODEGEN.matcher(rdd.operator());
            int number = codegen.matches() ? Integer.parseInt(codegen.group(1)) : -1;
            for (int i = 0; i < fragments.length; i++) {
                PlanNode node = nodes.get(i);
                boolean same = number >= 0
                        ? node.codegen() == number
                        : node.name().equals(rdd.operator().strip());
                if (same && fragments[i] != COPY) {
                    hits.merge(fragments[i], 1, Integer::sum);
                }
            }
        }
    }

    /**
     * Returns an operator with all below it, in whatever stage these ran; the lineage of a persisted table is omitted.
     */
    List<PlanNode> lineage(int top) {
        List<PlanNode> below = new ArrayList<>();
        boolean[] included = new boolean[nodes.size()];
        for (int i = top; i < nodes.size(); i++) {
            int parent = nodes.get(i).parent();
            included[i] = i == top || (parent >= top && included[parent] && !isCache(nodes.get(parent)));
            if (included[i]) {
                below.add(nodes.get(i));
            }
        }
        return below;
    }

    PlanNode node(int place) {
        return nodes.get(place);
    }

    /** Returns the operator that consumes the rows of another, if it ran in the same stage. */
    Optional<Integer> above(int place) {
        int parent = nodes.get(place).parent();
        return parent < 0 || fragments[parent] != fragments[place] ? Optional.empty() : Optional.of(parent);
    }

    /** Returns the operators of the same stage that the rows of an operator pass through, in that order. */
    List<Integer> ancestors(int place) {
        List<Integer> ancestors = new ArrayList<>();
        for (Optional<Integer> next = above(place); next.isPresent(); next = above(next.get())) {
            ancestors.add(next.get());
        }
        return ancestors;
    }

    boolean isFirstChild(int place) {
        return below(nodes.get(place).parent()) == place;
    }

    /** Returns the exchange that an operator writes to, if there is no other operator in between. */
    Optional<PlanNode> outputOf(int place) {
        int parent = nodes.get(place).parent();
        if (parent < 0) {
            return Optional.empty();
        }
        PlanNode consumer = nodes.get(parent);
        return consumer.name().contains("WholeStageCodegen")
                ? outputOf(parent)
                : Optional.of(consumer).filter(PlanFragments::isExchange);
    }

    /** Returns an exchange, or the one that a reused one stands for. */
    Optional<PlanNode> exchangeAt(int place) {
        PlanNode node = nodes.get(place);
        if (isExchange(node)) {
            return Optional.of(node);
        }
        if (node.name().equals("ReusedExchange") && place + 1 < nodes.size()) {
            return Optional.of(nodes.get(place + 1)).filter(PlanFragments::isExchange);
        }
        return Optional.empty();
    }
}
