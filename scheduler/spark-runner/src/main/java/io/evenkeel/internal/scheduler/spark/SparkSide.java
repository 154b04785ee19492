package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import org.apache.spark.ShuffleDependency;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.rdd.RDD;

/**
 * What the jobs of a session share at the driver. Thread-safe, as its parts are.
 *
 * @param session a number that no other session has
 * @param reported what tasks reported
 * @param rdds makes what Spark computes
 * @param paths checks that executors see local paths
 * @param shuffles those that are written, or will be
 * @param kept the persisted datasets that Spark keeps, or will
 */
record SparkSide(
        long session,
        JavaSparkContext context,
        ReportedTasks reported,
        StageRdds rdds,
        LocalPathCheck paths,
        Pending<ShuffleId, ShuffleDependency<Integer, Frame, Frame>> shuffles,
        Pending<NodeId, RDD<byte[]>> kept) {}
