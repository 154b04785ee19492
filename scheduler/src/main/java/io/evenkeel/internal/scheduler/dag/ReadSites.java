package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanVisitor;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.internal.plan.adapt.ReadSite;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the reduce operators of a stage, and what may be changed about how they read: partitions are not split below an operator
 * or an action that depends on them. Confined to one thread.
 */
final class ReadSites {

    private static final int MAX_SEARCHED_NODES = 64;

    /** Whether a row's target depends on its position in its task, which splitting would change. */
    private boolean isDealtOut;

    /** Whether tasks must not be merged. */
    private boolean keepsCount;

    private boolean showsCount;

    /** Whether later stages may rely on the order of the rows. */
    private boolean isShuffled;

    private final AuxiliaryStages auxiliary;
    private final ExternalCache kept;
    private final List<?> owners;
    private final List<ReadSite> found = new ArrayList<>();
    private final Set<NodeId> nestedNodes = new HashSet<>();

    private ReadSites(AuxiliaryStages auxiliary, ExternalCache kept, List<?> owners) {
        this.auxiliary = auxiliary;
        this.kept = kept;
        this.owners = owners;
    }

    /**
     * Returns those of a stage that writes an exchange. If a row's target depends on its position in its task, the tasks are
     * neither split nor merged: these decisions depend on the number of cores, and a restarted program that writes only its
     * missing partitions relies on finding the same rows in them.
     *
     * @param spreadsNulls whether rows with a null key are distributed round-robin
     */
    static List<ReadSite> ofMaps(
            ExchangeNode exchange, boolean spreadsNulls, AuxiliaryStages auxiliary, ExternalCache kept) {
        ReadSites sites = new ReadSites(auxiliary, kept, List.of(exchange.shuffle()));
        sites.isDealtOut = exchange.partitioning() instanceof Partitioning.RoundRobin
                || (spreadsNulls && exchange.determinism() == Determinism.DETERMINATE);
        sites.isShuffled = true;
        sites.keepsCount = sites.isDealtOut && exchange.partitions() > 1;
        return sites.collect(List.of(new Place(exchange.input(), 0, Optional.empty(), false, true)));
    }

    /** Returns those of a stage that runs an action on all partitions, or on some. */
    static List<ReadSite> ofResult(
            StageId stage,
            PlanNode root,
            PartitionAction<?, ?> action,
            boolean isWhole,
            AuxiliaryStages auxiliary,
            ExternalCache kept) {
        PartitionVisibility sight = action.sight();
        ReadSites sites = new ReadSites(auxiliary, kept, List.of(stage));
        sites.showsCount = sight == PartitionVisibility.COUNT;
        sites.keepsCount = sight == PartitionVisibility.BOUNDARIES;
        Optional<String> fixed = !isWhole
                ? Optional.of("the action selects partitions")
                : Optional.of(action.whyPartitionsMatter()).filter(reason -> sight == PartitionVisibility.NUMBERS);
        return sites.collect(List.of(new Place(root, 0, fixed, !isWhole, isWhole)));
    }

    /** Returns those below inputs of an operator in place that have no {@link Producer}. */
    static List<ReadSite> ofOpaque(List<PlanNode> inputs, AuxiliaryStages auxiliary, ExternalCache kept) {
        return new ReadSites(auxiliary, kept, List.of()).collect(opaque(inputs));
    }

    private static List<Place> opaque(List<PlanNode> inputs) {
        return inputs.stream()
                .map(input -> new Place(input, 0, Optional.empty(), true, false))
                .toList();
    }

