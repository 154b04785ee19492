package io.evenkeel.internal.plan;

import io.evenkeel.internal.exec.operator.Operator.Salting;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds operators that another release may have used to place the same rows in other partitions. The hashes of keys and most input
 * splits are the same in all releases. Samples of keys are not, and neither is the position of a row after a shuffle by key: it
 * follows from how tasks were coalesced, and from the encoding of rows. Confined to one thread.
 */
public final class UnstablePlacement {

    /** The nodes at or after a shuffle by key. */
    private final Set<PlanNode> shuffled = new HashSet<>();

    /** The nodes whose rows may be in other partitions, each with the operator that causes it. */
    private final Map<PlanNode, PlanNode> moved = new HashMap<>();

    /** Likewise for the order of rows, which a later shuffle by key does not restore. */
    private final Map<PlanNode, PlanNode> reordered = new HashMap<>();

    private final boolean hasKnownSplits;

    private UnstablePlacement(boolean hasKnownSplits) {
        this.hasKnownSplits = hasKnownSplits;
    }

    /**
     * Returns such an operator, if the contents of the plan's partitions depend on one.
     *
     * @param hasKnownSplits whether the other release has stored the boundaries of the sources, which the caller compares
     */
    public static Optional<PlanNode> find(PlanNode plan, boolean hasKnownSplits) {
        return Optional.ofNullable(new UnstablePlacement(hasKnownSplits).search(plan));
    }

    private @Nullable PlanNode search(PlanNode plan) {
        for (PlanNode node : PlanOrder.of(plan)) {
            PlanNode ofOrder = causeAmongInputs(reordered, node);
            if (ofOrder != null && reliesOnOrder(node)) {
                return ofOrder;
            }
            PlanNode ofPlace = isUnstable(node) ? node : restoresPlacement(node) ? null : causeAmongInputs(moved, node);
            if (ofPlace != null) {
                moved.put(node, ofPlace);
                reordered.put(node, ofPlace);
            } else if (ofOrder != null) {
                reordered.put(node, ofOrder);
            }
            if (isShuffleByKey(node) || node.inputs().stream().anyMatch(shuffled::contains)) {
                shuffled.add(node);
            }
        }
        return moved.get(plan);
    }

    /** An operator that depends on the order of unordered rows is indeterminate, which is checked elsewhere. */
    private static boolean reliesOnOrder(PlanNode node) {
        return node.determinism() == Determinism.DETERMINATE
                && SplitOrder.seesOrder(node)
                && !(node instanceof ExchangeNode);
    }

    private boolean isUnstable(PlanNode node) {
        if (node instanceof SourceNode source) {
            return !hasKnownSplits && !source.source().hasStableSplits();
        } else if (node instanceof ExchangeNode exchange) {
            return !isShuffleByKey(exchange) && exchange.partitions() > 1 && hasUnstablePositions(exchange.input());
        } else if (node instanceof ReduceNode reduce && reduce.operator() instanceof ReduceOperator.AnyJoin join) {
            return join.traits().scattersNullKeys()
                    && ((join.type().keepsLeft()
                                    && spreadsNullKeys(reduce.exchanges().get(0)))
                            || (join.type().keepsRight()
                                    && spreadsNullKeys(reduce.exchanges().get(1))));
        }
        Salting salting = saltingOf(node);
        return salting == Salting.SAMPLED_KEYS
                || (salting == Salting.ALL_KEYS
                        && hasUnstablePositions(node.inputs().get(0)));
    }

    private boolean hasUnstablePositions(PlanNode node) {
        return shuffled.contains(node) || node.determinism() != Determinism.DETERMINATE;
    }

    /** The null keys of unordered rows stay together. */
    private boolean spreadsNullKeys(ExchangeNode side) {
        PlanNode input = side.input();
        return input.determinism() != Determinism.UNORDERED && (shuffled.contains(input) || moved.containsKey(input));
    }

    private static boolean restoresPlacement(PlanNode node) {
        return node instanceof ExchangeNode exchange
                && isShuffleByKey(exchange)
                && saltingOf(exchange.input()) == Salting.NONE;
    }

    private static boolean isShuffleByKey(PlanNode node) {
        return node instanceof ExchangeNode exchange && !(exchange.partitioning() instanceof Partitioning.RoundRobin);
    }

    private static Salting saltingOf(PlanNode node) {
        return node instanceof PipeNode pipe ? pipe.operator().salting() : Salting.NONE;
    }

    private static @Nullable PlanNode causeAmongInputs(Map<PlanNode, PlanNode> causes, PlanNode node) {
        return node.inputs().stream()
                .filter(causes::containsKey)
                .findFirst()
                .map(causes::get)
                .orElse(null);
    }
}
