package io.evenkeel.internal.shuffle.format;

/**
 * The location and metadata of one chunk. Immutable.
 *
 * @param offset where it begins in its data file
 * @param length bytes on disk
 * @param rawLength bytes of its records, decompressed
 * @param records how many whole records it holds, at least 1
 * @param checksum CRC32C of its bytes on disk
 * @param layout number of its records' layout in the index
 */
public record ChunkEntry(long offset, int length, int rawLength, int records, int checksum, int layout) {

    /** Rejects values that no writer produces. */
    public ChunkEntry {
        if (offset < 0 || length < 1 || rawLength < 0 || records < 1 || layout < 0 || offset + length < 0) {
            throw new CorruptDataException("not a chunk: offset " + offset + ", length " + length + ", raw length "
                    + rawLength + ", records " + records + ", layout " + layout);
        }
    }

    /** Returns the offset after the chunk. */
    public long end() {
        return offset + length;
    }

    ChunkEntry at(long newOffset) {
        return new ChunkEntry(newOffset, length, rawLength, records, checksum, layout);
    }
}
