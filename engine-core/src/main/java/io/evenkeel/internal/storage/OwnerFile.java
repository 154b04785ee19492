package io.evenkeel.internal.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in a directory that is locked as long as the process lives that uses the directory, and until it is closed. With the
 * {@link DirectoryName name} of the directory it tells others whether anybody does. Its owner opens it once only: closing any
 * descriptor of it would drop the lock. Thread-safe.
 */
public final class OwnerFile implements Closeable {

    /** What the file is called. */
    public static final String NAME = "owner";

    private final FileChannel channel;

    private OwnerFile(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Makes the file in a directory that this process has just made. Where a file system knows no locks, others never take the
     * directory for abandoned.
     */
    public static OwnerFile create(Path directory) throws IOException {
        FileChannel channel =
                FileChannel.open(directory.resolve(NAME), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() == null) {
                channel.close();
                throw new IOException("another process holds " + directory.resolve(NAME));
            }
        } catch (IOException e) {
            if (!channel.isOpen()) {
                throw e;
            }
            log().debug("No locks at {}", directory, e);
        }
        return new OwnerFile(channel);
    }

    /**
     * Takes over a directory whose process is gone: it can't be seen running, and nobody holds the lock, which also speaks for
     * processes of other containers. Empty if that is not so, or can't be told.
     */
    public static Optional<OwnerFile> takeOver(Path directory) {
        Optional<DirectoryName> name = DirectoryName.parse(String.valueOf(directory.getFileName()));
        if (name.isEmpty()
                || name.get().ownerIsSeen()) { // to open the file and close it would drop a lock of this process
            return Optional.empty();
        }
        Path file = directory.resolve(NAME);
        @Nullable FileChannel channel = null;
        try {
            channel = FileChannel.open(file, StandardOpenOption.WRITE);
            FileLock lock = channel.tryLock();
            if (lock != null && Files.exists(file)) {
                return Optional.of(new OwnerFile(channel));
            }
            channel.close();
        } catch (NoSuchFileException e) {
            removeEmpty(directory);
        } catch (IOException | OverlappingFileLockException e) {
            log().debug("Cannot determine whether {} is owned", directory, e);
            close(channel);
        }
        return Optional.empty();
    }

    /** The file is made first and goes last: who died before or behind that has left nothing else. */
    private static void removeEmpty(Path directory) {
        try {
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            log().debug("Cannot remove {}", directory, e);
        }
    }

    private static void close(@Nullable FileChannel channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (IOException e) {
                log().debug("Cannot close an owner file", e);
            }
        }
    }

    /** Gives up the lock. Idempotent. */
    @Override
    public void close() throws IOException {
        channel.close();
    }

    private static Logger log() {
        return LoggerFactory.getLogger(OwnerFile.class);
    }
}
