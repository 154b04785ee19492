package io.evenkeel.internal.shuffle;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.spill.SpillSettings;
import java.time.Duration;

/**
 * How shuffles are written and read. Immutable.
 *
 * @param manager which writers may be chosen
 * @param bypassMergeThreshold up to this many reducers the bypass writer is considered
 * @param consolidateFiles whether the hash writer's tasks share files
 * @param fileBuffer write buffer of one open file
 * @param compression codec of the chunks
 * @param chunkSize how many bytes a chunk holds before it is compressed; the unit of reading and checking
 * @param maxSizeInFlight the most that a reducer fetches at a time
 * @param maxRetries the number of retries of a failed fetch
 * @param retryWait the delay between retries
 * @param spillBatchSize the record count at which a spill chunk ends, regardless of its size
 */
public record ShuffleSettings(
        Manager manager,
        int bypassMergeThreshold,
        boolean consolidateFiles,
        ByteSize fileBuffer,
        Compression compression,
        ByteSize chunkSize,
        ByteSize maxSizeInFlight,
        int maxRetries,
        Duration retryWait,
        int spillBatchSize) {

    /** Which writers may be chosen. */
    public enum Manager {
        AUTO,
        SORT,
        /** An alias of {@link #SORT}. */
        TUNGSTEN_SORT,
        HASH
    }

    /** How chunks are compressed. */
    public enum Compression {
        NONE,
        LZ4,
        ZSTD
    }

    public static final Setting<Manager> MANAGER = Setting.choice(
                    "evenkeel.shuffle.manager",
                    Manager.AUTO,
                    "Selects the shuffle writers: auto chooses the best one for each shuffle, sort (alias"
                            + " tungsten-sort) uses the bypass or sort writer, and hash writes one file per reducer.")
            .withAliases(Alias.of("spark.shuffle.manager")
                    .meaning("org\\.apache\\.spark\\.shuffle\\.(sort|hash)\\.\\w+ShuffleManager", "$1")
                    .ignoring(".+\\..+", "shuffles are written by the engine itself"));

    public static final Setting<Integer> BYPASS_MERGE_THRESHOLD = Setting.integer(
                    "evenkeel.shuffle.sort.bypassMergeThreshold",
                    200,
                    0,
                    1 << 24,
                    "Maximum number of reducers for which the bypass writer, which does not sort, is used."
                            + " If it is not set and evenkeel.shuffle.manager is auto, it is 2000.")
            .withAliases("spark.shuffle.sort.bypassMergeThreshold");

    /** Up to this many reducers the bypass writer is the fastest, even if it spills; see ShuffleTable in perf. */
    private static final int AUTO_BYPASS_REDUCERS = 2000;

    public static final Setting<ByteSize> FILE_BUFFER = Setting.size(
                    "evenkeel.shuffle.file.buffer",
                    ByteSize.ofKib(32),
                    "k",
                    ByteSize.ofKib(1),
                    ByteSize.ofMib(64),
                    "Size of the write buffer of each open shuffle or spill file.")
            .withAliases(
                    Alias.of("spark.shuffle.file.buffer"),
                    Alias.of("spark.shuffle.file.buffer.kb").givingWay());

    public static final Setting<Compression> COMPRESSION = Setting.choice(
                    "evenkeel.shuffle.compression",
                    Compression.LZ4,
                    "Compression codec of shuffle files. A chunk that does not shrink is stored" + " uncompressed.")
            .withAliases(Alias.of("spark.io.compression.codec")
                    .meaning("org\\.apache\\.spark\\.io\\.(LZ4|ZStd)CompressionCodec", "$1")
                    .ignoring("(.+\\.)?(lzf|snappy)(CompressionCodec)?", "chunks are compressed by lz4 or zstd"));

    public static final Setting<ByteSize> CHUNK_SIZE = Setting.size(
            "evenkeel.shuffle.chunkSize",
            ByteSize.ofKib(64),
            "k",
            new ByteSize(64),
            ByteSize.ofMib(64),
            "Uncompressed size of a shuffle chunk, the unit that is compressed, checksummed and"
                    + " written. A larger record gets its own chunk.");

    public static final Setting<ByteSize> MAX_SIZE_IN_FLIGHT = Setting.size(
                    "evenkeel.reducer.maxSizeInFlight",
                    ByteSize.ofMib(48),
                    "m",
                    ByteSize.ofKib(1),
                    new ByteSize(Long.MAX_VALUE),
                    "Maximum bytes that one reduce task fetches at a time from executors in other"
                            + " processes. Within a process, blocks are read from their files one chunk at a time.")
            .withAliases(
                    Alias.of("spark.reducer.maxSizeInFlight"),
                    Alias.of("spark.reducer.maxMbInFlight").givingWay())
            .withoutEffectInLocalMode();

    public static final Setting<Integer> MAX_RETRIES = Setting.integer(
                    "evenkeel.shuffle.io.maxRetries", 3, 0, 1000, "Number of times a failed shuffle fetch is retried.")
            .withAliases("spark.shuffle.io.maxRetries");

    public static final Setting<Duration> RETRY_WAIT = Setting.duration(
                    "evenkeel.shuffle.io.retryWait",
                    Duration.ofSeconds(5),
                    "Wait before each retry of a shuffle fetch except the first. There is no wait if the"
                            + " data is corrupt or missing.")
            .withAliases("spark.shuffle.io.retryWait");

    public static final Setting<Boolean> CONSOLIDATE_FILES = Setting.flag(
                    "evenkeel.shuffle.consolidateFiles",
                    false,
                    "Whether the hash writer reuses one group of files per task slot. The other writers do"
                            + " not need this.")
            .withAliases("spark.shuffle.consolidateFiles");

    public static ShuffleSettings from(Configuration configuration) {
        boolean byRule = configuration.get(MANAGER) == Manager.AUTO && !configuration.isSet(BYPASS_MERGE_THRESHOLD);
        return new ShuffleSettings(
                configuration.get(MANAGER),
                byRule ? AUTO_BYPASS_REDUCERS : configuration.get(BYPASS_MERGE_THRESHOLD),
                configuration.get(CONSOLIDATE_FILES),
                configuration.get(FILE_BUFFER),
                configuration.get(COMPRESSION),
                configuration.get(CHUNK_SIZE),
                configuration.get(MAX_SIZE_IN_FLIGHT),
                configuration.get(MAX_RETRIES),
                configuration.get(RETRY_WAIT),
                configuration.get(SpillSettings.BATCH_SIZE));
    }
}
