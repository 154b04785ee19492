package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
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
}
