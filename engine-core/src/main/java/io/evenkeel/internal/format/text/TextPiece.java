package io.evenkeel.internal.format.text;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.file.FilePiece;
import java.io.IOException;
import java.io.Serializable;

/** A range of a text file, with its dialect. Immutable. */
public record TextPiece(FilePiece piece, TextDialect dialect) implements Serializable {

    /** The maximum number of bytes that one compressed byte expands to. */
    private static final int MOST_UNPACKED = 1 << 20;

    /** Returns whether offsets in the stored file are also offsets in the text. */
    public boolean isPlaced() {
        return !piece.isPacked() && !dialect.isConverted();
    }

    /**
     * Returns the extent of its row positions, which are byte offsets. It is an upper bound if the bytes are
     * decompressed or transcoded, because their number is unknown until they are read.
     */
    public long places() {
        return isPlaced() ? piece.length() : piece.length() * MOST_UNPACKED;
    }

    /** Returns whether it may be split into pieces that don't know their offset in the whole text. */
    boolean losesPlaces() {
        return !isPlaced() && dialect.canBeCut(piece.file());
    }

    /**
     * Returns the text as bytes in which an LF is a line feed and nothing else: from a position on if it
     * {@link #isPlaced}, else from the beginning of the piece on. The caller closes them.
     *
     * @param bufferBytes how much is read at a time
     */
    public ByteFeed open(long from, int bufferBytes) throws IOException {
        if (!dialect.isConverted()) {
            return piece.isPackedPart() ? piece.openPackedPart() : piece.open(isPlaced() ? from : 0, bufferBytes);
        }
        boolean isCut = !piece.isPacked();
        long start = piece.start() == 0 ? dialect.markBytes() : piece.start();
        ByteFeed bytes = piece.open(isCut ? start : 0, bufferBytes);
        try {
            for (int left = isCut ? 0 : dialect.markBytes(); left > 0; left--) {
                bytes.read(new byte[1], 0, 1);
            }
            long length = isCut ? Math.max(0, piece.end() - start) : Long.MAX_VALUE;
            ByteFeed text = new ConvertedFeed(bytes, dialect.charset(), length, bufferBytes);
            return dialect.isDocument() ? new ObjectFeed(text) : text;
        } catch (IOException | RuntimeException e) {
            Closing.after(e, bytes);
            throw e;
        }
    }
}
