package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.vector.ByteSearch;

/**
 * The offsets of the fields of many rows in a buffer. It stops before the first row that needs the slow path: one with
 * more or fewer fields than there are columns, a comment, or one at which {@link FieldStops} are stuck. Reused for the
 * next rows. Confined to one thread.
 */
final class PlainRows {

    /** The approximate number of fields per scan, so that they stay in the CPU cache. */
    private static final int MOST_FIELDS = 1 << 12;

    private static final int FEWEST_ROWS = 1 << 6;

    private final int columns;
    private final int quote;
    private final int comment;
    private final int mostRows;
    private final FieldStops stops;

    /** The offset before each field, row after row. */
    private final int[] places;

    private byte[] bytes = {};
    private int count;

    /**
     * Creates a finder for rows with the given number of columns.
     *
     * @param quote a value below the byte range if there is none; likewise for the escape and comment characters
     */
    PlainRows(int columns, byte separator, int quote, int escape, int comment) {
        this.columns = columns;
        this.quote = quote;
        this.comment = comment;
        this.mostRows = Math.min(Slices.MAX_ROWS, Math.max(FEWEST_ROWS, MOST_FIELDS / columns));
        this.stops = new FieldStops(columns * mostRows, separator, quote, escape);
        this.places = stops.places();
    }

    /**
     * Finds rows.
     *
     * @param from where the first one begins
     * @param limit the end of the bytes that were read
     * @param end rows that begin there or later are not wanted
     * @param most how many are wanted
     */
    void find(byte[] buffer, int from, int limit, int end, int most) {
        bytes = buffer;
        int wanted = from < end ? Math.min(most, mostRows) : 0;
        stops.find(buffer, from, limit, wanted * columns);
        count = Math.min(wanted, wholeRows());
        while (count > 0 && start(count - 1) >= end) {
            count--;
        }
        for (int row = 0; comment >= 0 && row < count; row++) {
            if (bytes[start(row)] == comment) {
                count = row;
            }
        }
    }

    /** If every row ends with a line feed and there are no others, no row contains one outside of quotes. */
    private int wholeRows() {
        int rows = stops.count() / columns;
        if (stops.lines() == rows && areEnded(rows)) {
            return rows;
        }
        for (int stop = 1; stop <= stops.count(); stop++) {
            if ((bytes[places[stop]] == '\n') != (stop % columns == 0)) {
                return (stop - 1) / columns;
            }
        }
        return rows;
    }

    private boolean areEnded(int rows) {
        int others = 0;
        for (int row = 1; row <= rows; row++) {
            others |= bytes[places[row * columns]] ^ '\n';
        }
        return others == 0;
    }

    /** Returns the number of rows found. */
    int count() {
        return count;
    }

    /** Returns whether no row was found only because the first one is incomplete. */
    boolean isCut() {
        return !stops.isStuck() && stops.lines() == 0 && stops.count() < columns;
    }

    /** Returns the buffer that holds the rows. */
    byte[] bytes() {
        return bytes;
    }

    /** Returns a row's offset; for the row after the last one, the end of the last. */
    int start(int row) {
        return start(0, row);
    }

    /** Returns the number of lines in the rows before one. */
    int linesBefore(int row) {
        return row + stops.quotedFeedsBefore(start(row));
    }

    /** Returns a field's start offset, including its quote. */
    int start(int column, int row) {
        return places[row * columns + column] + 1;
    }

    /** Returns a field's end offset, including its quote. */
    int end(int column, int row) {
        int stop = places[row * columns + column + 1];
        return stop > start(column, row) && bytes[stop - 1] == '\r' ? stop - 1 : stop;
    }

    /** Slices a column's fields in this many rows, including their quotes. */
    void slice(int column, int rows, Slices into) {
        into.pointInto(bytes);
        int[] starts = into.starts();
        int[] lengths = into.lengths();
        for (int row = 0, at = column; row < rows; row++, at += columns) {
            int start = places[at] + 1;
            lengths[row] = places[at + 1] - start;
            starts[row] = start;
        }
        if (column == columns - 1 && stops.hasMarks()) {
            for (int row = 0; row < rows; row++) {
                lengths[row] = end(column, row) - starts[row];
            }
        }
    }

    /** Strips the quotes around sliced fields; those that contain quotes become absent. */
    void unquote(int rows, Slices fields) {
        int[] starts = fields.starts();
        int[] lengths = fields.lengths();
        for (int row = 0; row < rows && stops.hasMarks(); row++) {
            int end = starts[row] + lengths[row];
            if (isQuoted(starts[row], end)) {
                lengths[row] = hasDoubled(starts[row], end) ? Slices.ABSENT : lengths[row] - 2;
                starts[row]++;
            }
        }
    }

    /** Returns true only if all rows are ASCII. */
    boolean isAscii() {
        return stops.isAscii();
    }

    int columns() {
        return columns;
    }

    boolean isQuoted(int start, int end) {
        return start < end && bytes[start] == quote;
    }

    /** Returns whether a quoted field contains quotes. */
    boolean hasDoubled(int start, int end) {
        return stops.hasDoubled() && ByteSearch.find((byte) quote, bytes, start + 1, end - 1) >= 0;
    }
}
