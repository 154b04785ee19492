package io.evenkeel.internal.shuffle.read;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.error.ErrorKind;
import io.evenkeel.error.FetchFailedException;
import io.evenkeel.id.MapIndex;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.ShuffleSettings;
import io.evenkeel.internal.shuffle.format.ChunkDecoder;
import io.evenkeel.internal.shuffle.format.ChunkEntry;
import io.evenkeel.internal.shuffle.format.IndexReader;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.stats.TaskCounters;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a share of all map outputs, chunk by chunk, in the order of the map indexes. Every byte is checked against the
 * index, and the index against the status that the driver keeps. Unreadable or corrupt data is read again from scratch
 * according to {@link FetchRetries}, and then causes a fetch failure, never a truncated or different result.
 *
 * <p>Confined to the task's thread. It holds one chunk and one open file at a time, however many maps there are.
 * Closing is idempotent.
 */
public final class ShuffleBlockReader implements ChunkReader {

    private static final int KEPT_BUFFER_BYTES = 1 << 20;

    /** Each part of a map's output reads its row of the index again. */
    private static final int MAX_PARTS_OF_MAP = 64;

    private final ShufflePartitionSpec share;
    private final List<MapStatus> statuses;
    private final MapOutputAccess access;
    private final KnownIndexes indexes;
    private final ShuffleSettings settings;
    private final TaskCounters counters;
    private final int smallestBuffer;
    private final ChunkDecoder decoder = new ChunkDecoder();
    private byte[] compressed = new byte[0];
    private byte[] raw = new byte[0];
    private int next;
    private final int end;

    /** Each map's chunks are divided into this many parts, of which this reader reads or next detaches one. */
    private final int parts;

    private int part;
    private final long maxChunkBytes;
    private boolean isAtLargeChunk;
    private RowRange @Nullable [] ranges;
    private @Nullable MapOutputChunks current;
    private int piece;
    private boolean closed;

    /** A read from the files of one map output. */
    private interface Reading<T> {
        T from(BlockFiles files) throws IOException;
    }

    /**
     * @param shuffle the exchange
     * @param share what is read
     * @param statuses one per map output, in the order of the map indexes
     * @param access finds the files of the executors that wrote them
     * @param indexes this executor's index cache
     * @param settings how shuffles are read
     * @param counters where reads are counted
     */
    public ShuffleBlockReader(
            ShuffleId shuffle,
            ShufflePartitionSpec share,
            List<MapStatus> statuses,
            MapOutputAccess access,
            KnownIndexes indexes,
            ShuffleSettings settings,
            TaskCounters counters) {
        this.share = share;
        this.statuses = List.copyOf(statuses);
        this.access = access;
        this.indexes = indexes;
        this.settings = settings;
        this.counters = counters;
        this.smallestBuffer = Math.toIntExact(Math.min(settings.chunkSize().bytes(), KEPT_BUFFER_BYTES));
        this.end = statuses.size();
        this.parts = 1;
        this.maxChunkBytes = Long.MAX_VALUE;
        checkOrder(shuffle, this.statuses);
    }

    /** Creates a reader that starts where another one is. */
    private ShuffleBlockReader(
            ShuffleBlockReader whole, int end, int parts, long maxChunkBytes, TaskCounters counters) {
        this.share = whole.share;
        this.statuses = whole.statuses;
        this.access = whole.access;
        this.indexes = whole.indexes;
        this.settings = whole.settings;
        this.counters = counters;
        this.smallestBuffer = 0;
        this.next = whole.next;
        this.end = end;
        this.part = whole.part;
        this.parts = parts;
        this.piece = whole.piece;
        this.maxChunkBytes = maxChunkBytes;
    }

    /** Detaches some small map outputs, or a part of a large one, without reading anything. */
    @Override
    public @Nullable ChunkReader detach(long bytes, long maxChunkBytesOfSlice, TaskCounters ofSlice) {
        if (next == end) {
            return null;
        }
        long size = bytesOf(next);
        int partsOfMap = (int) Math.max(1, Math.min(MAX_PARTS_OF_MAP, size / bytes));
        int after = next + 1;
        while (after < end && size + bytesOf(after) <= bytes) {
            size += bytesOf(after++);
        }
        ChunkReader slice = new ShuffleBlockReader(this, after, partsOfMap, maxChunkBytesOfSlice, ofSlice);
        if (++part == partsOfMap) {
            part = 0;
            next = after;
        }
        return slice;
    }

    @Override
    public @Nullable ChunkReader rest(TaskCounters ofRest) {
        return isAtLargeChunk ? new ShuffleBlockReader(this, end, parts, Long.MAX_VALUE, ofRest) : null;
    }

    private long bytesOf(int map) {
        return statuses.get(map).sizes().bytes(share.first(), share.end());
    }

    private static void checkOrder(ShuffleId shuffle, List<MapStatus> statuses) {
        @Nullable MapIndex last = null;
        for (MapStatus status : statuses) {
            if (!status.shuffle().equals(shuffle)) {
                throw new IllegalArgumentException("a status of " + status.shuffle() + " while reading " + shuffle);
            }
            if (last != null && status.map().compareTo(last) <= 0) {
                throw new IllegalArgumentException("statuses are not in map order: " + status.map() + " after " + last);
            }
            last = status.map();
        }
    }

    /** @throws EngineException with {@link ErrorCode#TASK_CANCELLED} if the thread was interrupted */
    @Override
    public @Nullable Chunk next() {
        if (closed) {
            throw new IllegalStateException("the reader is closed");
        }
        while (next < end) {
            MapStatus status = statuses.get(next);
            RowRange range = range(next);
            if (!range.isEmpty() && holdsAny(status)) {
                Optional<Chunk> read = checked(status, files -> read(status, range, files));
                if (read.isPresent() || isAtLargeChunk) {
                    return read.orElse(null);
                }
            }
            closeShare();
            piece = 0;
            next++;
        }
        return null;
    }

