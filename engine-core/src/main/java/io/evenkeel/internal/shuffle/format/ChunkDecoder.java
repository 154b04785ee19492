package io.evenkeel.internal.shuffle.format;

import io.evenkeel.internal.shuffle.ShuffleSettings.Compression;
import java.io.Closeable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.EnumMap;
import java.util.Map;
import java.util.zip.CRC32C;

/** Verifies and decompresses chunks. Confined to one thread. Closing frees native memory and is idempotent. */
public final class ChunkDecoder implements Closeable {

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final Map<Compression, BlockCodec> codecs = new EnumMap<>(Compression.class);
    private final CRC32C crc = new CRC32C();

    /**
     * Checks a chunk against its entry.
     *
     * @param entry the chunk's index entry
     * @param chunk its bytes on disk, from index 0
     * @return the offset of its records if it is uncompressed; -1 if it needs {@link #decompress}
     * @throws CorruptDataException if it does not match the entry
     */
    public int check(ChunkEntry entry, byte[] chunk) {
        crc.reset();
        crc.update(chunk, 0, entry.length());
        if ((int) crc.getValue() != entry.checksum()) {
            throw new CorruptDataException("the chunk at offset " + entry.offset() + " (" + entry.length()
                    + " bytes) has CRC32C " + Integer.toHexString((int) crc.getValue()) + ", the index has "
                    + Integer.toHexString(entry.checksum()));
        }
        boolean isOneRawBlock = entry.length() == ChunkEncoder.HEADER_BYTES + entry.rawLength()
                && (int) INT.get(chunk, 0) == (entry.rawLength() | ChunkEncoder.RAW);
        return isOneRawBlock ? ChunkEncoder.HEADER_BYTES : -1;
    }

    /**
     * Decompresses a verified chunk.
     *
     * @param compression of the index the entry is from
     * @param entry the chunk's index entry
     * @param chunk its bytes on disk, from index 0
     * @param target receives its records, from index 0; at least {@code entry.rawLength()} long
     * @throws CorruptDataException if its blocks do not match the entry
     */
    public void decompress(Compression compression, ChunkEntry entry, byte[] chunk, byte[] target) {
        int position = 0;
        int made = 0;
        while (position < entry.length()) {
            int left = entry.length() - position - ChunkEncoder.HEADER_BYTES;
            int header = left < 0 ? 0 : (int) INT.get(chunk, position);
            int size = header & ~ChunkEncoder.RAW;
            boolean raw = header < 0;
            int room = entry.rawLength() - made;
            if (left < 0 || size > left || (raw && size > room)) {
                throw new CorruptDataException("the chunk at offset " + entry.offset() + " has a block of " + size
                        + " bytes, where " + left + " are left and " + room + " are needed");
            }
            position += ChunkEncoder.HEADER_BYTES;
            if (raw) {
                System.arraycopy(chunk, position, target, made, size);
                made += size;
            } else {
                made += codecFor(compression).decompress(chunk, position, size, target, made, room);
            }
            position += size;
        }
        if (made != entry.rawLength()) {
            throw new CorruptDataException("the chunk at offset " + entry.offset() + " holds " + made
                    + " bytes, the index has " + entry.rawLength());
        }
    }

    private BlockCodec codecFor(Compression compression) {
        return codecs.computeIfAbsent(compression, BlockCodec::of);
    }

    @Override
    public void close() {
        codecs.values().forEach(BlockCodec::close);
        codecs.clear();
    }
}
