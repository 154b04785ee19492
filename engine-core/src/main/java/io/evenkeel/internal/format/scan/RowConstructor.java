package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import org.jspecify.annotations.Nullable;

/**
 * Creates the rows of a scan whose constructor or setters have code of their own. That code may reject or change values,
 * so it runs for every row, on all its columns. The batch that the pipeline gets has one column, of the row objects.
 * Confined to one thread.
 */
final class RowConstructor {
    private final RowClass rowClass;
    private final RecordLoops loops;
    private final VectorWriter objects;

    private @Nullable RowCreationException rejection;

    RowConstructor(RowClass rowClass) {
        this.rowClass = rowClass;
        this.loops = RecordLoops.of(new RowForm.Column(0, rowClass.type()));
        this.objects = new VectorWriter(rowClass.type(), VectorWriter.Usage.FLAT, new ObjectSizes());
    }

    /**
     * Creates rows, and returns their number, which is smaller than {@code count} if the next one was rejected.
     *
     * @param values has an array with the value of each property at the positions from {@code from} on
     */
    int construct(ScanVectors values, int from, int count) {
        for (int done = 0; done < count; done++) {
            try {
                set(from + done, rowClass.construct((Object[]) values.value(from + done)));
            } catch (RowCreationException e) {
                rejection = e;
                return done;
            }
        }
        return count;
    }

    /** Returns why the last row was rejected; null if none has been. */
    @Nullable
    RowCreationException rejection() {
        return rejection;
    }

    void set(int position, Object row) {
        objects.set(position, row);
    }

    /** Returns the first rows, which are valid until {@link #nextBatch}. */
    ColumnRows rows(int size) {
        return new ColumnRows(loops, new Vector[] {objects.vector()}, size, null);
    }

    long batchBytes() {
        return objects.batchBytes();
    }

    void nextBatch(int size) {
        objects.nextBatch(size);
    }
}
