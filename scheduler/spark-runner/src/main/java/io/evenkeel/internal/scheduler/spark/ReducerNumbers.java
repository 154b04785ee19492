package io.evenkeel.internal.scheduler.spark;

import org.apache.spark.Partitioner;

/**
 * Sends a frame to the reducer that its key names. Compared by identity, so that Spark never treats two shuffles as
 * having the same partitioning. Immutable.
 */
final class ReducerNumbers extends Partitioner {

    private final int reducers;

    ReducerNumbers(int reducers) {
        this.reducers = reducers;
    }

    @Override
    public int numPartitions() {
        return reducers;
    }

    @Override
    public int getPartition(Object key) {
        return (Integer) key;
    }
}
