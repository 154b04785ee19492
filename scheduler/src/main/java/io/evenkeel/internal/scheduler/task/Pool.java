package io.evenkeel.internal.scheduler.task;

/**
 * Jobs that share what others leave them. Immutable.
 *
 * @param weight how much more than a pool of weight 1 it gets
 * @param minShare so many tasks run before others get more than theirs
 */
record Pool(int weight, int minShare) {

    /** For jobs that name none, and for names that nobody has described. */
    static final Pool DEFAULT = new Pool(1, 0);

    /** Refuses a weight that gives nothing. */
    Pool {
        if (weight < 1 || minShare < 0) {
            throw new IllegalArgumentException("a pool needs a weight of at least 1 and a minimum share of at least 0");
        }
    }

    /** Whether a pool that runs so many tasks comes before another: those that lack their minimum, then the least by weight. */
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
