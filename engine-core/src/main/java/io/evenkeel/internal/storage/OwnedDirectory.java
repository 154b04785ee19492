package io.evenkeel.internal.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.internal.error.Interrupts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory of one process under one root. Its name identifies the process, and a file in it is locked as long as
 * that process lives, so that others can see whether it is still owned. If it is removed, for example by a cleaner of
 * temporary files, it can be recreated.
 *
 * <p>Thread-safe: one lock for recreating and closing it.
 */
final class OwnedDirectory {

    private static final int DELETE_TRIES = 5;

    private final Path path;

    @GuardedBy("this")
    private OwnerFile owner;

    @GuardedBy("this")
    private boolean closed;

    private OwnedDirectory(Path path, OwnerFile owner) {
        this.path = path;
        this.owner = owner;
    }

    static OwnedDirectory create(Path root, String label) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new NotDirectoryException(root.toString());
        }
        Path path =
                root.toAbsolutePath().resolve(DirectoryName.ofThisProcess(label).text());
        return new OwnedDirectory(path, claim(path));
    }

    /** Makes the directory, with its locked file. */
    private static OwnerFile claim(Path path) throws IOException {
        Files.createDirectory(path, ownerOnly(path));
        try {
            return OwnerFile.create(path);
        } catch (IOException | RuntimeException e) {
            deleteLogged(path);
            throw e;
        }
    }

    Path path() {
        return path;
    }

    /** Recreates the directory and its root if they are gone. */
    synchronized void renew() throws IOException {
        if (closed) {
            throw new IOException(path + " is closed");
        }
        if (Files.notExists(path)) {
            Files.createDirectories(Objects.requireNonNull(path.getParent(), "it must be under a root"));
            OwnerFile lost = owner;
            owner = Interrupts.aside(() -> claim(path)); // a task may be the first to notice
            lost.close();
            log().warn(
                            "{} was removed while it was in use, and is recreated. Its contents are recomputed. Keep"
                                    + " cleaners of temporary files away from it, or name other directories in {}.",
                            path,
                            LocalDirectories.ROOTS.key());
        }
    }

    /** Deletes the directory with all that is in it, then gives up the lock. A concurrent call waits for that. */
    synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        deleteByTwo();
        try {
            owner.close();
        } catch (IOException e) {
            log().warn("Cannot close the owner file of {}", path, e);
        }
    }

    /**
     * Deletes the directory in two threads, since gigabytes in the page cache take a while to be freed. Each thread
     * skips the entries that the other is already deleting.
     */
    private void deleteByTwo() {
        Thread second = new Thread(this::help, "evenkeel-delete");
        try {
            second.start();
        } finally { // also if there can be no more threads
            deleteLogged(path);
        }
        try {
            second.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void help() {
        try {
            FileTree.delete(path);
        } catch (IOException e) {
            log().debug("Left to the other thread that deletes {}", path, e);
        }
    }

    /** Deletes a tree; files that come or go meanwhile are no error, and links are not followed. */
    static void deleteLogged(Path tree) {
        @Nullable IOException problem = null;
        for (int i = 0; i < DELETE_TRIES; i++) {
            try {
                FileTree.delete(tree);
                return;
            } catch (IOException e) {
                problem = e;
            }
        }
        log().warn("Cannot delete all of {}; delete it by hand", tree, problem);
    }

    /** Returns the attributes that restrict a new directory to its owner, if the file system supports them. */
    static FileAttribute<?>[] ownerOnly(Path path) {
        boolean posix = Objects.requireNonNull(path.getFileSystem())
                .supportedFileAttributeViews()
                .contains("posix");
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
                }
                : new FileAttribute<?>[0];
    }

    private static Logger log() {
        return LoggerFactory.getLogger(OwnedDirectory.class);
    }
}
