package io.evenkeel.internal.shuffle.format;

import io.evenkeel.internal.shuffle.ShuffleSettings.Compression;
import java.io.Closeable;

/** Compresses single blocks. Confined to one thread; holds native memory until it is closed. */
interface BlockCodec extends Closeable {

    static BlockCodec of(Compression compression) {
        return switch (compression) {
            case NONE -> new NoBlockCodec();
            case LZ4 -> new Lz4BlockCodec();
            case ZSTD -> new ZstdBlockCodec();
        };
    }

    /**
     * Compresses a block.
     *
     * @param room the capacity of the target
     * @return the compressed length, or -1 if that does not fit
     */
    int compress(byte[] source, int offset, int length, byte[] target, int targetOffset, int room);

    /**
     * Decompresses a block.
     *
     * @param room the capacity of the target
     * @return the decompressed length
     * @throws CorruptDataException if it is corrupt or does not fit
     */
    int decompress(byte[] source, int offset, int length, byte[] target, int targetOffset, int room);

    @Override
    void close();
}
