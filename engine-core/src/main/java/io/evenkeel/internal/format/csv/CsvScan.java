package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.vector.ByteSearch;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.Serializable;
import java.util.Iterator;
import java.util.List;

/**
 * A scan of the pieces of split files, which determines whether a boundary is inside quotes. It has a partition for
 * each piece but the last of its file, with one row. Immutable.
 */
final class CsvScan implements RowSource<PieceScan>, Shareable {

    private static final int BUFFER_BYTES = 1 << 17;

    private final String input;
    private final int partitions;

    /** Stays at the driver: a piece travels with its task. */
    private final transient List<Unseen> pieces;

    /** A piece and its file's dialect. */
    record Unseen(FilePiece piece, CsvDialect dialect) implements Serializable {}

    CsvScan(String input, List<Unseen> pieces) {
        this.input = input;
        this.pieces = List.copyOf(pieces);
        this.partitions = pieces.size();
    }

    @Override
    public String describe() {
        return "find splits inside quotes of csv " + input;
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public Serializable split(int partition) {
        return pieces.get(partition);
    }

    @Override
    public Records<PieceScan> open(Serializable split, TaskContext context) {
        Unseen unseen = (Unseen) split;
        return new IteratorRecords<>(new Iterator<>() {
            private boolean given;

            @Override
            public boolean hasNext() {
                return !given;
            }

            @Override
            public PieceScan next() {
                given = true;
                return scan(unseen.piece(), unseen.dialect(), context);
            }
        });
    }

    private static PieceScan scan(FilePiece piece, CsvDialect dialect, TaskContext context) {
        piece.requireUnchanged();
        CsvTransitions transitions = new CsvTransitions(dialect.marks());
        byte[] buffer = new byte[BUFFER_BYTES];
        int number = CsvTransitions.START;
        byte lineByte = CsvParser.lineByte(dialect);
        long lines = 0;
        long left = piece.length();
        try (ByteFeed bytes = piece.open(piece.start(), BUFFER_BYTES)) {
            while (left > 0) {
                int read = bytes.read(buffer, 0, (int) Math.min(left, buffer.length));
                if (read < 0) {
                    throw piece.changed(piece.size() - left);
                }
                number = transitions.extend(number, buffer, 0, read);
                lines += ByteSearch.count(lineByte, buffer, 0, read);
                left -= read;
                context.checkCancelled();
            }
        } catch (IOException e) {
            throw piece.failed(piece.end() - left, e);
        }
        context.counters().addRead(0, piece.length());
        return new PieceScan(transitions.function(number), lines);
    }
}
