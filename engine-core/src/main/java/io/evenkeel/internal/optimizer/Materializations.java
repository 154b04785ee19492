package io.evenkeel.internal.optimizer;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.internal.plan.UnionNode;
import io.evenkeel.storage.StorageLevel;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;

/**
 * Temporary caches for inputs that the engine reads more than once: to sample keys, to count rows, to try a broadcast.
 * An input whose functions are all proven pure is recomputed instead. Any other is written to local disk once, so that
 * its functions run once per row and every reader sees the same rows. The disk is used so that no memory is taken from
 * the program's own caches. Also fills any cache that several tasks of a job would otherwise compute. Thread-safe:
 * synchronized collections.
 */
public final class Materializations {

    /** When a temporary cache is removed. Every one is removed when no dataset refers to it any more. */
    public enum Lifetime {
        /** After the first job that has shuffled its rows; later jobs read the shuffle. */
        UNTIL_SHUFFLED,
        /** After the next job that does not read it. */
        UNTIL_UNUSED,
        /** No earlier. */
        OF_DATASET
    }

    private final NodeFactory factory;
    private final Map<PlanNode, Lifetime> temporary = Collections.synchronizedMap(new WeakHashMap<>());

    /** The program's caches that were filled. Each is filled once, since one that does not fit stays incomplete. */
    private final Set<PlanNode> filled = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    public Materializations(NodeFactory factory) {
        this.factory = factory;
    }

    /**
     * Returns the input of a range exchange. The job that samples the keys shares the action's shuffles, and fills the
     * cache.
     */
    public PlanNode forRangeExchange(CallSite site, PlanNode rows) {
        return isPure(rows, false) ? rows : replaceableCache(site, rows);
    }

    /**
     * Returns a cache that does not prevent the optimizer from rewriting its input. It is announced when a job first
     * uses it.
     */
    public CacheNode replaceableCache(CallSite site, PlanNode rows) {
        return new CacheNode(factory.newNode(), site, rows, StorageLevel.DISK_ONLY, CacheNode.Kind.REPLACEABLE);
    }

    /** Returns an input of a Cartesian product, whose partitions are each read by several tasks. */
    public PlanNode forCartesian(CallSite site, PlanNode rows) {
        return isPure(rows, false) && !readsIndeterminateCache(rows)
                ? rows
                : register(factory.lazyCache(site, rows, StorageLevel.DISK_ONLY), Lifetime.OF_DATASET);
    }

    /**
     * Returns the rows for a job that runs now and reads whole rows, and for later jobs. Fills the cache immediately;
     * rows that can be neither serialized nor copied are recomputed. The jobs share their shuffles.
     */
    public PlanNode forSeveralJobs(CallSite site, PlanNode rows, Lifetime lifetime) {
        return isPure(rows, false) ? rows : filled(site, rows, lifetime);
    }

    /**
     * Works like {@link #forSeveralJobs} for jobs that may share no shuffle, because they prune different columns. The
     * caller releases the cache.
     */
    public PlanNode forUnrelatedJobs(CallSite site, PlanNode rows) {
        return isPure(rows, true) ? rows : filled(site, rows, Lifetime.OF_DATASET);
    }

    /** Returns whether several stages of one job may each read the rows: they come from files, through pure functions only. */
    public boolean isRepeatableScan(PlanNode rows) {
        List<PlanNode> nodes = PlanOrder.of(rows);
        return rows.determinism() == Determinism.DETERMINATE
                && ScannedBeans.isPure(nodes, factory.optimizer().caches())
                && nodes.stream()
                        .allMatch(node -> node instanceof SourceNode source
                                ? source.source() instanceof FileSource<?>
                                : node instanceof PipeNode || node instanceof UnionNode);
    }

    /** A plan to count, and one with as many rows in each partition for later jobs. */
    public record Countable(PlanNode counted, PlanNode rows) {}

    /**
     * As {@link #forSeveralJobs}, if the first job only counts. It does not run the last maps if their rows can't be
     * stored.
     */
    public Countable forCounting(CallSite site, PlanNode rows) {
        if (isPure(rows, false)) {
            PlanNode fixed = factory.optimizer().fix(rows);
            return new Countable(fixed, fixed);
        }
        PlanNode stored = filled(site, rows, Lifetime.OF_DATASET);
        if (!stored.equals(rows) || !(rows instanceof PipeNode map && map.operator() instanceof MapOperator<?, ?>)) {
            return new Countable(stored, stored);
        }
        Countable input = forCounting(site, map.input());
        return new Countable(
                input.counted(),
                input.rows().equals(map.input())
                        ? map
                        : new PipeNode(factory.newNode(), map.callSite(), input.rows(), map.operator(), map.promise()));
    }

    private PlanNode filled(CallSite site, PlanNode rows, Lifetime lifetime) {
        CacheNode cached = register(factory.cache(site, rows, StorageLevel.DISK_ONLY), lifetime);
        try {
            return fillTemporary(cached) ? cached : rows;
        } catch (EngineException e) {
            release(cached);
            throw e;
        }
    }

    /** Returns whether a node is a temporary cache that has not been removed. */
    public boolean isTemporary(PlanNode node) {
        return registered(node).isPresent();
    }

