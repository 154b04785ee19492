package io.evenkeel.internal.task;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.error.FetchFailedException;
import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.read.Chunk;
import io.evenkeel.internal.read.ChunkReader;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rows that lie by their keys already, written as for a single reducer and read by the same task: what works on shuffles works on
 * them, too. Its chunks stay in memory as long as there is some. Confined to the task's thread.
 *
 * <pre>
 * chunk:  records, or a block of them | number of its layout (4) | how many records (4)
 * </pre>
 */
final class LocalShuffle implements ShuffleRecords, ChunkReader {
    private static final int CHUNK_BYTES = 1 << 12;
    private static final int TRAILER = 2 * Integer.BYTES;

    private final SpillableRecords chunks;
    private final List<RecordLayout> layouts = new ArrayList<>();
    private final ByteWriter rows = new ByteWriter(0);
    private int records;
    private int layoutOfRows;
    private long bytes;
    private @Nullable RecordCursor cursor;

    LocalShuffle(SpillContext spills) {
        this.chunks = new SpillableRecords(spills);
    }

    @Override
    public void layout(RecordLayout layout) throws IOException {
        finish();
        layoutOfRows = number(layout);
    }

    private int number(RecordLayout layout) {
        if (!layouts.contains(layout)) {
            layouts.add(layout);
        }
        return layouts.indexOf(layout);
    }

    @Override
    public void write(int reducer, byte[] record, int offset, int length) throws IOException {
        rows.writeBytes(record, offset, length);
        records++;
        if (rows.position() >= CHUNK_BYTES) {
            finish();
        }
    }

    @Override
    public Optional<Blocks> blocks() {
        return Optional.of((reducer, layout, block, count) -> {
            finish();
            rows.writeBytes(block.array(), 0, block.position());
            seal(number(layout), count);
        });
    }

    /** Makes a chunk of the records that wait. */
    void finish() throws IOException {
        if (records > 0) {
            seal(layoutOfRows, records);
        }
    }

    private void seal(int layout, int count) throws IOException {
        rows.writeInt(layout);
        rows.writeInt(count);
        chunks.append(rows.array(), 0, rows.position());
        bytes += rows.position();
        rows.reset();
        records = 0;
    }

    List<RecordLayout> layouts() {
        return layouts;
    }

    long bytes() {
        return bytes;
    }

    @Override
    public @Nullable Chunk next() {
        RecordCursor read = cursor == null ? chunks.open() : cursor;
        cursor = read;
        try {
            if (!read.next()) {
                return null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        rows.reset();
        rows.writeBytes(read.array(), read.offset(), read.length()); // a spill may move it
        int length = rows.position() - TRAILER;
        ByteReader trailer = new ByteReader();
        trailer.reset(rows.array(), length, TRAILER);
        RecordLayout layout = layouts.get(trailer.readInt());
        int count = trailer.readInt();
        return new Chunk(new MapIndex(0), layout, rows.array(), 0, length, count, 0, count);
    }

    @Override
    public FetchFailedException failure(Chunk damaged, String problem, @Nullable Throwable cause) {
        throw new EngineException(ErrorCode.CORRUPT_DATA, "rows are not read as they were written: " + problem, cause);
    }

    @Override
    public void close() {
        try {
            chunks.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
