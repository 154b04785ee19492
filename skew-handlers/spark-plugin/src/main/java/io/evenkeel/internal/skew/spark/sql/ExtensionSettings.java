package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.skew.spark.PluginSettings;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.internal.SQLConf;

/**
 * The extension's settings for one stage. They are read from the session, so {@code SET} changes them. Immutable.
 *
 * @param rules the rules that are switched on
 * @param cores how many tasks of the application can run at once
 * @param minTaskBytes the uncompressed size up to which a task is too short to be worth splitting
 */
record ExtensionSettings(Set<SkewRule> rules, boolean dryRun, boolean redactKeys, int cores, double minTaskBytes) {

    static final String PREFIX = "spark.evenkeel.skew.";

    static final Setting<Boolean> ENABLED =
            Setting.flag(PREFIX + "enabled", true, "Whether the extension analyses and rewrites queries.");

    static final Setting<Boolean> DRY_RUN = Setting.flag(
            PREFIX + "dryRun", false, "Whether to count hot keys and report the rewrites, but run Spark's own plan.");

    static final Setting<Integer> CORES = Setting.integer(
            PREFIX + "cores",
            0,
            0,
            1_000_000,
            "The number of cores that the cost model assumes; 0 means Spark's default parallelism.");

    /** Reads the settings of a session, and throws if one has an invalid value. */
    static ExtensionSettings from(SQLConf conf, SparkContext context) {
        Set<SkewRule> rules = Arrays.stream(SkewRule.values())
                .filter(rule -> get(conf, rule.setting()))
                .collect(Collectors.toUnmodifiableSet());
        int cores = get(conf, CORES);
        long advisoryBytes = (Long) conf.getConf(SQLConf.ADVISORY_PARTITION_SIZE_IN_BYTES());
        return new ExtensionSettings(
                rules,
                get(conf, DRY_RUN),
                get(conf, PluginSettings.REDACT_KEYS),
                cores > 0 ? cores : Math.max(1, context.defaultParallelism()),
                Math.max(1, advisoryBytes / 4.0));
    }

    static <T> T get(SQLConf conf, Setting<T> setting) {
        return setting.parse(conf.getConfString(setting.key(), setting.defaultText()));
    }

    /** Declines if a rule is switched off. */
    void require(SkewRule rule) {
        Declined.unless(rules.contains(rule), rule.setting().key() + " is false");
    }
}
