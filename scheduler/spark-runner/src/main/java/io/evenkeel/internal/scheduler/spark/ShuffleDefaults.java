package io.evenkeel.internal.scheduler.spark;

import org.apache.spark.SparkConf;

/**
 * Selects Spark's serialised shuffle writer for an application that the engine starts. For up to 200 reducers Spark
 * would use its bypass writer, which writes a file per reducer and then copies them all into one. That saves sorting
 * many small records. Frames are few and large, so sorting them costs less than writing them twice. Stateless.
 */
final class ShuffleDefaults {

    private static final String BYPASS_THRESHOLD = "spark.shuffle.sort.bypassMergeThreshold";
    private static final String FILE_BUFFER = "spark.shuffle.file.buffer";

    private ShuffleDefaults() {}

    /** Leaves a configured threshold alone, and then the buffer too: the bypass writer allocates one per reducer. */
    static void addTo(SparkConf spark) {
        if (!spark.contains(BYPASS_THRESHOLD)) {
            spark.set(BYPASS_THRESHOLD, "0").setIfMissing(FILE_BUFFER, "1m");
        }
    }
}
