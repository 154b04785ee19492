package io.evenkeel.internal.plan;

import io.evenkeel.internal.exec.aggregate.AllNumbers;
import io.evenkeel.internal.exec.aggregate.CoMomentsCombiner;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Extremum;
import io.evenkeel.internal.exec.aggregate.MomentsCombiner;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.Selection;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.window.WindowCall;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether the user functions in a plan are proven pure, so that running them again or not at all is unobservable.
 * Comparators and partitioners are left out: they have no promised number of calls. Stateless.
 */
public final class Purity {

    private static final List<String> AGGREGATOR_PACKAGES =
            List.of("io.evenkeel.aggregate", Combiner.class.getPackageName());

    private Purity() {}

    /**
     * Returns whether a function, which may be composed by {@link Projections}, is deterministic and has no side
     * effects.
     */
    public static boolean isPure(Object function) {
        return Projections.userFunctions(function).stream()
                .allMatch(part -> isPureAggregatorStep(part) || LambdaAnalyzer.isPure(part));
    }

    /**
     * Returns whether a function is a lambda of the built-in aggregators that captures only pure functions. These
     * lambdas modify nothing but their own partial results, which the analysis can't prove.
     */
    private static boolean isPureAggregatorStep(Object function) {
        Class<?> type = function.getClass();
        if (function instanceof Selection.Extreme || function instanceof Extremum) {
            return true;
        } else if (!type.isHidden() || !AGGREGATOR_PACKAGES.contains(type.getPackageName())) {
            return false;
        }
        try {
            for (Field field : type.getDeclaredFields()) {
                Object captured = field.trySetAccessible() ? field.get(function) : null;
                if (captured == null || !(captured instanceof double[] || isPure(captured))) {
                    return false;
                }
            }
            return true;
        } catch (IllegalAccessException e) {
            return false;
        }
    }

    /** Returns whether such a function is pure and can't throw. */
    public static boolean isRemovable(Object function) {
        return Projections.userFunctions(function).stream().allMatch(LambdaAnalyzer::isRemovable);
    }

    /** Returns whether a function only takes pairs apart or puts them together. */
    public static boolean callsNoUserFunction(Object function) {
        return Projections.userFunctions(function).isEmpty();
    }

    /** Returns whether a function is pure for any rows, or for those of a shape unless that is null. */
    public static boolean isPure(Object function, @Nullable InputShape rows) {
        return isPure(function)
                || (rows != null && LambdaAnalyzer.analyze(function, rows).isPure());
    }

    /**
     * Returns whether the functions that a node itself calls are pure; its inputs are not considered.
     *
     * @param rows what is known about the rows of its only input; null if nothing is
     */
    public static boolean hasPureFunctions(PlanNode node, @Nullable InputShape rows) {
        if (node instanceof PipeNode pipe) {
            return isPureOperator(pipe.operator(), WindowOutput.orElse(pipe.input(), rows));
        } else if (node instanceof ExchangeNode exchange) {
            return hasPureKeyAndValue(exchange, rows)
                    && exchange.combiner().map(Purity::isPureCombiner).orElse(true);
        } else if (node instanceof ReduceNode reduce && reduce.operator() instanceof ReduceOperator.Window) {
            return isPureWindow(reduce.operator());
        } else if (node instanceof ReduceNode reduce) {
            if (reduce.operator() instanceof ReduceOperator.ConditionalJoin join) {
                return join.match().isPure();
            }
            return !(reduce.operator() instanceof ReduceOperator.Aggregate aggregate)
                    || isPureMerge(aggregate.combiner());
        } else if (node instanceof MergeNode merge) {
            return isPureOperator(merge.operator());
        }
        return !(node instanceof SourceNode source && source.source().updatesAccumulators());
    }

    /** Works like {@link #hasPureFunctions}, but ignores the combiner. */
    public static boolean hasPureKeyAndValue(ExchangeNode exchange, @Nullable InputShape rows) {
        return isPure(exchange.key(), rows) && isPure(exchange.value(), rows);
    }

    private static boolean isPureOperator(Operator<?, ?> operator, @Nullable InputShape rows) {
        if (operator instanceof MapOperator<?, ?> map) {
            return isPure(map.function(), rows);
        } else if (operator instanceof FilterOperator<?> filter) {
            return isPure(filter.predicate(), rows);
        } else if (operator instanceof FlatMapOperator<?, ?> flatMap) {
            return isPure(flatMap.function());
        } else if (operator instanceof MapMultiOperator<?, ?> mapMulti) {
            return isPure(mapMulti.function());
        }
        return operator.isBuiltInPure();
    }

    private static boolean isPureOperator(MergeOperator operator) {
        if (operator instanceof MergeOperator.ReduceInPlace reduce) {
            return reduce.sides().stream().allMatch(side -> isPure(side.key()) && isPure(side.value()))
                    && (!(reduce.operator() instanceof ReduceOperator.ConditionalJoin join)
                            || join.match().isPure())
                    && isPureWindow(reduce.operator())
                    && (!(reduce.operator() instanceof ReduceOperator.Aggregate aggregate)
                            || isPureCombiner(aggregate.combiner()));
        }
        return !(operator instanceof MergeOperator.ZipPartitions);
    }

    /** Returns whether the functions of a combiner are pure. */
    public static boolean isPureCombiner(Combiner<?, ?> combiner) {
        List<Object> functions = List.of();
        if (combiner instanceof PartsCombiner<?> several) {
            return several.parts().stream().allMatch(part -> isPure(part.input()) && isPureCombiner(part.combiner()));
        } else if (combiner instanceof ObjectCombiner<?, ?> custom) {
            functions = List.of(custom.create(), custom.add(), custom.merge());
        } else if (combiner instanceof MomentsCombiner<?> moments) {
            functions = List.of(moments.number());
        } else if (combiner instanceof CoMomentsCombiner<?> moments) {
            functions = List.of(moments.first(), moments.second());
        } else if (combiner instanceof AllNumbers<?> numbers) {
            functions = List.of(numbers.number());
        }
        return functions.stream().allMatch(Purity::isPure);
    }

    /** A reducer only merges partial results. */
    private static boolean isPureMerge(Combiner<?, ?> combiner) {
        if (combiner instanceof PartsCombiner<?> several) {
            return several.parts().stream().allMatch(part -> isPureMerge(part.combiner()));
        }
        return !(combiner instanceof ObjectCombiner<?, ?> custom) || isPure(custom.merge());
    }

    /** Returns true for other operators. The fields that a window reads are pure, or were computed before it. */
    private static boolean isPureWindow(ReduceOperator operator) {
        return !(operator instanceof ReduceOperator.Window window)
                || window.spec().calls().stream()
                        .allMatch(call -> !(call instanceof WindowCall.Aggregation aggregation)
                                || (aggregation.isFinishPure() && isPureCombiner(aggregation.combiner())));
    }
}
