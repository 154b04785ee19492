package io.evenkeel.internal.task;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.RawTag;
import io.evenkeel.internal.exec.exchange.ReadAhead;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.record.PulledRows;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.internal.straggler.SubtaskPool;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.stats.TaskMetrics;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A hot partition that is read in consecutive slices. The task reads them itself until a slot of its executor is idle. From then on
 * subtasks fetch, decompress and decode them, and the task takes their batches in order. A failure reaches the task after the batches
 * before it. The task counts the shuffled rows that it receives; the subtasks report only their time.
 *
 * <p>A thread needs several copies of a chunk to decode it. A subtask therefore stops at a large chunk, and the task reads the rest of
 * that slice itself.
 *
 * <p>Confined to the task's thread, except for {@link Decoding}.
 */
final class ReadAheadSource implements ReadAhead.Source {

    private static final long MAX_BUFFER_BYTES = 16 << 20;

    /** One thread consumes what they decode. */
    private static final int MAX_THREADS = 8;

    /** Subtasks decode chunks of this size however little memory there is. */
    private static final long SMALL_CHUNK_BYTES = 256 << 10;

    private static final TaskMetrics NOTHING = new TaskCounters().snapshot(0);

    private record Slice(ChunkReader chunks, TaskCounters counters) {}

    /**
     * A batch of a slice, or null at its end.
     *
     * @param read what the slice has read so far
     * @param ended the slice, at its end
     */
    @SuppressWarnings("ArrayRecordComponent") // handed over once
    private record Decoded(
            @Nullable Batch pairs,
            @Nullable Object @Nullable [] values,
            TaskMetrics read,
            @Nullable Slice ended) {}

    private final SubtaskReadAhead owner;
    private final ChunkReader chunks;
    private final Function<ChunkReader, BatchSource> decoder;
    private final RowType pairType;
    private final boolean wantsObjects;
    private final MemoryLease memory;

    /** The slice that the task reads itself. */
    private BatchSource own = () -> null;

    private @Nullable SubtaskPool<Slice> pool;
    private @Nullable Object @Nullable [] values;
    private TaskMetrics counted = NOTHING;
    private boolean isStarted;
    private boolean isClosed;

    /** Takes over the chunks. */
    ReadAheadSource(
            SubtaskReadAhead owner,
            ChunkReader chunks,
            Function<ChunkReader, BatchSource> decoder,
            RowType pairType,
            boolean wantsObjects) {
        this.owner = owner;
        this.chunks = chunks;
        this.decoder = decoder;
        this.pairType = pairType;
        this.wantsObjects = wantsObjects;
        this.memory = owner.memory().lease(new Unspillable("read-ahead of a hot partition"));
    }

    @Override
    public @Nullable Batch next() throws IOException {
        values = null;
        if (!isStarted && !isClosed) {
            isStarted = true;
            long operatorBytes = owner.services().combineBytes();
            boolean unused = memory.growWithin(Math.min(MAX_BUFFER_BYTES, operatorBytes / 4), operatorBytes);
        }
        while (!isClosed) {
            Batch pairs = own.next();
            if (pairs == null && pool != null) {
                closeOwn();
                pairs = take(pool);
            }
            if (pairs != null) {
                return pairs;
            } else if (pool != null || !startNext()) {
                close();
            }
        }
        return null;
    }

    /** Starts the subtasks if there is memory and a slot for them, and otherwise the next slice. Returns false after the last. */
    private boolean startNext() throws IOException {
        closeOwn();
        if (memory.bytes() > 0 && owner.mayStart()) {
            pool = new SubtaskPool<>(
                    owner.services().load(),
                    this::detach,
                    Decoding::new,
                    () -> null,
                    TaskSplitter.subtaskThreads(),
                    owner.task()::checkCancelled,
                    new SubtaskPool.Limits<>(
                            MAX_THREADS,
                            memory.bytes() / 4,
                            memory.bytes() - memory.bytes() / 4,
                            slice -> slice.chunks().fetchedBytes()));
            return true;
        }
        ChunkReader slice =
                chunks.detach(owner.sliceBytes(), Long.MAX_VALUE, owner.task().counters());
        if (slice != null) {
            own = decoder.apply(slice);
        }
        return slice != null;
    }

    private void closeOwn() throws IOException {
        own.close();
        own = () -> null;
    }

