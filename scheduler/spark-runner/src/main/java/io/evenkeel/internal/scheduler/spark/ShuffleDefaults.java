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
    private static final String MERGE_BUFFER = "spark.shuffle.file.merge.buffer";

    private ShuffleDefaults() {}

    /**
     * Leaves a configured threshold alone, and then the buffer too: the bypass writer allocates one per reducer.
     *
     * <p>To merge encrypted spills, Spark allocates a buffer per spill outside the heap, so that one must stay small. Spark 3
     * has no separate setting for it.
     */
    static void addTo(SparkConf spark, String sparkVersion) {
        if (spark.contains(BYPASS_THRESHOLD)) {
            return;
        }
        spark.set(BYPASS_THRESHOLD, "0");
        if (!spark.contains(FILE_BUFFER) && !sparkVersion.startsWith("3.")) {
            spark.set(FILE_BUFFER, "1m").setIfMissing(MERGE_BUFFER, "32k");
        }
    }
}
