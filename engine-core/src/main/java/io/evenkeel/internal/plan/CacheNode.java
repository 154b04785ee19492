package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import io.evenkeel.storage.StorageLevel;
import java.util.List;

/**
 * Caches the input's rows when they are first computed, and reads them from the cache until the program unpersists
 * them. Changes no row. Cached rows may be lost and are then recomputed, so its determinism is the input's.
 */
public final class CacheNode extends PlanNode {

    /** The origin of a cache, which determines what the engine may do with it. */
    public enum Kind {
        /** The program asked for it. */
        PERSISTED,
        /** A local checkpoint, whose whole partitions are later read without the plan that computed them. */
        CHECKPOINT,

        /** The engine added it to read an impure input several times. */
        TEMPORARY,
        /** A temporary cache of which several tasks of a job read each partition. A job of its own fills it first. */
        SHARED,
        /**
         * The engine added it below a shuffle. Optimizer rules may replace it by a new cache on a rewritten input: only one
         * operation reads it, and nothing depends on which partitions it has.
         */
        REPLACEABLE
    }

    private final StorageLevel level;
    private final Kind kind;

    /**
     * Caches the rows of a node.
     *
     * @param level where and how they are stored
     */
    public CacheNode(NodeId id, CallSite callSite, PlanNode input, StorageLevel level) {
        this(id, callSite, input, level, Kind.PERSISTED);
    }

    /** Caches the rows of a node. */
    public CacheNode(NodeId id, CallSite callSite, PlanNode input, StorageLevel level, Kind kind) {
        super(id, callSite, List.of(input), input.partitions(), input.determinism());
        this.level = level;
        this.kind = kind;
    }

    public boolean isReplaceable() {
        return kind == Kind.REPLACEABLE;
    }

    /** Returns whether it is {@link Kind#TEMPORARY} or {@link Kind#SHARED}. */
    public boolean isTemporary() {
        return kind == Kind.TEMPORARY || kind == Kind.SHARED;
    }

    /** Returns whether readers must not recompute a lost partition, because other readers would have seen other rows. */
    public boolean forbidsRecomputation() {
        return kind == Kind.CHECKPOINT || (kind == Kind.SHARED && determinism() == Determinism.INDETERMINATE);
    }

    public Kind kind() {
        return kind;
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
