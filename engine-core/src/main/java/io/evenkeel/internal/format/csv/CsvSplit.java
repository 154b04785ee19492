package io.evenkeel.internal.format.csv;

import java.io.Serializable;
import java.util.List;

/** The pieces that one partition reads, in order. Immutable. */
record CsvSplit(List<CsvPiece> pieces) implements Serializable {

    CsvSplit {
        pieces = List.copyOf(pieces);
    }
}
