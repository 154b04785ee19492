package io.evenkeel.internal.event;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.HotKey;
import io.evenkeel.event.StageDescription;
import io.evenkeel.id.StageId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks a session's slowest stage and the cost of uneven tasks. Confined to the event bus. */
final class SlowestStage {

    private static final long TELLING_NANOS = 1_000_000_000;
    private static final int MOST_STAGES = 1_000;
    private static final int KEY_CHARS = 60;

    /** The latest entries; programs may run for days. */
    private static final class Latest<K, V> extends LinkedHashMap<K, V> {

        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > MOST_STAGES;
        }
    }

    private final Map<StageId, List<StageId>> parents = new Latest<>();

    /** A description of the hottest key in each stage's output. */
    private final Map<StageId, String> hotKeys = new Latest<>();

    private String slowest = "";
    private long slowestNanos;
    private String costliest = "";
    private long costliestNanos;
    private long unevenNanos;

    void started(EngineEvent.JobStarted job) {
        for (StageDescription stage : job.stages()) {
            parents.put(stage.id(), stage.parents());
        }
    }

    /** Records the hottest key and returns its description. */
    String found(EngineEvent.HotKeysFound found) {
        HotKey key = found.keys().get(0);
        String text = "'" + PlainText.line(key.sample(), KEY_CHARS) + "' has " + 100 * key.atLeast() / found.records()
                + " % of " + Amounts.count(found.records()) + " records";
        hotKeys.put(found.writer(), text);
        return text;
    }

    void ended(StageProgress stage, long now, int slots) {
        long nanos = stage.nanos(now);
        if (nanos > slowestNanos) {
            slowestNanos = nanos;
            slowest = stage.label();
        }
        long uneven = stage.unevenNanos(slots);
        unevenNanos += uneven;
        if (uneven > costliestNanos) {
            costliestNanos = uneven;
            costliest = stage.stage() + hotKeyOf(stage.stage());
        }
    }

    private String hotKeyOf(StageId reader) {
        for (StageId writer : parents.getOrDefault(reader, List.of())) {
            String key = hotKeys.get(writer);
            if (key != null) {
                return ", where the key " + key;
            }
        }
        return "";
    }

    /** Returns a one-line summary; empty if no stage took long. */
    String summary() {
        if (slowestNanos < TELLING_NANOS) {
            return "";
        }
        return "slowest was " + slowest + ": " + Amounts.time(slowestNanos)
                + (unevenNanos < TELLING_NANOS
                        ? ""
                        : "; uneven tasks cost about " + Amounts.time(unevenNanos) + ", most in " + costliest);
    }
}
