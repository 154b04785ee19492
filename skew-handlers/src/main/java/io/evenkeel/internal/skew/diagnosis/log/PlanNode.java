package io.evenkeel.internal.skew.diagnosis.log;

import java.util.List;
import java.util.OptionalLong;

/**
 * An operator of a SQL plan.
 *
 * @param parent index of the operator that takes its rows, in the plan's list; -1 for the topmost
 * @param codegen number of the generated code it runs in, or -1
 * @param text operator with its arguments, as the plan shows it
 */
public record PlanNode(int parent, int codegen, String name, String text, List<PlanMetric> metrics) {

    /** Copies the metrics. */
    public PlanNode {
        metrics = List.copyOf(metrics);
    }

    PlanNode withMetrics(List<PlanMetric> found) {
        return new PlanNode(parent, codegen, name, text, found);
    }

    /** Returns the accumulator of a metric. */
    public OptionalLong accumulator(String metric) {
        for (PlanMetric each : metrics) {
            if (each.name().equals(metric)) {
                return OptionalLong.of(each.accumulator());
            }
        }
        return OptionalLong.empty();
    }
}
