package io.evenkeel.internal.shuffle.read;

import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.format.ChunkEntry;
import io.evenkeel.internal.shuffle.format.CorruptDataException;
import io.evenkeel.internal.shuffle.format.IndexReader;
import io.evenkeel.internal.shuffle.format.IndexRow;
import io.evenkeel.internal.shuffle.format.ShuffleIndex;
import io.evenkeel.internal.storage.ReadableFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data of one map output for some reducers: the chunks that the checked rows of its index name, and the open data
 * file.
 *
 * <p>Confined to one thread. Closing is idempotent.
 */
final class MapOutputChunks implements Closeable {

    /**
     * A chunk that is read, and which of its records are requested.
     *
     * @param file its data file
     * @param from the first requested record
     * @param to the record after the last
     */
    record ChunkRead(Path file, ChunkEntry entry, int from, int to) {}

    /** Opens a data file. */
    interface DataFiles {
        ReadableFile open(Path file) throws IOException;
    }

    private final DataFiles files;
    private final ShuffleIndex index;
    private final List<ChunkRead> pieces;
    private @Nullable Path opened;
    private @Nullable ReadableFile data;

    private MapOutputChunks(DataFiles files, ShuffleIndex index, List<ChunkRead> pieces) {
        this.files = files;
        this.index = index;
        this.pieces = pieces;
    }

    /** Reads the rows of the index; the caller closes it. */
    static MapOutputChunks open(
            IndexReader reader, MapStatus status, ShufflePartitionSpec share, RowRange range, DataFiles files)
            throws IOException {
        List<ChunkRead> pieces = new ArrayList<>();
        long before = 0;
        for (int reducer = share.first(); reducer < share.end() && before < range.to(); reducer++) {
            if (!status.sizes().isEmpty(reducer)) {
                IndexRow row = row(reader, reducer);
                addPieces(
                        pieces,
                        reader.dataFile(row, reducer),
                        row.inReadingOrder(reader.index().layouts().size()),
                        before,
                        range);
                before += row.records();
            }
        }
        return new MapOutputChunks(files, reader.index(), pieces);
    }

    /** Returns how many rows a map output has for some reducers. */
    static long rows(IndexReader reader, MapStatus status, ShufflePartitionSpec share) throws IOException {
        if (share.first() == 0 && share.end() == reader.index().reducers()) {
            return reader.index().records();
        }
        long rows = 0;
        for (int reducer = share.first(); reducer < share.end(); reducer++) {
            rows += status.sizes().isEmpty(reducer) ? 0 : row(reader, reducer).records();
        }
        return rows;
    }

    private static IndexRow row(IndexReader reader, int reducer) throws IOException {
        IndexRow row = reader.row(reducer);
        if (row.isEmpty()) {
            throw new CorruptDataException(
                    "the index " + reader.path() + " has no data for a reducer whose map status reports some");
        }
        return row;
    }

    private static void addPieces(
            List<ChunkRead> pieces, Path file, List<ChunkEntry> chunks, long rowsBefore, RowRange range) {
        long before = rowsBefore;
        for (ChunkEntry entry : chunks) {
            long from = Math.max(0, range.from() - before);
            long to = Math.min(entry.records(), range.to() - before);
            if (from < to) {
                pieces.add(new ChunkRead(file, entry, Math.toIntExact(from), Math.toIntExact(to)));
            }
            before += entry.records();
        }
    }

    ShuffleIndex index() {
        return index;
    }

    int pieces() {
        return pieces.size();
    }

    ChunkRead piece(int number) {
        return pieces.get(number);
    }

    /** Reads a chunk's bytes as they are on disk. */
    void read(ChunkRead piece, byte[] target) throws IOException {
        ReadableFile file = data;
        if (file == null || !piece.file().equals(opened)) {
            close();
            file = files.open(piece.file());
            data = file;
            opened = piece.file();
        }
        file.readFully(piece.entry().offset(), target, 0, piece.entry().length());
    }

    @Override
    public void close() throws IOException {
        ReadableFile file = data;
        data = null;
        if (file != null) {
            file.close();
        }
    }
}
