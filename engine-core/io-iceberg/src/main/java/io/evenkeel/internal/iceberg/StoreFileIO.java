package io.evenkeel.internal.iceberg;

import io.evenkeel.internal.format.file.CountedStream;
import io.evenkeel.internal.format.file.FileFailures;
import io.evenkeel.internal.parquet.SeekableFile;
import io.evenkeel.internal.parquet.TableStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.io.SeekableInputStream;

/** Provides file access to the Iceberg library through the engine's stores. Thread-safe. */
public final class StoreFileIO implements FileIO {

    private volatile Map<String, String> properties = Map.of();

    /** Creates it; catalogs call this by name. */
    public StoreFileIO() {}

    @Override
    public void initialize(Map<String, String> given) {
        properties = new HashMap<>(given);
    }

    @Override
    public Map<String, String> properties() {
        return properties;
    }

    @Override
    public InputFile newInputFile(String location) {
        return new Input(location);
    }

    @Override
    public OutputFile newOutputFile(String location) {
        return new Output(location);
    }

    @Override
    public void deleteFile(String location) {
        TableStorage.delete(location);
    }

    private static RuntimeException failed(String location, IOException cause) {
        return cause instanceof NoSuchFileException
                ? new NotFoundException(cause, "%s does not exist", location)
                : new UncheckedIOException(location + ": " + FileFailures.reason(cause), cause);
    }

    private record Input(String location) implements InputFile {

        @Override
        public long getLength() {
            try {
                return TableStorage.status(location).size();
            } catch (IOException e) {
                throw failed(location, e);
            }
        }

        @Override
        public boolean exists() {
            try {
                return TableStorage.look(location).isPresent();
            } catch (IOException e) {
                throw failed(location, e);
            }
        }

        @Override
        public SeekableInputStream newStream() {
            try {
                return new Reading(TableStorage.open(location));
            } catch (IOException e) {
                throw failed(location, e);
            }
        }
    }

    private record Output(String location) implements OutputFile {

        /** The library creates only files with unique names, so this saves a request for the check. */
        @Override
        public PositionOutputStream create() {
            return createOrOverwrite();
        }

        @Override
        public PositionOutputStream createOrOverwrite() {
            try {
                return new Writing(TableStorage.create(location));
            } catch (IOException e) {
                throw failed(location, e);
            }
        }

        @Override
        public InputFile toInputFile() {
            return new Input(location);
        }
    }

    private static final class Reading extends SeekableInputStream {
        private final SeekableFile file;

        Reading(SeekableFile file) {
            this.file = file;
        }

        @Override
        public long getPos() {
            return file.position();
        }

        @Override
        public void seek(long position) {
            file.seek(position);
        }

        @Override
        public int read() throws IOException {
            return file.read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return file.read(target, offset, length);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    private static final class Writing extends PositionOutputStream {
        private final CountedStream file;

        Writing(CountedStream file) {
            this.file = file;
        }

        @Override
        public long getPos() {
            return file.bytes();
        }

        @Override
        public void write(int value) throws IOException {
            file.write(value);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            file.write(source, offset, length);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
