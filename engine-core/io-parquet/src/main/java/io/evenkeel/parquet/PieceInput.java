package io.evenkeel.parquet;

import io.evenkeel.internal.file.FilePiece;
import io.evenkeel.internal.store.RangedFile;
import java.io.IOException;
import java.io.InputStream;
import org.apache.parquet.io.DelegatingSeekableInputStream;
import org.apache.parquet.io.InputFile;
import org.apache.parquet.io.SeekableInputStream;

/** A file as Parquet reads it: of the length that it had when it was listed, with the bytes counted. Confined to one thread. */
final class PieceInput implements InputFile {

    private final FilePiece piece;
    private long bytesRead;

    PieceInput(FilePiece piece) {
        this.piece = piece;
    }

    /** How many bytes were read since this was last asked. */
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

    /** The file from a position on. */
    private final class CountedStream extends InputStream {

        private final RangedFile file;
        private long position;

        CountedStream(RangedFile file) {
            this.file = file;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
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

    /** The same with a place that can be set. */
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
