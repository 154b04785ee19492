package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.FetchFailedException;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.read.Chunk;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Streams a share of a shuffle out of Spark's reader in the order of maps, one {@link FetchWindow} after another. Later
 * windows are prefetched up to Spark's limit for bytes in flight. Nothing is written to disk unless a window turns out larger
 * than the memory that the reader was granted.
 *
 * <p>Confined to the task's thread.
 */
final class FrameReader implements ChunkReader {

    private static final long MAX_WINDOW_BYTES = 32 << 20;
    private static final long MIN_WINDOW_BYTES = 256 << 10;
    private static final int MAX_OPEN_WINDOWS = 8;

    private record Fetch(FetchWindow window, Iterator<Frame> frames) {}

    /**
     * The task resources that a reader uses.
     *
     * @param maxBytes how much memory it may take
     * @param stores creates a store that holds a given number of bytes in memory
     */
    record Resources(TaskMemory memory, long maxBytes, LongFunction<FrameStore> stores, TaskCounters counters) {}

    private final SparkBlocks blocks;
    private final BlockRange range;
    private final long estimatedBytes;
    private final Map<Long, RecordLayout> layouts;
    private final MapStatus status;
    private final Resources resources;
    private final MemoryLease memory;
    private final Deque<FetchWindow> planned = new ArrayDeque<>();
    private final Deque<Fetch> prefetched = new ArrayDeque<>();
    private long windowBytes;
    private boolean isStarted;
    private @Nullable OrderedFrames current;

    /** @param status names the shuffle in failures */
    FrameReader(
            SparkBlocks blocks, ShuffleInput input, ShufflePartitionSpec share, MapStatus status, Resources resources) {
        this.blocks = blocks;
        this.range = input.blocks(share);
        this.estimatedBytes = input.bytes(share);
        this.layouts = input.layouts().byFingerprint();
        this.status = status;
        this.resources = resources;
        this.memory = resources.memory().lease(new Unspillable("frames from Spark's shuffle"));
    }

    @Override
    public @Nullable Chunk next() {
        try {
            if (!isStarted) {
                start();
            }
            while (current != null || openNextWindow()) {
                Frame frame = Objects.requireNonNull(current).next();
                if (frame != null) {
                    return chunk(frame);
                }
                closeWindow();
            }
            close();
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Windows aim at half of the memory, because Spark's sizes are approximate and compression varies. */
    private void start() throws IOException {
        isStarted = true;
        if (range.firstMap() == range.endMap()) {
            return;
        }
        long limit = Math.min(resources.maxBytes(), MAX_WINDOW_BYTES);
        windowBytes = Math.max(MIN_WINDOW_BYTES, memory.growUpTo(Math.min(limit, 2 * estimatedBytes)));
        if (estimatedBytes <= windowBytes / 2) {
            planned.add(new FetchWindow(range, estimatedBytes));
            return;
        }
        List<FetchWindow.Block> sizes = blocks.sizes(range);
        long storedBytes = sizes.stream().mapToLong(FetchWindow.Block::bytes).sum();
        double compression = Math.min(1, (double) storedBytes / estimatedBytes);
        planned.addAll(FetchWindow.plan(range, sizes, (long) (compression * windowBytes / 2)));
    }

    private boolean openNextWindow() {
        long room = blocks.maxBytesInFlight()
                - prefetched.stream().mapToLong(fetch -> fetch.window().bytes()).sum();
        while (!planned.isEmpty()
                && (prefetched.isEmpty()
                        || (prefetched.size() < MAX_OPEN_WINDOWS
                                && planned.getFirst().bytes() <= room))) {
            FetchWindow window = planned.removeFirst();
            prefetched.add(new Fetch(window, blocks.fetch(window.blocks())));
            room -= window.bytes();
        }
        Fetch next = prefetched.poll();
        if (next != null) {
            current = new OrderedFrames(
                    next.window().blocks(), next.frames(), resources.stores().apply(windowBytes));
        }
        return next != null;
    }

    private Chunk chunk(Frame frame) {
        RecordLayout layout = layouts.get(frame.layout());
        if (layout == null) {
            throw blocks.retryStage(
                    frame.reducer(), "map " + frame.map() + " was recomputed and encodes its rows differently now");
        }
        resources.counters().addShuffleRead(frame.records(), frame.length());
        return new Chunk(
                new MapIndex(frame.map()),
                layout,
                frame.bytes(),
                0,
                frame.length(),
                frame.records(),
                0,
                frame.records());
    }

    @Override
    public FetchFailedException failure(Chunk damaged, String problem, @Nullable Throwable cause) {
        return new FetchFailedException(
                status.shuffle(),
                damaged.map(),
                status.attempt(),
                status.executor(),
                new PartitionIndex(range.firstReducer()),
                problem,
                cause);
    }

    private void closeWindow() throws IOException {
        OrderedFrames closing = current;
        current = null;
        if (closing != null) {
            closing.close();
        }
    }

    /** Spark releases the blocks of abandoned fetches when the task ends. */
    @Override
    public void close() {
        isStarted = true;
        planned.clear();
        prefetched.clear();
        memory.close();
        blocks.publishMetrics();
        try {
            closeWindow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
