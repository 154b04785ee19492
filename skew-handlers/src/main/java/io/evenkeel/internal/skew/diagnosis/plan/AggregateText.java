package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the aggregations of a Spark SQL plan. Stateless. */
public final class AggregateText {

    private static final Pattern DISTINCT = Pattern.compile("keys?=\\[(.*)], functions=\\[]");

    private AggregateText() {}

    public static boolean isAggregate(PlanNode node) {
        return node.name().contains("Aggregate");
    }

    /**
     * Returns whether an operator is a partial aggregation, which accepts any partitioning. The steps of a {@code DISTINCT}
     * have no functions and look alike, so a partial one is known by the shuffle on its own keys that follows it.
     *
     * @param output the exchange that the operator writes to, if there is no other operator in between
     */
    static boolean isPartial(PlanNode node, Optional<ExchangeText> output) {
        if (!isAggregate(node)) {
            return false;
        }
        Matcher distinct = DISTINCT.matcher(node.text());
        if (!distinct.find()) {
            return node.text().contains("partial_");
        }
        List<String> keys = ExchangeText.expressions(distinct.group(1)).stream()
                .map(key -> key.replaceFirst(".* AS ", ""))
                .toList();
        return output.filter(exchange ->
                        !exchange.isRange() && exchange.partitioning().keys().equals(keys))
                .isPresent();
    }
}
