package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.file.FilePiece;
import java.io.Serializable;

/**
 * A range of a file, with the context needed to parse it. Immutable.
 *
 * @param piece the rows whose first byte is in it; all rows of an unsplittable file
 * @param file of which it is a part
 * @param before the state before its first byte
 * @param line the line number of its first byte, from 1
 */
record CsvPiece(FilePiece piece, CsvFile file, CsvState before, long line) implements Serializable {

    /** Returns the first piece of a file. */
    static CsvPiece first(FilePiece piece, CsvFile file) {
        return new CsvPiece(piece, file, CsvState.ROW_START, 1 + file.header().lines());
    }

    /** Returns the piece after another one, given that one's scan. */
    static CsvPiece behind(CsvPiece previous, PieceScan scan, FilePiece piece) {
        return new CsvPiece(
                piece,
                previous.file(),
                CsvTransitions.apply(scan.function(), previous.before()),
                previous.line() + scan.lines());
    }
}
