package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.internal.record.DecimalTypes;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows decimals from the sources of a plan to its rows, so that a column that is copied unchanged keeps its precision and scale.
 * Nothing is known of a value that is computed, or that passes through code that the analysis cannot follow. Stateless.
 */
public final class DecimalLineage {

    private static final String KEY = "key";
    private static final String VALUE = "value";

    private DecimalLineage() {}

    /** Returns the types that the decimals in the rows of a plan are proven to fit. */
    public static DecimalTypes of(PlanNode root) {
        Map<NodeId, DecimalTypes> known = new HashMap<>();
        for (PlanNode node : PlanOrder.of(root)) {
            List<DecimalTypes> inputs = node.inputs().stream()
                    .map(input -> known.getOrDefault(input.id(), DecimalTypes.NONE))
                    .toList();
            known.put(node.id(), of(node, inputs));
        }
        return known.getOrDefault(root.id(), DecimalTypes.NONE);
    }

    private static DecimalTypes of(PlanNode node, List<DecimalTypes> inputs) {
        if (node instanceof SourceNode source) {
            return source.source().decimalTypes();
        } else if (node instanceof PipeNode pipe) {
            return piped(pipe.operator(), inputs.get(0));
        } else if (node instanceof ExchangeNode exchange) {
            return pair(
                    applied(exchange.key(), inputs.get(0)),
                    exchange.combiner().map(Combiner::selectsValue).orElse(true)
                            ? applied(exchange.value(), inputs.get(0))
                            : DecimalTypes.NONE);
        } else if (node instanceof ReduceNode reduce) {
            return reduced(reduce.operator(), inputs);
        } else if (node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.ReduceInPlace reduce) {
            return reduced(
                    reduce.operator(),
                    IntStream.range(0, inputs.size())
                            .mapToObj(i -> pair(
                                    applied(reduce.sides().get(i).key(), inputs.get(i)),
                                    applied(reduce.sides().get(i).value(), inputs.get(i))))
                            .toList());
        }
        boolean keepsRows = node instanceof CacheNode
                || node instanceof UnionNode
                || (node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.Coalesce);
        return keepsRows ? any(inputs.stream()) : DecimalTypes.NONE;
    }

    private static DecimalTypes piped(Operator<?, ?> operator, DecimalTypes input) {
        if (operator instanceof MapOperator<?, ?> map) {
            return applied(map.function(), input);
        }
        return operator.selectsRows() ? input : DecimalTypes.NONE;
    }

    /** @param sides the pairs of key and value of each input */
    private static DecimalTypes reduced(ReduceOperator operator, List<DecimalTypes> sides) {
        DecimalTypes first = sides.get(0);
        DecimalTypes keys = any(sides.stream().map(side -> side.part(KEY)));
        if (operator instanceof ReduceOperator.Rows || operator instanceof ReduceOperator.Sort) {
            return first.part(VALUE);
        } else if (operator instanceof ReduceOperator.AnyJoin join) {
            return join.type().emitsPairs()
                    ? pair(keys, pair(first.part(VALUE), sides.get(1).part(VALUE)))
                    : first;
        } else if (operator instanceof ReduceOperator.Window) {
            return pair(keys, pair(first.part(VALUE), DecimalTypes.NONE));
        } else if (operator instanceof ReduceOperator.Pairs
                || (operator instanceof ReduceOperator.Aggregate aggregate
                        && aggregate.combiner().selectsValue())) {
            return first;
        }
        return operator.traits().emitsKeys() ? pair(keys, DecimalTypes.NONE) : DecimalTypes.NONE;
    }

    private static DecimalTypes applied(SerializableFunction<?, ?> function, DecimalTypes input) {
        DecimalTypes value = input;
        for (SerializableFunction<?, ?> step : Projections.steps(function)) {
            if (value.isEmpty()) {
                break;
            } else if (step instanceof Projections.ToPair<?, ?, ?> both) {
                value = pair(applied(both.key(), value), applied(both.value(), value));
            } else if (!GroupKeys.keepsValues(step)) {
                Analysis analysis = LambdaAnalyzer.analyze(step, null);
                value = evaluated(analysis.result(), analysis.isPure() ? value : value.withoutMutableParts());
            }
        }
        return value;
    }

    private static DecimalTypes evaluated(Value result, DecimalTypes input) {
        DecimalTypes value = DecimalTypes.NONE;
        if (result instanceof Value.Input part) {
            value = input;
            for (String accessor : part.path()) {
                value = value.part(accessor.substring(accessor.lastIndexOf('.') + 1));
            }
        } else if (result instanceof Value.Struct record && record.type().isRecord()) {
            RecordComponent[] components = record.type().getRecordComponents();
            for (int i = 0; i < components.length; i++) {
                value = value.with(
                        components[i].getName(), evaluated(record.parts().get(i), input));
            }
        } else if (result instanceof Value.Choice choice) {
            value = any(choice.alternatives().stream()
                    .filter(each -> each != Value.Special.NULL)
                    .map(each -> evaluated(each, input)));
        }
        return value;
    }

    private static DecimalTypes pair(DecimalTypes key, DecimalTypes value) {
        return DecimalTypes.NONE.with(KEY, key).with(VALUE, value);
    }

    private static DecimalTypes any(Stream<DecimalTypes> alternatives) {
        return alternatives.reduce(DecimalTypes::or).orElse(DecimalTypes.NONE);
    }
}
