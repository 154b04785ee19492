package io.evenkeel.internal.spill;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;

/**
 * The settings of sorting and spilling. Immutable.
 *
 * @param mergeFactor the maximum number of runs that are merged at once
 * @param pageSize the maximum size of a memory page; the first pages of a buffer are smaller, and a larger row has its own
 * @param blockSize the size of the unit in which spill files are compressed, checksummed and read
 * @param compress whether those blocks are compressed
 * @param batchSize the maximum number of rows in a block
 */
public record SpillSettings(int mergeFactor, ByteSize pageSize, ByteSize blockSize, boolean compress, int batchSize) {

    public static final Setting<Integer> MERGE_FACTOR = Setting.integer(
            "evenkeel.sort.mergeFactor",
            64,
            2,
            10_000,
            "Maximum number of spill files that are merged at once. More files are merged in" + " several passes.");

    public static final Setting<ByteSize> PAGE_SIZE = Setting.size(
                    "evenkeel.sort.pageSize",
                    ByteSize.ofMib(1),
                    "m",
                    new ByteSize(64),
                    ByteSize.ofMib(512),
                    "Maximum size of a memory page of records. The first pages of a buffer are smaller, and"
                            + " a larger record gets its own page.")
            .withAliases(Alias.of("spark.buffer.pageSize").in("b"));

    public static final Setting<ByteSize> BLOCK_SIZE = Setting.size(
            "evenkeel.spill.blockSize",
            ByteSize.ofKib(64),
            "k",
            new ByteSize(64),
            ByteSize.ofMib(64),
            "Size of a block of a spill file, the unit that is compressed, checksummed and read. A"
                    + " merge needs about twice this much memory per file.");

    public static final Setting<Boolean> COMPRESS = Setting.flag(
                    "evenkeel.spill.compress", true, "Whether to compress spill files with LZ4.")
            .withAliases("spark.shuffle.spill.compress");

    public static final Setting<Integer> BATCH_SIZE = Setting.integer(
                    "evenkeel.shuffle.spill.batchSize",
                    10_000,
                    1,
                    1 << 20,
                    "Number of records per spill batch. After each batch, or earlier if it is full, the"
                            + " current block or chunk is compressed, checksummed and written, and the memory used to"
                            + " encode large records is released.")
            .withAliases("spark.shuffle.spill.batchSize");

    public static SpillSettings from(Configuration configuration) {
        return new SpillSettings(
                configuration.get(MERGE_FACTOR),
                configuration.get(PAGE_SIZE),
                configuration.get(BLOCK_SIZE),
                configuration.get(COMPRESS),
                configuration.get(BATCH_SIZE));
    }

    public int maxPageBytes() {
        return (int) pageSize.bytes();
    }

    public int blockBytes() {
        return (int) blockSize.bytes();
    }
}
