package io.evenkeel.internal.scheduler.spark;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.shuffle.MetadataFetchFailedException;
import org.apache.spark.shuffle.ShuffleHandle;
import org.apache.spark.shuffle.ShuffleReadMetricsReporter;
import org.apache.spark.storage.BlockId;
import org.apache.spark.storage.ShuffleBlockId;
import scala.Product2;
import scala.Tuple3;

/** A task's access to the blocks of one shuffle, through the calls that Spark SQL's skew join uses. Confined to the task's thread. */
final class SparkBlocks {

    private static final String MAX_IN_FLIGHT = "spark.reducer.maxSizeInFlight";

    private final SparkEnv spark = SparkEnv.get();
    private final TaskContext task;
    private final ShuffleHandle shuffle;
    private final ShuffleReadMetricsReporter metrics;

    SparkBlocks(TaskContext task, ShuffleHandle shuffle) {
        this.task = task;
        this.shuffle = shuffle;
        this.metrics = task.taskMetrics().createTempShuffleReadMetrics();
    }

    /** Returns how many bytes a task may have requested and not yet read. */
    long maxBytesInFlight() {
        String size = spark.conf().get(MAX_IN_FLIGHT, "48m").strip();
        return size.chars().allMatch(Character::isDigit) // without a unit it is in megabytes
                ? Long.parseLong(size) << 20
                : spark.conf().getSizeAsBytes(MAX_IN_FLIGHT, "48m");
    }

    /** Returns the non-empty blocks with their approximate stored sizes. */
    List<FetchWindow.Block> sizes(BlockRange range) {
        List<FetchWindow.Block> blocks = new ArrayList<>();
        var executors = spark.mapOutputTracker()
                .getMapSizesByExecutorId(
                        shuffle.shuffleId(),
                        range.firstMap(),
                        range.endMap(),
                        range.firstReducer(),
                        range.endReducer());
        while (executors.hasNext()) {
            scala.collection.Iterator<Tuple3<BlockId, Object, Object>> stored =
                    executors.next()._2().iterator();
            while (stored.hasNext()) {
                Tuple3<BlockId, Object, Object> block = stored.next();
                blocks.add(new FetchWindow.Block(
                        (Integer) block._3(), ((ShuffleBlockId) block._1()).reduceId(), (Long) block._2()));
            }
        }
        return blocks;
    }

    /** Starts to fetch blocks in the background and returns their frames, in any order. */
    Iterator<Frame> fetch(BlockRange range) {
        scala.collection.Iterator<Product2<Integer, Frame>> pairs = spark.shuffleManager()
                .<Integer, Frame>getReader(
                        shuffle,
                        range.firstMap(),
                        range.endMap(),
                        range.firstReducer(),
                        range.endReducer(),
                        task,
                        metrics)
                .read();
        return ScalaCollections.toJava(pairs, Product2::_2);
    }

    /** Makes Spark start a new attempt of the stage, without discarding any map output. Never returns. */
    RuntimeException retryStage(int reducer, String reason) {
        return Undeclared.thrown(new MetadataFetchFailedException(shuffle.shuffleId(), reducer, reason));
    }

    /** Adds what was fetched to the task's metrics; Spark does so itself only for readers that reach their end. */
    void publishMetrics() {
        task.taskMetrics().mergeShuffleReadMetrics();
    }
}
