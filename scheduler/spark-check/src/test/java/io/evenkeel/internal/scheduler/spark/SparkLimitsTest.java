package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.Configuration;
import java.util.List;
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
    void recognisesVersionsThatDoNotRetryAFailedCommit() {
        assertThat(List.of("3.4.0", "3.4.1", "3.4.3", "3.5.0", "3.5.1", "3.5.1-amzn-0", "3.4.1.5.3.20240101"))
                .noneMatch(SparkLimits::retriesFailedCommits);
        assertThat(List.of("3.4.4", "3.5.2", "3.5.10", "4.0.0", "4.3.0")).allMatch(SparkLimits::retriesFailedCommits);
    }

    @Test
    void rejectsEncryptionThatSparkWouldNotApply() {
        Configuration encrypted = Configuration.of(Map.of("evenkeel.io.encryption.enabled", "true"));

        assertThatThrownBy(() -> SparkLimits.check("4.2.0", new SparkConf(false), encrypted))
                .hasMessageContaining("spark.io.encryption.enabled=true");
    }
}
