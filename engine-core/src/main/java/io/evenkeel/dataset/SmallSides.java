package io.evenkeel.dataset;

import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.dataset.SkewStrategies;
import io.evenkeel.internal.file.FileSource;
import io.evenkeel.internal.operator.PartitionAction;
import io.evenkeel.internal.operator.PartitionSight;
import io.evenkeel.internal.packing.StoredFile;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Joins a large input with a small one without a shuffle, where the plan of an action lets nobody see how the rows of the join
 * lie in partitions. What is large and small is told by the files that the sides come from. The small side is fetched by a job of
 * its own, once for each join; other joins are left to {@link FilteredJoins}. Thread-safe.
 */
final class SmallSides {

    private final EngineSession session;
    private final SkewStrategies strategies;

    /** What became of nodes in plans of earlier actions, so that their shuffles serve later ones. */
    private final Map<PlanNode, PlanNode> known = Collections.synchronizedMap(new WeakHashMap<>());

    /** The same where somebody sees the partitions of the node. */
    private final Map<PlanNode, PlanNode> knownWithPartitions = Collections.synchronizedMap(new WeakHashMap<>());

    /** Joins that were given a filter, and come again in the plan of a side that is fetched. */
    private final Set<PlanNode> withFilter =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** Which share of the records of their files nodes leave. */
    private final Map<PlanNode, Double> shares = Collections.synchronizedMap(new WeakHashMap<>());

    SmallSides(EngineSession session, SkewStrategies strategies) {
        this.session = session;
        this.strategies = strategies;
    }

    /** The plan that gives an action the same rows; the plan itself where there is no such join. */
    PlanNode planned(PlanNode plan, PartitionAction<?, ?> action) {
        List<PlanNode> nodes = PlanOrder.of(plan);
        if (nodes.stream().noneMatch(SmallSides::isJoin)) {
            return plan;
        }
        Set<PlanNode> movable = RemadeNodes.movable(nodes);
        Set<PlanNode> free = free(nodes, action.sight() == PartitionSight.NONE);
        Map<PlanNode, OptionalLong> sizes = new HashMap<>();
        Map<PlanNode, PlanNode> planned = new HashMap<>();
        FilteredJoins filtered = new FilteredJoins(session, strategies, sizes);
        for (PlanNode node : nodes) {
            sizes.put(node, size(node, sizes));
            filtered.see(node);
            planned.put(
                    node, movable.contains(node) ? planned(node, free.contains(node), planned, sizes, filtered) : node);
        }
        return planned.getOrDefault(plan, plan);
    }

    private static boolean isJoin(PlanNode node) {
        return node instanceof ReduceNode reduce && reduce.operator() instanceof ReduceOperator.Join;
    }

