package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.shuffle.format.ChunkEntry;
import io.evenkeel.internal.shuffle.format.FileAppender;
import io.evenkeel.internal.shuffle.format.IndexRow;
import io.evenkeel.internal.shuffle.format.ReducerWriter;
import io.evenkeel.internal.storage.ReadableFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The chunks of one reducer, in order: those at their final position in the data file, then the spilled runs, then
 * those retained in memory. Each chunk has a few bytes of metadata. Confined to the task's thread.
 *
 * <pre>
 * entries, per chunk:  varint length, varint rawLength, varint records, varint layout, int checksum
 * places, per chunk at its final position, then per run:
 *                      varlong offset of the chunk, or of the run's first and varint chunks
 * </pre>
 */
final class Segment {

    /** The maximum metadata bytes per chunk, including unused array capacity. */
    static final int ENTRY_BYTES = 24;

    /** The memory overhead of a retained chunk. */
    private static final long KEPT_BYTES = 24;

    private static final int FIRST_BYTES = 32;

    private final ByteWriter entries = new ByteWriter(FIRST_BYTES);
    private final ByteWriter places = new ByteWriter(FIRST_BYTES);
    private final List<byte[]> kept = new ArrayList<>(0);
    private long keptBytes;
    private long keptRecords;
    private int placed;
    private int written;
    private int runCount;

    /** Returns the memory needed to retain a chunk. */
    static long keptBytes(ChunkEntry entry) {
        return KEPT_BYTES + entry.length();
    }

    long keptBytes() {
        return keptBytes;
    }

    long keptRecords() {
        return keptRecords;
    }

    boolean keepsAny() {
        return !kept.isEmpty();
    }

    /** Records a chunk at its final position in the data file; such chunks precede all others. */
    void place(ChunkEntry entry) {
        remember(entry);
        places.writeVarLong(entry.offset());
        placed++;
    }

    /** Retains an encoded chunk in memory. */
    void keep(ChunkEntry entry, byte[] chunk) {
        remember(entry);
        kept.add(chunk);
        keptBytes += keptBytes(entry);
        keptRecords += entry.records();
    }

    /**
     * Begins a run by writing the retained chunks. {@link #wrote} can add more before {@link #endRun}.
     *
     * @return the number of chunks written
     */
    int beginRun(FileAppender out) throws IOException {
        places.writeVarLong(out.position());
        for (byte[] chunk : kept) {
            out.write(chunk, 0, chunk.length);
        }
        int chunks = kept.size();
        kept.clear();
        keptBytes = 0;
        keptRecords = 0;
        return chunks;
    }

    /** Records a chunk that was appended to the current run. */
    void wrote(ChunkEntry entry) {
        remember(entry);
    }

    void endRun(int chunks) {
        places.writeVarInt(chunks);
        written += chunks;
        runCount++;
    }

    private void remember(ChunkEntry entry) {
        entries.writeVarInt(entry.length());
        entries.writeVarInt(entry.rawLength());
        entries.writeVarInt(entry.records());
        entries.writeVarInt(entry.layout());
        entries.writeInt(entry.checksum());
    }

    /** Returns all chunks as one index row. All must have been written, and the runs must be contiguous. */
    IndexRow row() {
        if (!kept.isEmpty()) {
            throw new IllegalStateException(kept.size() + " chunks are not written yet");
        }
        if (written == 0) {
            return IndexRow.empty();
        }
        ByteReader run = reader(places);
        return new IndexRow(0, chunks(reader(entries), run.readVarLong(), written));
    }

    /**
     * Moves all chunks to a data file.
     *
     * @param source the file that contains the runs; null if there are none
     */
    void moveTo(ReducerWriter out, @Nullable ReadableFile source) throws IOException {
        ByteReader in = reader(entries);
        ByteReader run = reader(places);
        for (int i = 0; i < placed; i++) {
            out.place(chunk(in, run.readVarLong()));
        }
        for (int i = 0; i < runCount; i++) {
            long offset = run.readVarLong();
            IndexRow row = new IndexRow(0, chunks(in, offset, run.readVarInt()));
            out.copy(Objects.requireNonNull(source, "runs are in a file"), row);
        }
        for (byte[] chunk : kept) {
            out.copy(chunk, chunk(in, 0));
        }
        kept.clear();
    }

    private static List<ChunkEntry> chunks(ByteReader in, long start, int count) {
        List<ChunkEntry> chunks = new ArrayList<>(count);
        long offset = start;
        for (int i = 0; i < count; i++) {
            ChunkEntry chunk = chunk(in, offset);
            chunks.add(chunk);
            offset = chunk.end();
        }
        return chunks;
    }

    private static ChunkEntry chunk(ByteReader in, long offset) {
        int length = in.readVarInt();
        int rawLength = in.readVarInt();
        int records = in.readVarInt();
        int layout = in.readVarInt();
        return new ChunkEntry(offset, length, rawLength, records, in.readInt(), layout);
    }

    private static ByteReader reader(ByteWriter bytes) {
        ByteReader in = new ByteReader();
        in.reset(bytes.array(), 0, bytes.position());
        return in;
    }
}
