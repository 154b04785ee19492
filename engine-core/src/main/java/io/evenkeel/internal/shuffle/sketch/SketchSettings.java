package io.evenkeel.internal.shuffle.sketch;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;

/**
 * The settings for hot key detection during a shuffle write. Immutable.
 *
 * @param keys the resolution: keys with more than {@code 1 / keys} of the records are found; 0 disables detection
 * @param minRecords a shuffle with fewer records is not reported
 * @param minShare a key with a smaller share of the records is not reported
 */
public record SketchSettings(int keys, long minRecords, double minShare) {

    public static final Setting<Integer> KEYS = Setting.integer(
            "evenkeel.skew.sketch.keys",
            256,
            0,
            1 << 16,
            "Number of keys in each map task's sketch of frequent keys. A sketch of N keys finds"
                    + " those with more than 1/N of the records, and takes about 150 bytes per key. 0 disables"
                    + " hot key detection.");

    public static final Setting<Integer> MIN_RECORDS = Setting.integer(
            "evenkeel.skew.hotKey.minRecords",
            10_000,
            0,
            Integer.MAX_VALUE,
            "Minimum number of records of a shuffle for which hot keys are reported.");

    public static final Setting<Double> MIN_SHARE = Setting.fraction(
            "evenkeel.skew.hotKey.minShare",
            0.01,
            0,
            1,
            "Minimum share of a shuffle's records for a key to be reported as hot. The key must"
                    + " also at least double the work of its reducer.");

    public static SketchSettings from(Configuration configuration) {
        return new SketchSettings(
                configuration.get(KEYS), configuration.get(MIN_RECORDS), configuration.get(MIN_SHARE));
    }

    /** Returns the minimum share of a shuffle's records for a hot key, which must also double its reducer's work. */
    public double leastShare(int reducers) {
        return Math.max(minShare, 1.0 / (reducers + 1));
    }

    /** Returns whether map tasks detect hot keys. */
    public boolean enabled() {
        return keys > 0;
    }
}
