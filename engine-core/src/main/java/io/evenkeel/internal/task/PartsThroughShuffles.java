package io.evenkeel.internal.task;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.column.ComponentReads;
import io.evenkeel.internal.column.SomeComponents;
import io.evenkeel.internal.combine.Combiner;
import io.evenkeel.internal.combine.CombinerInputs;
import io.evenkeel.internal.combine.SameValue;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.operator.FilterOperator;
import io.evenkeel.internal.operator.FlatMapOperator;
import io.evenkeel.internal.operator.MapOperator;
import io.evenkeel.internal.operator.NameOperator;
import io.evenkeel.internal.operator.Operator;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which components of records are looked at behind the shuffles that they go through, so that the others need not be
 * read and written. Confined to one thread.
 */
public final class PartsThroughShuffles {

    /** Longer plans are those of loops, and looking at all their functions for each job would take too long. */
    private static final int MOST_NODES = 500;

    private final Map<PlanNode, PartsRead> read = new HashMap<>();

    private PartsThroughShuffles() {}

    /**
     * The exchanges of a plan that bring records from files as they are, with the function that gives what is looked at of them:
     * that of the exchange itself where it may be all.
     *
     * @param readers the functions by which an action looks at the rows of the plan; null if it may look at all there is
     */
    public static Map<PlanNode, SerializableFunction<Object, Object>> of(
            PlanNode root, @Nullable List<SerializableFunction<Object, Object>> readers) {
        List<PlanNode> nodes = PlanOrder.of(root);
        Map<ExchangeNode, ComponentReads> whole = new LinkedHashMap<>();
        for (PlanNode node : nodes) {
            if (node instanceof ExchangeNode exchange
                    && exchange.value() instanceof SameValue
                    && exchange.input().determinism() != Determinism.INDETERMINATE
                    && exchange.combiner().isEmpty()) {
                records(exchange.input()).ifPresent(reads -> whole.put(exchange, reads));
            }
        }
        Map<PlanNode, SerializableFunction<Object, Object>> found = new HashMap<>();
        if (!whole.isEmpty() && nodes.size() <= MOST_NODES) {
            Map<PlanNode, PartsRead> read = new PartsThroughShuffles().follow(nodes, readBy(readers));
            whole.forEach((exchange, reads) -> {
                Optional<SomeComponents> some = reads.some(read.getOrDefault(exchange, PartsRead.ALL));
                found.put(exchange, some.isPresent() ? some.get() : exchange.value());
            });
        }
        return found;
    }

    /** Whether who looks at what one of these functions gives finds it in what another one does. */
    public static boolean covers(
            SerializableFunction<Object, Object> written, SerializableFunction<Object, Object> wanted) {
        return written instanceof SameValue
                || (written instanceof SomeComponents more
                        && wanted instanceof SomeComponents some
                        && more.covers(some));
    }

    /** Tells of the records of a file that a node gives as they are, or some of them. */
    private static Optional<ComponentReads> records(PlanNode node) {
        List<Object> conditions = new ArrayList<>();
        PlanNode at = node;
        while (at instanceof PipeNode || at instanceof CacheNode) {
            if (at instanceof PipeNode pipe && pipe.operator() instanceof FilterOperator<?> filter) {
                conditions.add(filter.predicate());
            } else if (at instanceof PipeNode pipe && !(pipe.operator() instanceof NameOperator)) {
                return Optional.empty();
            }
            at = at.inputs().get(0);
        }
        return at instanceof SourceNode source
                ? source.source()
                        .recordClass()
                        .flatMap(ComponentReads::of)
                        .filter(reads -> conditions.stream().allMatch(reads::isPure))
                : Optional.empty();
    }

    /** What functions look at; all if there are none. */
    private static PartsRead readBy(@Nullable List<SerializableFunction<Object, Object>> functions) {
        if (functions == null) {
            return PartsRead.ALL;
        }
        PartsRead all = PartsRead.NOTHING;
        for (Object function : functions) {
            all = all.and(readBy(function));
        }
        return all;
    }

    private static PartsRead readBy(Object function) {
        return FunctionReads.of(function).read(PartsRead.ALL);
    }

    /** What is looked at of the rows of each node; of exchanges, of the values that they bring. */
    private Map<PlanNode, PartsRead> follow(List<PlanNode> nodes, PartsRead ofLast) {
        read.put(nodes.get(nodes.size() - 1), ofLast);
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            PartsRead ofNode = read.getOrDefault(node, PartsRead.NOTHING);
            if (node instanceof ReduceNode reduce) {
                for (int side = 0; side < reduce.exchanges().size(); side++) {
                    add(reduce.exchanges().get(side), brought(reduce.operator(), side, ofNode));
                }
            } else if (node instanceof MergeNode merge
                    && merge.operator() instanceof MergeOperator.ReduceInPlace reduce) {
                for (int side = 0; side < reduce.sides().size(); side++) {
                    MergeOperator.KeyedSide keyed = reduce.sides().get(side);
                    add(
                            node.inputs().get(side),
                            readBy(keyed.key())
                                    .and(FunctionReads.of(keyed.value())
                                            .read(brought(reduce.operator(), side, ofNode))));
                }
            } else {
                PartsRead ofInputs = node instanceof PipeNode pipe
                        ? taken(pipe.operator(), ofNode)
                        : node instanceof ExchangeNode exchange
                                ? sent(exchange, ofNode)
                                : node instanceof UnionNode ? ofNode : PartsRead.ALL;
                node.inputs().forEach(input -> add(input, ofInputs));
            }
        }
        return read;
    }

    private void add(PlanNode node, PartsRead more) {
        read.merge(node, more, PartsRead::and);
    }

    private static PartsRead taken(Operator<?, ?> operator, PartsRead ofRows) {
        if (operator instanceof MapOperator<?, ?> map) {
            return FunctionReads.of(map.function()).read(ofRows);
        } else if (operator instanceof FilterOperator<?> filter) {
            return ofRows.and(readBy(filter.predicate()));
        } else if (operator instanceof FlatMapOperator<?, ?> map) {
            return readBy(map.function());
        }
        return operator instanceof NameOperator ? ofRows : PartsRead.ALL;
    }

    private static PartsRead sent(ExchangeNode exchange, PartsRead ofValues) {
        Optional<Combiner<Object, Object>> combiner = exchange.combiner();
        PartsRead ofValue = combiner.isPresent() ? readBy(CombinerInputs.readers(combiner.get())) : ofValues;
        return readBy(exchange.key()).and(FunctionReads.of(exchange.value()).read(ofValue));
    }

    /** What is looked at of the values that one side of a reduction gets. */
    private static PartsRead brought(ReduceOperator operator, int side, PartsRead ofRows) {
        if (operator instanceof ReduceOperator.Join join) {
            PartsRead ofValues = ofRows.value();
            if (!join.type().givesPairs()) {
                return side == 0 ? ofValues : PartsRead.NOTHING; // of the right rows only the keys count
            }
            return side == 0 ? ofValues.key() : ofValues.value();
        } else if (operator instanceof ReduceOperator.Group group) {
            Object order = group.order();
            return ofRows.value().each().and(order == null ? PartsRead.NOTHING : FunctionReads.ofOrder(order));
        } else if (operator instanceof ReduceOperator.Cogroup) {
            return ofRows.value().side(side).each();
        } else if (operator instanceof ReduceOperator.Pairs) {
            return ofRows.value();
        }
        return operator instanceof ReduceOperator.Sort ? ofRows : PartsRead.ALL;
    }
}
