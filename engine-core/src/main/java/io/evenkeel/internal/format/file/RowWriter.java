package io.evenkeel.internal.format.file;

import io.evenkeel.internal.codegen.FailedRowException;
import java.io.Closeable;
import java.io.IOException;

/** Writes rows to one file. Confined to the task's thread. {@link #close} alone may drop what is buffered. */
public interface RowWriter<T> extends Closeable {

    /**
     * Writes a row.
     *
     * @throws IOException if the file can't be written
     */
    void write(T row) throws IOException;

    /**
     * Writes rows that are in columns. Only the writers of a format that {@linkplain RowFormat#encodesColumns encodes columns} get any.
     *
     * @throws FailedRowException if the format cannot store a row
     */
    default void writeAll(SelectedRows rows) throws IOException, FailedRowException {
        rows.<T, IOException>writeEach(this::write);
    }

    /** Writes the buffered data and the file's footer; called once, after the last row. */
    void finish() throws IOException;

    /** Returns the number of rows in which unmappable characters were replaced. */
    default long repaired() {
        return 0;
    }
}
