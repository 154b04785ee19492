package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.PlanNode;
import java.util.List;
import java.util.Optional;

/**
 * The persisted datasets that another engine caches, which stages read like any source. Their lineage is not part of
 * these stages.
 */
@FunctionalInterface
public interface ExternalCache {

    /** Executors cache all datasets themselves. */
    ExternalCache NOTHING = node -> Optional.empty();

    /**
     * Returns the source of a node's externally cached rows; empty if this engine's executors cache them, or they are
     * not cached.
     */
    Optional<RowSource<?>> source(CacheNode node);

    /** Returns whether a node's rows are cached externally. */
    default boolean has(PlanNode node) {
        return node instanceof CacheNode cache && source(cache).isPresent();
    }

    /** Returns a node's inputs; none if it is cached externally. */
    default List<PlanNode> inputs(PlanNode node) {
        return has(node) ? List.of() : node.inputs();
    }
}
