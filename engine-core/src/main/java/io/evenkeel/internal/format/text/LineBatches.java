package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.ByteSearch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;

/**
 * Offers the lines in a reader's buffer as batches of strings. It steps only over those that the sink takes, so it holds none
 * between two calls. It stops for good once the sink declines a line, one is not valid UTF-8, or a full batch has short ones.
 * Confined to the task's thread.
 */
final class LineBatches {
    /** Functions parse shorter lines faster as objects, which the JIT mostly eliminates. */
    private static final int MIN_MEAN_BYTES = 24;

    private final LinesOfSplit lines;
    private final ColumnSink sink;
    private final RecordLoops loops = RecordLoops.of(new RowForm.Column(0, String.class));
    private final VectorWriter strings = new VectorWriter(String.class, VectorWriter.Usage.FLAT, new ObjectSizes());

    /** The start of each line, followed by that of the next one. */
    private final int[] starts = new int[Batch.MAX_ROWS + 1];

    private final int[] lengths = new int[Batch.MAX_ROWS];
    private boolean isOff;

    LineBatches(LinesOfSplit lines, ColumnSink sink) {
        this.lines = lines;
        this.sink = sink;
    }

    /** Offers the lines after the current one, up to one that has to be read singly. Returns false if the sink wants no more. */
    boolean offer() throws Exception {
        while (!isOff) {
            int count = read();
            if (count == 0) {
                break;
            }
            int taken = sink.acceptAll(new ColumnRows(loops, new Vector[] {strings.vector()}, count, null));
            int done = taken < 0 ? ~taken : taken;
            lines.stepOver(done, starts[done]);
            strings.recycle(count);
            isOff = done < count;
            if (taken < 0) {
                return false;
            }
        }
        return true;
    }

    private int read() {
        lines.refill(0);
        LinesAhead ahead = lines.ahead(0);
        int count = findLines(ahead, lines.endsLinesAtCrLf());
        int bytes = starts[count] - starts[0];
        isOff = !ahead.isUtf8()
                || (count == lengths.length && bytes < MIN_MEAN_BYTES * count)
                || (count > 0 && !strings.setUtf8(0, count, ahead.bytes(), starts, lengths, bytes));
        return isOff ? 0 : count;
    }

    private int findLines(LinesAhead ahead, boolean dropsReturns) {
        byte[] bytes = ahead.bytes();
        int count = 0;
        int start = ahead.from();
        for (; start < ahead.end() && count < lengths.length; count++) {
            int end = ByteSearch.find((byte) '\n', bytes, start, bytes.length);
            starts[count] = start;
            lengths[count] = end - start - (dropsReturns && end > start && bytes[end - 1] == '\r' ? 1 : 0);
            start = end + 1;
        }
        starts[count] = start;
        return count;
    }
}
