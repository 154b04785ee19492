package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.format.file.FilePiece;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Adjacent row groups of one file. Immutable.
 *
 * @param file the file as it was when the input was listed
 * @param first the index of the first row group
 * @param end the index after the last row group
 * @param rows their total row count
 * @param shape how the rows of this file of a table are read; null for the shape of the whole input
 * @param deleted the positions in the file of the rows to leave out
 */
record RowGroups(
        FilePiece file,
        int first,
        int end,
        long rows,
        @Nullable RowShape<?> shape,
        BitSet deleted) implements Shareable {

    RowGroups(FilePiece file, int first, int end, long rows) {
        this(file, first, end, rows, null, new BitSet(0));
    }

    /** Returns how its rows are read, given the shape of the whole input. */
    RowShape<?> shapeOr(RowShape<?> common) {
        return shape == null ? common : shape;
    }
}
