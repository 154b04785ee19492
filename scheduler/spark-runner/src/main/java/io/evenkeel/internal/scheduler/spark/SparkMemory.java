package io.evenkeel.internal.scheduler.spark;

import org.apache.spark.SparkConf;
import org.apache.spark.TaskContext;
import org.apache.spark.memory.MemoryConsumer;
import org.apache.spark.memory.MemoryMode;

/**
 * The engine's memory in Spark's accounts. Of the execution memory that Spark guarantees to tasks, the engine manages four
 * fifths, and the rest is left to Spark's shuffle writer. A task acquires its slot's share from Spark while it runs, so that
 * cached blocks which have borrowed that memory are evicted.
 *
 * <p>Confined to Spark's task thread.
 */
final class SparkMemory extends MemoryConsumer {

    private static final double DEFAULT_FRACTION = 0.6;
    private static final double DEFAULT_STORAGE_FRACTION = 0.5;
    private static final double MIN_FRACTION = 0.01;

    /** A page of Spark's sorter takes up to an eighth of a task's memory. */
    private static final double ENGINE_SHARE = 0.8;

    SparkMemory(TaskContext task) {
        super(task.taskMemoryManager(), task.taskMemoryManager().pageSizeBytes(), MemoryMode.ON_HEAP);
    }

    /** The engine spills by its own accounts. */
    @Override
    public long spill(long size, MemoryConsumer trigger) {
        return 0;
    }

    /** Returns the engine's fraction of the heap, after the reserve that both leave alone. */
    static double fraction(SparkConf spark) {
        double execution = spark.getDouble("spark.memory.fraction", DEFAULT_FRACTION)
                * (1 - spark.getDouble("spark.memory.storageFraction", DEFAULT_STORAGE_FRACTION));
        return Math.max(MIN_FRACTION, ENGINE_SHARE * execution);
    }
}
