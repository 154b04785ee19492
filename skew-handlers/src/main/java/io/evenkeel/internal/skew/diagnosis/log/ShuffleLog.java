package io.evenkeel.internal.skew.diagnosis.log;

import java.util.List;

/**
 * The facts on a shuffle that this engine logs beyond Spark's events. Immutable.
 *
 * @param writer which writer wrote it; empty if the log lacks it
 * @param reason why this one
 * @param records how many records were examined for hot keys; 0 if the log lacks it
 * @param hotKeys those with the most records first
 */
public record ShuffleLog(int shuffleId, String writer, String reason, long records, List<HotKeyLog> hotKeys) {

    /** Copies the keys. */
    public ShuffleLog {
        hotKeys = List.copyOf(hotKeys);
    }

    ShuffleLog withWriter(String name, String why) {
        return new ShuffleLog(shuffleId, name, why, records, hotKeys);
    }

    ShuffleLog withHotKeys(long total, List<HotKeyLog> keys) {
        return new ShuffleLog(shuffleId, writer, reason, total, keys);
    }
}
