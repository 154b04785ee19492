package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.record.Pair;
import java.util.Optional;

/** Rows with the functions that extract their keys and values, as an exchange or a map to pairs has them. Immutable. */
record KeyedInput(PlanNode rows, SerializableFunction<Object, Object> key, SerializableFunction<Object, Object> value) {

    /** Returns the input of such a node; empty for any other. */
    static Optional<KeyedInput> of(PlanNode node) {
        if (node instanceof ExchangeNode exchange) {
            return Optional.of(new KeyedInput(exchange.input(), exchange.key(), exchange.value()));
        } else if (node instanceof PipeNode pipe
                && pipe.operator() instanceof MapOperator<?, ?> map
                && map.function() instanceof Projections.ToPair<?, ?, ?> pair) {
            return Optional.of(
                    new KeyedInput(pipe.input(), Projections.untyped(pair.key()), Projections.untyped(pair.value())));
        }
        return Optional.empty();
    }

    /**
     * Returns the equivalent input before a pure map that pairs a key with its unchanged record, as {@code mapToPair(row ->
     * Pair.of(row.id(), row))} does. Returns this one if its rows come from anything else.
     */
    KeyedInput beforePairing() {
        if (!(pairing().orElse(null) instanceof MapOperator<?, ?> map)) {
            return this;
        }
        Analysis analysis = FunctionReads.of(map.function());
        boolean keepsRecord = analysis.isPure()
                && analysis.rowType().isRecord()
                && analysis.result() instanceof Value.Struct pair
                && pair.type() == Pair.class
                && pair.parts().get(1) instanceof Value.Input record
                && record.path().isEmpty();
        return keepsRecord
                ? new KeyedInput(
                        rows.inputs().get(0),
                        Projections.inTurn(Projections.untyped(map.function()), key),
                        SameValue.function())
                : this;
    }

    /** Returns the operator that creates the rows, if they are pairs of their keys and values. */
    Optional<Operator<?, ?>> pairing() {
        return (Object) key instanceof Projections.PairKey
                        && (Object) value instanceof Projections.PairValue
                        && rows instanceof PipeNode pipe
                ? Optional.of(pipe.operator())
                : Optional.empty();
    }
}
