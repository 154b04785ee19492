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

/**
 * Follows schemas from the sources of a plan through the operators that pass rows on unchanged, and on request through
 * joins and functions. An instance serves one call.
 */
public final class SchemaLineage {

    /** Stands for the unknown schemas of the rows that a function returns, whose numbers may have any class and scale. */
    private static final Schema PLACEHOLDER = Schema.of().with("placeholder", ColumnType.ANY);

    /** What has a schema besides the rows that are proven to be {@link Row}s. */
    private enum Scope {
        PROVEN,
        /**
         * Follow from bytecode. They give the columns of an output, but which rows are equal, as in set operations,
         * must not depend on them.
         */
        DERIVED,
        PLACEHOLDERS,
        ROW_CLASSES
    }

    private final Scope scope;

    private SchemaLineage(Scope scope) {
        this.scope = scope;
    }

    /** Returns the schema of the class that a reader or a function has declared for the rows of a plan. */
    public static Optional<Schema> ofRowClass(PlanNode root) {
        return new SchemaLineage(Scope.ROW_CLASSES).follow(root).single();
    }

    /** Returns the schema if the rows of a plan are proven to be {@link Row}s that all have it. */
    public static Optional<Schema> of(PlanNode root) {
        return new SchemaLineage(Scope.PROVEN).follow(root).single();
    }

    /** Returns the schema of all rows that are not null, if it follows from the plan and the bytecode of its functions. */
    public static Optional<Schema> ofAnalyzedRows(PlanNode root) {
        return derived(root).single();
    }

    /** Follows the schemas also through joins and through the user's functions. */
    static KnownSchemas derived(PlanNode root) {
        return new SchemaLineage(Scope.DERIVED).follow(root);
    }

    /** Returns distinct schemas such that each row of a plan is proven to have one of them, or else an empty list. */
    public static List<Schema> possible(PlanNode root) {
        return new SchemaLineage(Scope.PROVEN).follow(root).own();
    }