    private @Nullable Slice detach() {
        TaskCounters counters = new TaskCounters();
        long maxChunkBytes = Math.max(SMALL_CHUNK_BYTES, memory.bytes() / MAX_THREADS);
        ChunkReader slice = chunks.detach(owner.sliceBytes(), maxChunkBytes, counters);
        return slice == null ? null : new Slice(slice, counters);
    }

    private @Nullable Batch take(SubtaskPool<Slice> subtasks) throws IOException {
        while (true) {
            long start = System.nanoTime();
            Decoded next;
            try {
                next = (Decoded) subtasks.next();
            } catch (Exception e) {
                throw PulledRows.<RuntimeException>unchecked(e); // Spark recognises its fetch failures by their class
            }
            if (next == null) {
                return null;
            }
            count(next.read(), System.nanoTime() - start);
            Slice ended = next.ended();
            if (ended == null) {
                values = next.values();
                return next.pairs();
            }
            counted = NOTHING;
            TaskMetrics time = new TaskCounters().snapshot(next.read().times());
            owner.task()
                    .splitter()
                    .addSubtask(
                            new TaskSplit.Subtask(owner.services().executor(), time, RowCounts.NONE, Map.of()),
                            "its partition is hot, so idle slots read it ahead");
            ChunkReader rest = ended.chunks().rest(owner.task().counters());
            if (rest != null) {
                closeOwn();
                own = decoder.apply(rest);
                Batch first = own.next();
                if (first != null) {
                    return first;
                }
            }
        }
    }

    /** Counts what a slice has read since its last batch. Fetch time counts only as far as the task has waited. */
    private void count(TaskMetrics read, long waitedNanos) {
        TaskCounters counters = owner.task().counters();
        counters.addShuffleRead(
                read.shuffleRecordsRead() - counted.shuffleRecordsRead(),
                read.shuffleBytesRead() - counted.shuffleBytesRead());
        long fetchNanos = Math.min(waitedNanos, read.fetchNanos() - counted.fetchNanos());
        for (long chunk = counted.shuffleChunksRead(); chunk < read.shuffleChunksRead(); chunk++) {
            counters.addFetch(chunk == counted.shuffleChunksRead() ? fetchNanos : 0);
        }
        counted = read;
    }

    @Override
    public @Nullable Object @Nullable [] valueObjects() {
        return values;
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        if (pool != null) {
            pool.close();
            pool = null;
        }
        memory.close();
        Cleanup.closeAll(List.<Closeable>of(own, chunks::close));
    }

    /** The work of one subtask thread. */
    private final class Decoding implements SubtaskPool.Worker<Slice> {

        private final RowDecoder objects = new RowDecoder(pairType.parts().get(1));
        private final ObjectSizes sizes = new ObjectSizes();

        @Override
        public void run(Slice slice, SubtaskPool.Output output) throws IOException {
            TaskMeter meter = new TaskMeter();
            try (BatchSource source = decoder.apply(slice.chunks())) {
                for (Batch reused = source.next(); reused != null; reused = source.next()) {
                    boolean isRaw = RawTag.marks(reused.rowType());
                    Batch pairs = new Batch(isRaw ? reused.rowType() : pairType);
                    pairs.append(reused);
                    RowSizes objectSizes = new RowSizes(sizes);
                    @Nullable Object[] created = wantsObjects && !isRaw ? create(pairs.values(), objectSizes) : null;
                    long bytes = pairs.bytes() + objectSizes.bytes();
                    for (int column = 0; column < pairs.columns(); column++) {
                        bytes += pairs.column(column).dictionary().bytes();
                    }
                    output.emit(new Decoded(pairs, created, slice.counters().snapshot(0), null), bytes);
                }
            }
            output.emit(new Decoded(null, null, slice.counters().snapshot(meter.times()), slice), 0);
        }

        /** Returns null for rows that hold only numbers, which the task creates faster than it could take them over. */
        private @Nullable Object @Nullable [] create(Batch rows, RowSizes objectSizes) {
            if (IntStream.range(0, rows.columns()).noneMatch(rows::isEncoded)) {
                return null;
            }
            IntFunction<@Nullable Object> decoded = objects.ofUnchanging(rows);
            @Nullable Object[] created = new Object[rows.size()];
            for (int row = 0; row < created.length; row++) {
                created[row] = decoded.apply(row);
                objectSizes.add(created[row]);
            }
            return created;
        }
    }
}
