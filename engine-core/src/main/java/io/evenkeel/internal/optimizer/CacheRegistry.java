package io.evenkeel.internal.optimizer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.storage.StorageLevel;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * The datasets on which {@code persist} was called, by their plan node. Entries vanish with the plans that could read
 * them. Thread-safe: the registry is its own lock, which {@link UseCachedData} holds for a whole plan.
 */
public final class CacheRegistry {

    /**
     * A cached keyed dataset. Operations by key do not read its node: they apply its key and value functions to its
     * input, so the entry is found by that input and by the identity of the functions.
     */
    record KeyedEntry(
            CacheEntry entry,
            CallSite site,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value) {}

    private record WeakKeyedEntry(
            CacheEntry entry,
            CallSite site,
            WeakReference<SerializableFunction<Object, Object>> key,
            WeakReference<SerializableFunction<Object, Object>> value) {}

    @GuardedBy("this")
    private final Map<PlanNode, List<CacheEntry>> byDataset = new WeakHashMap<>();

    @GuardedBy("this")
    private final Map<PlanNode, CacheEntry> byCacheNode = new WeakHashMap<>();

    @GuardedBy("this")
    private final Map<PlanNode, List<WeakKeyedEntry>> byKeyedInput = new WeakHashMap<>();

    CacheRegistry() {}

    /** Returns the cache node of a dataset that is already persisted at this level. */
    public synchronized Optional<CacheNode> find(PlanNode dataset, StorageLevel level) {
        return activeEntry(dataset).filter(entry -> entry.level() == level).map(entry -> nodeOn(entry, dataset));
    }

    /**
     * Records that the input of a new cache node is persisted.
     *
     * @return an object that stays reachable for as long as a plan can read the cached rows
     */
    public synchronized Object register(CacheNode node) {
        CacheEntry entry = new CacheEntry(node);
        byCacheNode.put(node, entry);
        List<CacheEntry> entries = byDataset.computeIfAbsent(node.input(), dataset -> new ArrayList<>());
        entries.removeIf(earlier -> !earlier.isActive());
        entries.add(entry);
        if (node.input() instanceof PipeNode pipe
                && pipe.operator() instanceof MapOperator<?, ?> map
                && map.function() instanceof Projections.ToPair<?, ?, ?> pair) {
            SerializableFunction<Object, Object> key = Projections.untyped(pair.key());
            SerializableFunction<Object, Object> value = Projections.untyped(pair.value());
            List<WeakKeyedEntry> keyed = byKeyedInput.computeIfAbsent(pipe.input(), input -> new ArrayList<>());
            keyed.removeIf(
                    earlier -> earlier.key().refersTo(key) && earlier.value().refersTo(value));
            keyed.add(new WeakKeyedEntry(entry, pipe.callSite(), new WeakReference<>(key), new WeakReference<>(value)));
        }
        return entry;
    }

    /**
     * Records a cache that only its own consumers read, so that its input is optimized when a job first needs it.
     *
     * @return an object that stays reachable for as long as a plan can read the cached rows
     */
    public synchronized Object registerTemporary(CacheNode node) {
        CacheEntry entry = new CacheEntry(node);
        byCacheNode.put(node, entry);
        return entry;
    }

    /** Returns whether a dataset is persisted now. */
    public boolean isPersisted(PlanNode dataset) {
        return activeEntry(dataset).isPresent();
    }

    /**
     * Ends the caching of a dataset, given as the one that was persisted or as the one that {@code persist} returned.
     *
     * @return the caches whose blocks are to be removed
     */
    public synchronized List<NodeId> unregister(PlanNode dataset) {
        List<CacheEntry> entries = byDataset.getOrDefault(dataset, List.of());
        if (dataset instanceof CacheNode cache) {
            CacheEntry own = byCacheNode.get(cache);
            if (own == null) {
                return List.of(cache.id()); // a local checkpoint
            }
            entries = own.isActive() ? List.of(own) : byDataset.getOrDefault(cache.input(), List.of());
        }
        List<CacheEntry> active = entries.stream().filter(CacheEntry::isActive).toList();
        active.forEach(CacheEntry::deactivate);
        return active.stream().map(CacheEntry::id).toList();
    }

    /** Drops the entries that no plan can use any more, and returns whether none is left. */
    synchronized boolean dropUnreachable() {
        byKeyedInput.values().removeIf(entries -> {
            entries.removeIf(keyed -> !keyed.entry().isActive()
                    || keyed.key().refersTo(null)
                    || keyed.value().refersTo(null));
            return entries.isEmpty();
        });
        return byDataset.size() + byCacheNode.size() + byKeyedInput.size() == 0;
    }

    /** Returns the latest entry of a dataset that was not unpersisted. */
    synchronized Optional<CacheEntry> activeEntry(PlanNode dataset) {
        return byDataset.getOrDefault(dataset, List.of()).stream()
                .filter(CacheEntry::isActive)
                .reduce((earlier, later) -> later);
    }

    /** Returns the entry of a cache node; empty for a cache whose input was optimized when it was built. */
    synchronized Optional<CacheEntry> entryOf(CacheNode node) {
        return Optional.ofNullable(byCacheNode.get(node));
    }

    /** Returns the cached keyed datasets that are projections of a node. */
    synchronized List<KeyedEntry> keyedEntries(PlanNode input) {
        List<KeyedEntry> entries = new ArrayList<>();
        for (WeakKeyedEntry keyed : byKeyedInput.getOrDefault(input, List.of())) {
            SerializableFunction<Object, Object> key = keyed.key().get();
            SerializableFunction<Object, Object> value = keyed.value().get();
            if (key != null && value != null && keyed.entry().isActive()) {
                entries.add(new KeyedEntry(keyed.entry(), keyed.site(), key, value));
            }
        }
        return entries;
    }

    synchronized CacheNode nodeOn(CacheEntry entry, PlanNode input) {
        CacheNode node = entry.nodeOn(input);
        byCacheNode.put(node, entry);
        return node;
    }
}
