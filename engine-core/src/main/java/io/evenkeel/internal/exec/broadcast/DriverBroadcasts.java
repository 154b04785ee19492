package io.evenkeel.internal.exec.broadcast;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.id.BroadcastId;
import io.evenkeel.internal.storage.EncryptedFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * The encoded values of a session, until they are destroyed. A value that would take them beyond a limit is spilled to a file: a
 * plan may have any number of broadcast joins, and the values of finished jobs remain until the garbage collector finds their plans.
 *
 * <p>Thread-safe: concurrent maps. A value is marked as destroyed before it is removed, so a caller finds one or the other.
 */
public final class DriverBroadcasts implements BroadcastSource, AutoCloseable {

    /** The values in memory take at most this fraction of the heap. */
    private static final int HEAP_PER_STORED_BYTE = 16;

    /** Some pieces of a value, and the number of all its pieces. */
    public record Part(BroadcastValue value, int allPieces) implements Serializable {}

    private sealed interface Stored {}

    private record InMemory(BroadcastValue value) implements Stored {}

    private record OnDisk(BroadcastFiles.Spilled value) implements Stored {}

    private final Map<BroadcastId, Stored> values = new ConcurrentHashMap<>();
    private final Map<BroadcastId, String> destroyed = new ConcurrentHashMap<>();
    private final AtomicLong memoryBytes = new AtomicLong();
    private final long maxMemoryBytes;
    private final BroadcastFiles files;

    /** Spills to the local directories of a configuration, encrypted if it enables encryption. */
    public DriverBroadcasts(Configuration configuration) {
        this(
                Runtime.getRuntime().maxMemory() / HEAP_PER_STORED_BYTE,
                new BroadcastFiles(
                        LocalDirectories.roots(configuration),
                        EncryptedFiles.with(EncryptedFiles.newKey(configuration), new LocalBlockFiles())));
    }

    DriverBroadcasts(long maxMemoryBytes, BroadcastFiles files) {
        this.maxMemoryBytes = maxMemoryBytes;
        this.files = files;
    }

    /** Stores a value. It stays in memory if it cannot be spilled, since a driver need not have a local directory. */
    public void add(BroadcastId id, BroadcastValue value) {
        Stored stored = new InMemory(value);
        if (memoryBytes.addAndGet(value.storedBytes()) > maxMemoryBytes) {
            try {
                stored = new OnDisk(files.write(id, value));
                memoryBytes.addAndGet(-value.storedBytes());
            } catch (IOException e) {
                LoggerFactory.getLogger(DriverBroadcasts.class)
                        .warn(
                                "A broadcast value stays in the driver's memory, as it could not be spilled: {}",
                                e.toString());
            }
        }
        values.put(id, stored);
    }

    @Override
    public BroadcastValue fetch(BroadcastId id, String createdAt) {
        return fetch(id, createdAt, 0, Integer.MAX_VALUE).value();
    }

    /** Returns those of the pieces {@code from..to} that a value has. */
    public Part fetch(BroadcastId id, String createdAt, int from, int to) {
        Stored stored = values.get(id);
        if (stored instanceof InMemory inMemory) {
            BroadcastValue value = inMemory.value();
            int all = value.pieces().size();
            List<BroadcastChunk> pieces = value.pieces().subList(from, Math.min(to, all));
            return new Part(new BroadcastValue(value.codec(), value.rawLength(), pieces), all);
        } else if (stored instanceof OnDisk onDisk) {
            return read(id, createdAt, onDisk.value(), from, to);
        }
        requireNotDestroyed(id, createdAt);
        throw new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the broadcast of " + createdAt + " belongs to a session that is closed, or to another one");
    }

    private Part read(BroadcastId id, String createdAt, BroadcastFiles.Spilled value, int from, int to) {
        int all = value.pieces().size();
        try {
            List<BroadcastChunk> pieces = files.read(value, from, Math.min(to, all));
            return new Part(new BroadcastValue(value.codec(), value.rawLength(), pieces), all);
        } catch (IOException e) {
            requireNotDestroyed(id, createdAt);
            throw new EngineException(
                    ErrorCode.DISK_FAILED,
                    "the driver cannot read the broadcast of " + createdAt + " from " + value.path() + " (see "
                            + LocalDirectories.ROOTS.key() + ")",
                    e);
        }
    }

    private void requireNotDestroyed(BroadcastId id, String createdAt) {
        String where = destroyed.get(id);
        if (where != null) {
            throw destroyed(createdAt, where);
        }
    }

    /** Returns the error for the use of a value that was destroyed. */
    public static EngineException destroyed(String createdAt, String destroyedAt) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the broadcast of " + createdAt + " was destroyed by " + destroyedAt
                        + "; destroy it after the last job that uses it, or only unpersist() it");
    }

    /** Drops a value. A later fetch fails with the call site at which it was destroyed. */
    public void destroy(BroadcastId id, String destroyedAt) {
        destroyed.put(id, destroyedAt);
        Stored stored = values.remove(id);
        if (stored instanceof InMemory inMemory) {
            memoryBytes.addAndGet(-inMemory.value().storedBytes());
        } else if (stored instanceof OnDisk onDisk) {
            files.delete(onDisk.value().path());
        }
    }

    /** Returns the size of the values in memory. */
    public long storedBytes() {
        return memoryBytes.get();
    }

    /** Removes the files. Idempotent. */
    @Override
    public void close() {
        files.close();
    }
}
