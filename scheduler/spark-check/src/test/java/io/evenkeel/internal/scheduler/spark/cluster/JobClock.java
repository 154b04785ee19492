package io.evenkeel.internal.scheduler.spark.cluster;

import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerApplicationEnd;
import org.apache.spark.scheduler.SparkListenerJobEnd;
import org.apache.spark.scheduler.SparkListenerJobStart;

/** Prints the time from the start of an application's first job to the end of its last. Confined to Spark's listener thread. */
public final class JobClock extends SparkListener {

    static final String LABEL = "milliseconds of jobs: ";

    private long firstStart = Long.MAX_VALUE;
    private long lastEnd;

    /** For {@code spark.extraListeners}. */
    public JobClock() {}

    @Override
    public void onJobStart(SparkListenerJobStart job) {
        firstStart = Math.min(firstStart, job.time());
    }

    @Override
    public void onJobEnd(SparkListenerJobEnd job) {
        lastEnd = job.time();
    }

    @Override
    public void onApplicationEnd(SparkListenerApplicationEnd end) {
        System.out.println(LABEL + (lastEnd - firstStart));
    }
}
