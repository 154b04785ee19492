package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.LimitOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.ResampleOperator;
import io.evenkeel.internal.exec.operator.SampleOperator;
import io.evenkeel.internal.exec.operator.TopOperator;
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
import io.evenkeel.internal.record.RowProducer;
import io.evenkeel.record.Schema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows schemas from the sources of a plan through the operators that pass rows on unchanged. Stateless. */
public final class SchemaLineage {

    /** The schema of a value, or those of its sides if it is a pair; null where none is known. */
    private record Known(
            @Nullable Schema own,
            @Nullable Schema key,
            @Nullable Schema value) {

        static final Known NOTHING = of(null);

        static Known of(@Nullable Schema own) {
            return new Known(own, null, null);
        }
    }

    private SchemaLineage() {}

    /** Returns the schema if the rows of a plan are proven to be {@link io.evenkeel.record.Row}s that all have it. */
    public static Optional<Schema> of(PlanNode root) {
        if (!hasOrigin(root)) {
            return Optional.empty();
        }
        Map<NodeId, Known> known = new HashMap<>();
        for (PlanNode node : PlanOrder.of(root)) {
            List<Known> inputs = node.inputs().stream()
                    .map(input -> known.getOrDefault(input.id(), Known.NOTHING))
                    .distinct()
                    .toList();
            known.put(node.id(), of(node, inputs.size() == 1 ? inputs.get(0) : Known.NOTHING));
        }
        return Optional.ofNullable(known.getOrDefault(root.id(), Known.NOTHING).own());
    }

    /** A schema must come through every input, so following the first ones rules out most plans without visiting all nodes. */
    private static boolean hasOrigin(PlanNode root) {
        for (PlanNode node = root;
                of(node, Known.NOTHING).equals(Known.NOTHING);
                node = node.inputs().get(0)) {
            if (node.inputs().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** @param input what holds for all inputs */
    private static Known of(PlanNode node, Known input) {
        if (node instanceof SourceNode source) {
            return Known.of(source.source().schema().orElse(null));
        } else if (node instanceof PipeNode pipe) {
            return piped(pipe.operator(), input);
        } else if (node instanceof ExchangeNode exchange) {
            return new Known(
                    null,
                    applied(exchange.key(), input).own(),
                    exchange.combiner().isPresent()
                            ? null
                            : applied(exchange.value(), input).own());
        } else if (node instanceof ReduceNode reduce) {
            ReduceOperator operator = reduce.operator();
            if (operator instanceof ReduceOperator.Rows || operator instanceof ReduceOperator.Sort) {
                return Known.of(input.value());
            }
            return operator instanceof ReduceOperator.Aggregate ? new Known(null, input.key(), null) : Known.NOTHING;
        }
        boolean passesRows = node instanceof CacheNode
                || node instanceof UnionNode
                || (node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.Coalesce);
        return passesRows ? input : Known.NOTHING;
    }

    private static Known piped(Operator<?, ?> operator, Known input) {
        if (operator instanceof MapOperator<?, ?> map) {
            return applied(map.function(), input);
        } else if (operator instanceof FlatMapOperator<?, ?> flatMap
                && flatMap.function() instanceof RowProducer rows) {
            return Known.of(rows.schema());
        }
        boolean passesRows = operator instanceof FilterOperator
                || operator instanceof LimitOperator
                || operator instanceof TopOperator
                || operator instanceof SampleOperator
                || operator instanceof ResampleOperator
                || operator instanceof NameOperator;
        return passesRows ? input : Known.NOTHING;
    }

    private static Known applied(SerializableFunction<?, ?> function, Known input) {
        Known result = input;
        for (SerializableFunction<?, ?> step : Projections.steps(function)) {
            if (step instanceof RowProducer rows) {
                result = Known.of(rows.schema());
            } else if (step instanceof Projections.ToPair<?, ?, ?> both) {
                result = new Known(
                        null,
                        applied(both.key(), result).own(),
                        applied(both.value(), result).own());
            } else if (step instanceof Projections.PairKey<?, ?>) {
                result = Known.of(result.key());
            } else {
                result = Known.of(step instanceof Projections.PairValue<?, ?> ? result.value() : null);
            }
        }
        return result;
    }
}
