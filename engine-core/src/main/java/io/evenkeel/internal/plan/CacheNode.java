package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import io.evenkeel.storage.StorageLevel;
import java.util.List;

/**
 * The input's rows, kept when they are computed for the first time and read from there afterwards, until the program says
 * that they are not to be kept any more. Changes no row. What is kept may be lost, and is then computed again: the promise is
 * the input's.
 */
public final class CacheNode extends PlanNode {

    private final StorageLevel level;
    private final boolean isReplaceable;

    /**
     * Keeps the rows of a node.
     *
     * @param level where and how they are kept
     */
    public CacheNode(NodeId id, CallSite callSite, PlanNode input, StorageLevel level) {
        this(id, callSite, input, level, false);
    }

    /**
     * Caches the rows of a node.
     *
     * @param isReplaceable whether optimizer rules may replace it by a new cache on a rewritten input: only one operation
     *     reads it, and nothing depends on which partitions it has
     */
    public CacheNode(NodeId id, CallSite callSite, PlanNode input, StorageLevel level, boolean isReplaceable) {
        super(id, callSite, List.of(input), input.partitions(), input.determinism());
        this.level = level;
        this.isReplaceable = isReplaceable;
    }

    public boolean isReplaceable() {
        return isReplaceable;
    }

    public PlanNode input() {
        return inputs().get(0);
    }

    public StorageLevel level() {
        return level;
    }

    @Override
    public String describe() {
        return "persist " + level;
    }

    @Override
    public <R> R accept(PlanVisitor<R> visitor) {
        return visitor.cache(this);
    }
}
