package io.evenkeel.internal.skew.diagnosis.log;

/**
 * Limits on how much of a log is held in memory.
 *
 * @param maxLineBytes longer lines are skipped and counted
 * @param maxTasks further task ends of an application are counted but not measured; each needs about 150 bytes
 */
public record ParseLimits(int maxLineBytes, int maxTasks) {

    public static final ParseLimits DEFAULT = new ParseLimits(32 << 20, 1_000_000);

    /** Rejects limits below one. */
    public ParseLimits {
        if (maxLineBytes < 1 || maxTasks < 1) {
            throw new IllegalArgumentException("limits must be positive: " + maxLineBytes + ", " + maxTasks);
        }
    }
}
