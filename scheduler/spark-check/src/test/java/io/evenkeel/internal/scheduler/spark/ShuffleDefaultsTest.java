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

        ShuffleDefaults.addTo(spark, "4.0.0");

        assertThat(spark.get(THRESHOLD)).isEqualTo("0");
        assertThat(spark.get(BUFFER)).isEqualTo("64k");
    }

    @Test
    void theBuffersThatMergeSpillsStaySmall() {
        SparkConf spark3 = new SparkConf(false);
        SparkConf spark4 = new SparkConf(false);

        ShuffleDefaults.addTo(spark3, "3.5.10");
        ShuffleDefaults.addTo(spark4, "4.0.0");

        assertThat(spark3.get(THRESHOLD)).isEqualTo("0");
        assertThat(spark3.contains(BUFFER)).isFalse();
        assertThat(spark4.get(BUFFER)).isEqualTo("1m");
        assertThat(spark4.get("spark.shuffle.file.merge.buffer")).isEqualTo("32k");
    }

    @Test
    void aConfiguredBypassWriterKeepsSmallBuffers() {
        SparkConf spark = new SparkConf(false).set(THRESHOLD, "400");

        ShuffleDefaults.addTo(spark, "4.0.0");

        assertThat(spark.get(THRESHOLD)).isEqualTo("400");
        assertThat(spark.contains(BUFFER)).isFalse();
    }
}
