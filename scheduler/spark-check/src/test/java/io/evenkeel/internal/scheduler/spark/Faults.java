package io.evenkeel.internal.scheduler.spark;

import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import org.apache.spark.storage.BlockManager;
import org.apache.spark.storage.RDDBlockId;

/** Loses map outputs and cached blocks of a local Spark, and fails its tasks. Thread-safe; one may be open at a time. */
final class Faults extends SparkListener implements AutoCloseable {

    private static final AtomicLong VERSION = new AtomicLong();
    private static final AtomicLong ROWS_UNTIL_FAILURE = new AtomicLong();

    private final JavaSparkContext context;
    private final Random random;
    private final int firstShuffle;
    private final AtomicInteger tasksUntilLoss = new AtomicInteger();
    private final AtomicInteger losses = new AtomicInteger();

    Faults(JavaSparkContext context, long seed) {
        this.context = context;
        this.random = new Random(seed);
        this.firstShuffle = context.sc().newShuffleId();
        VERSION.set(0);
        context.sc().addSparkListener(this);
    }

    /** Returns a number that grows with every loss, for rows that differ when they are recomputed. */
    static long version() {
        return VERSION.get();
    }

    /** Returns the row, unless it is the one at which a task is to fail. */
    static <T> T mayFail(T row) {
        if (ROWS_UNTIL_FAILURE.decrementAndGet() == 0) {
            throw new IllegalStateException("a failure that Spark retries");
        }
        return row;
    }

    /** Schedules one loss and one failure of a task for the next job. */
    void arm() {
        tasksUntilLoss.set(1 + random.nextInt(10));
        ROWS_UNTIL_FAILURE.set(1 + random.nextInt(300));
    }

    /** Cancels the scheduled faults, and waits for a loss that is in progress. */
    void disarm() throws TimeoutException {
        tasksUntilLoss.set(0);
        ROWS_UNTIL_FAILURE.set(0);
        context.sc().listenerBus().waitUntilEmpty();
    }

    @Override
    public void onTaskEnd(SparkListenerTaskEnd ended) {
        if (tasksUntilLoss.decrementAndGet() == 0) {
            lose();
        }
    }

    /** Loses one or all partitions of most caches and one map of most shuffles, and returns which. */
    String lose() {
        VERSION.incrementAndGet();
        StringBuilder lost = new StringBuilder("lose");
        BlockManager blocks = SparkEnv.get().blockManager();
        for (int rdd : new TreeSet<>(context.getPersistentRDDs().keySet())) {
            int choice = random.nextInt(6);
            for (int partition = 0; partition < 12; partition++) {
                RDDBlockId block = new RDDBlockId(rdd, partition);
                if ((choice == partition % 3 || choice == 3)
                        && blocks.getStatus(block).isDefined()) {
                    blocks.removeBlock(block, true);
                    losses.incrementAndGet();
                    lost.append(' ').append(block);
                }
            }
        }
        MapOutputTrackerMaster tracker = (MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker();
        for (int shuffle = context.sc().newShuffleId(); shuffle > firstShuffle; shuffle--) {
            int map = random.nextInt(4);
            if (map < 3 && tracker.getNumAvailableOutputs(shuffle) > map) {
                tracker.unregisterMapOutput(shuffle, map, blocks.shuffleServerId());
                losses.incrementAndGet();
                lost.append(" map_").append(shuffle).append('_').append(map);
            }
        }
        return lost.toString();
    }

    /** Returns the number of blocks and map outputs that were lost. */
    int losses() {
        return losses.get();
    }

    @Override
    public void close() {
        context.sc().removeSparkListener(this);
    }
}
