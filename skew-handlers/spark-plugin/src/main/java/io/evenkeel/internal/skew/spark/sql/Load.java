package io.evenkeel.internal.skew.spark.sql;

/**
 * The work of a set of tasks, in uncompressed bytes that they read or produce. Immutable.
 *
 * @param total the work of all tasks
 * @param largest the work of the largest
 */
record Load(double total, double largest) {

    static final Load NONE = new Load(0, 0);

    /** A rewrite must bring the estimated makespan down to this fraction. */
    static final double REQUIRED_RATIO = 0.75;

    Load plus(Load other) {
        return new Load(total + other.total, Math.max(largest, other.largest));
    }

    /** Returns the time in which some cores can finish the tasks at best. */
    double makespan(int cores) {
        return Math.max(largest, total / cores);
    }
}
