package io.evenkeel.internal.parquet;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads row groups of one file as lists of values with their positions. Confined to one thread. */
final class TablePositions implements PositionedRows {

    private final Iterator<RowGroups> parts;
    private @Nullable RowGroupRows open;

    TablePositions(Iterator<RowGroups> parts) {
        this.parts = parts;
    }

    @Override
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // the rows are lists; compared with a sentinel
    public @Nullable List<@Nullable Object> next() throws IOException {
        while (open != null || parts.hasNext()) {
            RowGroupRows rows = open;
            if (rows == null) {
                RowGroups part = parts.next();
                rows = RowGroupRows.open(part, Objects.requireNonNull(part.shape()));
                open = rows;
            }
            Object row = rows.next();
            if (row == null) {
                close();
            } else if (row != FilteredShape.LEFT_OUT) {
                return (List<@Nullable Object>) row;
            }
        }
        return null;
    }

    @Override
    public long position() {
        return Objects.requireNonNull(open, "there is no row").position();
    }

    @Override
    public void close() throws IOException {
        RowGroupRows rows = open;
        open = null;
        if (rows != null) {
            rows.close();
        }
    }
}
