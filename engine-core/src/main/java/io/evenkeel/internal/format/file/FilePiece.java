package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.UnitFeed;
import io.evenkeel.internal.storage.store.FilePath;
import java.io.IOException;
import java.io.Serializable;

/**
 * A stretch of one file: the rows whose first byte lies in {@code [start, end)}. Immutable.
 *
 * @param file of which it is a part
 * @param start first byte of the stored file
 * @param end behind the last byte
 */
public record FilePiece(InputFile file, long start, long end) implements Serializable {

    /** The same file from {@code start} to below {@code end}. */
    public FilePiece part(long from, long to) {
        return new FilePiece(file, from, to);
    }

    /** Where the file is stored, or the archive that it is in. */
    public FilePath path() {
        return file.stored().path();
    }

    /** What the file is called in messages and to programs. */
    public String name() {
        return file.name();
    }

    /** How long the stored file is. */
    public long size() {
        return file.stored().size();
    }

    public long length() {
        return end - start;
    }

    /** Whether the file is packed, so that places in it are no places in what it holds and it is read from its start. */
    public boolean isPacked() {
        return file.isPacked();
    }

    /** Whether it is a piece of a packed file that was cut between parts that can be unpacked each by itself. */
    public boolean isPackedPart() {
        return isPacked() && (start > 0 || end < size());
    }

    /** The unpacked bytes of the parts of a packed file that begin in this piece, and what follows. The caller closes them. */
    public ByteFeed openPackedPart() throws IOException {
        return UnitFeed.open(file.stored(), file.packings().get(0), start, end);
    }

    /**
     * The unpacked bytes from a position on, which is 0 in a packed file. The caller closes them.
     *
     * @param bufferBytes how much is read at a time
     */
    public ByteFeed open(long from, int bufferBytes) throws IOException {
        return file.open(from, bufferBytes);
    }

    /** What to throw when the bytes can't be read on, {@code at} the position of the unpacked ones that was reached. */
    public EngineException failed(long at, IOException cause) {
        return file.failed("byte " + at + (isPacked() ? " of the decompressed text" : "") + fromWhere(), cause);
    }

    /** What the places in unpacked text are counted from, for messages; empty for the beginning of a file. */
    public String fromWhere() {
        return isPackedPart() ? " from byte " + start + " of the compressed file" : "";
    }

    /**
     * Compares the file with what it was when the input was listed.
     *
     * @throws EngineException with {@code INPUT_UNREADABLE} if it changed or is gone
     */
    public void requireUnchanged() {
        file.stored().requireUnchanged();
    }

    /** What to throw when the file has become another one. */
    public EngineException changed(long sizeNow) {
        return file.stored().changed(sizeNow);
    }
}
