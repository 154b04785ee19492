package io.evenkeel.internal.scheduler.task;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import java.time.Duration;

/**
 * The settings for retries and speculation. Immutable.
 *
 * @param maxTaskFailures this many failures of one task fail the job
 * @param maxConsecutiveStageAttempts this many consecutive stage attempts with fetch failures fail the job
 * @param speculation whether slow tasks get a second copy
 * @param speculationMultiplier a task is slow when it runs this many times as long as the median of those that are done
 * @param speculationQuantile this share of a stage's tasks must be done before one can be called slow
 * @param exclusion when executors on which tasks fail get no more of them
 * @param pools how jobs share slots
 * @param placeWaitMillis the locality wait: how long a task waits for a slot on an executor that caches its rows
 */
public record SchedulingSettings(
        int maxTaskFailures,
        int maxConsecutiveStageAttempts,
        boolean speculation,
        double speculationMultiplier,
        double speculationQuantile,
        ExclusionSettings exclusion,
        PoolSettings pools,
        long placeWaitMillis) {

    /** Creates settings without exclusion, with FIFO scheduling, and without a locality wait. */
    public SchedulingSettings(
            int maxTaskFailures,
            int maxConsecutiveStageAttempts,
            boolean speculation,
            double speculationMultiplier,
            double speculationQuantile) {
        this(
                maxTaskFailures,
                maxConsecutiveStageAttempts,
                speculation,
                speculationMultiplier,
                speculationQuantile,
                ExclusionSettings.NONE,
                PoolSettings.FIFO,
                0);
    }

    /** Returns whether anything depends on the time. */
    public boolean needsTime() {
        return speculation || exclusion.isEnabled() || placeWaitMillis > 0;
    }

    public static final Setting<Integer> MAX_TASK_FAILURES = Setting.integer(
                    "evenkeel.task.maxFailures",
                    4,
                    1,
                    Integer.MAX_VALUE,
                    "Number of failures of one task that fail its job. In local[N] the default is 1, and"
                            + " local[N,F] sets it to F. Lost shuffle files do not count. After a disk or database"
                            + " failure, or the loss of its executor, a task is attempted at least 4 times. A task"
                            + " that runs out of memory beside others gets at least one more attempt, alone.")
            .withAliases("spark.task.maxFailures");

    public static final Setting<Integer> MAX_CONSECUTIVE_STAGE_ATTEMPTS = Setting.integer(
                    "evenkeel.stage.maxConsecutiveAttempts",
                    4,
                    1,
                    Integer.MAX_VALUE,
                    "Number of consecutive attempts of a stage that may end in a shuffle fetch failure"
                            + " before its jobs fail.")
            .withAliases("spark.stage.maxConsecutiveAttempts");

    public static final Setting<Boolean> SPECULATION = Setting.flag(
                    "evenkeel.speculation",
                    false,
                    "Whether to start a speculative copy of a straggler task if a slot is free. The first"
                            + " copy to finish counts.")
            .withAliases("spark.speculation");

    public static final Setting<Double> SPECULATION_MULTIPLIER = Setting.fraction(
                    "evenkeel.speculation.multiplier",
                    1.5,
                    1.0,
                    1_000_000.0,
                    "A task is a straggler if it has run for this multiple of the median time of the"
                            + " finished tasks.")
            .withAliases("spark.speculation.multiplier");

    public static final Setting<Double> SPECULATION_QUANTILE = Setting.fraction(
                    "evenkeel.speculation.quantile",
                    0.75,
                    0.0,
                    1.0,
                    "Fraction of a stage's tasks that must have finished before speculation starts.")
            .withAliases("spark.speculation.quantile");

    public static final Setting<Duration> PLACE_WAIT = Setting.duration(
                    "evenkeel.locality.wait",
                    Duration.ZERO,
                    "How long a task waits for a slot on an executor that caches its input while other"
                            + " executors are free.")
            .withAliases(Alias.of("spark.locality.wait").in("ms"));

    public static final Setting<Duration> CANCEL_TIMEOUT = Setting.duration(
            "evenkeel.task.cancelTimeout",
            Duration.ofSeconds(10),
            "How long a cancelled and interrupted task may keep running. After that its job ends"
                    + " without it, its slot is reused, and its further output is discarded.");

    public static final Setting<ByteSize> MAX_RESULT_SIZE = Setting.size(
                    "evenkeel.driver.maxResultSize",
                    ByteSize.ofMib(1024),
                    "b",
                    new ByteSize(0),
                    new ByteSize(Long.MAX_VALUE),
                    "Maximum encoded size of the rows that one action returns to the driver; a larger"
                            + " result fails the action. As objects, the rows take several times as much memory. 0"
                            + " means no limit.")
            .withAliases("spark.driver.maxResultSize");

    public static SchedulingSettings from(Configuration configuration) {
        return new SchedulingSettings(
                configuration.get(MAX_TASK_FAILURES),
                configuration.get(MAX_CONSECUTIVE_STAGE_ATTEMPTS),
                configuration.get(SPECULATION),
                configuration.get(SPECULATION_MULTIPLIER),
                configuration.get(SPECULATION_QUANTILE),
                ExclusionSettings.from(configuration),
                PoolSettings.from(configuration),
                configuration.get(PLACE_WAIT).toMillis());
    }
}
