package io.evenkeel.internal.scheduler.spark;

import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerTaskEnd;

/** Makes a local Spark forget one map of every new shuffle after random tasks, as if an executor were lost. Thread-safe. */
final class LostMaps extends SparkListener implements AutoCloseable {

    /** Spark gives up after four attempts of a stage. */
    private static final int MAX_LOSSES = 2;

    private final JavaSparkContext context;
    private final Random random;
    private final Runnable beforeLoss;
    private final int firstShuffle;
    private final AtomicInteger losses = new AtomicInteger();

    LostMaps(JavaSparkContext context, long seed, Runnable beforeLoss) {
        this.context = context;
        this.random = new Random(seed);
        this.beforeLoss = beforeLoss;
        this.firstShuffle = context.sc().newShuffleId();
        context.sc().addSparkListener(this);
    }

    @Override
    public void onTaskEnd(SparkListenerTaskEnd ended) {
        if (losses.get() < MAX_LOSSES && random.nextInt(8) == 0) {
            losses.incrementAndGet();
            beforeLoss.run();
            after(context, firstShuffle, random.nextInt(2));
        }
    }

    /** Loses a map of each shuffle after the one with this id. */
    static void after(JavaSparkContext context, int shuffle, int map) {
        MapOutputTrackerMaster tracker = (MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker();
        for (int id = context.sc().newShuffleId(); id > shuffle; id--) {
            if (tracker.getNumAvailableOutputs(id) > map) {
                tracker.unregisterMapOutput(
                        id, map, SparkEnv.get().blockManager().shuffleServerId());
            }
        }
    }

    int count() {
        return losses.get();
    }

    @Override
    public void close() {
        context.sc().removeSparkListener(this);
    }
}
