package io.evenkeel.internal.skew.diagnosis.input;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.xerial.snappy.SnappyError;

/**
 * The event logs under one path. Confined to one thread; keeps zip archives open until it is closed, and removes the
 * copy it made of an archive on standard input.
 */
public final class FoundLogs implements AutoCloseable {

    private final Deque<Closeable> open = new ArrayDeque<>();
    private final List<LogSource> sources = new ArrayList<>();
    private boolean manyExpected;

    private FoundLogs() {}

    /**
     * Finds the logs in a file, a directory or a zip archive.
     *
     * @throws EngineException if it is missing or can't be read
     */
    public static FoundLogs under(Path path) {
        if (!Files.exists(path)) {
            throw new EngineException(ErrorCode.INPUT_NOT_FOUND, "no such file or directory: " + path);
        }
        FoundLogs found = new FoundLogs();
        try {
            found.add(path);
            return found;
        } catch (IOException | RuntimeException e) {
            found.close();
            throw unreadable(path.toString(), e);
        }
    }

    /** Reads standard input as one log, or as a zip archive of logs. */
    public static FoundLogs in(InputStream in) {
        FoundLogs found = new FoundLogs();
        try {
            InputStream plain = LogCodec.unpack(in);
            if (LogCodec.detect(plain) == LogCodec.ZIP) {
                Path copy = Files.createTempFile("evenkeel-diagnose-", ".zip");
                found.open.push(() -> Files.deleteIfExists(copy));
                Files.copy(plain, copy, StandardCopyOption.REPLACE_EXISTING);
                found.addArchive(copy);
                Files.delete(copy); // the file is open, and its name would remain if this process were killed
            } else {
                found.sources.add(new LogSource(
                        "standard input", List.of(LogPart.of("standard input", plain)), List.of(), false));
            }
            return found;
        } catch (IOException | RuntimeException | SnappyError e) {
            found.close();
            throw unreadable("standard input", e);
        }
    }

    public List<LogSource> sources() {
        return List.copyOf(sources);
    }

    /** Returns whether the path may hold several applications, so that files that are not logs are skipped. */
    public boolean manyExpected() {
        return manyExpected;
    }

    @Override
    public void close() {
        while (!open.isEmpty()) {
            closeQuietly(open.pop());
        }
    }

    /** Reading has ended: a failure to close changes no result, and the other resources are still closed. */
    private static void closeQuietly(Closeable resource) {
        try {
            resource.close();
        } catch (IOException ignored) {
            return;
        }
    }

    private void add(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            LogDirectory directory = LogDirectory.scan(path);
            sources.addAll(directory.sources());
            for (Path archive : directory.archives()) {
                addArchiveAmongOthers(archive);
            }
            manyExpected = directory.manyExpected();
        } else if (LogCodec.isArchive(path)) {
            addArchive(path);
        } else {
            boolean inProgress = path.toString().endsWith(".inprogress");
            sources.add(new LogSource(path.toString(), List.of(LogPart.of(path)), List.of(), inProgress));
        }
    }

    private void addArchive(Path archive) throws IOException {
        FileSystem files = FileSystems.newFileSystem(archive, Map.of());
        open.push(files);
        LogDirectory directory = LogDirectory.scan(files.getPath("/"));
        sources.addAll(directory.sources());
        manyExpected = directory.sources().size() != 1;
    }

    /** An archive that can't be opened is skipped like any other file that is not a log. */
    private void addArchiveAmongOthers(Path archive) {
        int before = sources.size();
        try {
            addArchive(archive);
        } catch (IOException | RuntimeException e) {
            sources.subList(before, sources.size()).clear();
            sources.add(new LogSource(archive.toString(), List.of(LogPart.of(archive)), List.of(), false));
            return;
        }
        for (int i = before; i < sources.size(); i++) {
            sources.set(i, sources.get(i).within(archive.toString()));
        }
    }

    private static EngineException unreadable(String name, Throwable cause) {
        return cause instanceof EngineException known
                ? known
                : new EngineException(
                        ErrorCode.INPUT_UNREADABLE, "cannot read " + name + ": " + cause.getMessage(), cause);
    }
}
