package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExecutorOptionsTest {

    private static final String DEFAULTS = "spark.executor.defaultJavaOptions";

    @Test
    void thoseOfTheClusterComeLast() {
        SparkConf spark = new SparkConf(false).set(DEFAULTS, "-XX:FreqInlineSize=325");

        ExecutorOptions.addTo(spark);

        assertThat(spark.get(DEFAULTS)).contains("UseParallelGC").endsWith(" -XX:FreqInlineSize=325");
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFAULTS, "spark.executor.extraJavaOptions", "spark.executorEnv.JAVA_TOOL_OPTIONS"})
    void aChosenCollectorStaysTheOnlyOne(String key) {
        SparkConf spark = new SparkConf(false).set(key, "-XX:+UseG1GC");

        ExecutorOptions.addTo(spark);

        assertThat(spark.get(DEFAULTS)).doesNotContain("UseParallelGC");
    }
}
