package io.evenkeel.internal.skew.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.config.Setting;
import org.apache.spark.SparkConf;

/**
 * The plugin's settings, which users set with the other settings of their job. Immutable.
 *
 * @param redactKeys whether keys are replaced by hashes
 * @param reports the directory for the HTML and JSON reports; empty for none
 * @param levelJoins whether to split joins that Spark would leave skewed
 */
public record PluginSettings(boolean redactKeys, String reports, boolean levelJoins) {

    public static final Setting<Boolean> REDACT_KEYS = Setting.flag(
            "spark.evenkeel.redactKeys", false, "Whether to replace keys by hashes in the log and in reports.");

    static final Setting<String> REPORTS = Setting.text(
            "spark.evenkeel.reports",
            "",
            "a directory",
            "Directory to which the final report is written, as `APPLICATION.html` and `APPLICATION.json`. It can be"
                    + " any path that Spark can write to.");

    static final Setting<Boolean> LEVEL_JOINS = Setting.flag(
            "spark.evenkeel.levelJoins",
            false,
            "Whether to split skewed joins that adaptive query execution would leave as they are.");

    /**
     * Reads the settings of a job.
     *
     * @throws EngineException if a value is invalid
     */
    static PluginSettings from(SparkConf conf) {
        return new PluginSettings(get(conf, REDACT_KEYS), get(conf, REPORTS), get(conf, LEVEL_JOINS));
    }

    private static <T> T get(SparkConf conf, Setting<T> setting) {
        return setting.parse(conf.get(setting.key(), setting.defaultText()));
    }
}
