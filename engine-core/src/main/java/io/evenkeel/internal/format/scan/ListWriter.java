package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes a column of lists as offsets into child vectors. A reader writes the elements of many lists to the child, column by column,
 * and then ends each list. A list object is created only if a function or an operator asks for it. Confined to one thread.
 */
public final class ListWriter {
    private final ComponentWriter column;
    private final ScanVectors child;
    private final IntFunction<@Nullable Object> element;
    private int size;

    ListWriter(ComponentWriter column, ScanLayout elements) {
        this.column = column;
        this.child = new ScanVectors(elements);
        this.element = child::value;
    }

    /** Returns the writer of the elements. */
    public ComponentWriter elements() {
        return child.root();
    }

    /** Returns the number of elements in the lists so far, which is the position of the next one. */
    public int size() {
        return size;
    }

    /**
     * Sets a row to the list of the elements from {@link #size} up to a position. If the property declares another type, such as a
     * set or an array, the list is converted at once, because that may reject the row.
     */
    public void end(int row, int end, Property property) throws RowCreationException {
        if (property.mapping().isIdentity()) {
            column.setList(row, end, element);
        } else {
            column.set(row, property.fromStored(Dictionary.list(element, size, end)));
        }
        size = end;
    }

    /** Returns the size of the elements in the current batch. */
    long batchBytes() {
        return child.batchBytes() + (long) Long.BYTES * size * child.vectors().length;
    }

    void nextBatch(List<VectorWriter> shared) {
        child.nextBatch(size, shared);
        size = 0;
    }
}
