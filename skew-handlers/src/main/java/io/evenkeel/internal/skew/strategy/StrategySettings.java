package io.evenkeel.internal.skew.strategy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;

/**
 * How skewed operations are rewritten where the program does not say. Immutable.
 *
 * @param broadcastThreshold how much memory a side may take that is broadcast, as objects
 * @param smallFiles up to this size the files of a side are small
 * @param largeFiles from this size on those of the other side are large
 */
public record StrategySettings(
        ByteSize broadcastThreshold,
        ByteSize smallFiles,
        ByteSize largeFiles,
        int filteredKeys,
        ByteSize filteredFiles) {

    public static final Setting<ByteSize> BROADCAST_THRESHOLD = Setting.size(
            "evenkeel.skew.broadcast.threshold",
            ByteSize.ofMib(64),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "A join that is asked to broadcast a side does so if the side takes no more memory than this, as objects,"
                    + " not compressed; else it is shuffled.");

    public static final Setting<ByteSize> SMALL_FILES = Setting.size(
            "evenkeel.join.broadcast.maxFiles",
            ByteSize.ofMib(10),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "A join brings one side whole to the rows of the other, without a shuffle, if the files that it comes from"
                    + " have at most this size, and those of the other side much more; 0b for never. Of large files"
                    + " with conditions on their records what these leave counts, as a look at some records says.");

    public static final Setting<ByteSize> LARGE_FILES = Setting.size(
            "evenkeel.join.broadcast.minOtherFiles",
            ByteSize.ofMib(32),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "It does so only if the files of the other side have at least this size.");

    public static final Setting<Integer> FILTERED_KEYS = Setting.integer(
            "evenkeel.join.keyFilter.maxKeys",
            2_000_000,
            0,
            1 << 26,
            "Where conditions leave one side of a join at most so many rows, that side is shuffled first, and rows of the other"
                    + " side whose keys it has not are dropped before their shuffle; 0 for never. A small heap allows fewer.");

    public static final Setting<ByteSize> FILTERED_FILES = Setting.size(
            "evenkeel.join.keyFilter.minOtherFiles",
            ByteSize.ofMib(16),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "They are dropped only if the files of the other side have at least this size.");

    /** The driver holds a side several times over: as results, as a hash table, and serialized. */
    private static final int HEAP_PER_BROADCAST_BYTE = 16;

    /** The size limit of a broadcast that the program did not ask for: the threshold, or less on a small heap. */
    ByteSize automaticThreshold() {
        return new ByteSize(
                Math.min(broadcastThreshold.bytes(), Runtime.getRuntime().maxMemory() / HEAP_PER_BROADCAST_BYTE));
    }

    public static StrategySettings from(Configuration configuration) {
        return new StrategySettings(
                configuration.get(BROADCAST_THRESHOLD),
                configuration.get(SMALL_FILES),
                configuration.get(LARGE_FILES),
                configuration.get(FILTERED_KEYS),
                configuration.get(FILTERED_FILES));
    }
}
