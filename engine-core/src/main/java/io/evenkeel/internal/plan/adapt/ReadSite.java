package io.evenkeel.internal.plan.adapt;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A reduce operator in a stage, and what may be changed about how it reads its inputs. Immutable.
 *
 * @param firstPartition the stage's partition that reads reducer 0
 * @param shuffles the inputs; for an operator in place, those that have the rows of its hot partitions
 * @param reducers the number of partitions
 * @param fixed why each partition must stay one task, if so
 * @param countGiven whether the program set the partition count or depends on it, so that it must not shrink
 * @param splittable inputs that may be read in parts, each part with all of the others; several at once if there are several
 * @param pinned inputs whose rows come in another order when a map runs again, so that their parts are valid only for the
 *     outputs that they were taken from
 * @param singleKey reducers whose rows are known to have one key, which a sort may read in parts
 * @param role what the tasks do with the rows
 * @param rounds the auxiliary stages that precede these tasks. Those of a join count the hot keys, and isolate them on the left
 *     and on the right side; all others are the rounds of the operator's {@link Redistribution}.
 * @param inPlace present if the operator computes its inputs itself, because they are already partitioned by key
 * @param nestedAt present if the site has no tasks of its own: whichever task needs a partition of this node computes it whole
 */
public record ReadSite(
        int firstPartition,
        List<ShuffleId> shuffles,
        ReduceOperator operator,
        int reducers,
        Optional<String> fixed,
        boolean countGiven,
        Set<Integer> splittable,
        Set<Integer> pinned,
        Set<Integer> singleKey,
        Role role,
        List<Auxiliary> rounds,
        Optional<InPlace> inPlace,
        Optional<NodeId> nestedAt) {

    private static final int MAX_LANES = 1 << 14;

    /** What the tasks of a site do with its rows. */
    public enum Kind {
        /** They pass them on in their stage. */
        OUTPUT,
        /** They cache them, so that all jobs must use one plan. */
        CACHE,
        /** They read the cached dataset with the role's index, which another engine stores. */
        STORED,
        /** They pass them to an operator in place, which shuffles the rows of split partitions again. */
        UPSTREAM,
        /** They run the round with the role's index. */
        ROUND,
        /** They compute the hot partitions of the input with the role's index, and write them to a shuffle. */
        MATERIALIZE
    }

    /** A kind, and the number that it refers to. */
    public record Role(Kind kind, int index) {}

    /** An auxiliary stage: what it writes, and how it reads. */
    public record Auxiliary(ShuffleId output, ReadSite site) {}

    /**
     * The inputs of an operator in place.
     *
     * @param upstream by input, the sites that compute them, where these may be split
     * @param materialized the stages that write hot partitions, one for each input that is not a shuffle already
     */
    public record InPlace(Map<Integer, ReadSite> upstream, List<Auxiliary> materialized) {

        /** Copies the collections. */
        public InPlace {
            upstream = Collections.unmodifiableMap(new TreeMap<>(upstream));
            materialized = List.copyOf(materialized);
        }
    }

    /** Identifies a site in {@code explain()}, whichever planner made it. */
    public record Name(List<ShuffleId> shuffles, String role) {}

    /** Copies the collections. */
    public ReadSite {
        shuffles = List.copyOf(shuffles);
        splittable = Set.copyOf(splittable);
        pinned = Set.copyOf(pinned);
        singleKey = Set.copyOf(singleKey);
        rounds = List.copyOf(rounds);
    }

    /** Returns a site at the start of a stage, where everything that the operator allows may be changed. */
    public static ReadSite of(List<ShuffleId> shuffles, ReduceOperator operator, int reducers, Set<Integer> pinned) {
        return new ReadSite(
                0,
                shuffles,
                operator,
                reducers,
                Optional.empty(),
                false,
                operator.traits().splittable(),
                pinned,
                Set.of(),
                new Role(Kind.OUTPUT, 0),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns this site with other limits. */
    public ReadSite limited(Optional<String> whyFixed, boolean keepsCount, Set<Integer> inputs, Set<Integer> ofOneKey) {
        return new ReadSite(
                firstPartition,
                shuffles,
                operator,
                reducers,
                whyFixed,
                keepsCount,
                inputs,
                pinned,
                ofOneKey,
                role,
                rounds,
                inPlace,
                nestedAt);
    }

    /** Returns this site at another position in its stage. */
    public ReadSite placed(int first, Optional<NodeId> node) {
        return new ReadSite(
                first,
                shuffles,
                operator,
                reducers,
                fixed,
                countGiven,
                splittable,
                pinned,
                singleKey,
                role,
                rounds,
                inPlace,
                node);
    }

    /** Returns this site in another role, after other stages. */
    public ReadSite as(Role changed, List<Auxiliary> before, Optional<InPlace> inputs) {
        return new ReadSite(
                firstPartition,
                shuffles,
                operator,
                reducers,
                fixed,
                countGiven,
                splittable,
                pinned,
                singleKey,
                changed,
                before,
                inputs,
                nestedAt);
    }

    /** Hashes only ids, in which nearly all sites differ. */
    @Override
    public int hashCode() {
        return 31 * shuffles.hashCode() + role.index();
    }

    public Name name() {
        String kind = isAuxiliary() ? role.toString() : "";
        return new Name(programShuffles(), kind + inPlaceOperators());
    }

    private String inPlaceOperators() {
        StringBuilder text = new StringBuilder();
        inPlace.ifPresent(inputs -> {
            text.append(operator.describe()).append('(');
            inputs.upstream()
                    .values()
                    .forEach(site -> text.append(site.inPlaceOperators()).append(','));
            text.append(')');
        });
        return text.toString();
    }

    /** Returns the shuffles of the program's own plan from which the rows come. */
    public List<ShuffleId> programShuffles() {
        return allShuffles().stream().filter(shuffle -> !shuffle.isOfParts()).toList();
    }

    /** Returns the shuffles that the site or any site upstream of it may read. */
    public Set<ShuffleId> allShuffles() {
        Set<ShuffleId> all = new LinkedHashSet<>();
        inPlace.ifPresent(inputs -> inputs.upstream().values().forEach(site -> all.addAll(site.allShuffles())));
        all.addAll(shuffles);
        rounds.forEach(round -> all.add(round.output()));
        return all;
    }

    /** Returns whether one of {@link #allShuffles} may have its rows in another order, or in other maps, after a loss. */
    public boolean isPinned(ShuffleId shuffle) {
        return pinned.contains(shuffles.indexOf(shuffle))
                || (!pinned.isEmpty()
                        && rounds.stream().anyMatch(round -> round.output().equals(shuffle)))
                || inPlace.stream()
                        .flatMap(inputs -> inputs.upstream().values().stream())
                        .anyMatch(site -> site.isPinned(shuffle));
    }

    /** Returns whether its stage has tasks only for hot partitions, and none on balanced data. */
    public boolean isAuxiliary() {
        return role.kind() == Kind.ROUND || role.kind() == Kind.MATERIALIZE;
    }

    /** Returns how many partitions the output of each round has. */
    public int lanes() {
        return Math.min(MAX_LANES, 4 * Math.min(MAX_LANES, reducers) + 256);
    }

    /** Returns whether an input of a reducer may be read in parts. */
    public boolean mayBeSplit(int input, int reducer) {
        return splittable.contains(input)
                && (!(operator instanceof ReduceOperator.Sort sort) || sort.isInParts() || singleKey.contains(reducer));
    }
}
