package io.evenkeel.internal.shuffle.sort;

import io.evenkeel.internal.shuffle.format.ReducerWriter;
import java.io.IOException;

/** A single record that does not fit in memory, read directly from the caller's array. */
final class SingleRecord implements ReducerSource {

    private final int reducer;
    private final int layout;
    private final byte[] bytes;
    private final int offset;
    private final int length;
    private final int rows;
    private boolean written;

    SingleRecord(int reducer, int layout, byte[] bytes, int offset, int length, int rows) {
        this.rows = rows;
        this.reducer = reducer;
        this.layout = layout;
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
    }

    @Override
    public int reducer() {
        return written ? END : reducer;
    }

    @Override
    public void write(ReducerWriter out) throws IOException {
        out.batch(layout, bytes, offset, length, rows);
        written = true;
    }
}
