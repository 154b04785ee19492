package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import java.util.concurrent.ConcurrentMap;
import org.apache.spark.ShuffleDependency;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.rdd.RDD;

/**
 * The state that the jobs of a session share at the driver. Thread-safe, as its parts are.
 *
 * @param session a number that no other session has
 * @param reported what tasks reported
 * @param rdds builds the RDDs that Spark computes
 * @param paths checks that executors see local paths
 * @param shuffles those that were handed to Spark; the first job that needs one adds it
 * @param kept the same for persisted datasets
 */
record SparkSide(
        long session,
        JavaSparkContext context,
        ReportedTasks reported,
        StageRdds rdds,
        LocalPathCheck paths,
        ConcurrentMap<ShuffleId, ShuffleDependency<Integer, Frame, Frame>> shuffles,
        ConcurrentMap<NodeId, RDD<byte[]>> kept) {}
