package io.evenkeel.internal.format.file;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A format of files with columns, for tools that inspect one file; found as a service. Thread-safe. */
public interface ColumnFormat {

    /** Returns its name for messages. */
    String title();

    /** Returns whether a file that begins with these bytes is of this format. */
    boolean begins(byte[] head);

    /**
     * Emits the values of a column of a whole file, in the order of its rows.
     *
     * @param column its name, or the dotted path of a nested one; null emits a null for each row
     * @throws MissingColumnException if the file has no such column, before any value; the message names those it has
     * @throws io.evenkeel.error.EngineException if the file is corrupt, or the column is not scalar
     */
    void read(FilePiece file, @Nullable String column, ColumnSink values) throws IOException;
}
