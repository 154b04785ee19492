package io.evenkeel.internal.format.file;

import java.io.Serializable;
import java.util.List;

/** The file ranges that one partition reads, in order. Immutable. */
public record FileSplit(List<FilePiece> pieces) implements Serializable {

    /** Fewer compressed bytes are read before dividing them pays. */
    private static final long MIN_DIVIDED_BYTES = 1 << 19;

    /** Copies the pieces. */
    public FileSplit {
        pieces = List.copyOf(pieces);
    }

    /** Returns its bytes plus one for each piece, so that empty files count too. */
    long weight() {
        return pieces.stream().mapToLong(piece -> piece.length() + 1).sum();
    }

    /** Returns the share of an input that its compressed files hold, which no plan can divide; 0 if they are small. */
    public double compressedShareOf(long inputBytes) {
        long compressed = pieces.stream()
                .filter(FilePiece::isPacked)
                .mapToLong(FilePiece::length)
                .sum();
        return compressed < MIN_DIVIDED_BYTES ? 0 : Math.min(1, compressed / (double) inputBytes);
    }
}