    /** Returns the temporary cache that a node is, or is the optimizer's copy of. */
    private Optional<PlanNode> registered(PlanNode node) {
        synchronized (temporary) {
            return temporary.keySet().stream()
                    .filter(cache -> cache.id().equals(node.id()))
                    .findFirst();
        }
    }

    /** Notes that no later job is expected to read a node, if it is a temporary cache. */
    public void expire(PlanNode node) {
        temporary.replace(node, Lifetime.UNTIL_SHUFFLED, Lifetime.UNTIL_UNUSED);
    }

    /** Undoes {@link #expire}. */
    public void retain(PlanNode node) {
        temporary.replace(node, Lifetime.UNTIL_UNUSED, Lifetime.UNTIL_SHUFFLED);
    }

    /** Removes a node's rows now, if it is a temporary cache. */
    public void release(PlanNode node) {
        registered(node)
                .filter(cache -> temporary.remove(cache) != null)
                .ifPresent(cache -> factory.unpersist((CacheNode) cache));
    }

    /**
     * Fills the impure caches that a plan reads more than once, each in a job of its own. Concurrent tasks would
     * otherwise each compute the same partition, and could see different rows.
     */
    public void fillShared(PlanNode plan) {
        for (CacheNode cache : RepeatedReads.caches(plan)) {
            if (filled.contains(cache)
                    || !factory.isPersisted(cache)
                    || factory.cachedPartitions(cache) == cache.partitions()) {
                continue;
            }
            if (cache.isTemporary()) {
                fillTemporary(cache);
            } else if (!ScannedBeans.isPure(
                    PlanOrder.of(cache), factory.optimizer().caches())) {
                fill(cache);
                filled.add(cache);
            }
        }
    }

    /** Registers the replaceable caches of an optimized plan. */
    public void beforeJob(PlanNode plan) {
        for (PlanNode node : PlanOrder.of(plan)) {
            if (node instanceof CacheNode cached
                    && cached.isReplaceable()
                    && factory.isPersisted(cached)
                    && temporary.putIfAbsent(cached, Lifetime.UNTIL_SHUFFLED) == null) {
                factory.register(cached);
            }
        }
    }

    /** Removes the caches whose lifetime ends with this job. */
    public void afterJob(PlanNode plan) {
        if (temporary.isEmpty()) {
            return;
        }
        List<PlanNode> nodes = PlanOrder.of(plan);
        Set<NodeId> shuffled = new HashSet<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            if (nodes.get(i) instanceof ExchangeNode
                    || shuffled.contains(nodes.get(i).id())) {
                nodes.get(i).inputs().forEach(input -> shuffled.add(input.id()));
            }
        }
        Map<PlanNode, Lifetime> present;
        synchronized (temporary) {
            present = Map.copyOf(temporary);
        }
        present.forEach((node, lifetime) -> {
            boolean hasEnded = switch (lifetime) {
                case UNTIL_SHUFFLED -> shuffled.contains(node.id());
                case UNTIL_UNUSED -> !nodes.contains(node);
                case OF_DATASET -> false;
            };
            if (hasEnded) {
                release(node);
            }
        });
    }

    private CacheNode register(CacheNode cached, Lifetime lifetime) {
        temporary.put(cached, lifetime);
        return cached;
    }

    private void fill(CacheNode cached) {
        CallSite site = new CallSite(
                "materialize for " + cached.callSite().operation(),
                cached.callSite().place());
        factory.fill(cached, site);
    }

    /** Returns false, and removes the cache, if the rows can't be stored. */
    private boolean fillTemporary(CacheNode cached) {
        try {
            fill(cached);
            return true;
        } catch (EngineException e) {
            if (e.code() != ErrorCode.VALUE_NOT_SERIALIZABLE) {
                throw e; // the next action fills it again
            }
            release(cached);
            return false;
        }
    }

    /**
     * Returns whether reading the rows again calls only pure functions. The program's own caches are trusted to hold
     * their rows.
     *
     * @param acrossShuffles whether shuffles may run again, too
     */
    private boolean isPure(PlanNode rows, boolean acrossShuffles) {
        CacheRegistry caches = factory.optimizer().caches();
        List<PlanNode> recomputed = PlanOrder.of(rows, node -> {
            boolean isStored = node instanceof CacheNode cached
                    ? factory.isPersisted(cached) && !cached.isReplaceable()
                    : node instanceof ReduceNode reduce && !acrossShuffles && !JoinDecisions.isShuffleJoin(reduce);
            return isStored || caches.isPersisted(node) ? List.of() : node.inputs();
        });
        ScannedBeans beans = new ScannedBeans(recomputed, caches::isPersisted);
        return recomputed.stream().allMatch(node -> caches.isPersisted(node) || beans.hasPureFunctions(node));
    }

    /** Returns whether each task that reads the rows could recompute a lost partition of a cache in its own way. */
    private boolean readsIndeterminateCache(PlanNode rows) {
        Predicate<PlanNode> isStable = node -> node.determinism() != Determinism.INDETERMINATE
                || (node instanceof ReduceNode reduce && !JoinDecisions.isShuffleJoin(reduce))
                || (node instanceof CacheNode cache && cache.forbidsRecomputation());
        return PlanOrder.of(rows, node -> isStable.test(node) ? List.of() : node.inputs()).stream()
                .filter(isStable.negate())
                .anyMatch(node -> node instanceof CacheNode
                        || factory.optimizer().caches().isPersisted(node));
    }
}
