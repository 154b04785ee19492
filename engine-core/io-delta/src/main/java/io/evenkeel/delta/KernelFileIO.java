package io.evenkeel.delta;

import io.delta.kernel.defaults.engine.fileio.FileIO;
import io.delta.kernel.defaults.engine.fileio.InputFile;
import io.delta.kernel.defaults.engine.fileio.OutputFile;
import io.delta.kernel.defaults.engine.fileio.PositionOutputStream;
import io.delta.kernel.defaults.engine.fileio.SeekableInputStream;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.utils.CloseableIterator;
import io.delta.kernel.utils.FileStatus;
import io.evenkeel.internal.parquet.SeekableFile;
import io.evenkeel.internal.parquet.TableStorage;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Provides file access to Delta Kernel through the engine's stores. Confined to one thread. */
final class KernelFileIO implements FileIO {

    /**
     * The checkpoint that is being written. Kernel also closes it after a failure, so it is published only when Kernel
     * later names it in {@code _last_checkpoint}.
     */
    private final Map<String, ByteArrayOutputStream> staged = new HashMap<>();

    @Override
    public CloseableIterator<FileStatus> listFrom(String path) throws IOException {
        String directory = path.substring(0, path.lastIndexOf('/'));
        String first = path.substring(directory.length() + 1);
        var entries = TableStorage.list(directory, name -> name.compareTo(first) >= 0);
        if (entries.isEmpty() && TableStorage.look(directory).isEmpty()) {
            throw new FileNotFoundException(directory);
        }
        return Utils.toCloseableIterator(entries.stream()
                .map(entry -> FileStatus.of(
                        directory + "/" + entry.path().name(), entry.size(), millis(entry.modifiedMicros())))
                .iterator());
    }

    @Override
    public FileStatus getFileStatus(String path) throws IOException {
        ByteArrayOutputStream unpublished = staged.get(path);
        if (unpublished != null) {
            return FileStatus.of(path, unpublished.size(), 0);
        }
        var status = TableStorage.look(path).orElseThrow(() -> new FileNotFoundException(path));
        return FileStatus.of(path, status.size(), millis(status.modifiedMicros()));
    }

    private static long millis(long micros) {
        return TimeUnit.MICROSECONDS.toMillis(micros);
    }

    @Override
    public String resolvePath(String path) {
        return path.startsWith("/") ? "file:" + path : path;
    }

    /** Directories are created with their first file. */
    @Override
    public boolean mkdirs(String path) {
        return true;
    }

    @Override
    public InputFile newInputFile(String path, long size) {
        return new Input(path);
    }

    @Override
    public OutputFile newOutputFile(String path) {
        return new Output(path);
    }

    @Override
    public boolean delete(String path) {
        TableStorage.delete(path);
        return true;
    }

    @Override
    public Optional<String> getConf(String key) {
        return Optional.empty();
    }

    @Override
    public void copyFileAtomically(String source, String target, boolean overwrite) throws IOException {
        try (InputStream in = TableStorage.open(source)) {
            write(target, in.readAllBytes(), overwrite);
        }
    }

    private static void write(String path, byte[] content, boolean overwrite) throws IOException {
        if (overwrite) {
            TableStorage.replace(path, content);
        } else {
            TableStorage.createIfAbsent(path, content);
        }
    }

    private final class Output implements OutputFile {
        private final String path;

        Output(String path) {
            this.path = path;
        }

        @Override
        public String path() {
            return path;
        }

        @Override
        public PositionOutputStream create(boolean putIfAbsent) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            staged.put(path, bytes);
            return new PositionOutputStream() {
                @Override
                public long getPos() {
                    return bytes.size();
                }

                @Override
                public void write(int value) {
                    bytes.write(value);
                }

                @Override
                public void write(byte[] source, int offset, int length) {
                    bytes.write(source, offset, length);
                }
            };
        }

        @Override
        public void writeAtomically(CloseableIterator<String> lines, boolean overwrite) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (lines) {
                lines.forEachRemaining(line -> bytes.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8)));
            }
            if (path.endsWith("/_last_checkpoint")) {
                for (Map.Entry<String, ByteArrayOutputStream> file : staged.entrySet()) {
                    write(file.getKey(), file.getValue().toByteArray(), false);
                }
                staged.clear();
            }
            write(path, bytes.toByteArray(), overwrite);
        }
    }

    private record Input(String path) implements InputFile {

        @Override
        public long length() throws IOException {
            return TableStorage.status(path).size();
        }

        @Override
        public SeekableInputStream newStream() throws IOException {
            try {
                return new Reading(TableStorage.open(path));
            } catch (NoSuchFileException e) {
                throw (IOException) new FileNotFoundException(path).initCause(e);
            }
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
        public void readFully(byte[] target, int offset, int length) throws IOException {
            if (file.readNBytes(target, offset, length) < length) {
                throw new EOFException();
            }
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return file.read(target, offset, length);
        }

        @Override
        public int read() throws IOException {
            return file.read();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
