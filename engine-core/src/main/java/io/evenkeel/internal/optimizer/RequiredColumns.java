package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.CombinerInputs;
import io.evenkeel.internal.exec.operator.TopOperator;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.UnionNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns of shuffled file records that downstream operators read. Confined to one thread.
 */
final class RequiredColumns {

    /** Larger plans come from loops; analysing all their functions for every job would take too long. */
    private static final int MAX_NODES = 500;

    private final Map<PlanNode, PartsRead> read = new HashMap<>();

    private RequiredColumns() {}

    /**
     * Returns the exchanges and top-n inputs that have a {@link PrunableInput}, each with a function that
     * selects the required parts of its values. That is {@link SameValue} if all are required.
     *
     * @param readers the functions through which the action reads rows; null if it may read every column
     */
    static Map<PlanNode, SerializableFunction<Object, Object>> of(
            PlanNode root, @Nullable List<SerializableFunction<Object, Object>> readers) {
        List<PlanNode> nodes = PlanOrder.of(root);
        if (nodes.size() > MAX_NODES) {
            return Map.of();
        }
        Map<PlanNode, PrunableInput> whole = new LinkedHashMap<>();
        for (PlanNode node : nodes) {
            if (node instanceof ExchangeNode exchange && readToKeep(exchange).isPresent()) {
                PrunableInput.of(exchange).ifPresent(rows -> whole.put(exchange, rows));
            } else if (node instanceof PipeNode pipe && pipe.operator() instanceof TopOperator) {
                PrunableInput.of(pipe.input()).ifPresent(rows -> whole.put(pipe.input(), rows));
            }
        }
        Map<PlanNode, SerializableFunction<Object, Object>> found = new HashMap<>();
        if (!whole.isEmpty()) {
            Map<PlanNode, PartsRead> read = new RequiredColumns().follow(nodes, readBy(readers));
            whole.forEach((node, rows) -> {
                PartsRead ofNode = read.getOrDefault(node, PartsRead.ALL);
                PartsRead ofValues = node instanceof ExchangeNode exchange
                        ? ofNode.and(readToKeep(exchange).orElseThrow())
                        : ofNode.value();
                found.put(node, rows.selection(ofValues).orElse(SameValue.function()));
            });
        }
        return Collections.unmodifiableMap(found);
    }

    /** Returns what an exchange reads of its values if it passes them on, or some of them, unchanged. */
    private static Optional<PartsRead> readToKeep(ExchangeNode exchange) {
        return exchange.combiner()
                .map(combiner -> combiner.readOfValues(PartsRead.NOTHING))
                .orElse(Optional.of(PartsRead.NOTHING));
    }

    /** Returns what the functions read; everything for null. */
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

    /** Returns what is read of the rows of each node, or of the values of an exchange. */
    private Map<PlanNode, PartsRead> follow(List<PlanNode> nodes, PartsRead ofLast) {
        read.put(nodes.get(nodes.size() - 1), ofLast);
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            PartsRead ofNode = read.getOrDefault(node, PartsRead.NOTHING);
            if (node instanceof ReduceNode reduce && isPlacedByScanOrder(reduce)) {
                add(reduce.exchanges().get(0), ofNode);
            } else if (node instanceof ReduceNode reduce) {
                for (int side = 0; side < reduce.exchanges().size(); side++) {
                    add(reduce.exchanges().get(side), readByReducer(reduce.operator(), side, ofNode));
                }
            } else if (node instanceof MergeNode merge
                    && merge.operator() instanceof MergeOperator.ReduceInPlace reduce) {
                for (int side = 0; side < reduce.sides().size(); side++) {
                    MergeOperator.KeyedSide keyed = reduce.sides().get(side);
                    add(
                            node.inputs().get(side),
                            readBy(keyed.key())
                                    .and(FunctionReads.of(keyed.value())
                                            .read(readByReducer(reduce.operator(), side, ofNode))));
                }
            } else {
                PartsRead ofInputs = node instanceof PipeNode pipe
                        ? pipe.operator().partsRead(ofNode)
                        : node instanceof ExchangeNode exchange
                                ? readByExchange(exchange, ofNode)
                                : node instanceof UnionNode ? ofNode : PartsRead.ALL;
                node.inputs().forEach(input -> add(input, ofInputs));
            }
        }
        return read;
    }

    /**
     * Returns whether a node is a repartition or a limit of the rows of a scan. Both choose rows by their position, and after a
     * shuffle that can depend on the columns. Two actions would then disagree about which rows a partition has.
     */
    private static boolean isPlacedByScanOrder(ReduceNode reduce) {
        return reduce.operator() instanceof ReduceOperator.Rows
                && PrunableInput.of(reduce.exchanges().get(0)).isPresent();
    }

    private void add(PlanNode node, PartsRead more) {
        read.merge(node, more, PartsRead::and);
    }

    private static PartsRead readByExchange(ExchangeNode exchange, PartsRead ofValues) {
        PartsRead ofValue = readToKeep(exchange)
                .map(ofValues::and)
                .orElseGet(
                        () -> readBy(CombinerInputs.readers(exchange.combiner().orElseThrow())));
        return readBy(exchange.key()).and(FunctionReads.of(exchange.value()).read(ofValue));
    }

    /** Returns what is read of the values on one side of a reduction. */
    private static PartsRead readByReducer(ReduceOperator operator, int side, PartsRead ofRows) {
        if (operator instanceof ReduceOperator.ConditionalJoin join) {
            return readByReducer(new ReduceOperator.Join(join.type()), side, ofRows)
                    .and(join.match().partsRead(side == 0));
        } else if (operator instanceof ReduceOperator.Join join) {
            PartsRead ofValues = ofRows.value();
            if (!join.type().emitsPairs()) {
                return side == 0 ? ofValues : PartsRead.NOTHING; // only the keys of the right rows matter
            }
            return side == 0 ? ofValues.key() : ofValues.value();
        } else if (operator instanceof ReduceOperator.Group group) {
            Object order = group.order();
            return ofRows.value().each().and(order == null ? PartsRead.NOTHING : FunctionReads.ofOrder(order));
        } else if (operator instanceof ReduceOperator.Window window) {
            return ofRows.value().key().and(window.spec().partsRead());
        } else if (operator instanceof ReduceOperator.Cogroup) {
            return ofRows.value().side(side).each();
        } else if (operator instanceof ReduceOperator.Aggregate aggregate) {
            return aggregate.combiner().readOfValues(ofRows.value()).orElse(PartsRead.ALL);
        } else if (operator instanceof ReduceOperator.Pairs) {
            return ofRows.value();
        }
        return operator instanceof ReduceOperator.Sort ? ofRows : PartsRead.ALL;
    }
}
