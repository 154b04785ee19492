package io.evenkeel.internal.optimizer;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.UnaryOperator;

/**
 * Makes a plan read every persisted dataset from its cache, whether the plan was built before or after the call of {@code
 * persist}, and from the dataset itself or from the one that the call returned. It cannot be turned off. Thread-safe:
 * holds the lock of the registry.
 *
 * <p>Three parts of a plan are left as they are: an exchange that a job has run, because its shuffle output is reused; the
 * input of a cache that was planned before; and the input of a sample, whose rows depend on how that input is read.
 */
final class UseCachedData implements Rule {

    private final CacheRegistry registry;
    private final NodeCopies copies;
    private final CachedPairs cachedPairs;
    private final UnaryOperator<PlanNode> optimizeInput;

    /** The latest replacement of each exchange that has one. */
    private final Map<PlanNode, PlanNode> exchanges = Collections.synchronizedMap(new WeakHashMap<>());

    private final Set<PlanNode> executed = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** @param optimizeInput optimizes the plan below a cache */
    UseCachedData(
            CacheRegistry registry, NodeCopies copies, PlanContext context, UnaryOperator<PlanNode> optimizeInput) {
        this.registry = registry;
        this.copies = copies;
        this.optimizeInput = optimizeInput;
        this.cachedPairs = new CachedPairs(registry, copies, context, this::cacheOn);
    }

    @Override
    public String name() {
        return "UseCachedData";
    }

    @Override
    public boolean isEnabled(OptimizerSettings settings) {
        return true;
    }

    @Override
    public boolean produced(PlanNode node) {
        synchronized (registry) {
            return node instanceof CacheNode cache
                    && registry.entryOf(cache)
                            .filter(entry -> entry.isActive() && !entry.isInternal())
                            .isPresent();
        }
    }

    @Override
    public PlanNode apply(PlanNode plan, Request request) {
        PlanNode rewritten;
        synchronized (registry) {
            rewritten = registry.dropUnreachable() ? plan : rewrite(plan);
        }
        request.onExecution(finalPlan -> markExecuted(rewritten, finalPlan));
        return rewritten;
    }

    private PlanNode rewrite(PlanNode plan) {
        // Keyed by id, which the cache nodes of one entry share.
        Map<NodeId, PlanNode> rewritten = new HashMap<>();
        List<PlanNode> nodes = PlanOrder.of(plan, node -> {
            Optional<PlanNode> settled = settled(node);
            settled.ifPresent(found -> rewritten.put(node.id(), found));
            return settled.isPresent() || AssignSampleOffsets.isSample(node) ? List.of() : node.inputs();
        });
        for (PlanNode node : nodes) {
            if (!rewritten.containsKey(node.id())) {
                PlanNode rows = AssignSampleOffsets.isSample(node)
                        ? node
                        : withInputs(
                                node,
                                node.inputs().stream()
                                        .map(input -> Objects.requireNonNull(rewritten.get(input.id())))
                                        .toList());
                rewritten.put(
                        node.id(),
                        registry.activeEntry(node)
                                .map(entry -> cacheOn(entry, rows))
                                .orElse(rows));
            }
        }
        return Objects.requireNonNull(rewritten.get(plan.id()));
    }

    /** Returns the replacement of a node if it no longer depends on the node's inputs. */
    private Optional<PlanNode> settled(PlanNode node) {
        if (node instanceof ExchangeNode) {
            return Optional.of(exchanges.getOrDefault(node, node)).filter(executed::contains);
        }
        if (node instanceof CacheNode cache && !cache.isReplaceable()) {
            Optional<CacheEntry> entry = registry.entryOf(cache);
            return entry.isEmpty()
                    ? Optional.of(node)
                    : entry.filter(own -> !isSuperseded(cache, own)).map(CacheEntry::planned);
        }
        return registry.activeEntry(node).map(CacheEntry::planned);
    }

    /** Returns whether a dataset was unpersisted and then persisted again. */
    private boolean isSuperseded(CacheNode cache, CacheEntry entry) {
        return !entry.isActive() && registry.activeEntry(cache.input()).isPresent();
    }

    private PlanNode withInputs(PlanNode node, List<PlanNode> inputs) {
        if (node instanceof CacheNode cache && !cache.isReplaceable()) {
            CacheEntry entry = registry.entryOf(cache).orElseThrow();
            return isSuperseded(cache, entry) ? inputs.get(0) : cacheOn(entry, inputs.get(0));
        }
        PlanNode replacement = cachedPairs.rewrite(node, inputs).orElseGet(() -> copies.withInputs(node, inputs));
        if (replacement.equals(node)) {
            exchanges.remove(node);
        } else if (node instanceof ExchangeNode) {
            exchanges.put(node, replacement);
        }
        return replacement;
    }

    /** Returns the one cache node of an entry that jobs run, creating it on these rows if there is none. */
    private PlanNode cacheOn(CacheEntry entry, PlanNode rows) {
        CacheNode planned = entry.planned();
        if (planned == null) {
            planned = registry.nodeOn(entry, optimizeInput.apply(rows));
            entry.setPlanned(planned);
        }
        return planned;
    }

    /** Later rules copy exchanges or remove them; the copies have the call site object of the original. */
    private void markExecuted(PlanNode rewritten, PlanNode finalPlan) {
        Set<CallSite> sites = Collections.newSetFromMap(new IdentityHashMap<>());
        List<PlanNode> running = exchangesOf(finalPlan);
        running.forEach(exchange -> sites.add(exchange.callSite()));
        executed.addAll(running);
        if (!rewritten.equals(finalPlan)) {
            exchangesOf(rewritten).stream()
                    .filter(exchange -> sites.contains(exchange.callSite()))
                    .forEach(executed::add);
        }
    }

    private static List<PlanNode> exchangesOf(PlanNode plan) {
        return PlanOrder.of(plan).stream()
                .filter(ExchangeNode.class::isInstance)
                .toList();
    }
}
