package io.evenkeel.internal.optimizer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.operator.CollectionSource;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.WeakHashMap;

/** Size estimates of plan nodes, derived from the plan alone. Thread-safe: one lock. */
final class Estimates {

    /** The assumed selectivity of a filter. It only decides which side of a join runs first, so nothing is sampled. */
    private static final double FILTER_SELECTIVITY = 0.25;

    /** Only the latest filters are remembered, so that the estimates of a long loop stay small. */
    private static final int MAX_FILTERS = 16;

    /**
     * @param fileBytes the size of the files and collections that the rows come from, without the right sides of semi
     *     and anti joins; empty if some come from elsewhere
     * @param filters the nodes that have filtered all rows, each once
     */
    record Estimate(OptionalLong fileBytes, List<NodeId> filters) {

        /** Returns the size of the files that filters are assumed to leave; 0 if it is unknown. */
        double filteredBytes() {
            return fileBytes.orElse(0) * Math.pow(FILTER_SELECTIVITY, filters.size());
        }

        /** Returns whether the rows have passed a filter that others have not, and so probably lack some of their keys. */
        boolean isMoreFilteredThan(Estimate other) {
            return !other.filters.containsAll(filters);
        }
    }

    @GuardedBy("this")
    private final Map<PlanNode, Estimate> known = new WeakHashMap<>();

    synchronized Estimate of(PlanNode root) {
        Map<PlanNode, Estimate> estimates = known;
        for (PlanNode node : PlanOrder.of(root, next -> estimates.containsKey(next) ? List.of() : next.inputs())) {
            if (!estimates.containsKey(node)) {
                List<Estimate> inputs = node.inputs().stream()
                        .map(input -> Objects.requireNonNull(estimates.get(input)))
                        .toList();
                estimates.put(node, new Estimate(fileBytes(node, inputs), filters(node, inputs)));
            }
        }
        return Objects.requireNonNull(estimates.get(root));
    }

    /** Gives a replacement the estimate of the original, whose inputs it may no longer show. */
    synchronized void inherit(PlanNode replacement, PlanNode original) {
        known.put(replacement, of(original));
    }

    private static OptionalLong fileBytes(PlanNode node, List<Estimate> inputs) {
        if (node instanceof SourceNode source && source.source() instanceof CollectionSource<?> collection) {
            return OptionalLong.of(collection.bytes());
        } else if (node instanceof SourceNode source) {
            return source.source() instanceof FileSource<?> files
                    ? OptionalLong.of(
                            files.files().stream().mapToLong(StoredFile::size).sum())
                    : OptionalLong.empty();
        }
        long sum = 0;
        for (Estimate input : inputs) {
            // A loop of self-joins or unions doubles the sum in every round.
            if (input.fileBytes().isEmpty() || input.fileBytes().getAsLong() > Long.MAX_VALUE - sum) {
                return OptionalLong.empty();
            }
            sum += input.fileBytes().getAsLong();
        }
        boolean filtersLeft = ReduceNode.operatorOf(node).orElse(null) instanceof ReduceOperator.AnyJoin join
                && !join.type().emitsPairs();
        return filtersLeft ? inputs.get(0).fileBytes() : OptionalLong.of(sum);
    }

    private static List<NodeId> filters(PlanNode node, List<Estimate> inputs) {
        boolean dropsUnmatched = JoinDecisions.shuffleJoinType(node)
                .filter(type -> !type.keepsLeft() && !type.keepsRight())
                .isPresent();
        List<NodeId> filters = new ArrayList<>();
        for (Estimate input : inputs) {
            for (NodeId filter : input.filters()) {
                if (!filters.contains(filter) && (dropsUnmatched || allPassed(filter, inputs))) {
                    filters.add(filter);
                }
            }
        }
        // A union of inputs that each have a filter of their own counts as one filter.
        boolean eachHasMore =
                !inputs.isEmpty() && inputs.stream().noneMatch(input -> filters.containsAll(input.filters()));
        if (eachHasMore || (node instanceof PipeNode pipe && pipe.operator() instanceof FilterOperator)) {
            filters.add(node.id());
        }
        return List.copyOf(filters.subList(Math.max(0, filters.size() - MAX_FILTERS), filters.size()));
    }

    private static boolean allPassed(NodeId filter, List<Estimate> inputs) {
        return inputs.stream().allMatch(input -> input.filters().contains(filter));
    }
}
