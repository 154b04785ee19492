package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.internal.cache.CachedBlocks;
import io.evenkeel.internal.storage.CachedSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The cached blocks that an executor process has reported. Thread-safe: one lock, under which nothing is sent or waited
 * for.
 */
final class RemoteBlocks implements CachedBlocks {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final RemoteExecutor executor;
    private final Map<TaskAttemptId, Set<BlockId>> unpublished = new HashMap<>();

    /** The published blocks, with the attempts that created them. */
    private final Map<BlockId, TaskAttemptId> published = new HashMap<>();

    RemoteBlocks(RemoteExecutor executor) {
        this.executor = executor;
    }

    /** Records the blocks that an attempt has created. */
    synchronized void made(TaskAttemptId producer, Collection<BlockId> blocks) {
        if (!blocks.isEmpty()) {
            unpublished
                    .computeIfAbsent(producer, unknown -> new LinkedHashSet<>())
                    .addAll(blocks);
        }
    }

    synchronized void lost(BlockId block) {
        published.remove(block);
    }

    /** Returns the attempt that created a published block; null if there is none. */
    synchronized @Nullable TaskAttemptId producer(BlockId block) {
        return published.get(block);
    }

    @Override
    public synchronized List<BlockId> unpublished(TaskAttemptId producer) {
        return List.copyOf(unpublished.getOrDefault(producer, Set.of()));
    }

    @Override
    public void publish(BlockId id, TaskAttemptId producer) {
        synchronized (this) {
            Set<BlockId> made = unpublished.get(producer);
            if (made == null || !made.remove(id)) {
                return;
            }
            published.putIfAbsent(id, producer);
        }
        executor.tell(new ToExecutor.PublishBlock(id, producer));
    }

    @Override
    public synchronized boolean isPublished(BlockId id) {
        return published.containsKey(id);
    }

    @Override
    public void discard(TaskAttemptId producer) {
        synchronized (this) {
            if (unpublished.remove(producer) == null) {
                return;
            }
        }
        executor.tell(new ToExecutor.DiscardBlocks(producer));
    }

    @Override
    public void remove(NodeId dataset) {
        synchronized (this) {
            new ArrayList<>(published.keySet())
                    .stream()
                            .filter(id -> id instanceof BlockId.DatasetBlock part
                                    && part.dataset().equals(dataset))
                            .forEach(published::remove);
        }
        executor.tell(new ToExecutor.RemoveDataset(dataset));
    }

    @Override
    public List<CachedSize> sizes() {
        return executor.ask(new ToExecutor.MeasureCache(), PATIENCE, CachedSize[].class)
                .map(List::of)
                .orElse(List.of());
    }

    /** Called when the process has exited or is about to. */
    @Override
    public synchronized void close() {
        unpublished.clear();
        published.clear();
    }
}
