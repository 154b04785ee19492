package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.FormInference;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.PackedVector;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the batches of a cached partition. Rows that arrive in vectors keep their form. That of row objects is inferred
 * from the first ones, and widened when a later one does not fit; rows that cannot be taken apart are one column of
 * objects. Confined to one thread.
 */
public final class CachedBatches {

    /** The form of rows that are stored as objects. */
    static final RowForm OPAQUE = new RowForm.Column(0, Object.class);

    /** The number of rows from which a form is inferred. Fewer are stored as objects. */
    private static final int SAMPLE_ROWS = 64;

    private final ObjectSizes sizes;
    private final CodecRegistry codecs;
    private final List<CachedBatch> batches = new ArrayList<>();
    private final List<@Nullable Object> sample = new ArrayList<>();
    private RowSizes sampleSizes;

    /** The form of the open batch; null before the first one. */
    private @Nullable RecordLoops loops;

    /** Whether the form was inferred from objects, and so has a column for each value. */
    private boolean isInferred;

    /** The writers by column, with null for unused columns, and those that have dictionaries. */
    private VectorWriter[] writers = {};

    private List<VectorWriter> withDictionaries = List.of();
    private int maxRows;
    private int size;
    private long completedBytes;

    /** The last columnar input, and the filter for input like it; null if such input is added row by row. */
    private @Nullable ColumnRows planned;

    private @Nullable RowFilter filter;
    private final Vector picked = new Vector();

    /**
     * @param sizes measures the values that are stored as objects
     */
    public CachedBatches(ObjectSizes sizes, CodecRegistry codecs) {
        this.codecs = codecs;
        this.sizes = sizes;
        this.sampleSizes = new RowSizes(sizes);
    }

    /** Adds a row, which must not change any more. */
    public void add(@Nullable Object row) {
        RecordLoops current = loops;
        if (current == null || !isInferred) {
            sample.add(row);
            sampleSizes.add(row);
            if (sample.size() == SAMPLE_ROWS) {
                storeSample(FormInference.of(sample));
            }
            return;
        }
        if (!current.store().takes(row)) {
            begin(FormInference.with((RowForm.Struct) current.form(), row));
        }
        store(row);
    }

    private void storeSample(@Nullable RowForm form) {
        if (!sample.isEmpty()) {
            begin(form);
            sample.forEach(this::store);
            sample.clear();
            sampleSizes = new RowSizes(sizes);
        }
    }

    @SuppressWarnings("NullAway") // the form accepts the row, even a null
    private void store(@Nullable Object row) {
        loops.store().store(row, writers, size++);
        if (size == maxRows) {
            pack();
        }
    }

    /**
     * Adds the rows of a batch that pass its pending filters, and returns their number. Returns -1 if they must be added one at a
     * time: a step cannot run on columns, or they are too few to start batches of their form.
     */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    public int addAll(ColumnRows rows) throws FailedRowException {
        if (!rows.isLike(planned)) {
            planned = rows;
            filter = rows.isMapped() ? null : RowFilter.of(rows).orElse(null);
        }
        RowFilter conditions = filter;
        if (conditions == null || (loops != rows.records() && rows.size() < ColumnRows.FEWEST_ROWS)) {
            return -1;
        }
        storeSample(null); // the objects before these rows
        if (loops != rows.records()) {
            begin(rows.records());
            isInferred = false;
        }
        return conditions.forEach(rows, (positions, count) -> copy(rows.columns(), positions, count));
    }

    private void copy(Vector[] columns, int[] positions, int rows) {
        for (int done = 0; done < rows; ) {
            int count = Math.min(rows - done, maxRows - size);
            for (int column = 0; column < writers.length; column++) {
                if (writers[column] != null) {
                    picked.pick(columns[column], positions, done, done + count);
                    writers[column].copy(picked, 0, count, size);
                }
            }
            done += count;
            size += count;
            if (size == maxRows) {
                pack();
            }
        }
    }

    private void begin(@Nullable RowForm inferred) {
        begin(RecordLoops.of(inferred == null ? OPAQUE : inferred));
        isInferred = true;
    }

    private void begin(RecordLoops next) {
        end();
        Class<?>[] types = next.form().types();
        loops = next;
        writers = new VectorWriter[types.length];
        maxRows = Batch.maxRows(next.form().columns().cardinality());
        withDictionaries = new ArrayList<>();
        for (int column = 0; column < types.length; column++) {
            if (types[column] != null) {
                writers[column] = next.form().equals(OPAQUE)
                        ? new VectorWriter(types[column], VectorWriter.Usage.CACHE, sizes)
                        : VectorWriter.forCache(types[column], sizes, codecs);
                if (!types[column].isPrimitive()) {
                    withDictionaries.add(writers[column]);
                }
            }
        }
    }

    private void pack() {
        @Nullable PackedVector[] columns = new PackedVector[writers.length];
        for (int column = 0; column < columns.length; column++) {
            if (writers[column] != null) {
                PackedVector packed = new PackedVector(writers[column].vector(), size);
                columns[column] = packed;
                completedBytes += packed.bytes() + writers[column].nextBatch(size);
            }
        }
        batches.add(new CachedBatch(Objects.requireNonNull(loops), columns, size));
        size = 0;
    }

    /** Completes the open batch and the dictionaries. */
    private void end() {
        if (size > 0) {
            pack();
        }
        withDictionaries.forEach(writer -> completedBytes += writer.seal());
        withDictionaries = List.of();
        writers = new VectorWriter[0];
        loops = null;
    }

    /** Returns the memory that the rows take. */
    public long bytes() {
        long bytes = completedBytes + sampleSizes.bytes() + (long) Long.BYTES * size * writers.length;
        for (VectorWriter writer : withDictionaries) {
            bytes += writer.bytes();
        }
        return bytes;
    }

    /** Returns all rows. Nothing is added afterwards. */
    public List<CachedBatch> finish() {
        storeSample(null);
        end();
        return List.copyOf(batches);
    }
}