    /**
     * Returns the {@link #possible} schemas, with a placeholder for those of functions that return rows. Returns an
     * empty list if the plan is not proven to have {@link Row}s.
     */
    public static List<Schema> withPlaceholders(PlanNode root) {
        return new SchemaLineage(Scope.PROVEN).hasOrigin(root)
                ? new SchemaLineage(Scope.PLACEHOLDERS).follow(root).own()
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

    private KnownSchemas follow(PlanNode root) {
        if (scope != Scope.DERIVED && !hasOrigin(root)) {
            return KnownSchemas.NOTHING;
        }
        Map<NodeId, KnownSchemas> known = new HashMap<>();
        for (PlanNode node : PlanOrder.of(root)) {
            List<KnownSchemas> inputs = node.inputs().stream()
                    .map(input -> known.getOrDefault(input.id(), KnownSchemas.NOTHING))
                    .toList();
            known.put(node.id(), of(node, inputs));
        }
        return known.getOrDefault(root.id(), KnownSchemas.NOTHING);
    }

    /** A schema must come through the first input, so following those rules out most plans without visiting all nodes. */
    private boolean hasOrigin(PlanNode root) {
        for (PlanNode node = root;
                of(node, Collections.nCopies(node.inputs().size(), KnownSchemas.NOTHING))
                        .equals(KnownSchemas.NOTHING);
                node = node.inputs().get(0)) {
            if (node.inputs().isEmpty()) {
                return node instanceof SourceNode source && source.schemas().isPresent();
            }
        }
        return true;
    }

    private KnownSchemas of(PlanNode node, List<KnownSchemas> inputs) {
        if (node instanceof SourceNode source) {
            return KnownSchemas.of(source.schemas()
                    .map(kept -> scope == Scope.PLACEHOLDERS ? kept.withPlaceholders() : kept.possible())
                    .orElseGet(() -> read(source.source())));
        } else if (node instanceof PipeNode pipe) {
            return piped(pipe.operator(), inputs.get(0));
        } else if (node instanceof ExchangeNode exchange) {
            KnownSchemas pairs = keyed(exchange.key(), exchange.value(), inputs.get(0));
            return exchange.combiner()
                    .map(combiner -> combined(combiner, pairs))
                    .orElse(pairs);
        } else if (node instanceof ReduceNode reduce) {
            return reduced(reduce.operator(), inputs);
        } else if (node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.ReduceInPlace reduce) {
            List<KnownSchemas> sides = new ArrayList<>();
            reduce.sides().forEach(side -> sides.add(keyed(side.key(), side.value(), inputs.get(sides.size()))));
            return reduced(reduce.operator(), sides);
        }
        boolean passesRows = node instanceof CacheNode
                || node instanceof UnionNode
                || (node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.Coalesce);
        return passesRows ? KnownSchemas.anyOf(inputs) : KnownSchemas.NOTHING;
    }

    private KnownSchemas keyed(SerializableFunction<?, ?> key, SerializableFunction<?, ?> value, KnownSchemas rows) {
        return pair(applied(key, rows), applied(value, rows));
    }

    private KnownSchemas pair(KnownSchemas key, KnownSchemas value) {
        return scope == Scope.DERIVED
                ? KnownSchemas.ofPair(key, value)
                : KnownSchemas.ofPair(KnownSchemas.of(key.own()), KnownSchemas.of(value.own()));
    }

    private KnownSchemas combined(Combiner<Object, Object> combiner, KnownSchemas pairs) {
        boolean selectsValue = combiner.selectsValue() || combiner.equals(GroupKeys.ORIGINAL);
        // a reduce function returns a value of the same class, but perhaps a row of another schema
        boolean keepsClass = scope == Scope.ROW_CLASSES
                && combiner instanceof ObjectCombiner<?, ?> own
                && own.add().equals(own.merge());
        return selectsValue || keepsClass ? pairs : pair(pairs.key(), KnownSchemas.NOTHING);
    }

    private KnownSchemas reduced(ReduceOperator operator, List<KnownSchemas> sides) {
        KnownSchemas first = sides.get(0);
        if (operator instanceof ReduceOperator.Rows || operator instanceof ReduceOperator.Sort) {
            return KnownSchemas.anyOf(sides).value();
        } else if (operator instanceof ReduceOperator.Aggregate aggregate) {
            return combined(aggregate.combiner(), KnownSchemas.anyOf(sides));
        } else if (operator instanceof ReduceOperator.AnyJoin join) {
            return join.type().emitsPairs() ? joined(first, sides.get(sides.size() - 1)) : first;
        } else if (operator instanceof ReduceOperator.Group) {
            return KnownSchemas.ofGroup(KnownSchemas.anyOf(sides).value().own());
        } else if (operator instanceof ReduceOperator.Window && scope == Scope.DERIVED) {
            return pair(first.key(), pair(first.value(), KnownSchemas.NOTHING));
        } else if (operator instanceof ReduceOperator.Cogroup) {
            return pair(KnownSchemas.anyOf(sides).key(), KnownSchemas.NOTHING);
        }
        return operator instanceof ReduceOperator.Pairs ? KnownSchemas.anyOf(sides) : KnownSchemas.NOTHING;
    }

    private KnownSchemas joined(KnownSchemas left, KnownSchemas right) {
        return scope == Scope.DERIVED
                ? pair(KnownSchemas.anyOf(List.of(left.key(), right.key())), pair(left.value(), right.value()))
                : KnownSchemas.NOTHING;
    }

    private KnownSchemas piped(Operator<?, ?> operator, KnownSchemas input) {
        if (operator instanceof MapOperator<?, ?> map) {
            return applied(map.function(), input);
        } else if (operator instanceof FlatMapOperator<?, ?> flatMap) {
            SerializableFunction<?, ?> function = flatMap.function();
            return KnownSchemas.of(
                    function instanceof Projections.PairValue<?, ?> ? input.grouped() : produced(function));
        } else if (operator instanceof ContentOperator) {
            return pair(KnownSchemas.NOTHING, input);
        }
        return operator.selectsRows() ? input : KnownSchemas.NOTHING;
    }

    private KnownSchemas applied(SerializableFunction<?, ?> function, KnownSchemas input) {
        KnownSchemas result = input;
        for (SerializableFunction<?, ?> step : Projections.steps(function)) {
            if (step instanceof Projections.ToPair<?, ?, ?> both) {
                result = keyed(both.key(), both.value(), result);
            } else if (step instanceof Projections.PairKey<?, ?>) {
                result = result.key();
            } else {
                result = step instanceof Projections.PairValue<?, ?> ? result.value() : mapped(step, result);
            }
        }
        return result;
    }

    private KnownSchemas mapped(SerializableFunction<?, ?> function, KnownSchemas input) {
        List<Schema> produced = produced(function);
        if (scope == Scope.DERIVED && produced.isEmpty()) {
            return input.after(function);
        } else if (!produced.contains(PLACEHOLDER)
                || input.own().size() != 1
                || input.own().contains(PLACEHOLDER)) {
            return KnownSchemas.of(produced);
        }
        // A selection or change of columns needs no placeholder.
        return KnownSchemas.of(input.after(function)
                .single()
                .filter(schema -> ColumnFields.isComparedAsItIs(ColumnType.struct(schema)))
                .map(List::of)
                .orElse(produced));
    }

    private List<Schema> produced(SerializableFunction<?, ?> function) {
        if (function instanceof RowProducer rows) {
            return List.of(rows.schema());
        } else if (function instanceof MixedRowProducer rows) {
            return rows.schemas();
        }
        if (scope == Scope.PROVEN || scope == Scope.DERIVED) {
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
