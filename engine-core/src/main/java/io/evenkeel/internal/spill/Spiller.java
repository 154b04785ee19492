package io.evenkeel.internal.spill;

import io.evenkeel.error.Cleanup;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.compression.Lz4;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.storage.WritableFile;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.BlockEncoder;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Compressor;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file of batches, each tagged with a partition. All operators spill through it: a sorted run and a
 * {@link BatchList} use one partition, and a {@link PartitionedSpill} uses one per range of hashes.
 *
 * <p>Batches are written first. The first {@link #read} ends the writing; from then on any number of readers may read
 * any partition, in the order in which its rows were written. The file is created by the first write and deleted by
 * {@link #close}.
 *
 * <p>The file is a sequence of blocks, each a serialised batch that is compressed with LZ4 if that makes it smaller.
 * All metadata stays in memory, so a block that is corrupt, truncated or misplaced fails with
 * {@link ErrorCode#CORRUPT_DATA}.
 *
 * <pre>
 * index entry:  position (varlong) | stored length (varint) | raw length (varint) | rows (varint) | CRC32C of the stored bytes (4)
 * </pre>
 *
 * <p>A spiller reserves no memory, so it can be used from {@code MemoryConsumer.spill}. Confined to the task's thread.
 */
public final class Spiller implements Closeable {

    /** A larger block holds a single huge row. It is not compressed, which would need a second copy of it. */
    private static final int MAX_COMPRESSED_BYTES = 1 << 23;

    /** After a block that LZ4 shrinks by less than an eighth, this many are written without trying. */
    private static final int UNTRIED_BLOCKS = 15;

    private final SpillContext context;
    private final RowType rowType;
    private final ByteWriter[] indexes;
    private final long[] sizes;
    private final CRC32C crc = new CRC32C();

    private @Nullable Path path;
    private @Nullable WritableFile output;
    private @Nullable ReadableFile input;
    private boolean isFinished;
    private boolean isClosed;

    private int untried;
    private long readerBytes;
    private long unrecordedRows;
    private long unrecordedBytes;

    public Spiller(SpillContext context, RowType rowType, int partitions) {
        this.context = context;
        this.rowType = rowType;
        this.indexes = new ByteWriter[partitions];
        this.sizes = new long[partitions];
        Arrays.setAll(indexes, partition -> new ByteWriter(0));
    }

    /** Appends all remaining rows of a source to a partition. */
    public void write(int partition, BatchSource source) throws IOException {
        BlockEncoder encoder = context.blockEncoder();
        for (Batch rows = source.next(); rows != null; rows = source.next()) {
            encoder.encode(rows, (block, count) -> write(partition, block, count));
        }
    }

    /** Appends a batch to a partition. */
    public void write(int partition, Batch rows) throws IOException {
        context.blockEncoder().encode(rows, (block, count) -> write(partition, block, count));
    }

    /** Appends a batch that {@link BatchSerde} has serialised. */
    void write(int partition, ByteWriter block, int rows) throws IOException {
        if (isFinished) {
            throw new IllegalStateException("a spill file cannot be written after it was read or closed");
        }
        WritableFile file = output();
        ByteWriter stored = compress(block);
        long position = file.position();
        file.write(stored.array(), 0, stored.position());
        ByteWriter index = indexes[partition];
        index.writeVarLong(position);
        index.writeVarInt(stored.position());
        index.writeVarInt(block.position());
        index.writeVarInt(rows);
        index.writeInt(checksum(stored));
        sizes[partition] += block.position() + (long) Long.BYTES * rows;
        readerBytes = Math.max(readerBytes, readerBytes(rowType, block, rows));
        unrecordedRows += rows;
        unrecordedBytes += stored.position();
    }

    private WritableFile output() throws IOException {
        if (output == null) {
            path = path == null ? context.newFile() : path;
            output = context.files().create(path);
        }
        return output;
    }

    /** Returns the bytes to store: the compressed block, or the block itself. */
    private ByteWriter compress(ByteWriter block) {
        int length = block.position();
        if (!context.settings().compress() || length > MAX_COMPRESSED_BYTES) {
            return block;
        } else if (untried > 0) {
            untried--;
            return block;
        }
        LZ4Compressor lz4 = Lz4.compressor();
        ByteWriter compressed = context.compressionBuffer();
        int capacity = lz4.maxCompressedLength(length);
        compressed.skip(capacity);
        compressed.truncate(lz4.compress(block.array(), 0, length, compressed.array(), 0, capacity));
        untried = compressed.position() > length - length / 8 ? UNTRIED_BLOCKS : 0;
        return compressed.position() < length ? compressed : block;
    }

    private int checksum(ByteWriter bytes) {
        crc.reset();
        crc.update(bytes.array(), 0, bytes.position());
        return (int) crc.getValue();
    }

    /** Counts the rows written since the last call, if there are any, as one spill in the task's metrics. */
    public void recordSpill() {
        if (unrecordedRows > 0) {
            context.counters().addSpill(unrecordedRows, unrecordedBytes);
            unrecordedRows = 0;
            unrecordedBytes = 0;
        }
    }

    /** Ends the writing and releases the file handle. Idempotent. */
    public void finish() throws IOException {
        isFinished = true;
        WritableFile file = output;
        output = null;
        if (file != null) {
            file.close();
        }
    }

    /** Returns the uncompressed bytes of a partition plus eight per row, as a measure for comparing partitions. */
    public long size(int partition) {
        return sizes[partition];
    }

    /** Returns the most memory that one reader holds: a block and its batch. */
    public long readerBytes() {
        return readerBytes;
    }

    static long readerBytes(RowType rowType, ByteWriter block, int rows) {
        return 2L * block.position() + (long) Long.BYTES * rows * rowType.columns();
    }

    /** Returns a reader of a partition. It is valid until this spiller is closed, and needs no closing itself. */
    public BatchSource read(int partition) {
        return read(partition, 0);
    }

    /** Returns a reader that starts at a block of a partition and returns one batch per block. */
    BatchSource read(int partition, int firstBlock) {
        isFinished = true;
        Reader reader = new Reader(indexes[partition]);
        for (int block = 0; block < firstBlock; block++) {
            reader.nextEntry();
        }
        return reader;
    }

    private record Entry(long position, int storedLength, int rawLength, int rows, int checksum) {}

    private final class Reader implements BatchSource {

        private final ByteReader index = new ByteReader();
        private final ByteWriter block = new ByteWriter(0);
        private final BatchSerde serde = new BatchSerde();
        private final Batch batch = new Batch(rowType);

        Reader(ByteWriter entries) {
            index.reset(entries.array(), 0, entries.position());
        }

        Entry nextEntry() {
            return new Entry(
                    index.readVarLong(), index.readVarInt(), index.readVarInt(), index.readVarInt(), index.readInt());
        }

        @Override
        public @Nullable Batch next() throws IOException {
            if (index.remaining() == 0) {
                return null;
            }
            Entry entry = nextEntry();
            load(entry, block);
            serde.deserialize(block, batch);
            return batch;
        }
    }

    private void load(Entry entry, ByteWriter block) throws IOException {
        block.reset();
        block.skip(entry.rawLength());
        ByteWriter stored = block;
        if (entry.storedLength() < entry.rawLength()) {
            stored = context.compressionBuffer();
            stored.skip(entry.storedLength());
        }
        try {
            input().readFully(entry.position(), stored.array(), 0, entry.storedLength());
        } catch (EOFException e) {
            throw corrupt(entry, "the file is truncated", e);
        }
        if (checksum(stored) != entry.checksum()) {
            throw corrupt(entry, "the block's checksum is wrong", null);
        }
        if (stored != block) {
            Lz4.decompressor().decompress(stored.array(), 0, stored.position(), block.array(), 0, entry.rawLength());
        }
    }

    private ReadableFile input() throws IOException {
        if (isClosed) {
            throw new IllegalStateException("the spill file is closed");
        } else if (input == null) {
            finish();
            input = context.files().open(Objects.requireNonNull(path));
        }
        return input;
    }

    private EngineException corrupt(Entry entry, String problem, @Nullable Throwable cause) {
        return new EngineException(
                ErrorCode.CORRUPT_DATA,
                "spill file " + path + " is corrupt at byte " + entry.position() + ": " + problem
                        + ". The disk may be failing; evenkeel.local.dirs sets the directories.",
                cause);
    }

    /** Deletes the file. Idempotent. */
    @Override
    public void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        Cleanup cleanup = new Cleanup();
        cleanup.run(this::finish);
        if (input != null) {
            cleanup.run(input::close);
        }
        Path file = path;
        if (file != null) {
            cleanup.run(() -> context.files().delete(file));
        }
        cleanup.throwFailure();
    }
}
