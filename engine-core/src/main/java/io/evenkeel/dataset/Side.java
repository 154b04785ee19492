package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeOperator.KeyedSide;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import java.util.Optional;

/**
 * One input of a reduce operator: its rows, and the functions that extract their keys and values. Immutable.
 *
 * @param combiner the map-side combiner, which is unused if the side is not shuffled
 */
record Side(
        PlanNode rows,
        SerializableFunction<Object, Object> key,
        SerializableFunction<Object, Object> value,
        Optional<Combiner<Object, Object>> combiner) {

    /** Returns the side that an exchange shuffles. */
    static Side of(ExchangeNode exchange) {
        return new Side(exchange.input(), exchange.key(), exchange.value(), exchange.combiner());
    }

    /** Returns a side whose rows are already pairs. */
    static Side ofPairs(PlanNode pairs, KeyedSide projections) {
        return new Side(pairs, projections.key(), projections.value(), Optional.empty());
    }

    /** Returns whether this side needs no exchange to be partitioned in this way. */
    boolean staysInPlace(EngineSession session, Partitioning partitioning) {
        return session.optimizer().removeRedundantExchange().appliesTo(rows, key, partitioning);
    }
}
