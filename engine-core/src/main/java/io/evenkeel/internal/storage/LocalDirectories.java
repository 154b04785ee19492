package io.evenkeel.internal.storage;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/**
 * The directories of an executor's files: one of its own under each root, open to its owner only, with hashed
 * subdirectories so that none gets crowded. A root that is broken is skipped while another works.
 *
 * <p>The directories of dead processes are removed at construction; everything of this executor is removed when they
 * are closed.
 *
 * <p>Thread-safe: nothing changes after construction but the closed flag; paths may be requested while another thread
 * closes, and then either get a path or an {@link IOException}.
 */
public final class LocalDirectories implements AutoCloseable {

    /** The root directories for executor files. */
    public static final Setting<String> ROOTS = Setting.text(
                    "evenkeel.local.dirs",
                    "",
                    "comma-separated list of directories",
                    "Directories for shuffle, spill and cache files, ideally one per disk. They must exist."
                            + " The default is the temporary directory (java.io.tmpdir).")
            .withAliases("spark.local.dir");

    private static final int SUBDIRECTORIES = 64;

    private final List<OwnedDirectory> directories;
    /** Only improves the error message: a thread that misses the flag finds that the directories are gone. */
    private volatile boolean closed;

    /**
     * Makes this executor's own directory under every root that works, and removes those of dead processes.
     *
     * @param roots directories that exist
     * @param label part of the names, such as {@code driver} or an executor's number; letters, digits and dots
     * @throws IOException if no root works; names each with its problem
     */
    public LocalDirectories(List<Path> roots, String label) throws IOException {
        if (roots.isEmpty()) {
            throw new IllegalArgumentException("no directories given: " + ROOTS.key() + " is empty");
        }
        List<OwnedDirectory> made = new ArrayList<>();
        List<IOException> problems = new ArrayList<>();
        for (Path root : roots) {
            try {
                StaleDirectories.removeUnder(root);
                made.add(OwnedDirectory.create(root, label));
            } catch (IOException e) {
                problems.add(e);
            }
        }
        if (made.isEmpty()) {
            throw noneWorks(ROOTS.key() + ": none of the directories can be used: " + roots, problems);
        }
        directories = List.copyOf(made);
    }

    /** Removes the directories of dead processes. Failures are logged. */
    public static void removeStale(Configuration configuration) {
        for (Path root : roots(configuration)) {
            try {
                StaleDirectories.removeUnder(root);
            } catch (IOException e) {
                LoggerFactory.getLogger(LocalDirectories.class).debug("Cannot clean up {}", root, e);
            }
        }
    }

    /** Returns the roots that a configuration names. */
    public static List<Path> roots(Configuration configuration) {
        String text = configuration.get(ROOTS);
        List<String> names = Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        if (names.isEmpty()) {
            return List.of(Path.of(System.getProperty("java.io.tmpdir")));
        }
        return names.stream().distinct().map(Path::of).toList();
    }

    /**
     * Returns a path for a new file with this name, in a directory that exists and can be written. The same name gives
     * the same path as long as its directory works. Each root is tried once.
     *
     * @param name without separators; an attempt's files carry its token
     * @throws NoSuchFileException if another process removed the directory again as soon as it was recreated
     * @throws IOException if no directory works any more, or they are closed
     */
    public Path fileFor(String name) throws IOException {
        if (name.isEmpty() || name.startsWith(".") || name.indexOf('/') >= 0 || name.indexOf('\\') >= 0) {
            throw new IllegalArgumentException("not a plain file name: '" + name + "'");
        }
        if (closed) {
            throw new IOException("the local directories are closed; no file for " + name);
        }
        int hash = spread(name.hashCode());
        int first = hash % directories.size();
        String subdirectory = String.format("%02x", hash / directories.size() % SUBDIRECTORIES);
        List<IOException> problems = new ArrayList<>();
        for (int i = 0; i < directories.size(); i++) {
            OwnedDirectory directory = directories.get((first + i) % directories.size());
            try {
                Path parent = directory.path().resolve(subdirectory);
                try {
                    makeWritable(parent);
                } catch (NoSuchFileException e) {
                    directory.renew();
                    makeWritable(parent);
                }
                return parent.resolve(name);
            } catch (IOException | InvalidPathException e) {
                problems.add(e instanceof IOException io ? io : new IOException("not a file name here: " + name, e));
            }
        }
        for (IOException problem : problems) {
            if (problem instanceof NoSuchFileException missing && hold(Path.of(missing.getFile()))) {
                throw missing; // the disk works, so another attempt of the task can succeed
            }
        }
        throw noneWorks("no local directory works for " + name + "; see " + ROOTS.key(), problems);
    }

    /** Returns whether a file is in these directories. */
    public boolean hold(Path file) {
        return directories.stream().anyMatch(directory -> file.startsWith(directory.path()));
    }

    /** Returns the directories, one for each root that worked at the start. */
    public List<Path> paths() {
        return directories.stream().map(OwnedDirectory::path).toList();
    }

    /** Removes everything. Failures are logged. Idempotent. */
    @Override
    public void close() {
        closed = true;
        directories.forEach(OwnedDirectory::close);
    }

    /** Every step fails with {@link NoSuchFileException} if the directory is removed meanwhile. */
    private static void makeWritable(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            try {
                Files.createDirectory(directory, OwnedDirectory.ownerOnly(directory));
            } catch (FileAlreadyExistsException e) {
                if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
                    throw e;
                }
            }
        }
        Objects.requireNonNull(directory.getFileSystem()).provider().checkAccess(directory, AccessMode.WRITE);
    }

    private static IOException noneWorks(String message, List<IOException> problems) {
        StringBuilder text = new StringBuilder(message);
        problems.forEach(problem -> text.append("; ").append(problem));
        IOException all = new IOException(text.toString());
        problems.forEach(all::addSuppressed);
        return all;
    }

    private static int spread(int hash) {
        int mixed = hash * 0x9E3779B1;
        return (mixed ^ mixed >>> 15) & Integer.MAX_VALUE;
    }
}
