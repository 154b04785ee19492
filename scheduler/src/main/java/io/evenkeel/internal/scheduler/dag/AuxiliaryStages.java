package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.exec.exchange.KeyLanes;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.optimizer.WriteSubpartitions;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.plan.adapt.ReadSite.Auxiliary;
import io.evenkeel.internal.plan.adapt.ReadSite.InPlace;
import io.evenkeel.internal.plan.adapt.ReadSite.Kind;
import io.evenkeel.internal.plan.adapt.ReadSite.Role;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.task.StageOutput;
import io.evenkeel.internal.task.StageProgram;
import io.evenkeel.internal.task.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds the sites of producers, and the auxiliary stages that precede them. An auxiliary stage belongs to an owner and is released
 * with it. Stages that only read shuffles belong to these, and serve all jobs. A stage that runs user functions belongs to the
 * stage or cached dataset that reads it, so that the functions run as often as they would without it.
 *
 * <p>Confined to one thread at a time.
 */
final class AuxiliaryStages {

    /** Auxiliary stages are numbered from here. */
    private static final int FIRST_STAGE = 1_000_000;

    private final boolean isEnabled;
    private final ExternalCache kept;
    private final WriteSubpartitions subpartitions;
    private final Map<ShuffleId, PlannedStage> stages = new HashMap<>();
    private final Map<Object, List<ShuffleId>> byOwner = new HashMap<>();
    private final Map<Shared, List<Auxiliary>> sharedRounds = new HashMap<>();
    private final Map<Shared, ReadSite> cachedSites = new HashMap<>();
    private int next;

    /** Identifies what several jobs share: an operator or a cached dataset on some shuffles. */
    private record Shared(Object user, List<ShuffleId> shuffles) {

        @Override
        public int hashCode() {
            return shuffles.hashCode();
        }
    }

    AuxiliaryStages(boolean isEnabled, ExternalCache kept, WriteSubpartitions subpartitions) {
        this.subpartitions = subpartitions;
        this.isEnabled = isEnabled;
        this.kept = kept;
    }

    boolean isEnabled() {
        return isEnabled;
    }

    /** Returns the stage that writes an auxiliary shuffle. */
    PlannedStage stage(ShuffleId shuffle) {
        return Objects.requireNonNull(stages.get(shuffle), shuffle::toString);
    }

    /** Forgets the stages of an owner, which is a shuffle or a result stage, and returns them. */
    List<PlannedStage> forget(Object owner) {
        sharedRounds.keySet().removeIf(key -> key.shuffles().contains(owner));
        cachedSites.keySet().removeIf(key -> key.shuffles().contains(owner));
        List<ShuffleId> owned = Objects.requireNonNullElse(byOwner.remove(owner), List.of());
        return owned.stream()
                .flatMap(shuffle -> Stream.ofNullable(stages.remove(shuffle)))
                .toList();
    }

    /**
     * Returns the site of a producer.
     *
     * @param maySplit whether the rows of a partition may come from several tasks
     */
    ReadSite site(Producer producer, boolean maySplit, List<?> owners) {
        PlanNode node = producer.node();
        if (kept.has(node)) {
            ReadSite stored = ReadSite.of(List.of(), new ReduceOperator.Rows(), node.partitions(), Set.of());
            return stored.as(new Role(Kind.STORED, node.id().value()), List.of(), Optional.empty());
        } else if (node instanceof CacheNode) {
            return cached(producer);
        }
        ReadSite site = node instanceof ReduceNode reduce ? shuffled(reduce) : inPlace(producer, owners);
        return withRounds(site, node, maySplit, owners);
    }