    private List<ReadSite> collect(List<Place> roots) {
        Deque<Place> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            Place place = open.pop();
            if (place.isNested() && !nestedNodes.add(place.node().id())) {
                continue;
            }
            List<Place> below = place.node().accept(new Look(place));
            for (int i = below.size() - 1; i >= 0; i--) {
                open.push(below.get(i));
            }
        }
        return found;
    }

    /**
     * A node as a stage has it.
     *
     * @param firstPartition the number that its first partition has in the stage
     * @param fixed why its partitions must stay as they are, if they must
     * @param isNested whether its partitions are not the tasks of the stage
     * @param mayMaterialize whether all its partitions are computed for this stage alone, so that hot ones may be computed earlier
     */
    private record Place(
            PlanNode node, int firstPartition, Optional<String> fixed, boolean isNested, boolean mayMaterialize) {

        Place below(PlanNode input, Optional<String> reason) {
            return new Place(input, firstPartition, fixed.or(() -> reason), isNested, mayMaterialize);
        }
    }

    /** Records the site of a node, if it has one, and returns the nodes to visit next. */
    private final class Look implements PlanVisitor<List<Place>> {

        private final Place place;

        Look(Place place) {
            this.place = place;
        }

        @Override
        public List<Place> source(SourceNode node) {
            return List.of();
        }

        @Override
        public List<Place> pipe(PipeNode node) {
            Optional<String> reason = node.operator().seesPartitions()
                    ? Optional.of(node.callSite() + " " + node.operator().whyPartitionsMatter())
                    : Optional.empty();
            return List.of(place.below(node.input(), reason));
        }

        @Override
        public List<Place> cache(CacheNode node) {
            Optional<Producer> producer = producer(node);
            if (producer.isEmpty()) {
                Optional<String> fixed = place.fixed().or(() -> Optional.of(node.callSite() + " preserves partitions"));
                return kept.has(node)
                        ? List.of()
                        : List.of(new Place(node.input(), place.firstPartition(), fixed, place.isNested(), false));
            }
            ReadSite site = auxiliary.site(producer.get(), true, owners);
            found.add(
                    maySplit()
                            ? site.placed(place.firstPartition(), Optional.empty())
                            : site.placed(0, Optional.of(node.id())));
            return opaque(producer.get().opaqueInputs());
        }

        private Optional<Producer> producer(PlanNode node) {
            return auxiliary.isEnabled() ? Producer.of(node, kept) : Optional.empty();
        }

        @Override
        public List<Place> union(UnionNode node) {
            List<Place> inputs = new ArrayList<>();
            int first = place.firstPartition();
            for (PlanNode input : node.inputs()) {
                inputs.add(new Place(input, first, place.fixed(), place.isNested(), place.mayMaterialize()));
                first += input.partitions();
            }
            return inputs;
        }

        @Override
        public List<Place> merge(MergeNode node) {
            Optional<Producer> producer = place.mayMaterialize() ? producer(node) : Optional.empty();
            if (producer.isPresent() && (maySplit() || !producer.get().helpsOnlyBySplitting())) {
                add(producer.get(), Set.of());
                return opaque(producer.get().opaqueInputs());
            }
            Optional<String> fixed = fixed().or(() -> Optional.of(node.callSite() + " reads whole partitions"));
            return node.inputs().stream()
                    .map(input -> new Place(input, 0, fixed, true, place.mayMaterialize()))
                    .toList();
        }

        @Override
        public List<Place> exchange(ExchangeNode node) {
            throw new IllegalArgumentException("an exchange is read by a reduce node only: " + node.callSite());
        }

        @Override
        public List<Place> reduce(ReduceNode node) {
            add(new Producer(node, Map.of()), singleKey(node.exchanges().get(0).partitioning()));
            return List.of();
        }

        private Optional<String> fixed() {
            if (place.fixed().isPresent()) {
                return place.fixed();
            } else if (place.isNested()) {
                return Optional.of("a later operation reads whole partitions");
            }
            return showsCount && isCountExplicit(place.node())
                    ? Optional.of("the program set the partition count")
                    : Optional.empty();
        }

        private boolean maySplit() {
            return fixed().isEmpty() && !isDealtOut;
        }

        private void add(Producer producer, Set<Integer> singleKey) {
            ReadSite site = auxiliary.site(producer, maySplit(), owners);
            boolean countGiven = showsCount
                    || keepsCount
                    || site.inPlace().isPresent()
                    || isCountExplicit(place.node())
                    || (isShuffled && hasOrderedGroups(place.node(), site));
            site = site.limited(fixed(), countGiven, isDealtOut ? Set.of() : site.splittable(), singleKey);
            found.add(
                    place.isNested()
                            ? site.placed(0, Optional.of(place.node().id()))
                            : site.placed(place.firstPartition(), Optional.empty()));
        }
    }

    /** Coalesced partitions would return their groups in another order, which would then depend on the number of cores. */
    private static boolean hasOrderedGroups(PlanNode node, ReadSite site) {
        return node.determinism() == Determinism.DETERMINATE
                && (site.operator() instanceof ReduceOperator.Group
                        || site.operator() instanceof ReduceOperator.Cogroup
                        || site.operator() instanceof ReduceOperator.Window);
    }

    /** Returns whether the program set the partition count of a shuffle whose partitions a node still has. */
    private static boolean isCountExplicit(PlanNode node) {
        Deque<PlanNode> open = new ArrayDeque<>(List.of(node));
        for (int seen = 0; seen < MAX_SEARCHED_NODES && !open.isEmpty(); seen++) {
            PlanNode at = open.remove();
            if (!(at instanceof ExchangeNode exchange)) {
                open.addAll(at.inputs());
            } else if (exchange.partitioning().isCountExplicit()) {
                return true;
            }
        }
        return !open.isEmpty();
    }

    /** Returns the reducers of a range partitioning that get one key, whose bound occurs twice. */
    @SuppressWarnings("ReferenceEquality") // a repeated bound is one object, and no user comparator may run here
    private static Set<Integer> singleKey(Partitioning partitioning) {
        Set<Integer> reducers = new TreeSet<>();
        if (partitioning instanceof Partitioning.Range range && range.bounds().get() != null) {
            List<Object> bounds = range.bounds().get();

            for (int i = 1; i < bounds.size(); i++) {
                if (bounds.get(i - 1) == bounds.get(i)
                        || (range.order() instanceof KeyOrder order
                                && order.compare(bounds.get(i - 1), bounds.get(i)) == 0)) {
                    reducers.add(i);
                }
            }
        }
        return reducers;
    }
}
