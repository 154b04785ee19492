package io.evenkeel.internal.straggler;

import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.lambda.Effects;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.plan.Projections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Proves that operators and functions are stateless, so that several threads may run copies of them on parts of a partition.
 * It notes whether the accepted ones wait. Confined to one thread.
 */
public final class StatelessCode {

    private final boolean trustsFunctions;
    private boolean waits;

    public StatelessCode(boolean trustsFunctions) {
        this.trustsFunctions = trustsFunctions;
        this.waits = trustsFunctions;
    }

    /** Returns whether an operator turns each row into rows by itself, and keeps nothing between rows. */
    public static boolean isRowWise(Operator<?, ?> operator) {
        return operator instanceof MapOperator
                || operator instanceof FilterOperator
                || operator instanceof FlatMapOperator
                || operator instanceof MapMultiOperator
                || operator instanceof NameOperator;
    }

    /** Returns whether a function that was accepted may wait. */
    public boolean waits() {
        return waits;
    }

    public boolean accepts(Operator<?, ?> operator) {
        if (operator instanceof MapOperator<?, ?> map) {
            return acceptsFunction(map.function());
        } else if (operator instanceof FilterOperator<?> filter) {
            return acceptsFunction(filter.predicate());
        } else if (operator instanceof MapMultiOperator<?, ?> multi) {
            return acceptsFunction(multi.function());
        } else if (operator instanceof FlatMapOperator<?, ?> flatMap) {
            Object function = flatMap.function();
            Object elements = function instanceof Projections.ToPairs<?, ?, ?> pairs ? pairs.values() : function;
            return (trustsFunctions || LambdaAnalyzer.effects(elements).returnsList()) && acceptsFunction(function);
        }
        return operator instanceof NameOperator;
    }

    /** Returns whether a function, which may be composed by {@link Projections}, is stateless or null. */
    public boolean acceptsFunction(@Nullable Object function) {
        return function == null || acceptsAll(List.of(function), true);
    }

    /** Returns whether a combiner is null, or produces exactly the same result however its input is divided. */
    public boolean acceptsCombiner(@Nullable Combiner<?, ?> combiner) {
        if (combiner instanceof PartsCombiner<?> several) {
            return several.parts().stream()
                    .allMatch(part -> acceptsFunction(part.input()) && acceptsCombiner(part.combiner()));
        } else if (combiner instanceof ObjectCombiner<?, ?> custom) {
            return acceptsAll(List.of(custom.create(), custom.add(), custom.merge()), false);
        }
        return combiner == null || combiner.isExactlyCommutative() || trustsFunctions;
    }

    private boolean acceptsAll(List<Object> functions, boolean mayRound) {
        if (trustsFunctions) {
            return true;
        }
        boolean anyWaits = false;
        for (Object function : functions) {
            for (Object part : Projections.userFunctions(function)) {
                Effects effects = LambdaAnalyzer.effects(part);
                if (!effects.isStateless() || (effects.rounds() && !mayRound)) {
                    return false;
                }
                anyWaits |= effects.waits();
            }
        }
        waits |= anyWaits;
        return true;
    }
}
