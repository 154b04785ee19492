package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.format.CorruptDataException;
import io.evenkeel.internal.shuffle.format.IndexReader;
import io.evenkeel.internal.shuffle.format.ShuffleIndex;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.FileInMemory;
import io.evenkeel.internal.storage.ReadableFile;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the indexes that one executor's tasks have read recently. Each reducer reads one row of every map's index;
 * with thousands of reducers and few rows, opening the indexes takes longer than reading the rows. So the first reader
 * loads a whole index and shares it, provided that the indexes of all maps together are small. If hundreds of maps
 * write only a few rows for each reducer, their data files are cached too: opening one for each block would cost maps ×
 * reducers system calls.
 *
 * <p>The references are weak: a young-generation GC clears them, and the next task reads them again.
 *
 * <p>Thread-safe: concurrent loads have equal results, and the last one wins.
 */
public final class KnownIndexes {

    /** The maximum total size of a shuffle's indexes for them to be cached. */
    private static final long MOST_BYTES = 8 << 20;

    private static final int MOST = 1 << 14;

    /** From this many maps on, blocks of at most this mean size are served from memory. */
    private static final int MANY_MAPS = 256;

    private static final int TINY_BLOCK_BYTES = 64;

    /** An index in memory, and those of its data files that are. */
    private record Output(IndexReader index, Map<Path, FileInMemory> data) {}

    /**
     * The limit for the indexes, and for the data, of a shuffle with tiny blocks. More would not outlive the next GC.
     */
    private final long mostTinyBytes =
            Math.max(MOST_BYTES, Math.min(128 << 20, Runtime.getRuntime().maxMemory() / 8));

    private final Map<String, WeakReference<Output>> known = new ConcurrentHashMap<>();
    private final MapRowCounts rowCounts = new MapRowCounts();

    /**
     * Opens the index of a map output.
     *
     * @param maps how many the shuffle has
     * @throws IOException if it can't be read
     * @throws CorruptDataException if it is not what was written, or that of another output
     */
    IndexReader open(MapStatus status, int maps, BlockFiles files) throws IOException {
        Output output = get(status);
        if (output != null) {
            return output.index();
        }
        long mostBytes = hasTinyBlocks(status, maps) ? mostTinyBytes : MOST_BYTES;
        IndexReader opened = IndexReader.open(files, Path.of(status.indexFile()), mostBytes / maps);
        try {
            check(opened, status);
        } catch (CorruptDataException e) {
            Closing.after(e, opened);
            throw e;
        }
        if (opened.isInMemory()) {
            if (known.size() >= MOST) {
                known.clear();
            }
            known.put(status.indexFile(), new WeakReference<>(new Output(opened, new ConcurrentHashMap<>(2))));
        }
        return opened;
    }

    /** Opens a data file of a map output whose index was opened before. */
    ReadableFile openData(MapStatus status, int maps, Path path, BlockFiles files) throws IOException {
        Output output = hasTinyBlocks(status, maps) ? get(status) : null;
        FileInMemory copy = output == null ? null : output.data().get(path);
        if (copy != null) {
            return copy;
        }
        ReadableFile file = files.open(path);
        try {
            if (output == null || file.size() > mostTinyBytes / maps) {
                return file;
            }
            copy = FileInMemory.of(file);
        } catch (IOException | RuntimeException e) {
            Closing.after(e, file);
            throw e;
        }
        file.close();
        output.data().put(path, copy);
        return copy;
    }

    private static boolean hasTinyBlocks(MapStatus status, int maps) {
        int reducers = status.sizes().reducers();
        return maps >= MANY_MAPS && status.sizes().bytes(0, reducers) <= (long) TINY_BLOCK_BYTES * reducers;
    }

    private static void check(IndexReader reader, MapStatus status) {
        ShuffleIndex index = reader.index();
        if (reader.checksum() != status.indexChecksum()
                || !index.shuffle().equals(status.shuffle())
                || !index.map().equals(status.map())
                || !index.attempt().equals(status.attempt().fileToken())
                || index.reducers() != status.sizes().reducers()) {
            throw new CorruptDataException("the index " + reader.path() + " is that of " + index.shuffle() + ", "
                    + index.map() + ", attempt " + index.attempt() + " with " + index.reducers()
                    + " reducers and checksum " + Integer.toHexString(reader.checksum()) + ", not the committed one of "
                    + status.shuffle() + ", " + status.map() + ", attempt "
                    + status.attempt().fileToken() + " with " + status.sizes().reducers() + " reducers and checksum "
                    + Integer.toHexString(status.indexChecksum()));
        }
    }

    private @Nullable Output get(MapStatus status) {
        WeakReference<Output> reference = known.get(status.indexFile());
        Output output = reference == null ? null : reference.get();
        return output != null && output.index().checksum() == status.indexChecksum() ? output : null;
    }

    /** Drops a cached index after a failed read, so that it is read again. */
    void forget(MapStatus status) {
        known.remove(status.indexFile());
    }

    MapRowCounts rowCounts() {
        return rowCounts;
    }
}