    /** Pieces that are cached at different times must fit together, so inputs without a stable order are not split. */
    private ReadSite cached(Producer cache) {
        List<ShuffleId> shuffles = ids(cache.exchanges());
        Shared key = new Shared(cache.node().id(), shuffles);
        ReadSite known = shuffles.isEmpty() ? null : cachedSites.get(key);
        if (known == null) {
            Producer input = Objects.requireNonNull(cache.inputs().get(0));
            List<?> owners = shuffles.isEmpty() ? List.of(cache.node().id()) : shuffles;
            ReadSite site = input.node() instanceof ReduceNode reduce ? shuffled(reduce) : inPlace(input, owners);
            boolean isRepeatable = input.node().determinism() != Determinism.INDETERMINATE;
            Set<Integer> splittable = new TreeSet<>(isRepeatable ? site.splittable() : Set.of());
            splittable.removeAll(site.pinned());
            site = withRounds(site, input.node(), isRepeatable && site.pinned().isEmpty(), owners);
            known = site.limited(Optional.empty(), true, splittable, Set.of())
                    .as(new Role(Kind.CACHE, 0), site.rounds(), site.inPlace());
            if (!shuffles.isEmpty()) {
                cachedSites.put(key, known);
            }
        }
        return known;
    }

    private static List<ShuffleId> ids(List<ExchangeNode> exchanges) {
        return exchanges.stream().map(ExchangeNode::shuffle).toList();
    }

    private static ReadSite shuffled(ReduceNode reduce) {
        Set<Integer> pinned = new TreeSet<>();
        for (int input = 0; input < reduce.exchanges().size(); input++) {
            if (reduce.exchanges().get(input).determinism() == Determinism.UNORDERED) {
                pinned.add(input);
            }
        }
        return ReadSite.of(ids(reduce.exchanges()), reduce.operator(), reduce.partitions(), pinned);
    }

    private ReadSite inPlace(Producer producer, List<?> owners) {
        PlanNode node = producer.node();
        List<ShuffleId> shuffles = new ArrayList<>();
        Set<Integer> pinned = new TreeSet<>();
        Map<Integer, ReadSite> upstream = new TreeMap<>();
        for (int input = 0; input < node.inputs().size(); input++) {
            Optional<ExchangeNode> exchange = producer.shuffled(input);
            shuffles.add(exchange.map(ExchangeNode::shuffle).orElseGet(this::newShuffle));
            if (node.inputs().get(input).determinism() != Determinism.DETERMINATE || producer.combiner(input) != null) {
                pinned.add(input);
            }
            Producer source = producer.inputs().get(input);
            if (exchange.isEmpty() && source != null) {
                upstream.put(input, upstream(site(source, true, owners)));
            }
        }
        ReadSite site = ReadSite.of(shuffles, producer.operator(), node.partitions(), pinned);
        List<Auxiliary> materialized = new ArrayList<>();
        for (int input = 0; input < shuffles.size(); input++) {
            if (shuffles.get(input).isOfParts()) {
                Optional<InPlace> inputs = Optional.of(new InPlace(upstream, materialized));
                materialized.add(materialize(
                        producer, input, site.as(new Role(Kind.MATERIALIZE, input), List.of(), inputs), owners));
            }
        }
        return site.as(site.role(), List.of(), Optional.of(new InPlace(upstream, materialized)));
    }

    private static ReadSite upstream(ReadSite site) {
        if (site.role().kind() != Kind.OUTPUT) {
            return site;
        }
        Set<Integer> splittable = site.operator() instanceof ReduceOperator.Pairs ? Set.of(0) : site.splittable();
        return site.limited(Optional.empty(), true, splittable, Set.of())
                .as(new Role(Kind.UPSTREAM, 0), site.rounds(), site.inPlace());
    }

    /** Plans the stage that computes the hot partitions of one input of an operator in place. */
    private Auxiliary materialize(Producer producer, int input, ReadSite site, List<?> owners) {
        PlanNode rows = producer.node().inputs().get(input);
        ShuffleId output = site.shuffles().get(input);
        List<ReadSite> sites = new ArrayList<>(List.of(site));
        sites.addAll(ReadSites.ofOpaque(producer.opaqueInputs(input), this, kept));
        StageSteps steps = StageSteps.upTo(rows, kept, subpartitions);
        Set<ShuffleId> inputs = new LinkedHashSet<>(steps.shufflesRead());
        sites.forEach(each -> inputs.addAll(each.allShuffles()));
        site.shuffles().stream().filter(ShuffleId::isOfParts).forEach(inputs::remove);
        MergeOperator.KeyedSide side = producer.inPlace().sides().get(input);
        StageOutput written = new StageOutput.ToShuffle(
                new ShuffleSpec(output, site.reducers()),
                side.key(),
                side.value(),
                new PartitionRule.InPlace(site.reducers()),
                producer.combiner(input));
        Determinism determinism = site.pinned().contains(input) ? Determinism.UNORDERED : Determinism.DETERMINATE;
        add(
                new PlannedStage(
                        spec(output, site.reducers(), List.copyOf(inputs), sites, determinism, producer.node()),
                        new StageProgram(steps.steps(), written),
                        StageOperators.of(rows, kept)),
                owners);
        return new Auxiliary(output, site);
    }

