package io.evenkeel.internal.sort;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.spill.SpillSettings;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stable external merge sort of keys with values. Rows are collected in a {@link SortBuffer}. When memory runs short, the buffer is
 * sorted and written as a {@link SortedRun}, and in the end a {@link RunMerger} merges the runs. An input that fits is the case of zero runs.
 *
 * <p>The sorter can be asked to spill at any time, also while its result is being read, and the result is the same. If not even one
 * batch fits, that batch becomes a run of its own. The only memory that the sorter requires is that for reading two runs; if there are
 * more runs than {@link SpillSettings#mergeFactor} or the memory allow, it merges them in several passes.
 *
 * <p>Call {@link #add} for each batch and then {@link #sorted} or {@link #sortedValues} once. Confined to the task's thread.
 */
public final class Sorter implements MemoryConsumer, Closeable {

    /** The limit of a buffer, which keeps all its arrays below the maximum length. */
    private static final long MAX_BUFFER_BYTES = 1L << 31;

    private enum Phase {
        ADDING,
        /** The sorter itself is acquiring memory or writing a run, and ignores requests to spill. */
        MAKING_ROOM,
        MERGING,
        READING_BUFFER,
        READING_RUNS,
        CLOSED
    }

    private final SpillContext context;
    private final OrderSource orders;
    private final RowType valueType;
    private final RowType pairType;
    private final MemoryLease bufferMemory;
    private final MemoryLease readerMemory;

    /** In the order of their rows' arrival. */
    private final List<SortedRun> runs = new ArrayList<>();

    private Phase phase = Phase.ADDING;
    private SortOrder order;
    private SortBuffer buffer;
    private boolean isBufferSorted;

    /** The number of sorted rows of the buffer that the result has returned. */
    private int returned;

    /** The first run of the next intermediate merge. */
    private int mergeAt;

    public Sorter(SpillContext context, OrderSource orders, RowType valueType) {
        this.context = context;
        this.orders = orders;
        this.order = orders.current();
        this.valueType = valueType;
        this.pairType = RowType.pair(order.storedType(), valueType);
        this.bufferMemory = context.memory().lease(this);
        this.readerMemory = context.memory().lease(this);
        this.buffer = new SortBuffer(context, order, valueType);
    }

    /** Creates a sorter of rows that are their own keys. */
    public Sorter(SpillContext context, OrderSource orders) {
        this(context, orders, RowType.LONG);
    }

    @Override
    public String name() {
        return "sorter";
    }

    /** Adds a copy of some keys and of as many values. */
    public void add(Batch keys, Batch values) throws IOException {
        requirePhase(Phase.ADDING);
        if (keys.size() == 0) {
            return;
        }
        phase = Phase.MAKING_ROOM;
        chooseOrder(keys);
        boolean isReserved = !isBufferSorted && reserve(keys, values); // it is sorted if a spill has failed
        if (!isReserved && buffer.size() > 0) {
            spillBuffer(true);
            isReserved = reserve(keys, values);
        }
        buffer.add(keys, values);
        if (!isReserved) {
            spillBuffer(true);
        }
        phase = Phase.ADDING;
    }

    /** Adds a copy of some rows to a sorter without values. They are the keys of the {@link #sorted} pairs. */
    public void add(Batch keys) throws IOException {
        Batch zeros = new Batch(RowType.LONG);
        zeros.column(0).fill(0);
        zeros.size(keys.size());
        add(keys, zeros);
    }

    /** A buffer holds its keys in the form of one order, so a change starts a new one. Earlier runs remain sorted. */
    @SuppressWarnings("ReferenceEquality") // as OrderSource specifies
    private void chooseOrder(Batch keys) throws IOException {
        orders.observe(keys);
        if (orders.current() != order) {
            spillBuffer(true);
            order = orders.current();
            buffer = new SortBuffer(context, order, valueType);
        }
    }

    private boolean reserve(Batch keys, Batch values) throws IOException {
        long needed = buffer.bytes(keys, values);
        return needed <= bufferMemory.bytes()
                || (needed <= MAX_BUFFER_BYTES && bufferMemory.grow(needed - bufferMemory.bytes()));
    }

    @Override
    public void spill(long wantedBytes) throws IOException {
        if (phase == Phase.ADDING) {
            spillBuffer(false);
        } else if (phase == Phase.READING_BUFFER
                && bufferMemory.bytes() > 4L * context.settings().blockBytes()) {
            writeBuffer(false);
            bufferMemory.shrinkTo(readerBytes(runs));
            phase = Phase.READING_RUNS;
        }
    }

    private void spillBuffer(boolean mayAcquire) throws IOException {
        if (buffer.size() > 0) {
            writeBuffer(mayAcquire);
            bufferMemory.close();
        }
    }

    /**
     * Writes the rows of the buffer that were not returned yet as a run, and replaces the buffer.
     *
     * @param mayAcquire false while another consumer waits for the memory, when none can be acquired for an off-heap run
     */
    private void writeBuffer(boolean mayAcquire) throws IOException {
        sortBuffer();
        Batch pairs = new Batch(pairType);
        int[] next = {returned};
        BatchSource rest = () -> {
            pairs.size(buffer.read(next[0], pairs.keys(), pairs.values()));
            next[0] += pairs.size();
            return pairs.size() == 0 ? null : pairs;
        };
        runs.add(
                mayAcquire && context.hasOffHeapMemory()
                        ? SortedRun.offHeap(context, pairType, rest)
                        : SortedRun.spilled(context, pairType, rest));
        buffer = new SortBuffer(context, order, valueType);
        isBufferSorted = false;
    }

    private void sortBuffer() {
        if (!isBufferSorted) {
            buffer.sort();
            isBufferSorted = true;
        }
    }

    /**
     * Returns the pairs of keys and values in order. A key with an exact prefix is replaced by a long of the same rank, which for
     * ascending longs is the key itself. The sorter is closed at the end of the result, or when the result is closed.
     */
    public BatchSource sorted() throws IOException {
        return result(true);
    }

    /** Works like {@link #sorted}, but returns only the values. */
    public BatchSource sortedValues() throws IOException {
        return result(false);
    }

    private BatchSource result(boolean withKeys) throws IOException {
        requirePhase(Phase.ADDING);
        phase = Phase.MERGING;
        if (runs.isEmpty()) {
            sortBuffer();
            phase = Phase.READING_BUFFER;
        } else {
            spillBuffer(true);
            while (!reserveFinalMerge()) {
                mergeNeighbours();
            }
            phase = Phase.READING_RUNS;
        }
        return new Result(withKeys);
    }

    /** Reserves the readers of all runs, if as much memory is left for the operators downstream or no fewer runs would do. */
    private boolean reserveFinalMerge() throws IOException {
        long needed = readerBytes(runs);
        if (runs.size() <= 2) {
            readerMemory.require(needed);
            return true;
        }
        boolean isGranted = runs.size() <= context.settings().mergeFactor() && readerMemory.grow(2 * needed);
        readerMemory.shrinkTo(needed);
        return isGranted;
    }

    /** Replaces some adjacent runs by one. Successive calls move along the list, so that each pass reads a row once. */
    private void mergeNeighbours() throws IOException {
        int factor = context.settings().mergeFactor();
        int wanted = runs.size() > factor ? runs.size() - factor + 1 : (runs.size() + 1) / 2;
        int width = Math.min(Math.min(factor, wanted), runs.size() - mergeAt);
        while (width > 2 && !readerMemory.grow(readerBytes(runs.subList(mergeAt, mergeAt + width)))) {
            width = Math.max(2, width / 2);
        }
        List<SortedRun> inputs = runs.subList(mergeAt, mergeAt + width);
        readerMemory.require(readerBytes(inputs) - readerMemory.bytes());
        SortedRun merged = SortedRun.merged(context, pairType, merge(inputs, true));
        List<SortedRun> replaced = List.copyOf(inputs);
        inputs.clear();
        runs.add(mergeAt, merged);
        Cleanup.closeAll(replaced);
        readerMemory.close();
        mergeAt = mergeAt + 2 < runs.size() ? mergeAt + 1 : 0;
    }

    private BatchSource merge(List<SortedRun> inputs, boolean withKeys) throws IOException {
        return new RunMerger(inputs.stream().map(SortedRun::read).toList(), pairType, order, withKeys);
    }

    private static long readerBytes(List<SortedRun> inputs) {
        return inputs.stream().mapToLong(SortedRun::readerBytes).sum();
    }

    private final class Result implements BatchSource {

        private final boolean withKeys;
        private final Batch batch;
        private @Nullable BatchSource merged;

        Result(boolean withKeys) {
            this.withKeys = withKeys;
            this.batch = new Batch(withKeys ? pairType : valueType);
        }

        @Override
        public @Nullable Batch next() throws IOException {
            Batch rows = null;
            if (phase == Phase.READING_BUFFER) {
                batch.size(buffer.read(returned, withKeys ? batch.keys() : null, withKeys ? batch.values() : batch));
                returned += batch.size();
                rows = batch.size() == 0 ? null : batch;
            } else if (phase == Phase.READING_RUNS) {
                merged = merged == null ? merge(runs, withKeys) : merged;
                rows = merged.next();
            }
            if (rows == null) {
                close();
            }
            return rows;
        }

        @Override
        public void recycle() {
            if (phase == Phase.READING_BUFFER) { // after a spill, the last batch may be the merger's
                batch.recycleFlat();
            }
        }

        @Override
        public void close() throws IOException {
            merged = null;
            Sorter.this.close();
        }
    }

    private void requirePhase(Phase expected) {
        if (phase != expected) {
            throw new IllegalStateException("the sorter is " + phase + ", not " + expected);
        }
    }

    /** Frees the memory and deletes the files. Idempotent. */
    @Override
    public void close() throws IOException {
        if (phase == Phase.CLOSED) {
            return;
        }
        phase = Phase.CLOSED;
        buffer = new SortBuffer(context, order, valueType);
        bufferMemory.close();
        readerMemory.close();
        Cleanup.closeAll(runs);
    }
}
