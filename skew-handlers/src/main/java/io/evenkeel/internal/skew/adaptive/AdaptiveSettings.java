package io.evenkeel.internal.skew.adaptive;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;

/**
 * The switches and thresholds of the adaptive rules. Immutable.
 *
 * @param enabled whether any rule is applied
 * @param coalesce whether small partitions are read together
 * @param advisorySize the target size of coalesced partitions
 * @param split whether a hot partition is read in parts
 * @param factor a partition is hot when it has this multiple of the work of the median
 * @param minSize and at least this size
 * @param minRecords or at least this many records
 * @param maxParts the maximum number of parts per partition
 * @param maxReplication the limit on bytes that several parts read, as a share of all bytes that are read
 * @param grid whether both sides of a join may be split
 * @param byKey whether the rows of keys that both sides of a join have may be read in parts separately from the others
 * @param byKeyMaxReplication the limit on bytes that are read again for that, as a share of all bytes that are read
 * @param sort whether the rows of one key of a sort may be split
 * @param twoStage whether a hot reducer of an aggregation is combined in parts first
 * @param twoStageMinShare if at least this share of its records is known to belong to few keys
 * @param broadcast whether a small side of a join may be read whole by all tasks
 * @param broadcastMaxSize the maximum size of a small side
 * @param largestFirst whether the largest tasks start first
 * @param cores how many tasks can compute at a time, if there are as many slots
 */
