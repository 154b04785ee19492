package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.internal.storage.store.PendingFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * A new file that is written under another name, in a directory of the output that input listings skip. Confined to one
 * thread.
 */
final class RenamedFile extends NewFile {

    private static final String TEMPORARY = "_temporary";

    /** A directory of their own keeps the listings of the commit protocol short. */
    private static final String DIRECTORY = TEMPORARY + "/files";

    private static final Pattern STAGED = Pattern.compile("(.*/)" + TEMPORARY + "/(?:files/)?[^/]+");

    private final FileSystem system;
    private final FilePath place;
    private final FilePath waiting;
    private final OutputStream stream;
    private long bytes;

    private RenamedFile(FileSystem system, FilePath place, FilePath waiting, OutputStream stream) {
        this.system = system;
        this.place = place;
        this.waiting = waiting;
        this.stream = stream;
    }

    static RenamedFile create(FileSystem system, FilePath output, String name) throws IOException {
        // S3A would leave a marker object for the subdirectory when it becomes empty.
        String directory = Uploads.isS3(system) ? TEMPORARY : DIRECTORY;
        FilePath waiting = output.resolve(directory).resolve(UUID.randomUUID().toString());
        return new RenamedFile(
                system,
                output.resolve(name),
                waiting,
                Failures.translated(waiting, () -> system.create(FileSystems.path(system, waiting.uri()), false)));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        Failures.translated(place, () -> {
            stream.write(source, offset, length);
            return true;
        });
        bytes += length;
    }

    @Override
    public void close() throws IOException {
        Failures.translated(place, () -> {
            stream.close();
            return true;
        });
    }

    @Override
    public PendingFile pending() {
        return new PendingFile(place.uri(), bytes, waiting.uri().toString());
    }

    @Override
    public void discard() throws IOException {
        try {
            close(); // HDFS cannot close a deleted file
        } finally {
            boolean unused = system.delete(FileSystems.path(system, waiting.uri()), false); // or already deleted
        }
    }

    /** Creates the directory of a file that is still pending. S3 needs none. */
    static void createParent(FileSystem system, PendingFile file) throws IOException {
        if (!Uploads.isS3(system) && system.exists(FileSystems.path(system, URI.create(file.ticket())))) {
            boolean unused =
                    system.mkdirs(FileSystems.path(system, file.place()).getParent()); // the rename reports failures
        }
    }

    /** Renames a file, unless that has been done. */
    static void publish(FileSystem system, PendingFile file) throws IOException {
        Path from = FileSystems.path(system, URI.create(file.ticket()));
        Path to = FileSystems.path(system, file.place());
        Matcher staged = STAGED.matcher(from.toUri().getPath());
        if (!staged.matches() || !to.toUri().getPath().startsWith(staged.group(1))) {
            throw new IOException(from + " is not a pending file for " + to);
        }
        for (boolean isRetry = false; ; isRetry = true) {
            IOException failure = new IOException(from + " cannot be renamed to " + to);
            try {
                if (system.rename(from, to)) {
                    return;
                }
            } catch (IOException e) {
                failure = e;
            }
            // Both exist if a store that renames by copying was interrupted.
            boolean isPending = system.exists(from);
            if (isPublished(system, file)) {
                return;
            }
            if (!isPending) {
                throw new FileNotFoundException(from.toString());
            }
            if (isRetry) {
                throw failure;
            }
            createParent(system, file); // another process may have deleted it as empty
        }
    }

    /** Returns whether the file is at its final path. */
    static boolean isPublished(FileSystem system, PendingFile file) throws IOException {
        try {
            FileStatus status = system.getFileStatus(FileSystems.path(system, file.place()));
            return status.isFile() && status.getLen() == file.bytes();
        } catch (FileNotFoundException e) {
            return false;
        }
    }
}
