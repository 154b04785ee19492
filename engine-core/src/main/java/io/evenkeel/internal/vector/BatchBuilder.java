package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralEquality;
import org.jspecify.annotations.Nullable;

/**
 * Turns Java objects into batches. This is the only way from objects into an operator that holds or moves data. Each row is
 * copied or serialised on arrival, so the caller may reuse a mutable object.
 *
 * <p>The first row determines the row type. A row that the type does not accept widens it: null makes it nullable, and another
 * class makes it the opaque type that accepts everything. The type never narrows, so it changes only a few times.
 *
 * <pre>
 * builder.add(row);
 * if (builder.isFull()) {
 *     consume(builder.build());
 *     builder.clear();
 * }
 * </pre>
 *
 * <p>Confined to the task's thread.
 */
public final class BatchBuilder {

    /** A batch ends at this many variable-width bytes, so that it stays in the CPU cache. */
    static final int MAX_BYTES = 1 << 18;

    private final CodecRegistry codecs;
    private final boolean checksEquality;

    private Batch batch;

    /** Null until the row type is known. */
    private @Nullable ColumnWriter writer;

    private boolean checksEachKey;
    private int maxRows = Batch.MAX_ROWS;
    private int size;
    private long bytes;

    private BatchBuilder(CodecRegistry codecs, boolean checksEquality) {
        this.codecs = codecs;
        this.checksEquality = checksEquality;
        this.batch = new Batch(RowType.of(codecs.none()));
    }

    /** Returns a builder for any values. */
    public static BatchBuilder ofValues(CodecRegistry codecs) {
        return new BatchBuilder(codecs, false);
    }

    /** Returns a builder for keys that will be compared. It rejects a key whose class has no usable equality when it widens. */
    public static BatchBuilder ofKeys(CodecRegistry codecs) {
        return new BatchBuilder(codecs, true);
    }

    /** Returns a builder that starts with a given row type. */
    public static BatchBuilder of(CodecRegistry codecs, RowType start) {
        BatchBuilder builder = ofValues(codecs);
        builder.begin(start);
        return builder;
    }

    /** Adds a row, widening the row type if necessary. */
    public void add(@Nullable Object row) {
        if (!tryAdd(row)) {
            widen(row);
            if (!tryAdd(row)) {
                throw new IllegalStateException(batch.codec().descriptor() + " rejects a row that it was chosen for");
            }
        }
    }

    /** Adds a row if the current row type accepts it, and returns whether it did. */
    public boolean tryAdd(@Nullable Object row) {
        ColumnWriter columns = writer;
        long written = columns == null ? ColumnWriter.REJECTED : columns.write(row, size);
        if (written < 0) {
            return false;
        }
        check(row);
        size++;
        bytes += written;
        return true;
    }

    /** Rejects a key that the row type accepts, but whose copy would be another key. Call it for keys that are not added. */
    public void check(@Nullable Object key) {
        if (checksEachKey) {
            StructuralEquality.checkTransientFields(key, batch.codec());
        }
    }

    /** Drops the row that was added last. */
    void removeLast() {
        size--;
    }

    /**
     * Widens the row type so that it accepts a row, and converts the rows added so far.
     *
     * @throws io.evenkeel.error.EngineException if the row is a key that cannot be compared
     */
    @SuppressWarnings("ReferenceEquality") // the registry returns the same codec unless it widens
    public void widen(@Nullable Object row) {
        Codec<Object> current = writer == null ? null : batch.codec();
        Codec<Object> wider = checksEquality ? codecs.widenedKey(current, row) : codecs.widened(current, row);
        if (wider == current) {
            return;
        }
        if (checksEquality) {
            StructuralEquality.check(row);
            StructuralEquality.checkCopy(row, wider);
        }
        Batch narrower = build();
        begin(RowType.of(wider));
        for (int position = 0; position < narrower.size(); position++) {
            add(narrower.value(position));
        }
    }

    /** Sets the row type of an empty builder. */
    void begin(RowType type) {
        batch = new Batch(type);
        maxRows = Batch.maxRows(type.columns());
        writer = ColumnWriter.of(batch);
        checksEachKey = checksEquality && type.mayHoldObjects();
        clear();
    }

    /** Returns whether a row or the caller has determined the row type yet. */
    public boolean hasRowType() {
        return writer != null;
    }

    /** Returns the current row type: the same object until it widens. */
    public RowType rowType() {
        return batch.rowType();
    }

    public int size() {
        return size;
    }

    /** Returns the length of the variable-width values of the rows. */
    public long bytes() {
        return bytes;
    }

    /** Returns whether the caller should consume the batch before it adds more rows. */
    public boolean isFull() {
        return size >= maxRows || bytes >= MAX_BYTES;
    }

    /** Returns the rows added since the last {@link #clear}. The batch is read-only, and valid until the builder changes. */
    public Batch build() {
        batch.size(size);
        if (size > 0) {
            batch.settle();
        }
        return batch;
    }

    /** Returns the rows as a batch that stays valid, and starts the next one in new memory. There must be a row type. */
    public Batch detach() {
        Batch built = build();
        begin(built.rowType());
        return built;
    }

    /** Starts the next batch in the same memory. Nothing may refer to the last batch's dictionaries any more. */
    public void recycle() {
        batch.recycle();
        clear();
    }

    /** Starts the next batch, with the same row type. */
    public void clear() {
        size = 0;
        bytes = 0;
        if (writer != null) {
            writer.reset();
        }
    }
}