    /** The nodes of which nobody sees how their rows lie in partitions. */
    private static Set<PlanNode> free(List<PlanNode> nodes, boolean isRootFree) {
        Set<PlanNode> seen = new HashSet<>();
        Set<PlanNode> free = new HashSet<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            boolean isFree = !seen.contains(node) && (isRootFree || i < nodes.size() - 1);
            if (isFree) {
                free.add(node);
            }
            boolean hidesInputs = node instanceof ExchangeNode exchange
                    ? exchange.partitioning() instanceof Partitioning.Hash
                            || exchange.partitioning() instanceof Partitioning.Range
                    : isFree
                            && (node instanceof UnionNode
                                    || (node instanceof PipeNode pipe
                                            && !pipe.operator().seesPartitions()));
            if (!hidesInputs) {
                seen.addAll(node.inputs());
            }
        }
        return free;
    }

    private PlanNode planned(
            PlanNode node,
            boolean isFree,
            Map<PlanNode, PlanNode> planned,
            Map<PlanNode, OptionalLong> sizes,
            FilteredJoins filtered) {
        boolean isSeen = !isFree && (isJoin(node) || node instanceof PipeNode || node instanceof UnionNode);
        Map<PlanNode, PlanNode> earlier = isSeen ? knownWithPartitions : known;
        PlanNode before = earlier.get(node);
        if (before != null) {
            return before;
        }
        List<PlanNode> inputs = node.inputs().stream()
                .map(input -> planned.getOrDefault(input, input))
                .toList();
        Optional<PlanNode> joined = isFree && isJoin(node) && !withFilter.contains(node)
                ? joined((ReduceNode) node, inputs, sizes)
                : Optional.empty();
        if (joined.isEmpty() && isJoin(node) && !withFilter.contains(node)) {
            joined = filtered.planned((ReduceNode) node, inputs);
            joined.ifPresent(withFilter::add);
        }
        if (joined.isEmpty() && inputs.equals(node.inputs())) {
            return node;
        }
        PlanNode made = joined.orElseGet(() -> RemadeNodes.on(session, node, inputs));
        earlier.put(node, made);
        return made;
    }

    /** The join without a shuffle, if one of its sides is small beside the other. */
    private Optional<PlanNode> joined(ReduceNode join, List<PlanNode> exchanges, Map<PlanNode, OptionalLong> sizes) {
        OptionalLong left = sizes.getOrDefault(join.exchanges().get(0), OptionalLong.empty());
        OptionalLong right = sizes.getOrDefault(join.exchanges().get(1), OptionalLong.empty());
        JoinType type = ((ReduceOperator.Join) join.operator()).type();
        if (left.isEmpty() || right.isEmpty() || !type.givesPairs()) {
            return Optional.empty();
        }
        SkewRewriting rewriting = new PlanRewriting(session, join.callSite());
        return strategies
                .broadcast(rewriting, type, left.getAsLong(), right.getAsLong())
                .or(() -> broadcastWhatIsLeft(rewriting, type, join, left.getAsLong(), right.getAsLong()))
                .map(skew -> strategies.join(
                                rewriting, type, side(session, exchanges.get(0)), side(session, exchanges.get(1)), skew)
                        .node);
    }

    /** A large side may be small behind its conditions: that is looked at if it would make the difference. */
    private Optional<Skew> broadcastWhatIsLeft(
            SkewRewriting rewriting, JoinType type, ReduceNode join, long left, long right) {
        Optional<Skew> found = Optional.empty();
        if (strategies.broadcast(rewriting, type, 0, right).isPresent()) {
            found = strategies.broadcast(rewriting, type, leftBehind(join, 0, left), right);
        }
        return found.isEmpty() && strategies.broadcast(rewriting, type, left, 0).isPresent()
                ? strategies.broadcast(rewriting, type, left, leftBehind(join, 1, right))
                : found;
    }

    /** How many bytes of files a side of a join leaves, about. */
    private long leftBehind(ReduceNode join, int side, long bytes) {
        PlanNode input = join.exchanges().get(side).input();
        Double share = shares.get(input);
        if (share == null) {
            share = LeftByConditions.share(session, input, join.callSite());
            shares.put(input, share);
        }
        return (long) (bytes * share);
    }

    /** The pairs that an exchange brings. */
    static KeyedDataset<Object, Object> side(EngineSession session, PlanNode exchange) {
        ExchangeNode side = (ExchangeNode) exchange;
        return KeyedDataset.projected(session, side.input(), side.callSite(), side.key(), side.value());
    }

    /** How many bytes of files a node's rows come from; nothing where that is not known. */
    private static OptionalLong size(PlanNode node, Map<PlanNode, OptionalLong> sizes) {
        if (node instanceof SourceNode source) {
            return source.source() instanceof FileSource<?> files
                    ? OptionalLong.of(
                            files.files().stream().mapToLong(StoredFile::size).sum())
                    : OptionalLong.empty();
        }
        long sum = 0;
        for (PlanNode input : node.inputs()) {
            OptionalLong size = sizes.getOrDefault(input, OptionalLong.empty());
            if (size.isEmpty()) {
                return size;
            }
            sum += size.getAsLong();
        }
        return OptionalLong.of(sum);
    }
}
