package io.evenkeel.internal.optimizer;

import io.evenkeel.error.EngineException;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.operator.ContentOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.lambda.FieldType;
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
import io.evenkeel.internal.record.MixedRowProducer;
import io.evenkeel.internal.record.RowProducer;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Follows schemas from the sources of a plan through the operators that pass rows on unchanged. An instance serves one call. */
public final class SchemaLineage {

    /**
     * The possible schemas of a value, or those of its sides if it is a pair; empty where they are unknown.
     *
     * @param grouped those of the rows in the value of a pair, if that is a group
     */
    private record Known(List<Schema> own, List<Schema> key, List<Schema> value, List<Schema> grouped) {

        static final Known NOTHING = of(List.of());

        static Known of(List<Schema> own) {
            return new Known(own, List.of(), List.of(), List.of());
        }

        static Known ofPair(List<Schema> key, List<Schema> value) {
            return new Known(List.of(), key, value, List.of());
        }

        static Known ofGroup(List<Schema> rows) {
            return new Known(List.of(), List.of(), List.of(), rows);
        }
    }

    /** Stands for the unknown schemas of the rows that a function returns, whose numbers may have any class and scale. */
    private static final Schema PLACEHOLDER = Schema.of().with("placeholder", ColumnType.ANY);

    /** What has a schema besides the rows that are proven to be {@link Row}s. */
    private enum Scope {
        PROVEN,
        PLACEHOLDERS,
        ROW_CLASSES
    }

    private final Scope scope;

    private SchemaLineage(Scope scope) {
        this.scope = scope;
    }

    /** Returns the schema of the class that a reader or a function has declared for the rows of a plan. */
    public static Optional<Schema> ofRowClass(PlanNode root) {
        return single(new SchemaLineage(Scope.ROW_CLASSES).follow(root));
    }

    /** Returns the schema if the rows of a plan are proven to be {@link Row}s that all have it. */
    public static Optional<Schema> of(PlanNode root) {
        return single(possible(root));
    }

    private static Optional<Schema> single(List<Schema> schemas) {
        return schemas.size() == 1 ? Optional.of(schemas.get(0)) : Optional.empty();
    }

    /** Returns distinct schemas such that each row of a plan is proven to have one of them, or else an empty list. */
    public static List<Schema> possible(PlanNode root) {
        return new SchemaLineage(Scope.PROVEN).follow(root);
    }

    /**
     * Returns the {@link #possible} schemas, with a placeholder for those of functions that return rows. Returns an
     * empty list if the plan is not proven to have {@link Row}s.
     */
    public static List<Schema> withPlaceholders(PlanNode root) {
        return new SchemaLineage(Scope.PROVEN).hasOrigin(root)
                ? new SchemaLineage(Scope.PLACEHOLDERS).follow(root)
                : List.of();
    }

    /** Returns what a checkpoint of a plan must keep of its lineage; empty if it is not proven to have {@link Row}s. */
    public static Optional<SourceNode.Schemas> ofCheckpoint(PlanNode root) {
        List<Schema> all = withPlaceholders(root);
        return all.isEmpty() ? Optional.empty() : Optional.of(new SourceNode.Schemas(possible(root), all));
    }

    /**
     * Returns whether equal numbers in rows of these schemas may differ in class or scale, because there are several
     * schemas or a column leaves these open.
     */
    public static boolean mixesNumbers(List<Schema> schemas) {
        return schemas.size() > 1 || contains(schemas, ColumnType.DECIMAL) || contains(schemas, ColumnType.ANY);
    }

    /** Returns whether one of the schemas has a type at any depth. */
    public static boolean contains(List<Schema> schemas, ColumnType wanted) {
        return schemas.stream()
                .flatMap(schema -> schema.columns().stream())
                .anyMatch(column -> contains(column.type(), wanted));
    }

    private static boolean contains(ColumnType type, ColumnType wanted) {
        return type.equals(wanted)
                || type.arguments().stream().anyMatch(argument -> contains(argument, wanted))
                || contains(type.fields().stream().toList(), wanted);
    }

    private List<Schema> follow(PlanNode root) {
        if (!hasOrigin(root)) {
            return List.of();
        }
        Map<NodeId, Known> known = new HashMap<>();
        for (PlanNode node : PlanOrder.of(root)) {
            List<Known> inputs = node.inputs().stream()
                    .map(input -> known.getOrDefault(input.id(), Known.NOTHING))
                    .toList();
            known.put(node.id(), of(node, inputs));
        }
        return known.getOrDefault(root.id(), Known.NOTHING).own();
    }

    /** A schema must come through the first input, so following those rules out most plans without visiting all nodes. */
    private boolean hasOrigin(PlanNode root) {
        for (PlanNode node = root;
                of(node, Collections.nCopies(node.inputs().size(), Known.NOTHING))
                        .equals(Known.NOTHING);
                node = node.inputs().get(0)) {
            if (node.inputs().isEmpty()) {
                return node instanceof SourceNode source && source.schemas().isPresent();
            }
        }
        return true;
    }

