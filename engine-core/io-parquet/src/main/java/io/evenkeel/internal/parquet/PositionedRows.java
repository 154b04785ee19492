package io.evenkeel.internal.parquet;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a data file with their positions in it. Confined to one thread; the caller that opens it closes it. */
public interface PositionedRows extends Closeable {

    /** Returns the values of the next row that is neither deleted nor filtered out, or null at the end. */
    @Nullable
    List<@Nullable Object> next() throws IOException;

    /** Returns the position of the last row returned, from 0. */
    long position();
}
