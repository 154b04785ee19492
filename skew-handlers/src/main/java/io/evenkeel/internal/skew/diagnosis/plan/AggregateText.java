package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import java.util.List;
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
     * Returns whether an aggregation is a partial one, which accepts any partitioning. The steps of a {@code DISTINCT} have no
     * functions and look alike, so a partial one is known by the shuffle on its own keys that follows it.
     *
     * @param query all operators of the query
     */
    public static boolean isPartial(PlanNode aggregate, List<PlanNode> query) {
        Matcher distinct = DISTINCT.matcher(aggregate.text());
        if (!distinct.find()) {
            return aggregate.text().contains("partial_");
        }
        int above = aggregate.parent();
        while (above >= 0 && query.get(above).name().startsWith("WholeStageCodegen")) {
            above = query.get(above).parent();
        }
        if (above < 0 || !query.get(above).name().equals("Exchange")) {
            return false;
        }
        String exchange = query.get(above).text();
        List<String> keys = ExchangeText.expressions(distinct.group(1)).stream()
                .map(key -> key.replaceFirst(".* AS ", ""))
                .toList();
        return exchange.startsWith("Exchange hashpartitioning")
                && new ExchangeText(exchange).partitioning().keys().equals(keys);
    }
}