    private boolean holdsAny(MapStatus status) {
        for (int reducer = share.first(); reducer < share.end(); reducer++) {
            if (!status.sizes().isEmpty(reducer)) {
                return true;
            }
        }
        return false;
    }

    /** Returns which of the rows of a map are read; a split needs the row counts of all maps first. */
    private RowRange range(int map) {
        if (share.isWhole()) {
            return RowRange.ALL;
        }
        RowRange[] known = ranges;
        if (known == null) {
            long[] rows = indexes.rowCounts()
                    .of(
                            share,
                            statuses,
                            status -> holdsAny(status) ? checked(status, files -> rows(status, files)) : 0);
            known = RowRange.of(share, rows);
            ranges = known;
        }
        return known[map];
    }

    private long rows(MapStatus status, BlockFiles files) throws IOException {
        try (IndexReader index = indexes.open(status, statuses.size(), files)) {
            return MapOutputChunks.rows(index, status, share);
        }
    }

    @Override
    public FetchFailedException failure(Chunk damaged, String problem, @Nullable Throwable cause) {
        MapStatus status = statuses.stream()
                .filter(candidate -> candidate.map().equals(damaged.map()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("not read here: " + damaged.map()));
        return failed(status, problem, cause);
    }

    private <T> T checked(MapStatus status, Reading<T> reading) {
        BlockFiles files = filesOf(status);
        @Nullable FetchRetries tries = null;
        while (true) {
            try {
                return reading.from(files);
            } catch (ClosedByInterruptException e) {
                throw interrupted(status, e);
            } catch (IOException | EngineException e) {
                closeShare();
                indexes.forget(status);
                if (e instanceof EngineException engine && engine.kind() != ErrorKind.LOST_DATA) {
                    throw engine;
                }
                tries = tries == null ? new FetchRetries(settings) : tries;
                tryAgain(status, tries, e);
            }
        }
    }

    /** Returns normally if the read should be retried, and throws otherwise. */
    private void tryAgain(MapStatus status, FetchRetries tries, Exception failure) {
        try {
            if (!Interrupts.aside(() -> tries.mayTryAgain(failure))) {
                throw failed(status, problem(failure), failure);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(status, e);
        }
    }

    private static EngineException interrupted(MapStatus status, Exception cause) {
        return new EngineException(
                ErrorCode.TASK_CANCELLED, "interrupted while reading " + status.shuffle() + ", " + status.map(), cause);
    }

    private Optional<Chunk> read(MapStatus status, RowRange range, BlockFiles files) throws IOException {
        MapOutputChunks opened = current;
        if (opened == null) {
            try (IndexReader index = indexes.open(status, statuses.size(), files)) {
                opened = MapOutputChunks.open(
                        index, status, share, range, path -> indexes.openData(status, statuses.size(), path, files));
            }
            current = opened;
        }
        piece = Math.max(piece, (int) ((long) opened.pieces() * part / parts));
        if (piece == (long) opened.pieces() * (part + 1) / parts) {
            return Optional.empty();
        }
        MapOutputChunks.ChunkRead wanted = opened.piece(piece);
        ChunkEntry entry = wanted.entry();
        if (entry.rawLength() > maxChunkBytes) {
            isAtLargeChunk = true;
            return Optional.empty();
        }
        compressed = sized(compressed, entry.length());
        long asks = System.nanoTime();
        opened.read(wanted, compressed);
        counters.addFetch(System.nanoTime() - asks);
        int at = decoder.check(entry, compressed);
        if (at < 0) {
            raw = sized(raw, entry.rawLength());
            decoder.decompress(opened.index().compression(), entry, compressed, raw);
        }
        piece++;
        counters.addShuffleRead(wanted.to() - wanted.from(), entry.length());
        return Optional.of(new Chunk(
                status.map(),
                opened.index().layouts().get(entry.layout()),
                at < 0 ? raw : compressed,
                Math.max(0, at),
                entry.rawLength(),
                entry.records(),
                wanted.from(),
                wanted.to()));
    }

    private BlockFiles filesOf(MapStatus status) {
        try {
            return access.filesOf(status.executor());
        } catch (IOException e) {
            throw failed(status, problem(e), e);
        }
    }

    /** Returns a description of the failure; many file system messages are only a path. */
    private static String problem(Exception e) {
        return e instanceof EngineException ? String.valueOf(e.getMessage()) : e.toString();
    }

    private FetchFailedException failed(MapStatus status, String problem, @Nullable Throwable cause) {
        return new FetchFailedException(
                status.shuffle(),
                status.map(),
                status.attempt(),
                status.executor(),
                new PartitionIndex(share.first()),
                problem,
                cause);
    }

    /** Returns a large enough buffer, and drops an oversized one that a single huge record needed. */
    private byte[] sized(byte[] buffer, int length) {
        if (buffer.length >= length && (buffer.length <= KEPT_BUFFER_BYTES || length > buffer.length / 4)) {
            return buffer;
        }
        return new byte[Math.max(length, Math.max(smallestBuffer, Math.min(buffer.length, KEPT_BUFFER_BYTES)))];
    }

    private void closeShare() {
        MapOutputChunks opened = current;
        current = null;
        if (opened != null) {
            try {
                opened.close();
            } catch (IOException e) {
                // Everything read from it was checked already; there is nothing that a failure to close could change.
                return;
            }
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            closeShare();
            decoder.close();
        }
    }
}
