package io.evenkeel.internal.memory;

/**
 * How one kind of memory is divided, in bytes. Immutable.
 *
 * @param managed the total
 * @param storage the region that execution can't take from stored blocks
 * @param unroll with a fixed boundary, how much unrolling blocks may acquire by evicting others
 * @param execution the region of execution
 * @param soft whether each side may use what the other leaves free
 */
public record PoolLayout(long managed, long storage, long unroll, long execution, boolean soft) {

    /** A pool of no size. */
    public static final PoolLayout EMPTY = new PoolLayout(0, 0, 0, 0, true);

    private static final long MAX_EXECUTION_RESERVE = 64L << 20;

    /** Rejects negative sizes, and regions that exceed the total. */
    public PoolLayout {
        if (storage < 0 || unroll < 0 || execution < 0 || storage > managed - execution) {
            throw new IllegalArgumentException(
                    "regions of " + storage + " and " + execution + " bytes don't fit into " + managed);
        }
    }

    /**
     * Returns the memory that storage never borrows. A cached block or a broadcast value cannot be evicted while a task
     * uses it, so without a reserve a large one would leave nothing for the shuffle writer of that same task.
     */
    public long executionReserve() {
        return soft ? Math.min(execution / 2, MAX_EXECUTION_RESERVE) : 0;
    }

    /** Returns a pool with a soft boundary. */
    public static PoolLayout unified(long managed, double storageFraction) {
        long storage = (long) (managed * storageFraction);
        return new PoolLayout(managed, storage, storage, managed - storage, true);
    }

    /** Returns a pool for execution only. */
    public static PoolLayout ofExecution(long bytes) {
        return new PoolLayout(bytes, 0, 0, bytes, true);
    }
}
