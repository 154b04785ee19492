package io.evenkeel.internal.format.file;

import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.EncodedLists;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Schema;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The rows of a batch that go to one file: a range of the positions that passed the filters. Confined to the task's thread. */
public final class SelectedRows {
    private final ColumnRows rows;
    private final int[] positions;
    private final int from;
    private final int to;

    SelectedRows(ColumnRows rows, int[] positions, int from, int to) {
        this.rows = rows;
        this.positions = positions;
        this.from = from;
        this.to = to;
    }

    public int size() {
        return to - from;
    }

    /** Returns the rows between two indexes. */
    public SelectedRows slice(int start, int end) {
        return new SelectedRows(rows, positions, from + start, from + end);
    }

    /** Returns the class of the rows: {@code Row}, or a record or bean whose constructor and getters only pass values on. */
    public Class<?> type() {
        return rows.records().form().valueType();
    }

    /** Returns whether a property is one of these rows, so that {@link FieldValues} can read it. */
    public boolean has(Property property) {
        Schema schema = schema();
        return schema == null ? property.isOf(type()) : property.isOf(schema);
    }

    /** Returns the schema of the rows; null for other classes. */
    @Nullable
    Schema schema() {
        return schemaOf(rows.records().form());
    }

    /** Returns the schema if a form is that of {@code Row}s; otherwise null. */
    static @Nullable Schema schemaOf(RowForm form) {
        return form instanceof RowForm.Elements values ? values.schema() : null;
    }

    /** Creates the row at an index. */
    public Object row(int index) {
        return create(rows.records(), index);
    }

    /** Writes one row at a time. */
    @FunctionalInterface
    interface RowOutput<T, X extends Exception> {
        void write(T row) throws X;
    }

    /** Creates each row and writes it. */
    @SuppressWarnings("unchecked") // the rows have the user's declared type
    <T, X extends Exception> void writeEach(RowOutput<T, X> output) throws X, FailedRowException {
        for (int index = 0; index < size(); index++) {
            try {
                output.write((T) row(index));
            } catch (RuntimeException e) {
                throw failed(index, e);
            }
        }
    }

    /** Returns an upper bound of the length of the variable-width values in a row. */
    public long maxRowBytes() {
        return rows.records().form().columns().stream()
                .mapToLong(column -> rows.columns()[column].dictionary().longest())
                .sum();
    }

    /** Returns the exception that attributes a failure to the row at an index. */
    public FailedRowException failed(int index, RuntimeException cause) {
        return rows.failedAt(positions[from + index], cause);
    }

    /** Returns a part of the rows at some indexes. */
    SelectedRows nested(RecordLoops part, IntPredicate isIncluded) {
        int[] included = new int[size()];
        int count = 0;
        for (int index = 0; index < included.length; index++) {
            included[count] = positions[from + index];
            count += isIncluded.test(index) ? 1 : 0;
        }
        return new SelectedRows(rows.as(part), included, 0, count);
    }

    RecordLoops records() {
        return rows.records();
    }

    @Nullable
    Object value(RowForm.Column column, int index) {
        return rows.columns()[column.number()].value(positions[from + index]);
    }

    Object create(RecordLoops part, int index) {
        return part.row(rows.columns(), positions[from + index]);
    }

    /** Copies the words of a column into an array, and returns their dictionary. */
    Dictionary gather(int column, long[] into) {
        return gather(rows.columns()[column], into);
    }

    /** Does the same for a column of lists, which are decoded into child vectors if possible. */
    Dictionary gatherLists(int column, EncodedLists decoder, long[] into) {
        Vector lists = rows.columns()[column];
        // Only a flat dictionary has no objects, which a function may have modified.
        Vector decoded =
                lists.dictionary().listEncoding() != null && lists.dictionary().isFlat()
                        ? decoder.decode(lists, positions, from, to)
                        : null;
        return gather(decoded == null ? lists : decoded, into);
    }

    private Dictionary gather(Vector column, long[] into) {
        column.gather(positions, from, to, into);
        return column.dictionary();
    }
}
