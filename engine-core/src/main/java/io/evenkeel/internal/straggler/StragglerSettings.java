package io.evenkeel.internal.straggler;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;
import java.time.Duration;

/**
 * The settings for splitting running tasks. Immutable.
 *
 * @param trustsFunctions whether functions count as stateless without a proof
 * @param forcedRows for tests: every task is split, into slices of at most this many rows; 0 for the normal rules
 */
public record StragglerSettings(
        boolean isEnabled, boolean trustsFunctions, double factor, long minRemainingNanos, int forcedRows) {

    public static final Setting<Boolean> ENABLED = Setting.flag(
            "evenkeel.stragglers.enabled",
            true,
            "Whether a task that takes far longer than the others of its stage hands the rest of its rows to idle"
                    + " slots. On Spark these are the slots of its own executor.");

    public static final Setting<Boolean> ASSUME_STATELESS = Setting.flag(
            "evenkeel.stragglers.assumeStateless",
            false,
            "Whether stragglers are split without a proof that their row functions are stateless. Each thread calls"
                    + " its own copy of a function, and the calls of one partition overlap.");

    public static final Setting<Double> FACTOR = Setting.fraction(
            "evenkeel.stragglers.factor",
            4,
            1,
            1e6,
            "A task is a straggler if its remaining work is this many times that of the median finished task, or four"
                    + " times as much while no slot is idle.");

    public static final Setting<Duration> MIN_REMAINING = Setting.duration(
            "evenkeel.stragglers.minRemaining",
            Duration.ofMillis(10),
            "Minimum estimated remaining time of a straggler. A task whose remaining rows are unknown must have run"
                    + " ten times as long.");

    public static final Setting<Integer> FORCED_ROWS = Setting.integer(
            "evenkeel.stragglers.forcedRows",
            0,
            0,
            1 << 20,
            "For tests: splits every task that may be split, into slices of at most this many rows. 0 turns this off.");

    public static StragglerSettings from(Configuration configuration) {
        return new StragglerSettings(
                configuration.get(ENABLED),
                configuration.get(ASSUME_STATELESS),
                configuration.get(FACTOR),
                configuration.get(MIN_REMAINING).toNanos(),
                configuration.get(FORCED_ROWS));
    }
}
