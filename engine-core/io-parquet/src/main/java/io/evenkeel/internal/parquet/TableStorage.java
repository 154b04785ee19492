package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.CountedStream;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the files of tables through the engine's stores, so that the libraries use the same settings and
 * credentials as any other path. Stateless.
 */
public final class TableStorage {

    private TableStorage() {}

    /** Returns the absolute location of a path that a user gave. */
    public static String locate(String path) {
        try {
            FilePath parsed = FilePath.of(path);
            return parsed instanceof LocalPath local
                    ? local.path().toAbsolutePath().normalize().toString()
                    : parsed.toString();
        } catch (IllegalArgumentException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "'" + path + "' is not a valid path: " + e.getMessage(), e);
        }
    }

    /** Parses a location in table metadata. As in Hadoop, nothing in it is escaped, even if it has a scheme. */
    public static FilePath path(String location) {
        if (FilePath.isOfAnotherStore(location)) {
            return FilePath.of(location);
        }
        String local = location.startsWith("file:") ? location.replaceFirst("^file:(//[^/]*)?", "") : location;
        return local.startsWith("/")
                ? new LocalPath(Path.of("/")).resolve(local.substring(1))
                : new LocalPath(Path.of("").toAbsolutePath()).resolve(local);
    }

    public static Optional<FileStatus> look(String location) throws IOException {
        FilePath path = path(location);
        return path.store().look(path);
    }

    /** Returns the status of a file that must exist. */
    public static FileStatus status(String location) throws IOException {
        return look(location).orElseThrow(() -> new NoSuchFileException(location));
    }

    /** Returns the entries of a directory in the order of their names; empty if it does not exist. */
    public static List<FileStatus> list(String directory, Predicate<String> names) throws IOException {
        FilePath path = path(directory);
        try {
            return path.store().list(path, names);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        }
    }

    /** Opens a file; the caller closes it. */
    public static SeekableFile open(String location) throws IOException {
        FileStatus status = status(location);
        return new SeekableFile(status.path().store().open(status), status.size());
    }

    /** Creates or replaces a file, and its directories. A reader may see a part of it until it is closed. */
    public static CountedStream create(String location) throws IOException {
        FilePath path = path(location);
        if (path instanceof LocalPath local) {
            Files.createDirectories(Objects.requireNonNull(local.path().getParent()));
            return new CountedStream(new BufferedOutputStream(Files.newOutputStream(local.path())));
        }
        return new CountedStream(((StorePath) path).store().write(path));
    }

    /**
     * Creates a file atomically. Of concurrent calls with different contents, exactly one succeeds.
     *
     * @throws FileAlreadyExistsException if another one did
     */
    public static void createIfAbsent(String location, byte[] content) throws IOException {
        FilePath path = path(location);
        if (path instanceof LocalPath local) {
            Path staged = stage(local.path(), content);
            try {
                Files.createLink(local.path(), staged); // a rename would replace the file
            } finally {
                delete(staged.toString());
            }
            return;
        }
        try {
            ((StorePath) path).store().createIfAbsent(path, content);
        } catch (FileAlreadyExistsException e) {
            // The client may have repeated a request that had succeeded.
            try (SeekableFile existing = open(location)) {
                if (!Arrays.equals(existing.readAllBytes(), content)) {
                    throw e;
                }
            }
        }
    }

    /**
     * Creates or replaces a small file, atomically on the local disk and in object stores. Deletes the checksum that
     * Hadoop may have written for the old content.
     */
    public static void replace(String location, byte[] content) throws IOException {
        if (path(location) instanceof LocalPath local) {
            Files.move(stage(local.path(), content), local.path(), StandardCopyOption.ATOMIC_MOVE);
        } else {
            try (OutputStream out = create(location)) {
                out.write(content);
            }
        }
        delete(location.replaceFirst("([^/]*)$", ".$1.crc"));
    }

    private static Path stage(Path target, byte[] content) throws IOException {
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        return Files.write(target.resolveSibling("." + UUID.randomUUID() + ".tmp"), content);
    }

    /** Deletes a file that no table refers to. A failure only leaves an orphan file, so it is logged. */
    public static void delete(String location) {
        FilePath path = path(location);
        try {
            if (path instanceof LocalPath local) {
                Files.deleteIfExists(local.path());
            } else {
                ((StorePath) path).store().deleteFiles(path.parent().orElseThrow(), List.of(path));
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(TableStorage.class).warn("The unused file {} could not be deleted", location, e);
        }
    }

    /** Rejects creating a table in a directory with other files, which no reader of the table would see. */
    public static void requireNoOtherData(String location, Predicate<String> ownNames) throws IOException {
        List<FileStatus> others = list(location, ownNames.negate());
        if (!others.isEmpty()) {
            throw new EngineException(
                    ErrorCode.OUTPUT_EXISTS,
                    "a table cannot be created in " + location + ", which already contains "
                            + others.get(0).path().name());
        }
    }
}
