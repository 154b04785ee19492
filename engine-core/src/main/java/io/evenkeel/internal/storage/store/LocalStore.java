package io.evenkeel.internal.storage.store;

import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.storage.ChannelTransfers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The local disk, and whatever is mounted on it. Thread-safe: holds no state. */
final class LocalStore implements FileStore {

    static final LocalStore INSTANCE = new LocalStore();

    private LocalStore() {}

    private static Path local(FilePath path) {
        return ((LocalPath) path).path();
    }

    @Override
    public Optional<FileStatus> look(FilePath path) throws IOException {
        try {
            return Optional.of(status(local(path)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (FileSystemException e) {
            if (liesBelowAFile(local(path))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static FileStatus status(Path path) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        FileStatus.Kind kind = attributes.isDirectory()
                ? FileStatus.Kind.DIRECTORY
                : attributes.isRegularFile() ? FileStatus.Kind.FILE : FileStatus.Kind.OTHER;
        return new FileStatus(
                new LocalPath(path),
                kind,
                attributes.size(),
                attributes.lastModifiedTime().to(TimeUnit.MICROSECONDS));
    }

    /** Some JDKs report such a path as missing, others report that a component is not a directory. */
    private static boolean liesBelowAFile(Path path) {
        for (Path above = path.getParent(); above != null; above = above.getParent()) {
            if (Files.exists(above)) {
                return !Files.isDirectory(above);
            }
        }
        return false;
    }

    @Override
    public List<FileStatus> list(FilePath directory, Predicate<String> names) throws IOException {
        List<FileStatus> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(local(directory))) {
            for (Path entry : entries) {
                if (names.test(String.valueOf(entry.getFileName()))) {
                    found.add(entry(entry));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        found.sort(Comparator.comparing(FileStatus::path));
        return found;
    }

    /** An entry whose status is unreadable is reported later, when it is read. */
    private static FileStatus entry(Path path) {
        try {
            return status(path);
        } catch (IOException e) {
            return new FileStatus(new LocalPath(path), FileStatus.Kind.OTHER, 0, 0);
        }
    }

    @Override
    public RangedFile open(FileStatus expected) throws IOException {
        return new ChannelFile(FileChannel.open(local(expected.path()), StandardOpenOption.READ));
    }

    /** A file that is read through a channel. */
    private record ChannelFile(FileChannel channel) implements RangedFile {

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            int done = 0;
            while (done < length) {
                ByteBuffer part =
                        ByteBuffer.wrap(target, offset + done, Math.min(length - done, ChannelTransfers.MAX_BYTES));
                long at = position + done;
                int read = Interrupts.aside(() -> channel.read(part, at));
                if (read <= 0) {
                    return done == 0 ? read : done;
                }
                done += read;
            }
            return done;
        }

        @Override
        public long size() throws IOException {
            return Interrupts.aside(channel::size);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
