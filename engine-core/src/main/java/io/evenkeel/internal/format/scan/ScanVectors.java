package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import io.evenkeel.record.Row;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The vectors of one {@link ScanLayout}: those of a reader's rows, or the child vectors of a list. Confined to one thread. */
final class ScanVectors {
    private final RecordLoops loops;
    private final VectorWriter[] writers;
    private final Vector[] vectors;
    private final ComponentWriter root;

    /** The columns of the null flags. */
    private final BitSet flags = new BitSet();

    /** The scales and the overflow columns of decimals. Operators do not copy a constant column row by row. */
    private final BitSet oftenConstant = new BitSet();

    /** The flags that have been 0, and the loops that treat the other boxed numbers of a row as primitives. */
    private final BitSet hasNulls = new BitSet();

    private @Nullable RecordLoops narrowed;

    ScanVectors(ScanLayout layout) {
        Class<?>[] types = layout.form().types();
        this.loops = RecordLoops.of(layout.form());
        this.writers = new VectorWriter[types.length];
        addWriters(layout, types, new ObjectSizes());
        this.vectors = Arrays.stream(writers).map(VectorWriter::vector).toArray(Vector[]::new);
        this.root = new ComponentWriter(layout, writers);
    }

    private void addWriters(ScanLayout layout, Class<?>[] types, ObjectSizes sizes) {
        layout.properties().forEach(property -> addWriters(property, types, sizes));
        VectorWriter.Usage usage = layout.isScalar() ? VectorWriter.Usage.SCAN : VectorWriter.Usage.FLAT;
        layout.form().columns().stream()
                .filter(column -> writers[column] == null)
                .forEach(column -> writers[column] = new VectorWriter(types[column], usage, sizes));
        if (layout.form() instanceof RowForm.OrNull nullable) {
            flags.set(nullable.number());
            if (nullable.form() instanceof RowForm.Logical decimal && decimal.overflow() >= 0) {
                oftenConstant.set(decimal.second());
                oftenConstant.set(decimal.overflow());
            }
        }
    }

    RecordLoops loops() {
        return loops;
    }

    Vector[] vectors() {
        return vectors;
    }

    ComponentWriter root() {
        return root;
    }

    /** Writes a row object to a position. */
    void store(Object row, int position) {
        if (row instanceof Row values) {
            for (int i = 0; i < values.schema().size(); i++) {
                root.property(i).set(position, values.get(i));
            }
        } else {
            loops.store().store(row, writers, position);
        }
    }

    /** Creates the value at a position. */
    Object value(int position) {
        return loops.row(vectors, position);
    }

    /**
     * Returns the first rows.
     *
     * @param written the columns that have values; null for all
     */
    ColumnRows rows(int size, @Nullable BitSet written) {
        Vector[] columns = vectors.clone();
        for (int column = 0; column < columns.length; column++) {
            if (written != null && !written.get(column)) {
                columns[column] = new Vector();
            } else if (flags.get(column) || oftenConstant.get(column)) {
                columns[column].settle(size);
            }
            if (flags.get(column) && !hasNulls.get(column) && !columns[column].isAlwaysSet()) {
                hasNulls.set(column);
                narrowed = null;
            }
        }
        if (narrowed == null) {
            narrowed = loops.on(withoutUnusedFlags(loops.form()));
        }
        return new ColumnRows(narrowed, columns, size, written);
    }

    /** Every column of a schema is nullable, but only a number that cannot be null is copied without a call. */
    private RowForm withoutUnusedFlags(RowForm form) {
        if (form instanceof RowForm.Elements row) {
            return new RowForm.Elements(
                    row.type(),
                    row.parts().stream().map(this::withoutUnusedFlags).toList(),
                    row.schema());
        }
        return form instanceof RowForm.OrNull nullable
                        && nullable.form().valueType().isPrimitive()
                        && !hasNulls.get(nullable.number())
                ? nullable.form()
                : form;
    }

    /** Starts the next batch after one of some rows, and adds the writers whose dictionaries it keeps to a list. */
    void nextBatch(int size, List<VectorWriter> shared) {
        for (VectorWriter writer : writers) {
            writer.recycle(size);
            if (!writer.isFlat()) {
                shared.add(writer);
            }
        }
        root.nextBatch(shared);
    }

    /** Returns the size of the strings, objects and list elements that the current batch has added. */
    long batchBytes() {
        long bytes = root.listBytes();
        for (VectorWriter writer : writers) {
            bytes += writer.batchBytes();
        }
        return bytes;
    }
}
