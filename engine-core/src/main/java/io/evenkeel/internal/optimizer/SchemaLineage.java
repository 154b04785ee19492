package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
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
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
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

        Known withoutTypes() {
            if (own == null) {
                return this;
            }
            return of(Schema.of(own.names().stream()
                    .map(name -> new Schema.Column(name, ColumnType.ANY))
                    .toList()));
        }
    }

    private SchemaLineage() {}

    /** Returns the schema if the rows of a plan are proven to be {@link io.evenkeel.record.Row}s that all have it. */
    public static Optional<Schema> of(PlanNode root) {
        return follow(root, known -> known);
    }

    /** Returns the column names that all rows of a plan are proven to have, although their types may differ. */
    public static Optional<List<String>> names(PlanNode root) {
        return follow(root, Known::withoutTypes).map(Schema::names);
    }

    private static Optional<Schema> follow(PlanNode root, UnaryOperator<Known> reduction) {
        if (!hasOrigin(root)) {
            return Optional.empty();
        }
        Map<NodeId, Known> known = new HashMap<>();
        for (PlanNode node : PlanOrder.of(root)) {
            List<Known> inputs = node.inputs().stream()
                    .map(input -> known.getOrDefault(input.id(), Known.NOTHING))
                    .toList();
            known.put(node.id(), reduction.apply(of(node, inputs)));
        }
        return Optional.ofNullable(known.getOrDefault(root.id(), Known.NOTHING).own());
    }

    /** A schema must come through the first input, so following those rules out most plans without visiting all nodes. */
    private static boolean hasOrigin(PlanNode root) {
        for (PlanNode node = root;
                of(node, Collections.nCopies(node.inputs().size(), Known.NOTHING))
                        .equals(Known.NOTHING);
                node = node.inputs().get(0)) {
            if (node.inputs().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private static Known of(PlanNode node, List<Known> inputs) {
        if (node instanceof SourceNode source) {
            return Known.of(source.source().schema().orElse(null));
        } else if (node instanceof PipeNode pipe) {
            return piped(pipe.operator(), inputs.get(0));
        } else if (node instanceof ExchangeNode exchange) {
            Known pairs = keyed(exchange.key(), exchange.value(), inputs.get(0));
            return exchange.combiner()
                    .map(combiner -> combined(combiner, pairs))
                    .orElse(pairs);
        } else if (node instanceof ReduceNode reduce) {
            return reduced(reduce.operator(), inputs);
        } else if (node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.ReduceInPlace reduce) {
            List<Known> sides = new ArrayList<>();
            reduce.sides().forEach(side -> sides.add(keyed(side.key(), side.value(), inputs.get(sides.size()))));
            return reduced(reduce.operator(), sides);
        }
        boolean passesRows = node instanceof CacheNode
                || node instanceof UnionNode
                || (node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.Coalesce);
        return passesRows ? common(inputs) : Known.NOTHING;
    }

    private static Known common(List<Known> inputs) {
        return inputs.stream().distinct().count() == 1 ? inputs.get(0) : Known.NOTHING;
    }

    private static Known keyed(SerializableFunction<?, ?> key, SerializableFunction<?, ?> value, Known rows) {
        return new Known(null, applied(key, rows).own(), applied(value, rows).own());
    }

    private static Known combined(Combiner<Object, Object> combiner, Known pairs) {
        return combiner.equals(GroupKeys.FIRST_ROW) ? pairs : new Known(null, pairs.key(), null);
    }

    private static Known reduced(ReduceOperator operator, List<Known> sides) {
        Known first = sides.get(0);
        if (operator instanceof ReduceOperator.Rows || operator instanceof ReduceOperator.Sort) {
            return Known.of(common(sides).value());
        } else if (operator instanceof ReduceOperator.Aggregate aggregate) {
            return combined(aggregate.combiner(), common(sides));
        } else if (operator instanceof ReduceOperator.AnyJoin join) {
            return join.type().givesPairs() ? Known.NOTHING : first;
        } else if (operator instanceof ReduceOperator.Cogroup) {
            return new Known(null, common(sides).key(), null);
        }
        return operator instanceof ReduceOperator.Pairs ? common(sides) : Known.NOTHING;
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
                result = keyed(both.key(), both.value(), result);
            } else if (step instanceof Projections.PairKey<?, ?>) {
                result = Known.of(result.key());
            } else {
                result = Known.of(step instanceof Projections.PairValue<?, ?> ? result.value() : null);
            }
        }
        return result;
    }
}
