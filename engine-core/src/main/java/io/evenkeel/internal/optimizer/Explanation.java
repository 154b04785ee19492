package io.evenkeel.internal.optimizer;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.optimizer.JoinDecisions.Decision;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.PlanRunner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Writes the text of {@code explain()} for an optimized plan. Confined to one thread. */
final class Explanation {

    private final OptimizerSettings settings;
    private final List<Rule> rules;
    private final JoinDecisions joins;
    private final PlanRunner runner;

    private final StringBuilder text = new StringBuilder();

    /** The nodes of the plan and of its broadcast sides. */
    private final List<PlanNode> nodes = new ArrayList<>();

    private boolean prunesScans;

    Explanation(OptimizerSettings settings, List<Rule> rules, JoinDecisions joins, PlanRunner runner) {
        this.settings = settings;
        this.rules = rules;
        this.joins = joins;
        this.runner = runner;
    }

    /** @param optimize returns the plan by which a broadcast side was fetched */
    String of(PlanNode plan, UnaryOperator<PlanNode> optimize) {
        text.append(stages(plan));
        Set<PlanNode> shown = new HashSet<>();
        for (int i = 0; i < nodes.size(); i++) {
            PlanNode join = nodes.get(i);
            PlanNode buildSide = joins.of(join).map(Decision::buildSide).orElse(null);
            if (buildSide != null && shown.add(buildSide)) {
                section(
                        "Broadcast side of " + join.callSite() + ", fetched by an earlier job",
                        stages(optimize.apply(buildSide)).lines().toList());
            }
        }
        section("Rules", ruleLines());
        section(
                "Row by row",
                settings.isEnabled(RuleName.VECTORIZE)
                        ? RowWiseReasons.of(nodes).stream().distinct().toList()
                        : List.of("all operators: the rule Vectorize is off"));
        return text.toString();
    }

    private String stages(PlanNode plan) {
        nodes.addAll(PlanOrder.of(plan));
        Map<NodeId, ScanColumns.Scan> scans = ScanColumns.of(plan, settings);
        prunesScans |= scans.values().stream().anyMatch(ScanColumns.Scan::isPruned);
        return runner.explainStages(plan, node -> {
            ScanColumns.Scan scan = scans.get(node.id());
            return scan != null ? scan.text() : joinStrategy(node);
        });
    }

    /** A broadcast join needs no remark: its operator has the strategy in its name. */
    private String joinStrategy(PlanNode node) {
        if (!JoinDecisions.isShuffleJoin(node)) {
            return "";
        }
        return joins.of(node)
                .map(decision -> switch (decision.strategy()) {
                    case BROADCAST -> "";
                    case FALLBACK -> "shuffle join, since the smaller side exceeded the memory limit";
                    case RUNTIME_FILTER -> "shuffle join with a runtime filter";
                })
                .orElse("shuffle join");
    }

    private List<String> ruleLines() {
        List<String> applied = new ArrayList<>();
        if (nodes.stream().anyMatch(RemoveRedundantExchange::produced)) {
            applied.add(RuleName.REMOVE_REDUNDANT_EXCHANGE.displayName());
        }
        if (nodes.stream().anyMatch(node -> node instanceof ExchangeNode exchange && exchange.isReused())) {
            applied.add(RuleName.REUSE_EXCHANGE.displayName());
        }
        for (Rule rule : rules) {
            if ((rule instanceof PruneColumns && prunesScans) || nodes.stream().anyMatch(rule::produced)) {
                applied.add(rule.name());
            }
        }
        return List.of(applied.isEmpty() ? "none applied" : String.join(", ", applied));
    }

    private void section(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append(title).append('\n');
            lines.forEach(line -> text.append("  ").append(line).append('\n'));
        }
    }
}
