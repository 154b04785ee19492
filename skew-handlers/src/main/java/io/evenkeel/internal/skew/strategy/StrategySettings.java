package io.evenkeel.internal.skew.strategy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;

/**
 * The defaults for rewriting skewed operations. Immutable.
 *
 * @param broadcastThreshold how much memory a side may take that is broadcast, as objects
 */
public record StrategySettings(ByteSize broadcastThreshold, int filteredKeys, ByteSize filteredFiles) {

    public static final Setting<ByteSize> BROADCAST_THRESHOLD = Setting.size(
            "evenkeel.skew.broadcast.threshold",
            ByteSize.ofMib(64),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "Maximum memory size, as objects or columns, of a side that a broadcast hint"
                    + " or the optimizer broadcasts. A larger side is shuffled.");

    public static final Setting<ByteSize> SMALL_FILES = Setting.size(
            "evenkeel.join.broadcast.maxFiles",
            ByteSize.ofMib(10),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "Maximum size of the input files of a join side that is broadcast automatically, if"
                    + " those of the other side are much larger. For large files followed by a filter, the"
                    + " size after filtering is estimated from a sample. If all functions before the join are pure, a"
                    + " collection counts with its encoded size, and an aggregation that is joined with a scan with"
                    + " the size of its result, estimated from one partition."
                    + " If it is not set, the limit rises with the heap"
                    + " and the size of the other side. 0b disables automatic broadcasts.");

    public static final Setting<ByteSize> LARGE_FILES = Setting.size(
            "evenkeel.join.broadcast.minOtherFiles",
            ByteSize.ofMib(32),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "Minimum size of the input files and collections of the other (probe) side for an automatic broadcast.");

    public static final Setting<Integer> FILTERED_KEYS = Setting.integer(
            "evenkeel.join.keyFilter.maxKeys",
            8_000_000,
            0,
            1 << 26,
            "Maximum number of rows of a filtered join side from which a runtime Bloom filter is"
                    + " built. That side is shuffled first, and rows of the other side that cannot match are"
                    + " dropped before their shuffle. A small heap lowers the limit; 0 disables runtime"
                    + " filters.");

    public static final Setting<ByteSize> FILTERED_FILES = Setting.size(
            "evenkeel.join.keyFilter.minOtherFiles",
            ByteSize.ofMib(16),
            "b",
            new ByteSize(0),
            new ByteSize(Long.MAX_VALUE),
            "Minimum size of the input files and collections of the side to which a runtime filter is applied.");

    public static StrategySettings from(Configuration configuration) {
        return new StrategySettings(
                configuration.get(BROADCAST_THRESHOLD),
                configuration.get(FILTERED_KEYS),
                configuration.get(FILTERED_FILES));
    }
}
