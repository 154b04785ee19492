package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.SerializedBatch;
import io.evenkeel.internal.cache.SerializedBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cached partitions that a task reads. A single partition that is read once streams from Spark. Several may be read in any
 * order and repeatedly, so they are copied first.
 *
 * <p>All are requested before the task starts: Spark recomputes a missing one on the spot, and that must not wait for memory
 * which the reading task holds. Used by one thread at a time.
 */
final class CachedInputs {

    private record Key(NodeId dataset, int partition) {}

    private final FrameStore store;
    private final Map<Key, List<Integer>> stored = new HashMap<>();
    private final Map<TaskAttemptId, CachedOrigin> origins = new LinkedHashMap<>();
    private final @Nullable Iterator<byte[]> streamed;

    /**
     * Requests the partitions.
     *
     * @param partitions opens each of the reads
     * @param isReadOnce whether the task reads each partition at most once
     * @param store holds the copies; the caller closes it
     */
    CachedInputs(
            List<StagePartition.Cached> reads,
            List<Supplier<Iterator<byte[]>>> partitions,
            boolean isReadOnce,
            FrameStore store)
            throws IOException {
        this.store = store;
        this.streamed = isReadOnce && partitions.size() == 1 ? request(reads.get(0), partitions.get(0)) : null;
        if (streamed == null) {
            for (int read = 0; read < reads.size(); read++) {
                copy(request(reads.get(read), partitions.get(read)));
            }
        }
    }

    /** Returns the frames after the header. */
    private Iterator<byte[]> request(StagePartition.Cached read, Supplier<Iterator<byte[]>> partition) {
        Iterator<byte[]> frames = partition.get();
        CachedOrigin.ofHeader(frames.next(), read.isCheckpoint())
                .forEach(origin -> origins.put(origin.attempt(), origin));
        return frames;
    }

    List<CachedOrigin> origins() {
        return List.copyOf(origins.values());
    }

    private void copy(Iterator<byte[]> frames) throws IOException {
        while (frames.hasNext()) {
            byte[] frame = frames.next();
            CachedFrame kept = CachedFrame.read(frame);
            stored.computeIfAbsent(new Key(kept.dataset(), kept.partition()), key -> new ArrayList<>())
                    .add(store.size());
            store.add(frame);
        }
    }

    /** Opens the rows of a partition. */
    SerializedBatches open(NodeId dataset, int partition) {
        Iterator<byte[]> frames = streamed;
        if (frames != null) {
            return new Chunks(() -> frames.hasNext() ? frames.next() : null);
        }
        Iterator<Integer> numbers =
                stored.getOrDefault(new Key(dataset, partition), List.of()).iterator();
        return new Chunks(() -> numbers.hasNext() ? store.get(numbers.next()) : null);
    }

    private interface Frames {
        byte @Nullable [] next() throws IOException;
    }

    private record Chunks(Frames frames) implements SerializedBatches {

        @Override
        public @Nullable SerializedBatch next() throws IOException {
            byte[] frame = frames.next();
            return frame == null ? null : CachedFrame.read(frame).chunk();
        }

        @Override
        public void close() {}
    }
}