record AdaptiveSettings(
        boolean enabled,
        boolean coalesce,
        ByteSize advisorySize,
        boolean split,
        double factor,
        ByteSize minSize,
        int minRecords,
        int maxParts,
        double maxReplication,
        boolean grid,
        boolean byKey,
        double byKeyMaxReplication,
        boolean sort,
        boolean twoStage,
        double twoStageMinShare,
        boolean broadcast,
        ByteSize broadcastMaxSize,
        boolean largestFirst,
        int cores) {

    static final Setting<Boolean> ENABLED = Setting.flag(
                    "evenkeel.adaptive.enabled",
                    true,
                    "Whether to plan the tasks that read a shuffle from its runtime statistics, like"
                            + " Spark's adaptive query execution (AQE).")
            .withAliases("spark.sql.adaptive.enabled");

    static final Setting<Boolean> COALESCE = Setting.flag(
                    "evenkeel.adaptive.coalesce.enabled",
                    true,
                    "Whether to coalesce small adjacent partitions, unless the program set the partition"
                            + " count or depends on it.")
            .withAliases("spark.sql.adaptive.coalescePartitions.enabled");

    static final Setting<ByteSize> ADVISORY_SIZE = Setting.size(
                    "evenkeel.adaptive.advisoryPartitionSize",
                    ByteSize.ofMib(1),
                    "b",
                    new ByteSize(1),
                    new ByteSize(Long.MAX_VALUE),
                    "Size on disk up to which small partitions are coalesced. Coalescing never leaves fewer"
                            + " tasks than there are task slots.")
            .withAliases(
                    Alias.of("spark.sql.adaptive.advisoryPartitionSizeInBytes"),
                    Alias.of("spark.sql.adaptive.shuffle.targetPostShuffleInputSize")
                            .givingWay());

    static final Setting<Boolean> SPLIT = Setting.flag(
                    "evenkeel.adaptive.split.enabled",
                    true,
                    "Whether to split a skewed join partition across several tasks, each of which reads all"
                            + " of the other side.")
            .withAliases("spark.sql.adaptive.skewJoin.enabled");

    static final Setting<Double> FACTOR = Setting.fraction(
                    "evenkeel.adaptive.split.factor",
                    1.8,
                    1.0,
                    1000.0,
                    "A partition is skewed if its load (rows read, rows produced and bytes) exceeds this multiple of the median.")
            .withAliases("spark.sql.adaptive.skewJoin.skewedPartitionFactor");

    static final Setting<ByteSize> MIN_SIZE = Setting.size(
                    "evenkeel.adaptive.split.minSize",
                    new ByteSize(256 << 10),
                    "b",
                    new ByteSize(0),
                    new ByteSize(Long.MAX_VALUE),
                    "Minimum size on disk of a skewed partition, unless it reaches"
                            + " evenkeel.adaptive.split.minRecords.")
            .withAliases("spark.sql.adaptive.skewJoin.skewedPartitionThresholdInBytes");

    static final Setting<Integer> MIN_RECORDS = Setting.integer(
            "evenkeel.adaptive.split.minRecords",
            10_000,
            0,
            Integer.MAX_VALUE,
            "Minimum number of records that a skewed partition reads or produces, unless it reaches evenkeel.adaptive.split.minSize. Smaller tasks would cost more to start than they save.");

    static final Setting<Integer> MAX_PARTS = Setting.integer(
            "evenkeel.adaptive.split.maxParts", 1000, 2, 100_000, "Maximum number of splits of a skewed partition.");

    static final Setting<Double> MAX_REPLICATION = Setting.fraction(
            "evenkeel.adaptive.split.maxReplication",
            0.5,
            0.0,
            1000.0,
            "Maximum bytes that splitting may read repeatedly, as a fraction of the stage's input"
                    + " (or of its output, if that is larger). The chunk at each boundary, which both adjacent"
                    + " splits read, does not count.");

    static final Setting<Boolean> GRID = Setting.flag(
            "evenkeel.adaptive.grid.enabled",
            true,
            "Whether to split both sides of an inner join if both are skewed in one partition, with"
                    + " one task per pair of splits.");

    static final Setting<Boolean> BY_KEY = Setting.flag(
            "evenkeel.adaptive.byKey.enabled",
            true,
            "Whether a skewed partition that cannot be split directly is shuffled again, so that its hot keys can be split one by one.");

    static final Setting<Double> BY_KEY_MAX_REPLICATION = Setting.fraction(
            "evenkeel.adaptive.byKey.maxReplication",
            1.0,
            0.0,
            1000.0,
            "Maximum bytes that a join may shuffle again to split keys one by one, as a fraction of the stage's input (or of its output, if that is larger).");

    static final Setting<Boolean> SORT = Setting.flag(
            "evenkeel.adaptive.sort.enabled",
            true,
            "Whether a key that has a sort range of its own is split over several consecutive tasks.");

    static final Setting<Boolean> TWO_STAGE = Setting.flag(
            "evenkeel.adaptive.twoStage.enabled",
            true,
            "Whether several tasks first aggregate the splits of a skewed partition, if its rows were not combined map-side or its states are large.");

    static final Setting<Double> TWO_STAGE_MIN_SHARE = Setting.fraction(
            "evenkeel.adaptive.twoStage.minShare",
            0.5,
            0.0,
            1.0,
            "Minimum share of a skewed partition's records that must be known to have hot keys for"
                    + " two-stage aggregation. The first stage would not reduce the rows of other keys.");

    static final Setting<Boolean> BROADCAST = Setting.flag(
            "evenkeel.adaptive.broadcast.enabled",
            true,
            "Whether a skewed join becomes a broadcast join if one side turns out to be small: each"
                    + " task reads all of that side and an equal share of the other.");

    static final Setting<ByteSize> BROADCAST_MAX_SIZE = Setting.size(
                    "evenkeel.adaptive.broadcast.maxSize",
                    ByteSize.ofMib(10),
                    "b",
                    new ByteSize(0),
                    new ByteSize(Long.MAX_VALUE),
                    "Maximum size on disk of a side that adaptive execution broadcasts.")
            .withAliases(
                    Alias.of("spark.sql.adaptive.autoBroadcastJoinThreshold").meaning("-[0-9]+b?", "0b"),
                    Alias.of("spark.sql.autoBroadcastJoinThreshold")
                            .meaning("-[0-9]+b?", "0b")
                            .givingWay());

    static final Setting<Boolean> LARGEST_FIRST = Setting.flag(
            "evenkeel.adaptive.largestFirst.enabled",
            true,
            "Whether the tasks of a stage start in descending order of input size.");

    static final Setting<Integer> CORES = Setting.integer(
            "evenkeel.adaptive.cores",
            0,
            0,
            Integer.MAX_VALUE,
            "Number of CPU cores that the task slots share, which decides whether a hot group is sorted in parallel."
                    + " 0 means the processors of this machine, or on Spark one for each slot.");

    /** Returns the settings for slots that each have a core. */
    static AdaptiveSettings from(Configuration configuration) {
        return from(configuration, Integer.MAX_VALUE);
    }

    static AdaptiveSettings from(Configuration configuration, int processors) {
        return new AdaptiveSettings(
                configuration.get(ENABLED),
                configuration.get(COALESCE),
                configuration.get(ADVISORY_SIZE),
                configuration.get(SPLIT),
                configuration.get(FACTOR),
                configuration.get(MIN_SIZE),
                configuration.get(MIN_RECORDS),
                configuration.get(MAX_PARTS),
                configuration.get(MAX_REPLICATION),
                configuration.get(GRID),
                configuration.get(BY_KEY),
                configuration.get(BY_KEY_MAX_REPLICATION),
                configuration.get(SORT),
                configuration.get(TWO_STAGE),
                configuration.get(TWO_STAGE_MIN_SHARE),
                configuration.get(BROADCAST),
                configuration.get(BROADCAST_MAX_SIZE),
                configuration.get(LARGEST_FIRST),
                configuration.get(CORES) > 0 ? configuration.get(CORES) : processors);
    }
}
