package io.evenkeel.parquet;

import io.evenkeel.internal.format.file.ColumnFormat;

/**
 * Recognises Parquet files. Thread-safe.
 *
 * @deprecated the command-line tools detect formats themselves; read files with {@link ParquetFiles}
 */
@Deprecated
public final class ParquetColumnFormat {

    private final ColumnFormat format = new io.evenkeel.internal.parquet.ParquetColumnFormat();

    /** Creates the format. */
    public ParquetColumnFormat() {}

    /** Returns the name of the format. */
    public String title() {
        return format.title();
    }

    /** Returns whether a file that starts with these bytes is a Parquet file. */
    public boolean begins(byte[] head) {
        return format.begins(head);
    }
}
