package io.evenkeel.internal.scheduler.job;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.HotKey;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShuffleStatistics;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Aggregates the statistics of accepted map outputs, and reports hot keys when a shuffle is written. Confined to the
 * driver's loop.
 */
public final class ShuffleCounts {

    private static final int MOST_KEYS = 100;

    /** Above this many names of one shuffle, those of the less frequent keys are dropped. */
    private static final int MAX_NAMES = 50_000;

    private final EventBus events;
    private final SketchSettings settings;
    private final Map<TaskAttemptId, MapStatistics> ended = new HashMap<>();
    private final Map<ShuffleId, ShuffleStatistics> shuffles = new HashMap<>();
    private final Map<StageId, ShuffleId> writers = new HashMap<>();

    /** Keys as strings, by their hash. Tasks format them, so that the loop never calls the program's classes. */
    private final Map<ShuffleId, Map<Long, String>> names = new HashMap<>();

    public ShuffleCounts(EventBus events, SketchSettings settings) {
        this.events = events;
        this.settings = settings;
    }

    /** Retains an attempt's statistics, which count if its output is accepted. */
    public void ended(TaskAttemptId attempt, MapStatistics statistics) {
        ended.put(attempt, statistics);
    }

    public void forget(TaskAttemptId attempt) {
        ended.remove(attempt);
    }

    public void accepted(MapStatus status) {
        MapStatistics statistics = ended.get(status.attempt());
        if (statistics != null) {
            writers.put(status.attempt().stage(), status.shuffle());
            ShuffleStatistics sums = shuffles.computeIfAbsent(
                    status.shuffle(), shuffle -> new ShuffleStatistics(statistics.reducerRecords().length));
            sums.add(status, statistics);
            Map<Long, String> known = names.computeIfAbsent(status.shuffle(), shuffle -> new HashMap<>());
            statistics.names().forEach((hash, name) -> known.merge(hash, name, ShuffleCounts::first));
            if (known.size() > MAX_NAMES) {
                known.keySet()
                        .retainAll(sums.keys().entries().stream()
                                .limit(MAX_NAMES / 5)
                                .map(KeyEntry::hash)
                                .collect(Collectors.toSet()));
            }
        }
    }

    /** Keys that share a hash are counted as one; which of them is named does not depend on the order of arrival. */
    private static String first(String one, String other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    /** Returns a shuffle's statistics; empty before its first output is accepted. */
    public Optional<ShuffleStatistics> find(ShuffleId shuffle) {
        return Optional.ofNullable(shuffles.get(shuffle));
    }

    public void released(ShuffleId shuffle) {
        shuffles.remove(shuffle);
        names.remove(shuffle);
        writers.values().remove(shuffle);
    }

    /** Records that a stage has written its shuffle. */
    public void written(StageId stage) {
        ShuffleId shuffle = writers.get(stage);
        if (shuffle != null && !shuffle.isOfParts()) {
            find(shuffle).ifPresent(statistics -> tell(shuffle, stage, statistics));
        }
    }

    private void tell(ShuffleId shuffle, StageId stage, ShuffleStatistics statistics) {
        KeySketch keys = statistics.keys();
        List<HotKey> hot = hot(keys, statistics.reducers(), names.getOrDefault(shuffle, Map.of()));
        if (!hot.isEmpty()) {
            events.publish(new EngineEvent.HotKeysFound(shuffle, stage, keys.records(), hot));
        }
    }

    private List<HotKey> hot(KeySketch keys, int reducers, Map<Long, String> texts) {
        List<HotKey> hot = new ArrayList<>();
        if (keys.records() >= settings.minRecords() && reducers > 1) {
            double least = keys.records() * settings.leastShare(reducers);
            for (KeyEntry entry : keys.entries()) {
                long records = entry.recordsAtLeast();
                String text = texts.get(entry.hash());
                if (text != null && records >= least && hot.size() < MOST_KEYS) {
                    hot.add(new HotKey(text, records, Math.min(entry.recordsAtMost(), keys.records())));
                }
            }
        }
        return hot;
    }
}
