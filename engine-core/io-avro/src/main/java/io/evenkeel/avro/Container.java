package io.evenkeel.avro;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.format.file.FileFailures;
import io.evenkeel.internal.format.file.FileKind;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.WrongFormat;
import io.evenkeel.internal.storage.store.RangedFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Arrays;
import org.apache.avro.AvroTypeException;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.file.SeekableInput;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;

/** Opens Avro container files in any store. Stateless. */
final class Container {

    private Container() {}

    /** Parses a reader schema. */
    static Schema parse(String json) {
        try {
            Schema schema = new Schema.Parser().parse(json);
            if (schema.getType() != Schema.Type.RECORD) {
                throw new IllegalArgumentException("it is not a record");
            }
            return schema;
        } catch (RuntimeException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "the reader schema is invalid: " + e.getMessage(), e);
        }
    }

    /**
     * Opens a file at its first block; the caller closes it.
     *
     * @throws EngineException if it has changed, is no Avro file of records, or is truncated
     */
    static DataFileReader<GenericRecord> open(FilePiece piece) {
        piece.requireUnchanged();
        try {
            Input input = new Input(piece.file().stored().open(), piece.size());
            try {
                DataFileReader<GenericRecord> reader = new DataFileReader<>(input, new GenericDatumReader<>());
                // The library takes the end of a truncated file for the end of its rows.
                if (!Arrays.equals(input.marker(reader.previousSync()), input.marker(piece.size()))) {
                    throw new IOException("it does not end with a complete block");
                } else if (reader.getSchema().getType() != Schema.Type.RECORD) {
                    throw new EngineException(
                            ErrorCode.INPUT_UNREADABLE,
                            piece.name() + " has values of the type " + reader.getSchema() + ", not records");
                }
                return reader;
            } catch (IOException | RuntimeException e) {
                Closing.after(e, input);
                throw e;
            }
        } catch (IOException | RuntimeException e) {
            EngineException failure = failed(piece, e);
            throw failure.code() != ErrorCode.MALFORMED_INPUT
                    ? failure
                    : WrongFormat.insteadOf(FileKind.AVRO, piece.file())
                            .map(found -> new EngineException(failure.code(), piece.name() + " is " + found, e))
                            .orElse(failure);
        }
    }

    /** Returns the exception for a failure to read a file. */
    static EngineException failed(FilePiece piece, Exception cause) {
        for (Throwable each : Thrown.causes(cause)) {
            if (each instanceof EngineException known) {
                return known;
            } else if (each instanceof FileSystemException system) {
                return new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        piece.name() + " can't be read: " + FileFailures.reason(system),
                        cause);
            } else if (each instanceof FieldException) {
                return new EngineException(ErrorCode.MALFORMED_INPUT, piece.name() + ": " + each.getMessage(), cause);
            }
        }
        String what = cause instanceof AvroTypeException
                ? " does not fit the reader schema: "
                : " is not a complete Avro file: ";
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                piece.name() + what + (cause.getMessage() == null ? Thrown.textOf(cause) : cause.getMessage()),
                cause);
    }

    /** Confined to one thread. */
    private static final class Input implements SeekableInput {
        private final RangedFile file;
        private final long length;
        private long position;

        Input(RangedFile file, long length) {
            this.file = file;
            this.length = length;
        }

        /** Returns the sync marker that ends at a position. */
        byte[] marker(long end) throws IOException {
            byte[] marker = new byte[DataFileConstants.SYNC_SIZE];
            file.readFully(end - marker.length, marker, 0, marker.length);
            return marker;
        }

        @Override
        public void seek(long target) {
            position = target;
        }

        @Override
        public long tell() {
            return position;
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public int read(byte[] target, int offset, int count) throws IOException {
            int read = count == 0 ? 0 : position >= length ? -1 : file.read(position, target, offset, count);
            position += Math.max(0, read);
            return read;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
