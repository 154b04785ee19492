package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.RunRequest;
import org.apache.spark.SparkConf;

/**
 * Spark's configuration for a run: matching this engine's, with Kryo. If submitted to a cluster, the run uses it.
 * Stateless.
 */
final class SparkSettings {

    static final int PARTITIONS = 16;

    private SparkSettings() {}

    static SparkConf of(RunRequest request) {
        SparkConf settings = new SparkConf();
        if (!settings.contains("spark.master")) {
            settings.setMaster("local[2]")
                    .set("spark.driver.host", "127.0.0.1")
                    .set("spark.driver.bindAddress", "127.0.0.1");
        }
        return settings.setAppName(request.workload() + " " + request.variant())
                .set("spark.ui.enabled", "false")
                .set("spark.serializer", "org.apache.spark.serializer.KryoSerializer")
                .set("spark.default.parallelism", String.valueOf(PARTITIONS))
                .set("spark.local.dir", request.directory().resolve("spark").toString())
                .set("spark.hadoop.validateOutputSpecs", "false");
    }
}
