package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.format.CorruptDataException;
import io.evenkeel.internal.shuffle.format.IndexReader;
import io.evenkeel.internal.shuffle.format.ShuffleIndex;
import io.evenkeel.internal.storage.BlockFiles;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The indexes that tasks of one executor have read lately. Each reducer reads one row of the index of every map: with thousands
 * of reducers whose rows are few, to open the indexes takes longer than to read the rows. So an index is read whole by the first
 * that needs it, as long as those of all maps together are small, and known to the others.
 *
 * <p>They are referred to weakly: a collection of the young generation takes them, and the next task reads them again.
 *
 * <p>Thread-safe: what several threads read at the same time is the same; the last one stays.
 */
public final class KnownIndexes {

    /** How many bytes the indexes of one shuffle may have that are read whole. */
    private static final long MOST_BYTES = 8 << 20;

    private static final int MOST = 1 << 14;

    private final Map<String, WeakReference<IndexReader>> known = new ConcurrentHashMap<>();
    private final MapRowCounts rowCounts = new MapRowCounts();

    /**
     * Opens the index of a map output.
     *
     * @param maps how many the shuffle has
     * @throws IOException if it can't be read
     * @throws CorruptDataException if it is not what was written, or that of another output
     */
    IndexReader open(MapStatus status, int maps, BlockFiles files) throws IOException {
        IndexReader reader = get(status.indexFile());
        if (reader != null && reader.checksum() == status.indexChecksum()) {
            return reader;
        }
        IndexReader opened = IndexReader.open(files, Path.of(status.indexFile()), MOST_BYTES / maps);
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
            known.put(status.indexFile(), new WeakReference<>(opened));
        }
        return opened;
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

    private @Nullable IndexReader get(String path) {
        WeakReference<IndexReader> reference = known.get(path);
        return reference == null ? null : reference.get();
    }

    /** Something was wrong with what an index led to: it is read again from scratch. */
    void forget(MapStatus status) {
        known.remove(status.indexFile());
    }

    MapRowCounts rowCounts() {
        return rowCounts;
    }
}
