package io.evenkeel.tables;

import io.evenkeel.internal.parquet.TableStorage;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.internal.storage.store.RangedFile;
import io.evenkeel.internal.storage.store.RemoteStore;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The local disk as the remote store {@code halting:}, which ends the JVM without any cleanup, as {@code kill -9} does,
 * before or after the change that a system property counts. Thread-safe.
 */
public final class HaltingStore implements RemoteStore {

    static final String STEPS = "evenkeel.test.haltAfter";
    static final int KILLED = 137;

    /** A file with this name makes the next commit in its directory time out after it has taken effect. */
    static final String LOSE_REPLY = "lose-reply";

    private final AtomicInteger left = new AtomicInteger(Integer.getInteger(STEPS, Integer.MAX_VALUE));

    /** For the service loader. */
    public HaltingStore() {}

    private void step() {
        if (left.getAndDecrement() == 0) {
            Runtime.getRuntime().halt(KILLED);
        }
    }

    private static String local(FilePath path) {
        return path.uri().getPath();
    }

    private static FileStatus at(FilePath path, FileStatus status) {
        return new FileStatus(path, status.kind(), status.size(), status.modifiedMicros());
    }

    @Override
    public boolean supports(String scheme) {
        return scheme.equals("halting");
    }

    @Override
    public Optional<FileStatus> look(FilePath path) throws IOException {
        return TableStorage.look(local(path)).map(status -> at(path, status));
    }

    @Override
    public List<FileStatus> list(FilePath directory, Predicate<String> names) throws IOException {
        return TableStorage.list(local(directory), names).stream()
                .map(status -> at(directory.resolve(status.path().name()), status))
                .toList();
    }

    @Override
    public RangedFile open(FileStatus expected) throws IOException {
        FilePath file = TableStorage.path(local(expected.path()));
        return file.store().open(at(file, expected));
    }

    /** A halt leaves the file empty. */
    @Override
    public OutputStream write(FilePath file) throws IOException {
        OutputStream out = TableStorage.create(local(file));
        step();
        return out;
    }

    @Override
    public void createIfAbsent(FilePath file, byte[] content) throws IOException {
        step();
        TableStorage.createIfAbsent(local(file), content);
        step();
        if (Files.deleteIfExists(Path.of(local(file)).resolveSibling(LOSE_REPLY))) {
            throw new SocketTimeoutException("no reply");
        }
    }

    @Override
    public void deleteFiles(FilePath top, Collection<FilePath> files) {
        files.forEach(file -> TableStorage.delete(local(file)));
    }

    @Override
    public NewFile create(FilePath output, String name) {
        throw new UnsupportedOperationException("only tables are written");
    }

    @Override
    public void publish(Collection<PendingFile> files) {
        throw new UnsupportedOperationException("only tables are written");
    }

    @Override
    public void touch(FilePath file) {
        throw new UnsupportedOperationException("only tables are written");
    }

    @Override
    public List<PendingFile> listUploads(FilePath directory) {
        return List.of();
    }

    @Override
    public void abortUploads(Collection<PendingFile> uploads) {
        // There are none.
    }
}
