package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The vectors that a reader fills with the components of its records, without creating the records. They are reused for
 * each batch. Confined to one thread.
 */
public final class ScanBatch {

    /** The size of the first batch, which is read before it is known which columns are needed. */
    private static final int FIRST_ROWS = 1 << 10;

    /** The limit for the dictionaries of all columns together. */
    private static final long MAX_DICTIONARY_BYTES =
            Math.min(1 << 25, Runtime.getRuntime().maxMemory() / 32);

    /** Wider records have one column per component: the JVM does not compile the longer method that creates them. */
    private static final int MAX_SHREDDED_COMPONENTS = 128;

    private final RecordLoops loops;
    private final RowForm.Struct form;
    private final VectorWriter[] writers;
    private final Vector[] vectors;
    private final ComponentWriter[] components;

    /** The columns of the components that are read; null for all. */
    private @Nullable BitSet wantedColumns;

    private final BitSet wantedComponents = new BitSet();
    private int capacity = FIRST_ROWS;
    private int size;

    private ScanBatch(RecordShape shape) {
        this.form = formOf(shape);
        this.loops = RecordLoops.of(form);
        ObjectSizes sizes = new ObjectSizes();
        this.writers = Arrays.stream(form.types())
                .map(type -> new VectorWriter(type, VectorWriter.Usage.SCAN, sizes))
                .toArray(VectorWriter[]::new);
        this.vectors = Arrays.stream(writers).map(VectorWriter::vector).toArray(Vector[]::new);
        this.components = new ComponentWriter[form.parts().size()];
        for (int i = 0; i < components.length; i++) {
            components[i] = new ComponentWriter(form.parts().get(i), writers);
        }
    }

    /** Returns the vectors for a record class; empty if its constructor does more than assign the components. */
    public static Optional<ScanBatch> of(Class<?> type) {
        return RecordLoops.of(type).map(loops -> new ScanBatch(RecordShape.of(type)));
    }

    private static RowForm.Struct formOf(RecordShape shape) {
        List<RowForm> parts = new ArrayList<>();
        int[] next = {0};
        boolean shreds = shape.components().size() <= MAX_SHREDDED_COMPONENTS;
        for (RecordShape.Component component : shape.components()) {
            parts.add(
                    shreds
                            ? RowForm.ofDeclared(component.type(), () -> next[0]++)
                            : new RowForm.Column(next[0]++, component.type()));
        }
        return new RowForm.Struct(shape, parts);
    }

    /** Leaves out the components that a sink does not read, from the next batch on. */
    void readFor(ColumnSink sink) {
        BitSet read = sink.componentsRead(loops.reads());
        BitSet wanted = new BitSet();
        for (int i = 0; i < components.length; i++) {
            BitSet columns = form.parts().get(i).columns();
            wantedComponents.set(i, read == null || read.intersects(columns));
            wanted.or(wantedComponents.get(i) ? columns : wanted);
        }
        wantedColumns = read == null ? null : wanted;
    }

    /** Returns whether a component is read. The others need not be written. */
    public boolean isWanted(int component) {
        return wantedColumns == null || wantedComponents.get(component);
    }

    /** Returns the writer of a component. */
    public ComponentWriter column(int component) {
        return components[component];
    }

    /** Returns the number of rows, which is the position of the next one. */
    public int size() {
        return size;
    }

    /** Returns how many more rows fit. */
    public int room() {
        return capacity - size;
    }

    /** Completes rows that were written for all wanted components. Values after them are ignored. */
    public void added(int rows) {
        size += rows;
    }

    /** Adds a record. */
    public void add(Object row) {
        loops.store().store(row, writers, size++);
    }

    /** Returns the rows that were added, which are valid until {@link #clear}. */
    ColumnRows rows() {
        Vector[] columns = vectors.clone();
        for (int column = 0; column < columns.length; column++) {
            if (wantedColumns != null && !wantedColumns.get(column)) {
                columns[column] = new Vector();
            }
        }
        for (RowForm part : form.parts()) {
            if (part instanceof RowForm.OrNull nullable) {
                columns[nullable.number()].settle(size);
            }
        }
        return new ColumnRows(loops, columns, size, wantedColumns);
    }

    /** Starts the next batch. */
    void clear() {
        long bytes = 0;
        VectorWriter largest = writers[0];
        for (VectorWriter writer : writers) {
            writer.nextBatch(size);
            bytes += writer.isFlat() ? 0 : writer.bytes();
            largest = !writer.isFlat() && (largest.isFlat() || writer.bytes() > largest.bytes()) ? writer : largest;
        }
        if (bytes > MAX_DICTIONARY_BYTES) {
            largest.forget();
        }
        size = 0;
        capacity = Batch.MAX_ROWS;
    }
}