    private ReadSite withRounds(ReadSite site, PlanNode node, boolean maySplit, List<?> owners) {
        List<Redistribution.Round> rounds = isEnabled ? rounds(site, node, maySplit) : List.of();
        if (rounds.isEmpty()) {
            return site;
        }
        List<Auxiliary> planned = site.inPlace().isPresent()
                ? plan(rounds, site, node, owners)
                : sharedRounds.computeIfAbsent(
                        new Shared(site.operator(), site.shuffles()), key -> plan(rounds, site, node, site.shuffles()));
        return site.as(site.role(), planned, site.inPlace());
    }

    private static List<Redistribution.Round> rounds(ReadSite site, PlanNode node, boolean maySplit) {
        Redistribution redistribution = site.operator().redistribution().orElse(null);
        if (redistribution != null) {
            boolean isUseful = redistribution.splitsOutput() ? maySplit : site.reducers() > 1;
            return isUseful ? redistribution.rounds() : List.of();
        }
        // A key that was counted on a side must be there whenever that side is computed again.
        boolean isJoin = site.operator() instanceof ReduceOperator.AnyJoin join
                && join.type().emitsPairs();
        return isJoin && maySplit && site.reducers() > 1 && node.determinism() != Determinism.INDETERMINATE
                ? List.of(new KeyLanes(false), new KeyLanes(true), new KeyLanes(true))
                : List.of();
    }

    private List<Auxiliary> plan(List<Redistribution.Round> rounds, ReadSite site, PlanNode node, List<?> owners) {
        List<Auxiliary> planned = new ArrayList<>();
        for (Redistribution.Round round : rounds) {
            ReadSite read = site.as(new Role(Kind.ROUND, planned.size()), planned, site.inPlace());
            List<ShuffleId> inputs = new ArrayList<>(site.shuffles());
            // The two sides of a join are isolated at the same time.
            planned.stream()
                    .limit(round instanceof KeyLanes ? 1 : rounds.size())
                    .forEach(before -> inputs.add(before.output()));
            ShuffleId output = newShuffle();
            Determinism determinism = Determinism.UNORDERED.and(node.determinism());
            StageProgram program = new StageProgram(
                    List.of(new Step.ReduceStep(
                            site.shuffles(), site.operator(), null, subpartitions.dividesAny(site.shuffles()))),
                    new StageOutput.ToLanes(new ShuffleSpec(output, site.lanes()), round));
            ShuffleMapStage spec = spec(output, site.lanes(), inputs, List.of(read), determinism, node);
            add(new PlannedStage(spec, program, StageOperators.of(node, kept)), owners);
            planned.add(new Auxiliary(output, read));
        }
        return planned;
    }

    private ShuffleId newShuffle() {
        return new ShuffleId(next++).ofParts();
    }

    private static ShuffleMapStage spec(
            ShuffleId output,
            int reducers,
            List<ShuffleId> inputs,
            List<ReadSite> sites,
            Determinism determinism,
            PlanNode node) {
        StageId id = new StageId(
                FIRST_STAGE + output.value() - new ShuffleId(0).ofParts().value());
        String name = node.callSite().toString();
        return new ShuffleMapStage(
                id,
                node.partitions(),
                inputs.stream().distinct().toList(),
                sites,
                determinism,
                name,
                output,
                reducers,
                List.of());
    }

    private void add(PlannedStage stage, List<?> owners) {
        ShuffleId output = ((ShuffleMapStage) stage.spec()).output();
        stages.put(output, stage);
        owners.forEach(owner ->
                byOwner.computeIfAbsent(owner, key -> new ArrayList<>()).add(output));
    }
}
