package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Test;

class SparkLimitsTest {

    @Test
    void rejectsAnOldSpark() {
        assertThatThrownBy(() -> SparkLimits.check("3.3.4", new SparkConf(false), Configuration.empty()))
                .hasMessageContaining("3.4 or newer");
    }

    @Test
    void rejectsEncryptionThatSparkWouldNotApply() {
        Configuration encrypted = Configuration.of(Map.of("evenkeel.io.encryption.enabled", "true"));

        assertThatThrownBy(() -> SparkLimits.check("4.2.0", new SparkConf(false), encrypted))
                .hasMessageContaining("spark.io.encryption.enabled=true");
    }
}
