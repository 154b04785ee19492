package io.evenkeel.internal.exec.broadcast;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;

/**
 * The settings for transferring broadcast values. Immutable.
 *
 * @param blockSize the size of a piece before compression
 * @param compress whether pieces are compressed
 * @param maxSize the largest value, encoded
 */
public record BroadcastSettings(ByteSize blockSize, boolean compress, ByteSize maxSize) {

    public static final Setting<ByteSize> BLOCK_SIZE = Setting.size(
                    "evenkeel.broadcast.blockSize",
                    ByteSize.ofMib(4),
                    "m",
                    new ByteSize(1024),
                    ByteSize.ofMib(512),
                    "Size, before compression, of the blocks in which a broadcast value is transferred.")
            .withAliases(Alias.of("spark.broadcast.blockSize").in("k"));

    public static final Setting<Boolean> COMPRESS = Setting.flag(
                    "evenkeel.broadcast.compress", true, "Whether to compress broadcast values with LZ4.")
            .withAliases("spark.broadcast.compress");

    public static final Setting<ByteSize> MAX_SIZE = Setting.size(
            "evenkeel.broadcast.maxSize",
            ByteSize.ofMib(1024),
            "m",
            new ByteSize(1024),
            ByteSize.ofMib(2047),
            "Maximum encoded size of a broadcast value. Each executor holds the entire value.");

    public static BroadcastSettings from(Configuration configuration) {
        return new BroadcastSettings(
                configuration.get(BLOCK_SIZE), configuration.get(COMPRESS), configuration.get(MAX_SIZE));
    }
}
