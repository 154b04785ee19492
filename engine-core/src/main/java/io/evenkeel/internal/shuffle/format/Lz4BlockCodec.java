package io.evenkeel.internal.shuffle.format;

import io.evenkeel.internal.codec.compression.Lz4;
import net.jpountz.lz4.LZ4Exception;

/**
 * LZ4 blocks; the safe decompressor checks every bound. The library is loaded by the first block that is compressed:
 * most stay uncompressed, and loading takes longer than a small job.
 *
 * <p>Thread-safe: holds no state.
 */
final class Lz4BlockCodec implements BlockCodec {

    @Override
    public int compress(byte[] source, int offset, int length, byte[] target, int targetOffset, int room) {
        try {
            return Lz4.compressor().compress(source, offset, length, target, targetOffset, room);
        } catch (LZ4Exception e) {
            return -1; // the library reports a full target this way
        }
    }

    @Override
    public int decompress(byte[] source, int offset, int length, byte[] target, int targetOffset, int room) {
        try {
            return Lz4.decompressor().decompress(source, offset, length, target, targetOffset, room);
        } catch (LZ4Exception e) {
            throw new CorruptDataException("a corrupt LZ4 block of " + length + " bytes", e);
        }
    }

    @Override
    public void close() {}
}
