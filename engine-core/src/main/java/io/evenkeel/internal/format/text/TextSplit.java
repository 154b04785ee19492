package io.evenkeel.internal.format.text;

import java.io.Serializable;
import java.util.List;

/** The pieces of text that one partition reads, in order. Immutable. */
public record TextSplit(List<TextPiece> pieces) implements Serializable {

    /** Copies the pieces. */
    public TextSplit {
        pieces = List.copyOf(pieces);
    }
}
