package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ListElements;
import io.evenkeel.internal.exec.project.MapEntries;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.ChildValues;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.List;

/**
 * Writes a column of lists or maps as offsets into child vectors. A reader writes the elements of many lists to the child, column by column,
 * and then ends each list. A list object is created only if a function or an operator asks for it. Confined to one thread.
 */
public final class CollectionWriter implements ListElements {
    private final ComponentWriter column;
    private final ScanVectors child;
    private final ChildValues reader;
    private int size;

    /** @param isMap whether the lists are the entries of maps */
    CollectionWriter(ComponentWriter column, ScanLayout elements, boolean isMap) {
        this.reader = isMap ? new MapEntries(this) : this;
        this.column = column;
        this.child = new ScanVectors(elements);
    }

    @Override
    public Object element(int position) {
        return child.value(position);
    }

    @Override
    public ColumnRows rows() {
        return child.rows(size, null);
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
        if (!property.mapping().isConvertedInVectors()) {
            column.setList(row, end, reader);
        } else {
            column.set(row, property.fromStored(list(size, end)));
        }
        size = end;
    }

    /**
     * Copies the first lists of a vector from the child vectors of another batch, to the rows from {@code at} on.
     *
     * @param lists is overwritten on success
     * @return false if one of them is an object
     */
    boolean copy(CollectionWriter source, Vector lists, int count, int at) {
        Dictionary offsets = lists.dictionary();
        long[] ids = lists.words(count);
        int[] positions = offsets.elementPositions(ids, count);
        if (positions == null) {
            return false;
        }
        int first = size;
        for (int row = 0; row < count; row++) {
            if (ids[row] == 0) {
                column.set(at + row, null);
            } else {
                size += offsets.length((int) ids[row]);
                column.setList(at + row, size, reader);
            }
        }
        elements().copy(source.elements(), positions, positions.length, first, lists);
        return true;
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
