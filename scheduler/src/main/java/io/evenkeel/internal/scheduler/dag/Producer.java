package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.storage.StorageLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A node whose partitions can be split without the operators above it noticing: a reduce node, a cached dataset, or an operator in
 * place with the producers of its inputs. Immutable.
 *
 * @param node of nested caches, the innermost one
 * @param inputs by input of the node; an input without a producer is opaque
 */
record Producer(PlanNode node, Map<Integer, Producer> inputs) {

    /** Each operator in place gets stages that repeat the operators below it, so longer chains are left as they are. */
    private static final int MAX_IN_PLACE = 8;

    /** Returns the producer of a node's rows, looking through operators that do not depend on partitions. */
    static Optional<Producer> of(PlanNode rows, ExternalCache kept) {
        int[] budget = {MAX_IN_PLACE};
        return of(rows, kept, budget).filter(found -> budget[0] >= 0);
    }

    private static Optional<Producer> of(PlanNode rows, ExternalCache kept, int[] budget) {
        PlanNode at = rows;
        CacheNode innermost = null;
        while (!kept.has(at) && isTransparent(at)) {
            innermost = at instanceof CacheNode cache ? cache : innermost;
            at = at.inputs().get(0);
        }
        if (kept.has(at)) {
            return Optional.of(new Producer(at, Map.of()));
        }
        Optional<Producer> found =
                at instanceof ReduceNode ? Optional.of(new Producer(at, Map.of())) : inPlace(at, kept, budget);
        CacheNode cache = innermost;
        return cache == null
                ? found
                : found.filter(Producer::isWorthCaching).map(input -> new Producer(cache, Map.of(0, input)));
    }

    private static boolean isTransparent(PlanNode node) {
        return node instanceof PipeNode pipe
                ? !pipe.operator().seesPartitions()
                : node instanceof CacheNode cache
                        && cache.kind() == CacheNode.Kind.PERSISTED
                        && cache.level() != StorageLevel.NONE;
    }

    private static Optional<Producer> inPlace(PlanNode node, ExternalCache kept, int[] budget) {
        if (!(node instanceof MergeNode merge && merge.operator() instanceof MergeOperator.ReduceInPlace reduce)
                || reduce.operator() instanceof ReduceOperator.Pairs
                || node.determinism() == Determinism.INDETERMINATE
                || node.partitions() == 1
                || --budget[0] < 0) {
            return Optional.empty();
        }
        Map<Integer, Producer> inputs = new TreeMap<>();
        for (int input = 0; input < node.inputs().size(); input++) {
            Producer found = of(node.inputs().get(input), kept, budget).orElse(null);
            if (found != null) {
                inputs.put(input, found);
            }
        }
        return inputs.isEmpty() ? Optional.empty() : Optional.of(new Producer(node, inputs));
    }

    /** Returns whether a cache of these rows needs one plan for all jobs. */
    private boolean isWorthCaching() {
        return node instanceof MergeNode || helpsOnlyBySplitting();
    }

    /** Returns whether a hot partition gains nothing unless its rows may come from several tasks. */
    boolean helpsOnlyBySplitting() {
        return operator()
                .redistribution()
                .map(Redistribution::splitsOutput)
                .orElse(operator() instanceof ReduceOperator.AnyJoin);
    }

    /** Returns the operator of a reduce node, or of a node in place. */
    ReduceOperator operator() {
        return node instanceof ReduceNode reduce ? reduce.operator() : inPlace().operator();
    }

    MergeOperator.ReduceInPlace inPlace() {
        return (MergeOperator.ReduceInPlace) ((MergeNode) node).operator();
    }

    /** Returns the exchange whose pairs an input of an operator in place is, unchanged. */
    Optional<ExchangeNode> shuffled(int input) {
        MergeOperator.KeyedSide side = inPlace().sides().get(input);
        SerializableFunction<?, ?> key = side.key();
        SerializableFunction<?, ?> value = side.value();
        return node.inputs().get(input) instanceof ReduceNode reduce
                        && reduce.operator() instanceof ReduceOperator.Pairs
                        && key instanceof Projections.PairKey
                        && value instanceof Projections.PairValue
                        && combiner(input) == null
                ? Optional.of(reduce.exchanges().get(0))
                : Optional.empty();
    }

    /** Returns the combiner for an input of an operator in place, if they are shuffled after all. */
    @Nullable
    Combiner<Object, Object> combiner(int input) {
        if (operator() instanceof ReduceOperator.Join join && !join.type().emitsPairs() && input == 1) {
            return Combiners.untyped(Combiners.counting()); // only the presence of a key matters
        }
        return operator() instanceof ReduceOperator.Aggregate aggregate ? aggregate.combiner() : null;
    }

    /** Returns the nodes below this one that no producer covers. */
    List<PlanNode> opaqueInputs() {
        List<PlanNode> opaque = new ArrayList<>();
        if (node instanceof CacheNode) {
            inputs.values().forEach(input -> opaque.addAll(input.opaqueInputs()));
        } else if (node instanceof MergeNode) {
            IntStream.range(0, node.inputs().size()).forEach(input -> opaque.addAll(opaqueInputs(input)));
        }
        return opaque;
    }

    /** Returns those below one input of an operator in place. */
    List<PlanNode> opaqueInputs(int input) {
        Producer producer = inputs.get(input);
        return producer == null ? List.of(node.inputs().get(input)) : producer.opaqueInputs();
    }

    /** Returns the exchanges that the reduce nodes among these producers read. */
    List<ExchangeNode> exchanges() {
        return node instanceof ReduceNode reduce
                ? reduce.exchanges()
                : inputs.values().stream()
                        .flatMap(input -> input.exchanges().stream())
                        .toList();
    }
}
