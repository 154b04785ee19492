package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.format.ChunkEntry;
import io.evenkeel.internal.shuffle.format.IndexReader;
import io.evenkeel.internal.shuffle.format.IndexRow;
import io.evenkeel.internal.shuffle.format.ShuffleFiles;
import io.evenkeel.internal.storage.ReadableFile;
import io.evenkeel.internal.task.ExecutorServices;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;

/**
 * What a map task wrote, reducer by reducer, for Spark's shuffle to carry. Its files are deleted behind the last frame. Confined
 * to the task's thread.
 */
final class WrittenFrames implements Iterator<Tuple2<Integer, byte[]>>, Closeable {

    /** About how large a frame is; a larger chunk has one of its own. */
    private static final int FRAME_BYTES = 1 << 20;

    private static final long MOST_INDEX_BYTES = 8 << 20;

    private final MapStatus status;
    private final ExecutorServices services;
    private final IndexReader index;
    private int reducer = -1;
    private List<ChunkEntry> chunks = List.of();
    private int nextChunk;
    private int order;
    private @Nullable Path opened;
    private @Nullable ReadableFile data;
    private boolean closed;

    WrittenFrames(MapStatus status, ExecutorServices services) throws IOException {
        this.status = status;
        this.services = services;
        this.index = IndexReader.open(services.files(), Path.of(status.indexFile()), MOST_INDEX_BYTES);
        toNextReducer();
    }

    private void toNextReducer() throws IOException {
        reducer++;
        while (reducer < status.sizes().reducers() && status.sizes().isEmpty(reducer)) {
            reducer++;
        }
        if (reducer == status.sizes().reducers()) {
            close();
            return;
        }
        IndexRow row = index.row(reducer);
        chunks = row.inReadingOrder(index.index().layouts());
        nextChunk = 0;
        order = 0;
        Path file = index.dataFile(row, reducer);
        if (!file.equals(opened)) {
            closeData();
            data = services.files().open(file);
            opened = file;
        }
    }

    @Override
    public boolean hasNext() {
        return reducer < status.sizes().reducers() && !closed;
    }

    @Override
    public Tuple2<Integer, byte[]> next() {
        if (!hasNext()) {
            throw new NoSuchElementException("all frames were given");
        }
        try {
            int of = reducer;
            byte[] frame = frame();
            if (nextChunk == chunks.size()) {
                toNextReducer();
            }
            return new Tuple2<>(of, frame);
        } catch (IOException e) {
            throw new UncheckedIOException("what " + status.attempt() + " wrote can't be read", e);
        }
    }

    private byte[] frame() throws IOException {
        int end = nextChunk;
        long bytes = 0;
        long records = 0;
        do {
            bytes += chunks.get(end).length();
            records += chunks.get(end).records();
            end++;
        } while (end < chunks.size() && bytes + chunks.get(end).length() <= FRAME_BYTES);
        List<ChunkEntry> some = chunks.subList(nextChunk, end);
        ByteWriter head = new ByteWriter(256);
        new ShuffleFrame(
                        status.shuffle(),
                        status.map(),
                        reducer,
                        order++,
                        records,
                        index.index().compression(),
                        index.index().layouts(),
                        some)
                .writeHead(head);
        byte[] begin = head.toByteArray();
        int at = begin.length;
        byte[] frame = Arrays.copyOf(begin, Math.toIntExact(at + bytes));
        ReadableFile file = Objects.requireNonNull(data);
        for (ChunkEntry chunk : some) {
            file.readFully(chunk.offset(), frame, at, chunk.length());
            at += chunk.length();
        }
        nextChunk = end;
        return frame;
    }

    private void closeData() throws IOException {
        ReadableFile file = data;
        data = null;
        opened = null;
        if (file != null) {
            file.close();
        }
    }

    /** Deletes the files, also where nobody wanted all frames. Idempotent. */
    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            closeData();
            index.close();
            services.raw().deleted(status.indexFile());
            ShuffleFiles.delete(status, services.files(), services.groups());
        }
    }
}
