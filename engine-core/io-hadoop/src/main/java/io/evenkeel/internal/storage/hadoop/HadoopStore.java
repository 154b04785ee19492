package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.internal.storage.store.ParallelCalls;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.internal.storage.store.RangedFile;
import io.evenkeel.internal.storage.store.RemoteStore;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.hadoop.fs.FSDataOutputStreamBuilder;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * All stores that Hadoop has a file system for. New files are staged as incomplete uploads where the store supports
 * them (S3), and elsewhere under temporary names, from which they are renamed. Thread-safe.
 */
public final class HadoopStore implements RemoteStore {

    private static final int TOUCH_ATTEMPTS = 3;

    private final FileSystems systems = new FileSystems();
    private final BlockHosts hosts = new BlockHosts();

    /** For the service loader. */
    public HadoopStore() {}

    @Override
    public boolean supports(String scheme) {
        return systems.knows(scheme);
    }

    @Override
    public Optional<FileStatus> look(FilePath path) throws IOException {
        FileSystem system = systems.of(path);
        try {
            return Optional.of(status(
                    path, Failures.retried(path, () -> system.getFileStatus(FileSystems.path(system, path.uri())))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Some stores report fractions of a second only in listings. */
    private static FileStatus status(FilePath path, org.apache.hadoop.fs.FileStatus found) {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(found.getModificationTime());
        return new FileStatus(
                path,
                found.isDirectory() ? FileStatus.Kind.DIRECTORY : FileStatus.Kind.FILE,
                found.getLen(),
                found.isDirectory() ? 0 : TimeUnit.SECONDS.toMicros(seconds));
    }

    @Override
    public List<FileStatus> list(FilePath directory, Predicate<String> names) throws IOException {
        FileSystem system = systems.of(directory);
        Path path = FileSystems.path(system, directory.uri());
        List<FileStatus> found = new ArrayList<>();
        for (org.apache.hadoop.fs.FileStatus entry : Failures.retried(directory, () -> system.listStatus(path))) {
            if (DeletedFiles.isMarkerOf(path, entry)) {
                return List.of();
            }
            if (entry.isFile()
                    && entry.getPath().toUri().getPath().equals(path.toUri().getPath())) {
                throw new NotDirectoryException(directory.toString());
            }
            if (names.test(entry.getPath().getName())) {
                found.add(status(directory.resolve(entry.getPath().getName()), entry));
            }
        }
        found.sort(Comparator.comparing(FileStatus::path));
        return Collections.unmodifiableList(found);
    }

    @Override
    public RangedFile open(FileStatus expected) throws IOException {
        FilePath path = expected.path();
        FileSystem system = systems.of(path);
        return Failures.translated(
                path,
                () -> new StreamedFile(
                        expected,
                        StreamedFile.await(system.openFile(FileSystems.path(system, path.uri()))
                                .opt("fs.option.openfile.length", Long.toString(expected.size()))
                                .build())));
    }

    @Override
    public Map<String, Long> bytesByHost(FilePath file, long start, long end) throws IOException {
        FileSystem system = systems.of(file);
        return hosts.of(system, FileSystems.path(system, file.uri()), start, end);
    }

    @Override
    public NewFile create(FilePath output, String name) throws IOException {
        FileSystem system = systems.of(output);
        return Uploads.areSupported(system)
                ? new UploadedFile(system, output.resolve(name))
                : RenamedFile.create(system, output, name);
    }

    @Override
    public void publish(Collection<PendingFile> files) throws IOException {
        Map<Optional<FilePath>, PendingFile> onePerDirectory = new HashMap<>();
        files.stream()
                .filter(file -> !Uploads.isUpload(file))
                .forEach(file -> onePerDirectory.put(FilePath.of(file.place()).parent(), file));
        forEach(onePerDirectory.values(), RenamedFile::createParent);
        forEach(files, (system, file) -> {
            if (Uploads.isUpload(file)) {
                Uploads.complete(system, file);
            } else {
                RenamedFile.publish(system, file);
            }
        });
    }

    @Override
    public FilePath resolveMount(FilePath path) throws IOException {
        FileSystem system = systems.of(path);
        if (system.getChildFileSystems() == null) {
            return path;
        }
        try {
            URI target = Failures.translated(path, () -> system.resolvePath(FileSystems.path(system, path.uri())))
                    .toUri();
            return "file".equals(target.getScheme()) || supports(target.getScheme()) ? FilePath.of(target) : path;
        } catch (NoSuchFileException e) {
            return path;
        }
    }

    @Override
    public OutputStream write(FilePath file) throws IOException {
        FileSystem system = systems.of(file);
        return Failures.translated(file, () -> system.create(FileSystems.path(system, file.uri()), true));
    }

    @Override
    public void createIfAbsent(FilePath file, byte[] content) throws IOException {
        FileSystem system = systems.of(file);
        Failures.translated(file, () -> {
            ExclusiveFiles.create(system, FileSystems.path(system, file.uri()), content);
            return true;
        });
    }

    @Override
    public void touch(FilePath file) throws IOException {
        FileSystem system = systems.of(file);
        Path path = FileSystems.path(system, file.uri());
        Failures.translated(file, () -> {
            // Another process may be creating the same file, or deleting it or its empty directory.
            for (int attempt = 1; ; attempt++) {
                try {
                    createEmpty(system, path);
                    return true;
                } catch (IOException e) {
                    if (system.exists(path)) {
                        return true;
                    }
                    if (attempt == TOUCH_ATTEMPTS) {
                        throw e;
                    }
                }
            }
        });
    }

    /** S3 replaces an object atomically, so the two requests that would check for an existing one are saved. */
    private static void createEmpty(FileSystem system, Path path) throws IOException {
        if (Uploads.isS3(system)) {
            FSDataOutputStreamBuilder<?, ?> file = system.createFile(path);
            file.overwrite(true)
                    .opt("fs.s3a.create.performance", "true")
                    .build()
                    .close();
        } else {
            system.create(path, false).close();
        }
    }

    @Override
    public List<PendingFile> listUploads(FilePath directory) throws IOException {
        FileSystem system = systems.of(directory);
        return Uploads.areSupported(system)
                ? Failures.retried(directory, () -> Uploads.list(system, directory))
                : List.of();
    }

    @Override
    public void abortUploads(Collection<PendingFile> uploads) throws IOException {
        forEach(uploads, Uploads::abort);
    }

    /** An operation on a pending file. */
    @FunctionalInterface
    private interface FileAction {
        void run(FileSystem system, PendingFile file) throws IOException;
    }

    /** Runs in parallel. The files are in one store, which the calling thread opens with its own credentials. */
    private void forEach(Collection<PendingFile> files, FileAction action) throws IOException {
        if (!files.isEmpty()) {
            FileSystem system = systems.of(FilePath.of(files.iterator().next().place()));
            ParallelCalls.forEach(
                    files,
                    file -> Failures.translated(FilePath.of(file.place()), () -> {
                        action.run(system, file);
                        return true;
                    }));
        }
    }

    @Override
    public void deleteFiles(FilePath top, Collection<FilePath> files) throws IOException {
        if (!files.isEmpty()) {
            FileSystem system = systems.of(top);
            List<Path> paths = files.stream()
                    .map(file -> FileSystems.path(system, file.uri()))
                    .toList();
            Failures.retried(top, () -> {
                DeletedFiles.delete(system, FileSystems.path(system, top.uri()), paths);
                return true;
            });
        }
    }
}
