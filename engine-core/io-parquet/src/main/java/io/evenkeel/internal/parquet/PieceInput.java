package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.compression.BulkInputStream;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.storage.store.RangedFile;
import java.io.IOException;
import org.apache.parquet.io.DelegatingSeekableInputStream;
import org.apache.parquet.io.InputFile;
import org.apache.parquet.io.SeekableInputStream;

/** Adapts a file for the Parquet library, with its length at listing time. Counts bytes. Confined to one thread. */
final class PieceInput implements InputFile {

    private final FilePiece piece;
    private long bytesRead;

    PieceInput(FilePiece piece) {
        this.piece = piece;
    }

    /** Returns the number of bytes read since the last call. */
    long takeBytesRead() {
        long since = bytesRead;
        bytesRead = 0;
        return since;
    }

    @Override
    public long getLength() {
        return piece.size();
    }

    @Override
    public SeekableInputStream newStream() throws IOException {
        return new SeekableStream(new CountedStream(piece.file().stored().open()));
    }

    /** Reads the file from a position. */
    private final class CountedStream extends BulkInputStream {

        private final RangedFile file;
        private long position;

        CountedStream(RangedFile file) {
            this.file = file;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = file.read(position, target, offset, length);
            if (read > 0) {
                position += read;
                bytesRead += read;
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** Makes the stream seekable. */
    private static final class SeekableStream extends DelegatingSeekableInputStream {

        private final CountedStream bytes;

        SeekableStream(CountedStream bytes) {
            super(bytes);
            this.bytes = bytes;
        }

        @Override
        public long getPos() {
            return bytes.position;
        }

        @Override
        public void seek(long position) {
            bytes.position = position;
        }
    }
}
