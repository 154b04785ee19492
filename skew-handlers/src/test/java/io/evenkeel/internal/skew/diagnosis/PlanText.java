package io.evenkeel.internal.skew.diagnosis;

import java.util.List;
import java.util.stream.Collectors;

/**
 * An operator of a SQL plan with those below it, as Spark writes it into event logs.
 *
 * @param metrics names of metrics with the ids of their accumulators, such as {@code number of output rows=7}
 */
record PlanText(String name, String text, List<String> metrics, List<PlanText> below) {

    static PlanText of(String name, String text, PlanText... below) {
        return new PlanText(name, text, List.of(), List.of(below));
    }

    static PlanText join(String arguments, PlanText left, PlanText right) {
        return PlanText.of("SortMergeJoin", "SortMergeJoin " + arguments, left, right);
    }

    static PlanText shuffle(String key, int recordsRead) {
        return PlanText.of("Exchange", "Exchange hashpartitioning(" + key + ", 16), ENSURE_REQUIREMENTS")
                .with("records read=" + recordsRead);
    }

    PlanText with(String... counted) {
        return new PlanText(name, text, List.of(counted), below);
    }

    String json() {
        String counted = metrics.stream()
                .map(metric -> metric.split("=", -1))
                .map(parts ->
                        "{\"name\":\"" + parts[0] + "\",\"accumulatorId\":" + parts[1] + ",\"metricType\":\"sum\"}")
                .collect(Collectors.joining(","));
        return "{\"nodeName\":\"" + name + "\",\"simpleString\":\"" + text + "\",\"children\":["
                + below.stream().map(PlanText::json).collect(Collectors.joining(","))
                + "],\"metadata\":{},\"metrics\":["
                + counted + "]}";
    }
}
