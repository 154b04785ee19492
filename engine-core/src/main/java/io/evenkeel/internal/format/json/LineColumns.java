package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.text.LinesAhead;
import io.evenkeel.internal.format.text.LinesOfSplit;
import java.util.List;

/**
 * Decodes the plain lines of one file into a batch, column by column. A line with a rejected value is left to
 * {@link RecordReader}, which reports the reason. Confined to one thread.
 */
final class LineColumns {
    /** The number of lines that fit into the CPU cache. */
    private static final int MOST_LINES = 1 << 8;

    private final PlainLines found;
    private final ScanBatch into;
    private final List<FieldColumn> fields;

    /** The number of lines to scan next; small if work on many would be wasted at the next unusual line. */
    private int reach = MOST_LINES;

    LineColumns(RecordReader record, ScanBatch into) {
        this.found = new PlainLines(record, into::column, MOST_LINES, true);
        this.into = into;
        this.fields = FieldColumn.of(record, found, into::column, "", null);
    }

    /** Reads lines while they are plain and the batch has room. Returns the number of lines consumed. */
    int read(LinesOfSplit lines) {
        LinesAhead ahead = lines.ahead(Slices.SLACK);
        int count = into.added(
                FieldColumn.read(fields, ahead, into.size(), found.find(ahead, Math.min(reach, into.room()))));
        lines.stepOver(count, found.start(count));
        reach = Math.min(MOST_LINES, Math.max(2 * count + 1, reach / 2));
        return count;
    }
}