    private Known of(PlanNode node, List<Known> inputs) {
        if (node instanceof SourceNode source) {
            return Known.of(source.schemas()
                    .map(kept -> scope == Scope.PLACEHOLDERS ? kept.withPlaceholders() : kept.possible())
                    .orElseGet(() -> read(source.source())));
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
        return new Known(
                anyOf(inputs, Known::own),
                anyOf(inputs, Known::key),
                anyOf(inputs, Known::value),
                anyOf(inputs, Known::grouped));
    }

    private static List<Schema> anyOf(List<Known> inputs, Function<Known, List<Schema>> part) {
        return inputs.stream().map(part).anyMatch(List::isEmpty)
                ? List.of()
                : inputs.stream().map(part).flatMap(List::stream).distinct().toList();
    }

    private Known keyed(SerializableFunction<?, ?> key, SerializableFunction<?, ?> value, Known rows) {
        return Known.ofPair(applied(key, rows).own(), applied(value, rows).own());
    }

    private Known combined(Combiner<Object, Object> combiner, Known pairs) {
        boolean selectsValue = combiner.selectsValue() || combiner.equals(GroupKeys.ORIGINAL);
        // a reduce function returns a value of the same class, but perhaps a row of another schema
        boolean keepsClass = scope == Scope.ROW_CLASSES
                && combiner instanceof ObjectCombiner<?, ?> own
                && own.add().equals(own.merge());
        return selectsValue || keepsClass ? pairs : Known.ofPair(pairs.key(), List.of());
    }

    private Known reduced(ReduceOperator operator, List<Known> sides) {
        Known first = sides.get(0);
        if (operator instanceof ReduceOperator.Rows || operator instanceof ReduceOperator.Sort) {
            return Known.of(common(sides).value());
        } else if (operator instanceof ReduceOperator.Aggregate aggregate) {
            return combined(aggregate.combiner(), common(sides));
        } else if (operator instanceof ReduceOperator.AnyJoin join) {
            return join.type().emitsPairs() ? Known.NOTHING : first;
        } else if (operator instanceof ReduceOperator.Group) {
            return Known.ofGroup(common(sides).value());
        } else if (operator instanceof ReduceOperator.Cogroup) {
            return Known.ofPair(common(sides).key(), List.of());
        }
        return operator instanceof ReduceOperator.Pairs ? common(sides) : Known.NOTHING;
    }

    private Known piped(Operator<?, ?> operator, Known input) {
        if (operator instanceof MapOperator<?, ?> map) {
            return applied(map.function(), input);
        } else if (operator instanceof FlatMapOperator<?, ?> flatMap) {
            SerializableFunction<?, ?> function = flatMap.function();
            return Known.of(function instanceof Projections.PairValue<?, ?> ? input.grouped() : produced(function));
        } else if (operator instanceof ContentOperator) {
            return Known.ofPair(List.of(), input.own());
        }
        return operator.selectsRows() ? input : Known.NOTHING;
    }

    private Known applied(SerializableFunction<?, ?> function, Known input) {
        Known result = input;
        for (SerializableFunction<?, ?> step : Projections.steps(function)) {
            if (step instanceof Projections.ToPair<?, ?, ?> both) {
                result = keyed(both.key(), both.value(), result);
            } else if (step instanceof Projections.PairKey<?, ?>) {
                result = Known.of(result.key());
            } else {
                result = Known.of(
                        step instanceof Projections.PairValue<?, ?> ? result.value() : mapped(step, result.own()));
            }
        }
        return result;
    }

    /** A selection or change of columns needs no placeholder. It does not count as proven, because set operations match its columns by position. */
    private List<Schema> mapped(SerializableFunction<?, ?> function, List<Schema> input) {
        List<Schema> produced = produced(function);
        return produced.contains(PLACEHOLDER) && input.size() == 1 && !input.contains(PLACEHOLDER)
                ? ColumnFields.typeOf(function, input.get(0))
                        .or(() -> ColumnFields.schemaOf(function, input.get(0)).map(ColumnType::struct))
                        .filter(ColumnFields::isComparedAsItIs)
                        .flatMap(ColumnType::fields)
                        .map(List::of)
                        .orElse(produced)
                : produced;
    }

    private List<Schema> produced(SerializableFunction<?, ?> function) {
        if (function instanceof RowProducer rows) {
            return List.of(rows.schema());
        } else if (function instanceof MixedRowProducer rows) {
            return rows.schemas();
        }
        if (scope == Scope.PROVEN) {
            return List.of();
        }
        Class<?> type = FieldType.of(function).type();
        if (scope == Scope.PLACEHOLDERS) {
            return type == Row.class ? List.of(PLACEHOLDER) : List.of();
        }
        return type.isRecord() && type != Pair.class ? ofClass(type) : List.of();
    }

    private List<Schema> read(RowSource<?> source) {
        return source.schema()
                .map(List::of)
                .or(() -> source.rowClass()
                        .filter(type -> scope == Scope.ROW_CLASSES)
                        .map(type -> ofClass(type.type())))
                .orElse(List.of());
    }

    private static List<Schema> ofClass(Class<?> type) {
        try {
            return List.of(Schema.of(type));
        } catch (EngineException e) {
            return List.of(); // no format stores it, which matters only if it is the class of the result
        }
    }
}
