package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.UnitFeed;
import io.evenkeel.internal.storage.store.FilePath;
import java.io.IOException;
import java.io.Serializable;

/**
 * A range of one file: the rows whose first byte is in {@code [start, end)}. Immutable.
 *
 * @param file of which it is a part
 * @param start first byte of the stored file
 * @param end after the last byte
 */
public record FilePiece(InputFile file, long start, long end) implements Serializable {

    /** Returns the range {@code [from, to)} of the same file. */
    public FilePiece part(long from, long to) {
        return new FilePiece(file, from, to);
    }

    /** Returns the path of the file, or of its archive. */
    public FilePath path() {
        return file.stored().path();
    }

    /** Returns the file's name for messages and programs. */
    public String name() {
        return file.name();
    }

    /** Returns the size of the stored file. */
    public long size() {
        return file.stored().size();
    }

    public long length() {
        return end - start;
    }

    /**
     * Returns whether the file is compressed, so that stored offsets are not content offsets and it is read from its
     * start.
     */
    public boolean isPacked() {
        return file.isPacked();
    }

    /** Returns whether it is a split of a compressed file that has independently decompressible units. */
    public boolean isPackedPart() {
        return isPacked() && (start > 0 || end < size());
    }

    /**
     * Returns the decompressed bytes of the units that start in this piece, followed by later ones. The caller closes
     * them.
     */
    public ByteFeed openPackedPart() throws IOException {
        return UnitFeed.open(file.stored(), file.packings().get(0), start, end);
    }

    /**
     * Returns the decompressed bytes from a position, which must be 0 in a compressed file. The caller closes them.
     *
     * @param bufferBytes the read size
     */
    public ByteFeed open(long from, int bufferBytes) throws IOException {
        return file.open(from, bufferBytes);
    }

    /** Returns the exception for a read that failed at the decompressed offset {@code at}. */
    public EngineException failed(long at, IOException cause) {
        return file.failed("byte " + at + (isPacked() ? " of the decompressed text" : "") + fromWhere(), cause);
    }

    /** Returns the origin of decompressed offsets, for messages; empty for the start of a file. */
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

    /** Returns the exception for a file that has changed. */
    public EngineException changed(long sizeNow) {
        return file.stored().changed(sizeNow);
    }
}
