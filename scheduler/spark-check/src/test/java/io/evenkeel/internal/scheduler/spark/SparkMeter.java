package io.evenkeel.internal.scheduler.spark;

import java.util.ArrayList;
import java.util.List;
import org.apache.spark.SparkContext;
import org.apache.spark.executor.TaskMetrics;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import org.apache.spark.scheduler.TaskLocation;

/** Sums Spark's own counters over the jobs of an action. Thread-safe: one lock. */
final class SparkMeter extends SparkListener {

    private long written;
    private long fetched;
    private long largestResult;
    private final List<String> preferredHosts = new ArrayList<>();

    static SparkMeter during(SparkContext spark, Runnable action) throws Exception {
        SparkMeter meter = new SparkMeter();
        spark.listenerBus().waitUntilEmpty(60_000);
        spark.addSparkListener(meter);
        try {
            action.run();
            spark.listenerBus().waitUntilEmpty(60_000);
        } finally {
            spark.removeSparkListener(meter);
        }
        return meter;
    }

    @Override
    public synchronized void onTaskEnd(SparkListenerTaskEnd end) {
        TaskMetrics metrics = end.taskMetrics();
        written += metrics.shuffleWriteMetrics().bytesWritten();
        fetched += metrics.shuffleReadMetrics().totalBytesRead();
        largestResult = Math.max(largestResult, metrics.resultSize());
    }

    @Override
    public synchronized void onStageSubmitted(SparkListenerStageSubmitted stage) {
        var tasks = stage.stageInfo().taskLocalityPreferences().iterator();
        while (tasks.hasNext()) {
            ScalaCollections.toJava(tasks.next().iterator(), TaskLocation::host).forEachRemaining(preferredHosts::add);
        }
    }

    synchronized long written() {
        return written;
    }

    synchronized long fetched() {
        return fetched;
    }

    synchronized long largestResult() {
        return largestResult;
    }

    synchronized List<String> preferredHosts() {
        return List.copyOf(preferredHosts);
    }
}
