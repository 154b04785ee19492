package io.evenkeel.internal.shuffle.format;

import io.evenkeel.id.MapIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.MalformedEncodingException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * One reducer's part of one map output: chunks of one data file, possibly interleaved with other chunks. Immutable.
 *
 * <pre>
 * varint file        number of the data file in the index
 * varint chunks      how many
 * per chunk:
 *   varlong gap      between the end of the chunk before, or the file's beginning, and this one
 *   varint length, varint rawLength, varint records, varint layout, int checksum
 * int checksum       CRC32C of shuffle, map and reducer (an int each) and of all bytes before
 * </pre>
 *
 * @param file number of the data file
 * @param chunks in file order
 */
public record IndexRow(int file, List<ChunkEntry> chunks) {

    /** The minimum size of a chunk's entry in a row; keeps a corrupt count from causing a large allocation. */
    private static final int LEAST_CHUNK_BYTES = 9;

    /** Rejects overlapping chunks. */
    public IndexRow {
        chunks = List.copyOf(chunks);
        for (int i = 1; i < chunks.size(); i++) {
            if (chunks.get(i).offset() < chunks.get(i - 1).end()) {
                throw new CorruptDataException(
                        "chunk " + i + " begins at " + chunks.get(i).offset() + ", the one before ends at "
                                + chunks.get(i - 1).end());
            }
        }
        if (file < 0) {
            throw new CorruptDataException("not a data file number: " + file);
        }
    }

    /** Returns the row of a reducer without data. */
    public static IndexRow empty() {
        return new IndexRow(0, List.of());
    }

    public boolean isEmpty() {
        return chunks.isEmpty();
    }

    /** Returns the bytes on disk. */
    public long bytes() {
        long bytes = 0;
        for (ChunkEntry chunk : chunks) {
            bytes += chunk.length();
        }
        return bytes;
    }

    /**
     * Returns the chunks in read order: by their codecs, and those of the same codecs in the order they were written.
     * The interleaving of layouts in a file depends on when memory was short; this order does not, so that a map that
     * is rerun on the same rows yields the same rows in the same order.
     *
     * @param layouts how many layouts the map output has
     */
    public List<ChunkEntry> inReadingOrder(int layouts) {
        return layouts == 1
                ? chunks
                : chunks.stream()
                        .sorted(Comparator.comparingInt(ChunkEntry::layout))
                        .toList();
    }

    public long records() {
        long records = 0;
        for (ChunkEntry chunk : chunks) {
            records += chunk.records();
        }
        return records;
    }

    /** Writes it. The checksum covers its shuffle, map and reducer, so that it can't be mistaken for another row. */
    public void write(ByteWriter out, ShuffleId shuffle, MapIndex map, int reducer) {
        int start = out.position();
        out.writeVarInt(file);
        out.writeVarInt(chunks.size());
        long end = 0;
        for (ChunkEntry chunk : chunks) {
            out.writeVarLong(chunk.offset() - end);
            end = chunk.end();
            out.writeVarInt(chunk.length());
            out.writeVarInt(chunk.rawLength());
            out.writeVarInt(chunk.records());
            out.writeVarInt(chunk.layout());
            out.writeInt(chunk.checksum());
        }
        out.writeInt(checksum(out.array(), start, out.position() - start, shuffle, map, reducer));
    }

    /**
     * Reads a row that fills exactly this part of an array.
     *
     * @throws CorruptDataException if that is not the row written for this shuffle, map and reducer
     */
    public static IndexRow read(byte[] bytes, int offset, int length, ShuffleId shuffle, MapIndex map, int reducer) {
        if (length < Integer.BYTES + 2) {
            throw new CorruptDataException(place(shuffle, map, reducer) + " has only " + length + " bytes");
        }
        int body = length - Integer.BYTES;
        ByteReader in = new ByteReader();
        in.reset(bytes, offset + body, Integer.BYTES);
        if (in.readInt() != checksum(bytes, offset, body, shuffle, map, reducer)) {
            throw new CorruptDataException(
                    place(shuffle, map, reducer) + " does not have the checksum that was written");
        }
        in.reset(bytes, offset, body);
        try {
            IndexRow row = read(in);
            if (in.remaining() > 0) {
                throw new CorruptDataException(
                        place(shuffle, map, reducer) + " has " + in.remaining() + " bytes too many");
            }
            return row;
        } catch (MalformedEncodingException e) {
            throw new CorruptDataException(place(shuffle, map, reducer) + " can't be read", e);
        }
    }

    private static String place(ShuffleId shuffle, MapIndex map, int reducer) {
        return "row of reducer " + reducer + " in the index of " + shuffle + ", " + map;
    }

    private static IndexRow read(ByteReader in) {
        int file = in.readVarInt();
        int count = in.readVarInt();
        if (count < 0 || count > in.remaining() / LEAST_CHUNK_BYTES) {
            throw new CorruptDataException("not a number of chunks: " + count);
        }
        List<ChunkEntry> chunks = new ArrayList<>(count);
        long end = 0;
        for (int i = 0; i < count; i++) {
            long offset = end + in.readVarLong();
            int length = in.readVarInt();
            int rawLength = in.readVarInt();
            int records = in.readVarInt();
            int layout = in.readVarInt();
            ChunkEntry chunk = new ChunkEntry(offset, length, rawLength, records, in.readInt(), layout);
            chunks.add(chunk);
            end = chunk.end();
        }
        return new IndexRow(file, chunks);
    }

    private static int checksum(byte[] bytes, int offset, int length, ShuffleId shuffle, MapIndex map, int reducer) {
        ByteWriter place = new ByteWriter(3 * Integer.BYTES);
        place.writeInt(shuffle.value());
        place.writeInt(map.value());
        place.writeInt(reducer);
        CRC32C crc = new CRC32C();
        crc.update(place.array(), 0, place.position());
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
