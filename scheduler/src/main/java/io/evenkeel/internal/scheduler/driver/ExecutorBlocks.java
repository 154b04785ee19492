package io.evenkeel.internal.scheduler.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.NodeId;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.cache.CachedBlocks;
import io.evenkeel.internal.id.CachePiece;
import io.evenkeel.internal.storage.CachedSize;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.roaringbitmap.RoaringBitmap;

/**
 * The blocks of all executors, as the driver sees them: which attempt's blocks are published, which datasets are still
 * persisted, and which executor holds which block.
 *
 * <p>A block has one version: the first that is published. Another attempt's is dropped while that one exists, so that
 * indeterminate rows are not read in two versions.
 *
 * <p>Thread-safe: concurrent maps, and one lock for the decision whether a block is published.
 */
public final class ExecutorBlocks {

    private final Map<ExecutorId, CachedBlocks> stores = new ConcurrentHashMap<>();

    /** The executors of the attempts whose end has not been reported yet. */
    private final Map<TaskAttemptId, ExecutorId> running = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final RoaringBitmap unpersisted = new RoaringBitmap();

    /** Datasets that can't be recomputed: only their blocks remain. */
    @GuardedBy("this")
    private final RoaringBitmap unrepeatable = new RoaringBitmap();

    /** For each shuffle whose rows may move, the cached datasets that are computed from it. */
    @GuardedBy("this")
    private final Map<ShuffleId, Set<NodeId>> dependents = new HashMap<>();

    @GuardedBy("this")
    private final Map<ShuffleId, Long> outputs = new HashMap<>();

    /** The datasets of which a block was published since they were last dropped. */
    @GuardedBy("this")
    private final RoaringBitmap filled = new RoaringBitmap();

    /** For each cached dataset, the first pieces of its split partitions. */
    private final Map<NodeId, Set<BlockId.DatasetBlock>> split = new ConcurrentHashMap<>();

    void added(ExecutorId executor, CachedBlocks store) {
        stores.put(executor, store);
    }

    /** Removes an executor's blocks, and the replicas of its attempts' unpublished blocks. */
    void lost(ExecutorId executor) {
        CachedBlocks store = stores.remove(executor);
        if (store != null) {
            store.close();
        }
        Map<TaskAttemptId, ExecutorId> left = new LinkedHashMap<>(running);
        left.forEach((attempt, where) -> {
            if (where.equals(executor)) {
                settled(attempt);
            }
        });
    }

    void started(TaskAttemptId attempt, ExecutorId executor) {
        running.put(attempt, executor);
    }

    /** Publishes the blocks of an accepted attempt. */
    void accepted(TaskAttemptId attempt) {
        Set<BlockId> made = new LinkedHashSet<>();
        stores.values().forEach(store -> made.addAll(store.unpublished(attempt)));
        for (BlockId id : made) {
            publish(id, attempt);
        }
    }

    private synchronized void publish(BlockId id, TaskAttemptId attempt) {
        if (!isPublished(id)
                && !(id instanceof BlockId.DatasetBlock part
                        && unpersisted.contains(part.dataset().value()))) {
            stores.values().forEach(store -> store.publish(id, attempt));
            if (id instanceof BlockId.DatasetBlock part) {
                filled.add(part.dataset().value());
                CachePiece piece = part.piece();
                if (piece != null && piece.index() == 0) {
                    split.computeIfAbsent(part.dataset(), dataset -> ConcurrentHashMap.newKeySet())
                            .add(part);
                }
            }
        }
    }

    /** Records that the rows of a dataset may move to other partitions when a shuffle is recomputed. */
    synchronized void dependsOn(NodeId dataset, ShuffleId shuffle) {
        dependents.computeIfAbsent(shuffle, id -> new HashSet<>()).add(dataset);
    }

    /** Drops the blocks that were computed from an earlier version of a shuffle: they would not fit recomputed ones. */
    synchronized void changed(ShuffleId shuffle) {
        outputs.merge(shuffle, 1L, Long::sum);
        for (NodeId dataset : dependents.getOrDefault(shuffle, Set.of())) {
            if (isRepeatable(dataset) && filled.checkedRemove(dataset.value())) {
                stores.values().forEach(store -> store.remove(dataset));
            }
        }
    }

    /** Returns how often a shuffle has {@linkplain #changed changed}. */
    synchronized long versionOf(ShuffleId shuffle) {
        return outputs.getOrDefault(shuffle, 0L);
    }

    synchronized void released(ShuffleId shuffle) {
        outputs.remove(shuffle);
        dependents.remove(shuffle);
    }

    /** Discards the unpublished blocks of a finished attempt. */
    void settled(TaskAttemptId attempt) {
        running.remove(attempt);
        stores.values().forEach(store -> store.discard(attempt));
    }

    void unpersist(NodeId dataset) {
        synchronized (this) {
            unpersisted.add(dataset.value());
            split.remove(dataset);
        }
        stores.values().forEach(store -> store.remove(dataset));
    }

    synchronized void setUnrepeatable(NodeId dataset) {
        unrepeatable.add(dataset.value());
    }

    /** Returns whether a dataset's lost blocks can be recomputed. */
    public synchronized boolean isRepeatable(NodeId dataset) {
        return !unrepeatable.contains(dataset.value());
    }

    /** Returns whether the dataset is still persisted. */
    public synchronized boolean isKept(NodeId dataset) {
        return !unpersisted.contains(dataset.value());
    }

    /** Returns the executors that have published a block. */
    List<ExecutorId> holders(BlockId block) {
        return stores.entrySet().stream()
                .filter(store -> store.getValue().isPublished(block))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the number of a dataset's partitions that are cached on any executor. */
    int kept(NodeId dataset, int partitions) {
        BitSet kept = new BitSet();
        for (int i = 0; i < partitions; i++) {
            kept.set(i, isPublished(new BlockId.DatasetBlock(dataset, new PartitionIndex(i))));
        }
        for (BlockId.DatasetBlock first : split.getOrDefault(dataset, Set.of())) {
            CachePiece piece = Objects.requireNonNull(first.piece());
            if (IntStream.range(0, piece.count())
                    .mapToObj(index -> new CachePiece(piece.layout(), index, piece.count()))
                    .allMatch(each -> isPublished(new BlockId.DatasetBlock(dataset, first.partition(), each)))) {
                kept.set(first.partition().value());
            }
        }
        return kept.cardinality();
    }

    private boolean isPublished(BlockId id) {
        return stores.values().stream().anyMatch(store -> store.isPublished(id));
    }

    /** Returns the size of each cached dataset on all executors. */
    Map<NodeId, CachedSize> sizes() {
        return CachedSize.totals(stores.values().stream().flatMap(store -> store.sizes().stream()));
    }

    /**
     * Returns the other executors that have published a block or, if {@code holding} is false, all others. The list is
     * rotated for each block, so that no executor gets all the replicas.
     */
    public List<ExecutorId> others(ExecutorId self, BlockId block, boolean holding) {
        List<ExecutorId> found = new ArrayList<>();
        stores.forEach((executor, store) -> {
            if (!executor.equals(self) && (!holding || store.isPublished(block))) {
                found.add(executor);
            }
        });
        found.sort(null);
        if (!found.isEmpty()) {
            Collections.rotate(found, block.hashCode() % found.size());
        }
        return found;
    }
}
