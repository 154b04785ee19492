package io.evenkeel.internal.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in a directory that is locked until it is closed or the directory's process ends. With the directory's
 * {@link DirectoryName name}, it shows other processes whether the directory is in use. Its owner opens it once only:
 * closing any descriptor of it would drop the lock. Thread-safe.
 */
public final class OwnerFile implements Closeable {

    /** The file's name. */
    public static final String NAME = "owner";

    private final FileChannel channel;

    private OwnerFile(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Creates the file in a directory that this process has just created. On a file system without locks, other
     * processes never consider the directory abandoned.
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
     * Takes over a directory whose process is gone: it is not visibly running, and the lock, which also covers
     * processes in other containers, is free, or a user has removed its file. Returns empty otherwise, or if that can't be determined.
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
            return adopt(directory);
        } catch (IOException | OverlappingFileLockException e) {
            log().debug("Cannot determine whether {} is owned", directory, e);
            close(channel);
        }
        return Optional.empty();
    }

    /**
     * Takes over a directory that has no owner file. The file is created first and deleted last, so a process that died without it
     * left an empty directory, which is removed. If there are other files, a user has removed it to release them.
     */
    private static Optional<OwnerFile> adopt(Path directory) {
        try {
            try {
                Files.deleteIfExists(directory);
            } catch (DirectoryNotEmptyException e) {
                return Optional.of(create(directory));
            }
        } catch (IOException e) {
            log().debug("Cannot take over {}", directory, e);
        }
        return Optional.empty();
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
