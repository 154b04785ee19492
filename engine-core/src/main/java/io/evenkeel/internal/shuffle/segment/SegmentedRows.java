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
 * The rows of one attempt, by reducer. Each reducer's gather in a buffer that grows from almost nothing to the size of a
 * chunk. As long as chunks are left as they are, since the page cache holds them, a full buffer goes to the data file at once,
 * behind whatever was written there before. Later ones are compressed and stay in memory as long as there is some; else they go
 * to the {@link SegmentSink}, reducer by reducer, so that each reducer's lie together.
 *
 * <p>Large batches become chunks without being buffered. Rows of one reducer and layout keep the order they came in.
 *
 * <p>Memory: what encoding and committing need is acquired at the start, with a little for buffers, so that a row can
 * always be taken. Buffers and chunks acquire as they come. Acquiring can call {@link #spill} on this very object; nothing
 * that was looked at before is relied on after. What grows with the number of reducers alone is not counted.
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
    private final PlacedChunks placed;
    private final ChunkScratch scratch;
    private final SegmentMemory memory;

    private State state = State.OPEN;
    private @Nullable RecordLayout announced;
    private @Nullable Lane lane;

    private long records;
    private long chunks;

    /** How much of the memory in use is that of kept chunks. */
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
        this.placed = new PlacedChunks(sink, encoder);
        this.scratch = new ChunkScratch(context.settings());
        this.memory = new SegmentMemory(context.memory(), this, forecast.firstBytes(spec.shuffle()));
    }

    /**
     * Opens one and acquires the memory it can't do without, also that of one buffer for writing files.
     *
     * @param name of the writer, for messages
     * @param sink where chunks go that memory doesn't hold
     * @param forecast what other attempts of the shuffle know, and this one tells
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

    /** Says how the rows that follow are encoded. */
    public void layout(RecordLayout layout) {
        checkOpen();
        announced = layout;
    }

    /** Takes a serialised batch of {@code count} rows; the bytes are copied. */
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

    /** The lane of the announced layout, now that a row has it. */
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

    /** Makes room for a row; false if there is no memory for that, and then the buffer is empty. */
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
                memory.free(more); // acquiring wrote this buffer out
            } else if (memory.usedBytes() > 0) {
                writeOut(true);
            } else {
                return false;
            }
        }
    }

    /** Makes a chunk of what is buffered, and keeps it in memory if there is some. */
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
        if (memory.reserve(bytes)) { // this may write out the segment, but not what is in the scratch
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

    /** Gives a chunk its place in the data file; returns how many bytes it takes there. */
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

    /** Writes rows as a chunk of their own, behind all that their reducer got before. */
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

    /** Writes what is buffered of a reducer; the buffers' memory stays theirs. */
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

    /** Spills only when that gives memory back: the kept chunks if they are worth it, else all. */
    @Override
    public void spill(long wantedBytes) throws IOException {
        if (state == State.OPEN && memory.canShrink()) {
            writeOut(keptBytes < Math.max(wantedBytes, memory.usedBytes() / 2));
        }
    }

    /** Writes out the kept chunks of each reducer, and what is buffered too if {@code whole}. */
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
            return placeBuffered(segment, reducer); // nothing is kept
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
     * Takes no more rows. From now on each reducer's are taken, once, by {@link #store} or {@link #moveTo}.
     *
     * @throws IllegalStateException if it has failed or ended
     */
    public void end() {
        checkOpen();
        forecast.ended(spec.shuffle(), lanes.bytes() / spec.reducers(), chunkBytes);
        state = State.ENDED;
    }

    /**
     * Writes what memory still holds of a reducer to the sink.
     *
     * @return all its chunks, which lie one after the other where the sink put them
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
     * Moves what a reducer got to a data file.
     *
     * @param written what the sink wrote to, the same file for all reducers; null if it was never begun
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

    /** For the data file that everything is moved to, after {@link #end}. */
    public ReducerWriter writerTo(ShuffleCommit commit) {
        return new ReducerWriter(commit.data(), encoder);
    }

    /** How many rows it took. */
    public long records() {
        return records;
    }

    /** The layouts that rows had, by the numbers that chunks have. */
    public List<RecordLayout> layouts() {
        return layouts.layouts();
    }

    /** Gives back memory and native buffers; the files are their owner's. Idempotent. */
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
