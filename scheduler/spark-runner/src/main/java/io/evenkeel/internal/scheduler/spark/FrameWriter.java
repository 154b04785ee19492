package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.format.ChunkEncoder;
import io.evenkeel.internal.shuffle.format.ReducerWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a map task's records as frames for Spark's shuffle writer, without files of its own. Records are buffered per reducer
 * until they fill a chunk or the buffers reach their limit. The records of a reducer retain their order.
 *
 * <p>Confined to the task's thread.
 */
final class FrameWriter implements ShuffleWriter {

    private static final long MAX_BUFFERED_BYTES = 16 << 20;
    private static final int FIRST_BUFFER_BYTES = 64;
    private static final byte[] EMPTY = {};

    private final int map;
    private final ShuffleWriteContext context;
    private final Consumer<Frame> output;
    private final MemoryLease memory;
    private final int chunkBytes;
    private final long maxBufferedBytes;
    private final Map<RecordLayout, Long> fingerprints = new HashMap<>();
    private final Set<RecordLayout> written = new LinkedHashSet<>();

    // per reducer
    private final byte[][] buffers;
    private final int[] lengths;
    private final int[] counts;
    private final Layout[] layouts;
    private final int[] sequences;
    private final long[] reducerBytes;
    private final long[] reducerRecords;

    private long bufferedBytes;
    private @Nullable Layout current;

    private record Layout(RecordLayout layout, long fingerprint) {}

    /** @param maxBytes how much memory the buffers may take */
    FrameWriter(int reducers, MapIndex map, ShuffleWriteContext context, long maxBytes, Consumer<Frame> output)
            throws IOException {
        this.map = map.value();
        this.context = context;
        this.output = output;
        this.chunkBytes = Math.toIntExact(context.settings().chunkSize().bytes());
        this.buffers = new byte[reducers][];
        Arrays.fill(buffers, EMPTY);
        this.lengths = new int[reducers];
        this.counts = new int[reducers];
        this.layouts = new Layout[reducers];
        this.sequences = new int[reducers];
        this.reducerBytes = new long[reducers];
        this.reducerRecords = new long[reducers];
        this.memory = context.memory().lease(new Unspillable("buffers for Spark's shuffle"));
        long wanted = Math.min(Math.min(maxBytes, MAX_BUFFERED_BYTES), (long) reducers * chunkBytes);
        this.maxBufferedBytes = Math.max(chunkBytes, memory.growUpTo(wanted));
    }

    @Override
    public void layout(RecordLayout layout) {
        current = new Layout(layout, fingerprint(layout));
    }

    private long fingerprint(RecordLayout layout) {
        return fingerprints.computeIfAbsent(layout, KnownLayouts::fingerprint);
    }

    @Override
    public void write(int reducer, byte[] bytes, int offset, int length, int rows) {
        Layout layout = Objects.requireNonNull(current, "no layout was set");
        if (counts[reducer] > 0
                && (layouts[reducer].fingerprint() != layout.fingerprint()
                        || length > chunkBytes - lengths[reducer]
                        || rows > ChunkEncoder.MAX_RECORDS - counts[reducer])) {
            flush(reducer);
        }
        if (counts[reducer] == 0 && rows > 1 && length >= chunkBytes / 4) {
            emit(reducer, layout, Arrays.copyOfRange(bytes, offset, offset + length), length, rows);
            return;
        }
        if (length > buffers[reducer].length - lengths[reducer]) {
            grow(reducer, length);
        }
        layouts[reducer] = layout;
        counts[reducer] += rows;
        System.arraycopy(bytes, offset, buffers[reducer], lengths[reducer], length);
        lengths[reducer] += length;
    }

    private void grow(int reducer, int more) {
        ReducerWriter.checkLength(more);
        if (bufferedBytes - buffers[reducer].length + capacity(reducer, more) > maxBufferedBytes) {
            flushAll();
        }
        int capacity = capacity(reducer, more);
        bufferedBytes += capacity - buffers[reducer].length;
        buffers[reducer] = Arrays.copyOf(buffers[reducer], capacity);
    }

    /** Buffers double, but a reducer that has had a frame starts again with its fair share. */
    private int capacity(int reducer, int more) {
        long first = sequences[reducer] == 0 ? FIRST_BUFFER_BYTES : maxBufferedBytes / buffers.length;
        long doubled = Math.min(chunkBytes, Math.max(first, 2L * buffers[reducer].length));
        return (int) Math.max(doubled, lengths[reducer] + more);
    }

    private void flushAll() {
        for (int reducer = 0; reducer < buffers.length; reducer++) {
            flush(reducer);
        }
    }

    private void flush(int reducer) {
        if (counts[reducer] > 0) {
            emit(reducer, layouts[reducer], buffers[reducer], lengths[reducer], counts[reducer]);
            bufferedBytes -= buffers[reducer].length;
            buffers[reducer] = EMPTY;
            lengths[reducer] = 0;
            counts[reducer] = 0;
        }
    }

    private void emit(int reducer, Layout layout, byte[] bytes, int length, int records) {
        written.add(layout.layout());
        reducerBytes[reducer] += Math.max(1, length); // 0 would mean no records
        reducerRecords[reducer] += records;
        context.counters().addShuffleWritten(records, length);
        int offset = 0;
        do {
            int size = Math.min(Frame.MAX_BYTES, length - offset);
            byte[] part = size == length ? bytes : Arrays.copyOfRange(bytes, offset, offset + size);
            offset += size;
            output.accept(new Frame(
                    map, reducer, sequences[reducer]++, records, layout.fingerprint(), part, size, length - offset));
        } while (offset < length);
    }

    @Override
    public MapOutput commit() {
        flushAll();
        memory.close();
        return new MapOutput(context.attempt(), "", 0, List.copyOf(written), reducerBytes, reducerRecords);
    }

    /** Spark discards the frames of a task that fails. */
    @Override
    public void abort(Throwable cause) {
        memory.close();
    }
}
