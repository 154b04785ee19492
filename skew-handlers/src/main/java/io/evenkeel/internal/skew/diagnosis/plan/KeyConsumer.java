package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Spark SQL operator that processes rows by key. */
public enum KeyConsumer {
    /** The step of an aggregation before a shuffle, which accepts any partitioning. */
    PARTIAL_AGGREGATE,
    FINAL_AGGREGATE,
    /** A shuffle join, a window or a function of whole groups. */
    OTHER;

    private static final Pattern DISTINCT = Pattern.compile("keys?=\\[(.*)], functions=\\[]");

    /**
     * Classifies an operator; empty if it does not process rows by key.
     *
     * @param output the exchange that the operator writes to, if there is no other operator in between
     */
    static Optional<KeyConsumer> of(PlanNode node, Optional<ExchangeText> output) {
        if (node.name().contains("Aggregate")) {
            return Optional.of(isPartial(node, output) ? PARTIAL_AGGREGATE : FINAL_AGGREGATE);
        }
        OperatorKind kind = OperatorKind.of(node.name(), node.text());
        return kind.isJoin() || kind == OperatorKind.WINDOW || kind == OperatorKind.GROUP_BY_KEY
                ? Optional.of(OTHER)
                : Optional.empty();
    }

    /** Returns whether all rows of a key have to be in one partition. */
    public boolean needsPartitioning() {
        return this != PARTIAL_AGGREGATE;
    }

    /** The steps of a {@code DISTINCT} look alike, so a partial one is known by the shuffle on its keys that follows it. */
    private static boolean isPartial(PlanNode aggregate, Optional<ExchangeText> output) {
        Matcher distinct = DISTINCT.matcher(aggregate.text());
        if (!distinct.find()) {
            return aggregate.text().contains("partial_");
        }
        List<String> keys = ExchangeText.expressions(distinct.group(1)).stream()
                .map(key -> key.replaceFirst(".* AS ", ""))
                .toList();
        return output.filter(exchange ->
                        !exchange.isRange() && exchange.partitioning().keys().equals(keys))
                .isPresent();
    }
}
