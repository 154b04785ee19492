package io.evenkeel.internal.parquet;

import java.io.Closeable;
import org.jspecify.annotations.Nullable;

/** Returns the rows of adjacent row groups of one file, one at a time. Confined to one thread. */
interface RowCursor extends Closeable {

    /** Returns the next row, or null at the end. A filtered or deleted row may come as {@link FilteredShape#LEFT_OUT}. */
    @Nullable
    Object next();

    /** Returns the number of rows of the part up to the last one returned, including filtered and deleted rows. */
    long place();

    /** Returns the number of bytes read since the last call. */
    long takeBytesRead();

    /** Returns the current position, for messages. */
    String where();
}
