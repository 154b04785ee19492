package io.evenkeel.internal.scheduler.task;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import java.time.Duration;

/**
 * The settings for excluding an executor on which tasks fail. Immutable.
 *
 * @param isEnabled whether executors are excluded
 * @param maxFailures the number of failed tasks that excludes one
 * @param timeoutMillis how long it is excluded, and how long failures count
 */
public record ExclusionSettings(boolean isEnabled, int maxFailures, long timeoutMillis) {

    /** Excludes no executor. */
    static final ExclusionSettings NONE = new ExclusionSettings(false, 1, 0);

    public static final Setting<Boolean> ENABLED = Setting.flag(
                    "evenkeel.excludeOnFailure.enabled",
                    false,
                    "Whether to exclude an executor temporarily from scheduling after repeated task"
                            + " failures, as long as other executors remain.")
            .withAliases("spark.excludeOnFailure.enabled", "spark.blacklist.enabled");

    public static final Setting<Integer> MAX_FAILURES = Setting.integer(
                    "evenkeel.excludeOnFailure.maxFailedTasks",
                    2,
                    1,
                    Integer.MAX_VALUE,
                    "Number of failed tasks after which an executor is excluded.")
            .withAliases("spark.excludeOnFailure.application.maxFailedTasksPerExecutor");

    public static final Setting<Duration> TIMEOUT = Setting.duration(
                    "evenkeel.excludeOnFailure.timeout",
                    Duration.ofHours(1),
                    "How long an executor stays excluded, and how long a failure counts against it.")
            .withAliases(Alias.of("spark.excludeOnFailure.timeout").in("ms"));

    static ExclusionSettings from(Configuration configuration) {
        return new ExclusionSettings(
                configuration.get(ENABLED),
                configuration.get(MAX_FAILURES),
                configuration.get(TIMEOUT).toMillis());
    }
}
