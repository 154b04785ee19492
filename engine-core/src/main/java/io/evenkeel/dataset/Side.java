package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.combine.Combiner;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeOperator.KeyedSide;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import java.util.Optional;

/**
 * One input of a reduction: rows, and how key and value are taken from them. Immutable.
 *
 * @param combiner combines values of one key before they are sent; where nothing is sent it is not needed
 */
record Side(
        PlanNode rows,
        SerializableFunction<Object, Object> key,
        SerializableFunction<Object, Object> value,
        Optional<Combiner<Object, Object>> combiner) {

    /** The side that an exchange brings. */
    static Side of(ExchangeNode exchange) {
        return new Side(exchange.input(), exchange.key(), exchange.value(), exchange.combiner());
    }

    /** A side of rows that are pairs already. */
    static Side ofPairs(PlanNode pairs, KeyedSide projections) {
        return new Side(pairs, projections.key(), projections.value(), Optional.empty());
    }

    /** Returns whether this side needs no exchange to be partitioned in this way. */
    boolean staysInPlace(EngineSession session, Partitioning partitioning) {
        return session.optimizer().removeRedundantExchange().appliesTo(rows, key, partitioning);
    }
}
