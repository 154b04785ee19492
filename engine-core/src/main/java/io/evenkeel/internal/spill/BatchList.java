package io.evenkeel.internal.spill;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.Pages;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.BlockEncoder;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A list of rows that is appended to and then read any number of times, also by several readers at once.
 *
 * <p>The list holds serialised batches in {@link Pages}, which are off-heap if that is enabled. When memory is refused, or another
 * consumer needs it, the list moves to a {@link Spiller} and stays there. That can happen at any time: a reader only remembers the
 * number of its next block, and continues from the file. So the list needs no minimum of memory, and an abandoned reader holds
 * neither a reservation nor a file handle.
 *
 * <p>Confined to the task's thread.
 */
public final class BatchList implements MemoryConsumer, Closeable {

    private record Block(long address, int length, int rows) {}

    private final SpillContext context;
    private final RowType rowType;
    private final BlockEncoder encoder;
    private final Pages pages;
    private final List<Block> blocks = new ArrayList<>();

    /** The used and the total bytes of the last page. */
    private int used;

    private int capacity;

    /** Holds all blocks once the list has spilled. */
    private @Nullable Spiller file;

    private long rows;
    private long readerBytes;
    private boolean isFinished;
    private boolean isClosed;

    public BatchList(SpillContext context, RowType rowType) {
        this.context = context;
        this.rowType = rowType;
        this.encoder = context.blockEncoder();
        this.pages = context.memory().pages(this);
    }

    @Override
    public String name() {
        return "list of rows";
    }

    /** Returns the number of rows. */
    public long rows() {
        return rows;
    }

    /** Appends a copy of a batch. Not allowed after {@link #read}. */
    public void add(Batch batch) throws IOException {
        encoder.encode(batch, this::addSerialized);
    }

    /** Appends a copy of a batch of {@code count} rows that {@link BatchSerde} has serialised. */
    public void addSerialized(ByteWriter block, int count) throws IOException {
        if (isFinished || isClosed) {
            throw new IllegalStateException("rows cannot be added to a list that was read or closed");
        }
        rows += count;
        readerBytes = Math.max(readerBytes, Spiller.readerBytes(rowType, block, count));
        int length = block.position();
        if (file == null && capacity - used < length) {
            addPage(length);
        }
        if (file != null) {
            file.write(0, block, count);
            return;
        }
        int page = pages.count() - 1;
        pages.put(page, used, block.array(), 0, length);
        blocks.add(new Block(Pages.address(page, used), length, count));
        used += length;
    }

    /** Adds a page with room for a block, or spills. */
    private void addPage(int length) throws IOException {
        int wanted = (int)
                Math.max(length, Math.min(pages.heldBytes(), context.settings().maxPageBytes()));
        boolean isGranted = pages.add(length, wanted);
        if (file != null) { // the request has made this list spill
            pages.clear();
        } else if (isGranted) {
            used = 0;
            capacity = pages.capacity(pages.count() - 1);
        } else {
            moveToFile();
        }
    }

    @Override
    public void spill(long wantedBytes) throws IOException {
        if (!blocks.isEmpty()) {
            moveToFile();
        }
    }

    private void moveToFile() throws IOException {
        Spiller spiller = new Spiller(context, rowType, 1);
        try {
            ByteWriter bytes = new ByteWriter(0);
            for (Block block : blocks) {
                spiller.write(0, copy(block, bytes), block.rows());
            }
            if (isFinished) {
                spiller.finish();
            }
        } catch (Throwable e) {
            Closing.after(e, spiller);
            throw e;
        }
        spiller.recordSpill();
        file = spiller;
        blocks.clear();
        pages.clear();
    }

    private ByteWriter copy(Block block, ByteWriter into) {
        into.reset();
        into.skip(block.length());
        pages.get(Pages.page(block.address()), Pages.offset(block.address()), into.array(), 0, block.length());
        return into;
    }

    /** Ends the appending, so that a list on disk holds no file handle until it is read. */
    public void finish() throws IOException {
        isFinished = true;
        if (file != null) {
            file.recordSpill();
            file.finish();
        }
    }

    /** Returns the most memory that one reader holds. */
    public long readerBytes() {
        return readerBytes;
    }

    /** Returns a reader of all rows. It is valid until the list is closed, and needs no closing itself. */
    public BatchSource read() {
        isFinished = true;
        if (file != null) {
            file.recordSpill();
        }
        return new Reader();
    }

    private final class Reader implements BatchSource {

        private final ByteWriter bytes = new ByteWriter(0);
        private final BatchSerde serde = new BatchSerde();
        private final Batch batch = new Batch(rowType);
        private int nextBlock;
        private @Nullable BatchSource spilled;

        @Override
        public @Nullable Batch next() throws IOException {
            if (isClosed) {
                throw new IllegalStateException("the list is closed");
            } else if (file != null) {
                spilled = spilled == null ? file.read(0, nextBlock) : spilled;
                return spilled.next();
            } else if (nextBlock == blocks.size()) {
                return null;
            }
            Block block = blocks.get(nextBlock++);
            serde.deserialize(copy(block, bytes), batch);
            return batch;
        }
    }

    /** Frees the memory and deletes the file. Idempotent. */
    @Override
    public void close() throws IOException {
        isClosed = true;
        blocks.clear();
        pages.clear();
        if (file != null) {
            file.recordSpill();
            file.close();
        }
    }
}
