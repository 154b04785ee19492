package io.evenkeel.internal.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.management.UnixOperatingSystemMXBean;
import io.evenkeel.error.Cleanup;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * File access that keeps files open for a while after they were read. Each of thousands of reducers reads a little of
 * every map's data file, and opening and closing it would take half as long as the read.
 *
 * <p>An open file belongs to one reader at a time. Changes made through this pool are visible to later opens. A file on
 * which a read failed is closed at once.
 *
 * <p>Thread-safe. Closing it closes the idle files; it remains usable, without pooling.
 */
public final class OpenFilePool implements BlockFiles, Closeable {

    /** The number of idle files that is always allowed; a process may be limited to about a thousand open files. */
    private static final int MIN_LIMIT = 128;

    private static final int MAX_LIMIT = 4_096;

    /** Idle files may take this share of the files that the process may open. */
    private static final int LIMIT_DIVISOR = 16;

    private final BlockFiles files;
    private final LongSupplier maxOpenFiles;

    /** The maximum number of idle files. It is 0 until it is needed, because asking for it loads many classes. */
    @GuardedBy("this")
    private long limit;

    /** The idle files by path, longest idle first. */
    @GuardedBy("this")
    private final Map<Path, List<ReadableFile>> idle = new LinkedHashMap<>();

    @GuardedBy("this")
    private int count;

    /** How often files were deleted or replaced. */
    @GuardedBy("this")
    private long changes;

    @GuardedBy("this")
    private boolean closed;

    public OpenFilePool(BlockFiles files) {
        this(files, OpenFilePool::processLimit);
    }

    /** @param maxOpenFiles returns the number of files that the process may open */
    OpenFilePool(BlockFiles files, LongSupplier maxOpenFiles) {
        this.files = files;
        this.maxOpenFiles = maxOpenFiles;
    }

    private static long processLimit() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
    }

    /** Reducers read the files in turn, so a pool that is smaller than their number never has the next one. */
    @GuardedBy("this")
    private boolean isOverfull() {
        if (count > MIN_LIMIT && limit == 0) {
            limit = Math.max(MIN_LIMIT, Math.min(MAX_LIMIT, maxOpenFiles.getAsLong() / LIMIT_DIVISOR));
        }
        return count > Math.max(MIN_LIMIT, limit);
    }

    @Override
    public WritableFile create(Path path) throws IOException {
        return files.create(path);
    }

    @Override
    public WritableFile resume(Path path, long length) throws IOException {
        return files.resume(path, length);
    }

    @Override
    public ReadableFile open(Path path) throws IOException {
        ReadableFile file;
        long seen;
        synchronized (this) {
            file = take(path);
            seen = changes;
        }
        return new PooledFile(this, path, seen, file == null ? files.open(path) : file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            files.rename(from, to);
        } finally {
            forget(from);
            forget(to);
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        try {
            files.delete(path);
        } finally {
            forget(path);
        }
    }

    @GuardedBy("this")
    private @Nullable ReadableFile take(Path path) {
        List<ReadableFile> same = idle.get(path);
        if (same == null) {
            return null;
        }
        ReadableFile file = same.remove(same.size() - 1);
        if (same.isEmpty()) {
            idle.remove(path);
        }
        count--;
        return file;
    }

    /**
     * Takes back a file that a reader has finished with.
     *
     * @param seen the change count when it was opened; after a later change the file may be stale
     */
    void give(Path path, long seen, ReadableFile file) throws IOException {
        ReadableFile unwanted = file;
        synchronized (this) {
            if (!closed && seen == changes) {
                idle.computeIfAbsent(path, unused -> new ArrayList<>(2)).add(file);
                count++;
                unwanted = isOverfull() ? take(idle.keySet().iterator().next()) : null;
            }
        }
        if (unwanted != null) {
            unwanted.close();
        }
    }

    /** Records that a file has just changed, so that files opened earlier may be stale. */
    private void forget(Path path) throws IOException {
        List<ReadableFile> unwanted;
        synchronized (this) {
            changes++;
            unwanted = idle.remove(path);
            count -= unwanted == null ? 0 : unwanted.size();
        }
        if (unwanted != null) {
            closeAll(unwanted);
        }
    }

    @Override
    public void close() throws IOException {
        List<ReadableFile> unwanted = new ArrayList<>();
        synchronized (this) {
            closed = true;
            idle.values().forEach(unwanted::addAll);
            idle.clear();
            count = 0;
        }
        closeAll(unwanted);
    }

    private static void closeAll(List<ReadableFile> unwanted) throws IOException {
        Cleanup cleanup = new Cleanup();
        unwanted.forEach(file -> cleanup.run(file::close));
        cleanup.throwFailure();
    }
}
