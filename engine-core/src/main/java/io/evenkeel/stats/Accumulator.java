package io.evenkeel.stats;

import io.evenkeel.internal.id.AccumulatorId;
import java.io.Serializable;
import java.util.Optional;

/**
 * A variable that tasks add to and the driver reads. A function that captures it gets an empty copy in each task. The
 * driver merges an attempt's updates when it accepts that attempt, once per partition of a stage, so failed attempts,
 * duplicate attempts and attempts that recompute lost shuffle output have no effect. A function that two actions
 * compute adds in both. It adds nothing for rows that are read from a cache, but again if the cache has lost them.
 *
 * <p>All accumulators are thread-safe.
 */
public abstract sealed class Accumulator implements Serializable
        permits LongAccumulator, DoubleAccumulator, CollectionAccumulator, CustomAccumulator {

    private final AccumulatorId id;
    private final String name;

    Accumulator(AccumulatorId id, String name) {
        this.id = id;
        this.name = name;
    }

    /** Returns the id, which is unique within the session. */
    public final int id() {
        return id.value();
    }

    /** Returns the id that is unique across sessions. */
    public final AccumulatorId identity() {
        return id;
    }

    /** Returns the display name. */
    public final String name() {
        return name;
    }

    /** Returns this copy's updates as a value that a codec can serialize. May be empty if nothing was added. */
    public abstract Optional<Object> gathered();

    /**
     * Resets a task's copy for reuse by another task. Returns false if that is not possible and a new copy is needed.
     */
    public boolean startAgain() {
        return false;
    }

    /** Merges the updates of a copy. Never throws: a failure to merge is reported when the value is read. */
    public abstract void merge(Object gathered);

    /**
     * Accepts the updates of a copy without blocking or calling user code. A merge that would do either is deferred to
     * {@link #settle}.
     *
     * @return whether {@link #settle} must be called
     */
    public boolean take(Object gathered) {
        merge(gathered);
        return false;
    }

    /** Merges the deferred updates. Reading the value also does this. */
    public void settle() {}
}
