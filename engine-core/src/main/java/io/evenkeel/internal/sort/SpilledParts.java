package io.evenkeel.internal.sort;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A spill file with blocks of several partitions, which are read partition by partition once all are written. Of each block it
 * remembers a few bytes. Confined to the task's thread; closing deletes the file, and is idempotent.
 *
 * <pre>
 * remembered:  position (varlong) | length (varint) | rows (varint) | CRC32C (4)
 * </pre>
 */
public final class SpilledParts implements Closeable {
    private final SpillContext context;
    private final Path path;
    private final WritableFile written;
    private final ByteWriter[] entries;
    private final long[] bytes;
    private final CRC32C crc = new CRC32C();
    private @Nullable ReadableFile file;
    private long rows;
    private long counted;
    private boolean isClosed;

    public SpilledParts(SpillContext context, int partitions) throws IOException {
        this.context = context;
        this.entries = new ByteWriter[partitions];
        this.bytes = new long[partitions];
        Arrays.setAll(entries, partition -> new ByteWriter(0));
        this.path = context.newFile();
        this.written = context.files().create(path);
    }

    /** Appends a block of so many rows. */
    public void write(int partition, ByteWriter block, int count) throws IOException {
        ByteWriter entry = entries[partition];
        entry.writeVarLong(written.position());
        entry.writeVarInt(block.position());
        entry.writeVarInt(count);
        entry.writeInt(checksum(block));
        written.write(block.array(), 0, block.position());
        bytes[partition] += block.position() + (long) Long.BYTES * count;
        rows += count;
    }

    private int checksum(ByteWriter block) {
        crc.reset();
        crc.update(block.array(), 0, block.position());
        return (int) crc.getValue();
    }

    /** Counts what was written since the last time as a spill. */
    public void count() {
        if (rows > 0) {
            context.counters().addSpill(rows, written.position() - counted);
            counted = written.position();
            rows = 0;
        }
    }

    /** Ends the writing. */
    public void finish() throws IOException {
        written.close();

        file = context.files().open(path);
    }

    /** How large a partition is, to compare it with others: its bytes, and a word for each row. */
    public long size(int partition) {
        return bytes[partition];
    }

    /** What {@link #read} goes through for the blocks of a partition. */
    public ByteReader blocks(int partition) {
        return new ByteReader(entries[partition].toByteArray());
    }

    /** Reads the next block; gives how many rows it has, 0 at the end. */
    public int read(ByteReader blocks, ByteWriter into) throws IOException {
        if (blocks.remaining() == 0) {
            return 0;
        }
        long position = blocks.readVarLong();
        into.reset();
        into.skip(blocks.readVarInt());
        int count = blocks.readVarInt();
        try {
            Objects.requireNonNull(file).readFully(position, into.array(), 0, into.position());
        } catch (EOFException e) {
            throw SpillBlocks.corrupt(path, position, "the file was cut", e);
        }
        if (checksum(into) != blocks.readInt()) {
            throw SpillBlocks.corrupt(path, position, "the block's checksum is wrong", null);
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            Cleanup cleanup = new Cleanup();
            cleanup.run(file == null ? written::close : file::close);
            cleanup.run(() -> context.files().delete(path));
            cleanup.throwFailure();
        }
    }
}
