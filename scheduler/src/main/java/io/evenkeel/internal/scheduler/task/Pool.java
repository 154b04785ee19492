package io.evenkeel.internal.scheduler.task;

/**
 * A fair scheduler pool, whose jobs share its slots. Immutable.
 *
 * @param weight its share relative to a pool of weight 1
 * @param minShare the number of tasks that it runs before other pools exceed their minimum
 */
record Pool(int weight, int minShare) {

    /** For jobs that name none, and for pools that are not configured. */
    static final Pool DEFAULT = new Pool(1, 0);

    /** Rejects a weight below 1 and a negative minimum share. */
    Pool {
        if (weight < 1 || minShare < 0) {
            throw new IllegalArgumentException("a pool needs a weight of at least 1 and a minimum share of at least 0");
        }
    }

    /**
     * Returns whether a pool that runs this many tasks precedes another: first those below their minimum share, then
     * the one with the fewest tasks per weight.
     */
    boolean isBefore(int running, Pool other, int otherRunning) {
        boolean needs = running < minShare;
        boolean otherNeeds = otherRunning < other.minShare;
        if (needs != otherNeeds) {
            return needs;
        }
        double own = needs ? (double) running / minShare : (double) running / weight;
        double others = needs ? (double) otherRunning / other.minShare : (double) otherRunning / other.weight;
        return own < others;
    }
}
