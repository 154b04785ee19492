package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.internal.vector.PairBatchBuilder;
import io.evenkeel.internal.vector.PartitionBuffer;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The map side of every exchange. Takes pairs as batches or as objects, computes their partitions, counts their keys for skew
 * detection, and passes each reducer's rows to the shuffle writer as serialised batches.
 *
 * <p>Rows are buffered so that each reducer gets many at a time; with little memory the serialised batches just get smaller.
 * The rows of a reducer keep their order, whichever way they arrive, unless their type returns to an earlier one within a
 * {@linkplain RecordLayout#section section}.
 *
 * <p>Partitions are computed per batch, unless that would mean decoding keys that arrived as objects or calling user code on
 * them. Such a key is partitioned on arrival, which also attributes a failure to the right row.
 *
 * <p>Confined to the task's thread.
 */
public final class ExchangeWriter implements Closeable {

    /** A small buffer stays in the CPU cache, so it grows only as far as needed to give each reducer a useful batch. */
    private static final long USUAL_BYTES = 1 << 22;

    private static final long BYTES_PER_REDUCER = 1 << 14;

    /** Each column of a batch has a fixed cost, so wide rows need more for each reducer. */
    private static final long BYTES_PER_COLUMN = 1 << 12;

    private static final long MAX_BYTES = 1 << 25;

    /** The buffer's memory is reserved in steps of at least this size; a buffer smaller than one step is not accounted for. */
    private static final long RESERVATION_BYTES = 1 << 16;

    private final PartitionFunction function;
    private final ShuffleRecords shuffle;
    private KeyTracker tracker;
    private final MemoryLease memory;
    private final long allowedBytes;
    private final PairBatchBuilder builder;
    private final BatchHasher hasher = new BatchHasher();

    private boolean partitionsOnArrival;
    private boolean wasDenied;
    private @Nullable RecordLayout announced;

    private int section;

    // per row of the current batch
    private int[] partitions = {};
    private long[] hashes = {};

    /** The type of the buffered rows; null if there is no buffer. */
    private @Nullable RowType bufferedType;

    private @Nullable PartitionBuffer buffer;
    private long maxBytes;

    /** Creates a writer whose buffer takes at most {@code maxBytes}. */
    public ExchangeWriter(
            PartitionFunction function,
            ShuffleRecords shuffle,
            KeyTracker tracker,
            CodecRegistry codecs,
            TaskMemory memory,
            long maxBytes) {
        this.function = function;
        this.shuffle = shuffle;
        this.tracker = tracker;
        this.memory = memory.lease(new Unspillable("exchange buffer"));
        this.allowedBytes = Math.min(maxBytes, MAX_BYTES);
        this.builder = new PairBatchBuilder(
                function.comparesKeys() ? BatchBuilder.ofKeys(codecs) : BatchBuilder.ofValues(codecs),
                BatchBuilder.ofValues(codecs));
    }

    /** Writes one pair. Key and value are copied before this returns. */
    public void write(@Nullable Object key, @Nullable Object value) throws Exception {
        if (key == null && function.dropsNullKeys()) {
            return;
        }
        if (!builder.tryAdd(key, value)) {
            widen(key, value);
            builder.add(key, value);
        }
        if (partitionsOnArrival) {
            partitionLast(key);
        }
        if (builder.isFull()) {
            drainBuilder();
        }
    }

    private void partitionLast(@Nullable Object key) throws Exception {
        int position = builder.size() - 1;
        ensureCapacity(position + 1);
        long hash = function.comparesKeys() ? StructuralHash.hash(key) : tracker.hash(key);
        hashes[position] = hash;
        partitions[position] = function.partition(key, hash);
    }

    /** Writes pairs of any row type. The batch is not retained. */
    public void write(Batch pairs) throws Exception {
        drainBuilder();
        if (pairs.size() > 0) {
            enterSection(RawTag.marks(pairs.rowType()));
            partitionAndBuffer(pairs);
        }
    }

    private void enterSection(boolean isRaw) throws IOException {
        int next = RawTag.sectionFor(isRaw, section);
        if (next != section) {
            if (buffer != null) {
                buffer.flush();
            }
            bufferedType = null;
            section = next;
        }
    }

    /** Widens the type that objects are written with, so that it accepts a pair. */
    void widen(@Nullable Object key, @Nullable Object value) throws Exception {
        drainBuilder();
        builder.widen(key, value);
        partitionsOnArrival = function.needsKeyObjects(builder.rowType().parts().get(0));
    }

    /** Returns the type that objects are written with; null before the first one. */
    @Nullable
    RowType rowType() {
        return builder.hasRowType() ? builder.rowType() : null;
    }

    /** Returns the layout that objects are written with; null before the first one. */
    public @Nullable RecordLayout layout() {
        return builder.hasRowType() ? layout(builder.rowType()) : null;
    }

    /** Starts with the row type that another writer has reached, whose rows this one continues. */
    public void beginWith(RowType pairs) {
        builder.begin(pairs);
        partitionsOnArrival = function.needsKeyObjects(pairs.parts().get(0));
    }

    /** Sets the tracker of the rows that follow. Call it after a {@link #flush}. */
    public void trackWith(KeyTracker other) {
        tracker = other;
    }

    /** Writes a batch that another writer has serialised for a reducer, after all earlier rows. */
    public void writeSerialized(RecordLayout layout, int reducer, byte[] bytes, int rows) throws Exception {
        if (builder.size() > 0 || buffer != null) {
            flush();
        }
        enterSection(RawTag.marks(layout));
        announce(layout);
        shuffle.write(reducer, bytes, 0, bytes.length, rows);
    }

    private void announce(RecordLayout layout) throws IOException {
        RecordLayout inSection = new RecordLayout(layout.keyCodec(), layout.valueCodec(), section);
        if (!inSection.equals(announced)) {
            shuffle.layout(inSection);
            announced = inSection;
        }
    }

    PartitionFunction function() {
        return function;
    }

    private void drainBuilder() throws Exception {
        if (builder.size() == 0) {
            return;
        }
        enterSection(false);
        Batch pairs = builder.build();
        if (partitionsOnArrival) {
            tracker.add(pairs, hashes, partitions, function.hasKeptKeysTogether());
            buffer(pairs);
        } else {
            partitionAndBuffer(pairs);
        }
        builder.recycle();
    }

    private void partitionAndBuffer(Batch pairs) throws Exception {
        ensureCapacity(pairs.size());
        Batch keys = pairs.keys();
        if (function.comparesKeys()) {
            long[] keyHashes = hasher.of(keys);
            function.partition(keys, keyHashes, partitions);
            tracker.add(pairs, keyHashes, partitions, function.hasKeptKeysTogether());
        } else {
            function.partition(keys, hashes, partitions); // which reads no hash
            tracker.addUnhashed(pairs, hasher, partitions, function.hasKeptKeysTogether());
        }
        buffer(pairs);
    }

    private void ensureCapacity(int rows) {
        if (partitions.length < rows) {
            partitions = Arrays.copyOf(partitions, Math.max(rows, 2 * partitions.length));
            hashes = Arrays.copyOf(hashes, partitions.length);
        }
    }

    private void buffer(Batch pairs) throws IOException {
        PartitionBuffer target = bufferFor(pairs.rowType());
        target.add(pairs, partitions);
        long needed = target.bytes() / RESERVATION_BYTES * RESERVATION_BYTES;
        if (needed > memory.bytes()) {
            // A request can make other consumers spill, so it is not repeated after a refusal.
            wasDenied = wasDenied || !memory.growWithin(Math.min(maxBytes, needed + needed / 4), maxBytes);
            if (wasDenied) {
                target.flush();
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for comparing descriptors
    private PartitionBuffer bufferFor(RowType type) throws IOException {
        if (buffer != null
                && bufferedType != null
                && (type == bufferedType || layout(type).equals(layout(bufferedType)))) {
            bufferedType = type;
            return buffer;
        }
        if (buffer != null) {
            buffer.flush();
        }
        announce(layout(type));
        bufferedType = type;
        long reducerBytes = Math.max(BYTES_PER_REDUCER, type.columns() * BYTES_PER_COLUMN);
        maxBytes = Math.min(allowedBytes, Math.max(USUAL_BYTES, function.partitions() * reducerBytes));
        buffer = new PartitionBuffer(
                type,
                function.partitions(),
                maxBytes,
                (reducer, bytes, rows) -> shuffle.write(reducer, bytes.array(), 0, bytes.position(), rows));
        return buffer;
    }

    private static RecordLayout layout(RowType pairs) {
        return new RecordLayout(
                pairs.parts().get(0).ownCodec().descriptor(),
                pairs.parts().get(1).ownCodec().descriptor());
    }

    /** Passes all rows to the shuffle writer, and releases the buffer. More rows may follow. */
    public void flush() throws Exception {
        drainBuilder();
        if (buffer != null) {
            buffer.flush();
        }
        close();
    }

    /** Drops buffered rows. Idempotent. */
    @Override
    public void close() {
        bufferedType = null;
        buffer = null;
        wasDenied = false;
        memory.close();
    }
}
