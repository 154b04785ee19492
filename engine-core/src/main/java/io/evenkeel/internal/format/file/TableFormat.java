package io.evenkeel.internal.format.file;

/** A table format, for tools that inspect one column of a table; found as a service. Thread-safe. */
public interface TableFormat {

    /** Returns whether a path is a table of this format. */
    boolean matches(String path);

    /**
     * Emits the values of a column in the table's current rows.
     *
     * @param column its name, or the dotted path of a nested one
     * @throws io.evenkeel.error.EngineException if the table cannot be read or has no such column
     */
    void read(String path, String column, ColumnSink values);
}
