package io.evenkeel.dataset;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.storage.CachedSize;
import io.evenkeel.storage.StorageLevel;
import io.evenkeel.storage.StoredDataset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;

/** The persisted datasets and their storage status. Thread-safe: a concurrent map. */
final class PersistedDatasets {

    /** The description of a dataset and its last published status, without a reference to its plan. */
    private record Known(String name, StorageLevel level, int partitions, StoredDataset told) {}

    private final PlanRunner runner;
    private final EventBus events;
    private final Map<NodeId, Known> known = new ConcurrentSkipListMap<>();

    PersistedDatasets(PlanRunner runner, EventBus events) {
        this.runner = runner;
        this.events = events;
    }

    void add(CacheNode node) {
        String name = node.input() instanceof PipeNode pipe && pipe.operator() instanceof NameOperator<?> named
                ? named.name()
                : node.input().callSite().toString();
        StoredDataset nothing = new StoredDataset(node.id(), name, node.level(), node.partitions(), 0, 0, 0);
        known.put(node.id(), new Known(name, node.level(), node.partitions(), nothing));
    }

    void remove(NodeId dataset) {
        known.remove(dataset);
    }

    List<StoredDataset> list() {
        return statusOf(new LinkedHashMap<>(known));
    }

    /** Asks the runner for all sizes at once, because that visits every block and every executor. */
    private List<StoredDataset> statusOf(Map<NodeId, Known> datasets) {
        Map<NodeId, CachedSize> sizes = datasets.isEmpty() ? Map.of() : runner.cachedSizes();
        List<StoredDataset> status = new ArrayList<>();
        datasets.forEach((id, dataset) -> {
            CachedSize size = sizes.getOrDefault(id, new CachedSize(id, 0, 0));
            int kept = runner.kept(id, dataset.partitions());
            status.add(new StoredDataset(
                    id,
                    dataset.name(),
                    dataset.level(),
                    dataset.partitions(),
                    kept,
                    size.memoryBytes(),
                    size.diskBytes()));
        });
        return status;
    }

    /** Publishes the storage status of each dataset whose status has changed. */
    void tellChanges() {
        boolean changed = false;
        Map<NodeId, Known> before = new LinkedHashMap<>(known);
        for (StoredDataset now : statusOf(before)) {
            Known dataset = Objects.requireNonNull(before.get(now.id()));
            Known next = new Known(dataset.name(), dataset.level(), dataset.partitions(), now);
            if (!now.equals(dataset.told()) && known.replace(now.id(), dataset, next)) {
                events.publish(new EngineEvent.DatasetStored(now));
                changed = true;
            }
        }
        if (changed) {
            events.awaitTold();
        }
    }
}
