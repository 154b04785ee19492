package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import java.util.List;

/**
 * A shuffle that a join of a SQL stage reads. A stage has several joins if they use the same key.
 *
 * @param join the first join that gets its rows
 * @param isRight whether it is on the right side of that join
 * @param sides the shuffles of that join, the left one first; empty unless each side is one shuffle
 * @param isSplittable whether both sides come directly from shuffles that the join required, as AQE needs to split them
 * @param consumers the operators of the stage that process the join's output by key, first to run first
 * @param load how its rows are spread over the tasks
 */
public record JoinInput(
        PlanNode exchange,
        JoinText join,
        boolean isRight,
        List<PlanNode> sides,
        boolean isSplittable,
        List<KeyConsumer> consumers,
        Load load) {

    /** How the rows of an input are spread over the tasks. */
    public enum Load {
        /** The log lacks the counts, or the largest task may not have ended. */
        UNKNOWN,
        /** The largest task read about as many as the others, or another input is more skewed. */
        EVEN,
        /** Of this input, the largest task read the most rows beyond the mean. A stage has at most one such input. */
        SKEWED
    }

    /** Copies the lists. */
    public JoinInput {
        sides = List.copyOf(sides);
        consumers = List.copyOf(consumers);
    }

    /** Returns the expressions by which the shuffle is partitioned. */
    public List<String> keys() {
        return new ExchangeText(exchange.text()).partitioning().keys();
    }
}
