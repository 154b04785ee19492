package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.Partitioning;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.ReduceOperator;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Measures an aggregation or a cached result, whose size does not follow from that of its files. A job runs its shuffle, which later jobs
 * reuse, and computes one partition, or of a cache one for each slot. Thread-safe: a synchronized map.
 */
final class ResultSizes {
    /** Rows are assumed to take this many times as much as objects as in a file. */
    private static final int OBJECT_BYTES_PER_FILE_BYTE = 3;

    private final PlanContext context;
    private final Map<PlanNode, Long> known = Collections.synchronizedMap(new WeakHashMap<>());

    ResultSizes(PlanContext context) {
        this.context = context;
    }

    /** Returns whether some rows are groups, perhaps cached, of which one partition is a sample. */
    static boolean isAggregate(PlanNode rows) {
        PlanNode below = InPlaceReductions.belowPipes(rows);
        if (isCached(rows)) {
            below = InPlaceReductions.belowPipes(below.inputs().get(0));
        }
        return below instanceof ReduceNode reduce
                && reduce.operator() instanceof ReduceOperator.Aggregate
                && reduce.exchanges().get(0).partitioning() instanceof Partitioning.Hash
                && rows.determinism() != Determinism.INDETERMINATE;
    }

    /** Returns whether some rows are read from a cache, which keeps the partition that is measured. */
    static boolean isCached(PlanNode rows) {
        return InPlaceReductions.belowPipes(rows) instanceof CacheNode cache
                && cache.kind() == CacheNode.Kind.PERSISTED
                && rows.partitions() > 0
                && rows.determinism() != Determinism.INDETERMINATE;
    }

    /**
     * Returns the size of a file with such rows of an exchange, or with only their keys. Their functions must be pure.
     */
    long fileBytes(ExchangeNode exchange, boolean hasValues, CallSite site) {
        PlanNode rows = exchange.input();
        PlanNode measured = hasValues ? rows : exchange;
        Long bytes = known.get(measured);
        if (bytes == null) {
            CallSite estimating = new CallSite("estimate size for " + site.operation(), site.place());
            SerializableFunction<Object, Object> part = hasValues ? row -> row : exchange.key();
            // A cache keeps what is computed, so no slot needs to be idle.
            int partitions = isCached(rows) ? Math.min(rows.partitions(), context.waveSize()) : 1;
            bytes = context.measure(rows, partitions, part, estimating)
                    / partitions
                    * rows.partitions()
                    / OBJECT_BYTES_PER_FILE_BYTE;
            known.put(measured, bytes);
        }
        return bytes;
    }
}
