package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Test;

class ShuffleDefaultsTest {

    private static final String THRESHOLD = "spark.shuffle.sort.bypassMergeThreshold";
    private static final String BUFFER = "spark.shuffle.file.buffer";

    @Test
    void turnsTheBypassWriterOffAndKeepsAConfiguredBuffer() {
        SparkConf spark = new SparkConf(false).set(BUFFER, "64k");

        ShuffleDefaults.addTo(spark);

        assertThat(spark.get(THRESHOLD)).isEqualTo("0");
        assertThat(spark.get(BUFFER)).isEqualTo("64k");
    }

    @Test
    void aConfiguredBypassWriterKeepsSmallBuffers() {
        SparkConf spark = new SparkConf(false).set(THRESHOLD, "400");

        ShuffleDefaults.addTo(spark);

        assertThat(spark.get(THRESHOLD)).isEqualTo("400");
        assertThat(spark.contains(BUFFER)).isFalse();
    }
}
