package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.format.ChunkEncoder;
import io.evenkeel.internal.shuffle.format.ChunkEntry;
import io.evenkeel.internal.shuffle.format.FileAppender;
import io.evenkeel.internal.shuffle.format.IndexCommit;
import io.evenkeel.internal.shuffle.format.IndexRow;
import io.evenkeel.internal.shuffle.format.LayoutTable;
import io.evenkeel.internal.shuffle.format.ReducerWriter;
import io.evenkeel.internal.shuffle.format.ShuffleCommit;
import io.evenkeel.internal.storage.ReadableFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the rows of one attempt by reducer. Each reducer's buffer starts small and grows to the chunk size. While
 * chunks stay uncompressed, because they fit in the page cache, a full buffer is appended to the data file at once.
 * Later chunks are compressed and retained while memory lasts; otherwise they are spilled to the {@link SegmentSink}
 * reducer by reducer, so that each reducer's chunks are contiguous.
 *
 * <p>Large batches become chunks without being buffered. Rows of one reducer and layout keep their arrival order.
 *
 * <p>Memory: the memory for encoding and committing is acquired at the start, with a little for buffers, so that a row
 * can always be accepted. Buffers and chunks acquire memory on demand. Acquiring can call {@link #spill} on this
 * object, so state read before an acquisition is not relied on after it. Memory that depends only on the number of
 * reducers is not tracked.
 *
 * <p>Confined to the task's thread. After a failure it can only be closed.
 */
public final class SegmentedRows implements MemoryConsumer, AutoCloseable {

    private enum State {
        OPEN,
        BUSY,
        FAILED,
        ENDED,
        CLOSED
    }

    private final String name;
    private final ShuffleSpec spec;
    private final ShuffleWriteContext context;
    private final SegmentSink sink;
    private final BufferForecast forecast;
    private final int chunkBytes;
    private final LayoutTable layouts = new LayoutTable();
    private final Lanes lanes;
    private final @Nullable Segment[] segments;
    private final ChunkEncoder encoder;
    private final DirectChunkWriter placed;
    private final ChunkScratch scratch;
    private final SegmentMemory memory;

    private State state = State.OPEN;
    private @Nullable RecordLayout announced;
    private @Nullable Lane lane;

    private long records;
    private long chunks;

    /** The part of the used memory that holds retained chunks. */
    private long keptBytes;

    private SegmentedRows(
            String name, ShuffleSpec spec, ShuffleWriteContext context, SegmentSink sink, BufferForecast forecast) {
        this.name = name;
        this.spec = spec;
        this.context = context;
        this.sink = sink;
        this.forecast = forecast;
        this.chunkBytes = Math.toIntExact(context.settings().chunkSize().bytes());
        this.lanes = new Lanes(spec.reducers());
        this.segments = new Segment[spec.reducers()];
        this.encoder = new ChunkEncoder(context.settings(), context.raw());
        this.placed = new DirectChunkWriter(sink, encoder);
        this.scratch = new ChunkScratch(context.settings());
        this.memory = new SegmentMemory(context.memory(), this, forecast.firstBytes(spec.shuffle()));
    }

    /**
     * Returns a new instance that has acquired its minimum memory, including one file write buffer.
     *
     * @param name the writer's name, for messages
     * @param sink receives the chunks that do not fit in memory
     * @param forecast the buffer size estimate that the shuffle's attempts share; this attempt updates it
     */
    public static SegmentedRows open(
            String name, ShuffleSpec spec, ShuffleWriteContext context, SegmentSink sink, BufferForecast forecast)
            throws IOException {
        SegmentedRows rows = new SegmentedRows(name, spec, context, sink, forecast);
        ShuffleSettings settings = context.settings();
        long fixed = ChunkEncoder.memoryBytes(settings)
                + ChunkScratch.memoryBytes(settings)
                + ShuffleCommit.bufferBytes(settings)
                + IndexCommit.memoryBytes();
        try {
            rows.memory.open(fixed);
            return rows;
        } catch (IOException | RuntimeException e) {
            rows.close();
            throw e;
        }
    }

    @Override
    public String name() {
        return name;
    }

    /** Sets the layout of the following rows. */
    public void layout(RecordLayout layout) {
        checkOpen();
        announced = layout;
    }

    /** Adds a serialised batch of {@code count} rows; the bytes are copied. */
    public void write(int reducer, byte[] bytes, int offset, int length, int count) throws IOException {
        checkOpen();
        Objects.checkFromIndexSize(offset, length, bytes.length);
        boolean noLayout = lane == null && announced == null;
        if (noLayout || reducer < 0 || reducer >= spec.reducers()) {
            throw new IllegalArgumentException(
                    noLayout
                            ? "a record before its layout"
                            : "reducer " + reducer + " of " + spec.reducers() + " in " + spec.shuffle());
        }
        try {
            ReducerWriter.checkLength(length);
            Lane taken = takeUpLayout();
            memory.settleEntries(chunks);
            put(taken, reducer, bytes, offset, length, count);
            records += count;
        } catch (IOException | RuntimeException | Error e) {
            state = State.FAILED;
            throw e;
        }
    }

    /** Returns the lane of the announced layout, switching to it on its first row. */
    private Lane takeUpLayout() throws IOException {
        Lane taken = lane;
        if (announced != null || taken == null) {
            taken = laneOf(layouts.numberOf(Objects.requireNonNull(announced)));
            lane = taken;

            announced = null;
        }
        return taken;
    }

    private Lane laneOf(int layout) throws IOException {
        Lane found = lanes.of(layout);
        if (found.layout() != layout) {
            for (int reducer = 0; reducer < spec.reducers(); reducer++) {
                seal(found, reducer);
            }
            found.begin(layout);
        }
        return found;
    }

    private void put(Lane taken, int reducer, byte[] bytes, int offset, int length, int count) throws IOException {
        if (count > 1 && length >= chunkBytes / 4 && placed.takesNext()) {
            writeAlone(taken.layout(), reducer, bytes, offset, length, count);
            return;
        }
        ReducerBuffer buffer = taken.of(reducer);
        if (!buffer.takes(length, count, chunkBytes)) {
            seal(taken, reducer);
        }
        boolean hasRoom = length <= buffer.capacity() - buffer.filled();
        if (length <= chunkBytes && (hasRoom || grow(buffer, length))) {
            buffer.add(bytes, offset, length, count);
        } else {
            writeAlone(taken.layout(), reducer, bytes, offset, length, count);
        }
    }

    /** Grows the buffer for a row. Returns false if memory is unavailable; the buffer is then empty. */
    private boolean grow(ReducerBuffer buffer, int length) throws IOException {
        while (true) {
            int old = buffer.capacity();
            int capacity = buffer.capacityFor(length, memory.firstBytes(), chunkBytes);
            int more = capacity - old;
            if (memory.reserve(more)) {
                if (buffer.capacity() == old) {
                    buffer.grow(context.memory().newBytes(capacity));
                    return true;
                }
                memory.free(more); // the acquisition spilled this buffer
            } else if (memory.usedBytes() > 0) {
                writeOut(true);
            } else {
                return false;
            }
        }
    }

    /** Encodes the buffered rows as a chunk, and retains it if memory is available. */
    private void seal(Lane sealed, int reducer) throws IOException {
        ReducerBuffer buffer = sealed.filled(reducer);
        if (buffer == null) {
            return;
        }
        if (placed.takesNext()) {
            place(segmentOf(reducer), sealed, buffer);
            return;
        }
        ChunkEntry entry = scratch.encode(encoder, sealed.layout(), buffer);
        buffer.clear();
        chunks++;
        Segment segment = segmentOf(reducer);
        long bytes = Segment.keptBytes(entry);
        if (memory.reserve(bytes)) { // this may spill the segment, but not the scratch buffer
            segment.keep(entry, scratch.copy());
            keptBytes += bytes;
            return;
        }
        FileAppender out = sink.begin(reducer);
        int run = writeKept(segment, out);
        byte[] chunk = scratch.copy();
        out.write(chunk, 0, chunk.length);
        segment.wrote(entry);
        segment.endRun(run + 1);
        sink.end();
    }

    /** Writes a chunk to its final position in the data file and returns its stored size in bytes. */
    private long place(Segment segment, Lane lane, ReducerBuffer buffer) throws IOException {
        ChunkEntry entry = placed.write(lane.layout(), buffer.bytes(), 0, buffer.filled(), buffer.records());
        segment.place(entry);
        buffer.clear();
        chunks++;
        return entry.length();
    }

    private long placeBuffered(Segment segment, int reducer) throws IOException {
        long bytes = 0;
        for (Lane each : lanes) {
            ReducerBuffer buffer = each.filled(reducer);
            bytes += buffer == null ? 0 : place(segment, each, buffer);
        }
        return bytes;
    }

    private Segment segmentOf(int reducer) {
        Segment segment = segments[reducer];
        if (segment == null) {
            segment = new Segment();
            segments[reducer] = segment;
        }
        return segment;
    }

    /** Writes rows as a separate chunk, after all earlier rows of their reducer. */
    private void writeAlone(int layout, int reducer, byte[] bytes, int offset, int length, int count)
            throws IOException {
        Segment segment = segmentOf(reducer);
        if (placed.takesNext()) {
            placeBuffered(segment, reducer);
            segment.place(placed.write(layout, bytes, offset, length, count));
            chunks++;
            return;
        }
        FileAppender out = sink.begin(reducer);
        int run = writeKept(segment, out) + writeBuffered(segment, reducer, out);
        segment.wrote(encoder.encode(out, layout, bytes, offset, length, count));
        segment.endRun(run + 1);
        sink.end();
        chunks++;
    }

    private int writeKept(Segment segment, FileAppender out) throws IOException {
        long bytes = segment.keptBytes();
        int count = segment.beginRun(out);
        keptBytes -= bytes;
        memory.free(bytes);
        return count;
    }

    /** Writes a reducer's buffered rows; the buffers keep their memory. */
    private int writeBuffered(Segment segment, int reducer, FileAppender out) throws IOException {
        int count = 0;
        for (Lane each : lanes) {
            ReducerBuffer buffer = each.filled(reducer);
            if (buffer != null) {
                segment.wrote(encoder.encode(out, each.layout(), buffer.bytes(), 0, buffer.filled(), buffer.records()));
                buffer.clear();
                count++;
            }
        }
        chunks += count;
        return count;
    }

    /** Spills only if that frees memory: the retained chunks if they free enough, otherwise everything. */
    @Override
    public void spill(long wantedBytes) throws IOException {
        if (state == State.OPEN && memory.canShrink()) {
            writeOut(keptBytes < Math.max(wantedBytes, memory.usedBytes() / 2));
        }
    }

    /** Spills each reducer's retained chunks, and also its buffered rows if {@code whole}. */
    private void writeOut(boolean whole) throws IOException {
        state = State.BUSY;
        try {
            long spilledRecords = 0;
            long spilledBytes = 0;
            for (int reducer = 0; reducer < spec.reducers(); reducer++) {
                long buffered = whole ? lanes.records(reducer) : 0;
                Segment segment = segments[reducer];
                if (buffered > 0 || (segment != null && segment.keepsAny())) {
                    segment = segmentOf(reducer);
                    spilledRecords += buffered + segment.keptRecords();
                    spilledBytes += writeOut(segment, reducer, whole);
                }
            }
            if (spilledRecords > 0) {
                context.counters().addSpill(spilledRecords, spilledBytes);
            }
            if (whole) {
                lanes.forEach(Lane::drop);
                memory.freeAll();
            }
            memory.shrink();
            state = State.OPEN;
        } finally {
            if (state == State.BUSY) {
                state = State.FAILED;
            }
        }
    }

    private long writeOut(Segment segment, int reducer, boolean whole) throws IOException {
        if (placed.takesNext()) {
            return placeBuffered(segment, reducer); // no chunks are retained
        }
        FileAppender out = sink.begin(reducer);
        long start = out.position();
        int run = writeKept(segment, out);
        if (whole) {
            run += writeBuffered(segment, reducer, out);
        }
        segment.endRun(run);
        long bytes = out.position() - start;
        sink.end();
        return bytes;
    }

    /**
     * Ends the input. Each reducer's rows are then consumed, once, by {@link #store} or {@link #moveTo}.
     *
     * @throws IllegalStateException if it has failed or ended
     */
    public void end() {
        checkOpen();
        forecast.ended(spec.shuffle(), lanes.bytes() / spec.reducers(), chunkBytes);
        state = State.ENDED;
    }

    /**
     * Writes a reducer's remaining in-memory rows to the sink.
     *
     * @return all its chunks, which are contiguous in the sink's file
     */
    public IndexRow store(int reducer) throws IOException {
        Segment segment = segments[reducer];
        if (lanes.records(reducer) > 0 || (segment != null && segment.keepsAny())) {
            segment = segmentOf(reducer);
            writeOut(segment, reducer, true);
        }
        return segment == null ? IndexRow.empty() : segment.row();
    }

    /**
     * Moves a reducer's chunks and buffered rows to a data file.
     *
     * @param written the sink's file, shared by all reducers; null if the sink was never used
     */
    public void moveTo(ReducerWriter out, int reducer, @Nullable ReadableFile written) throws IOException {
        Segment segment = segments[reducer];
        if (segment != null) {
            segment.moveTo(out, written);
        }
        for (Lane each : lanes) {
            ReducerBuffer buffer = each.filled(reducer);
            if (buffer != null) {
                out.chunk(each.layout(), buffer.bytes(), 0, buffer.filled(), buffer.records());
                buffer.drop();
            }
        }
    }

    /** Returns a writer for the final data file, for use after {@link #end}. */
    public ReducerWriter writerTo(ShuffleCommit commit) {
        return new ReducerWriter(commit.data(), encoder);
    }

    /** Returns the number of rows added. */
    public long records() {
        return records;
    }

    /** Returns the row layouts, indexed by the layout numbers in the chunks. */
    public List<RecordLayout> layouts() {
        return layouts.layouts();
    }

    /** Releases memory and native buffers; the files are left to their owner. Idempotent. */
    @Override
    public void close() {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            lane = null;
            lanes.clear();
            Arrays.fill(segments, null);
            encoder.close();
            memory.close();
        }
    }

    private void checkOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException("the " + name + " of " + context.attempt() + " is "
                    + state.name().toLowerCase(Locale.ROOT));
        }
    }
}
