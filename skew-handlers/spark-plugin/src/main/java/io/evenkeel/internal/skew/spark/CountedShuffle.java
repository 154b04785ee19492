package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.shuffle.sketch.SketchSettings;
import io.evenkeel.internal.skew.diagnosis.log.HotKeyLog;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The key counts of a shuffle, merged over all tasks. Thread-safe: guarded by itself. */
final class CountedShuffle {

    /** The number of keys retained while task results are merged. */
    private static final int MOST_KEYS = 64;

    /** The error bound of an estimate, in standard deviations. */
    private static final double DEVIATIONS = 4;

    private final int reducers;
    private final BitSet tasks = new BitSet();
    private KeySketch looked = KeySketch.none();
    private long rows;

    CountedShuffle(int reducers) {
        this.reducers = reducers;
    }

    /** Adds a task's counts once: a retried task shuffled the same rows. */
    synchronized void add(int mapIndex, KeyCounts counts) {
        if (!tasks.get(mapIndex)) {
            tasks.set(mapIndex);
            rows += counts.rows();
            looked = KeyCounts.atMost(KeySketch.merge(List.of(looked, counts.looked())), MOST_KEYS);
        }
    }

    synchronized long rows() {
        return rows;
    }

    /** Returns the keys with a significant share of the rows, most frequent first. */
    synchronized List<HotKeyLog> hotKeys() {
        List<HotKeyLog> hot = new ArrayList<>();
        if (rows < SketchSettings.MIN_RECORDS.defaultValue()) {
            return hot;
        }
        double least = Math.max(SketchSettings.MIN_SHARE.defaultValue(), 1.0 / (reducers + 1));
        double perRow = (double) rows / looked.bytes();
        for (KeyEntry key : looked.entries()) {
            double error = error(key);
            long atLeast = Math.round(Math.max(0, key.bytesAtLeast() - error) * perRow);
            long atMost = Math.round(Math.min((double) looked.bytes(), key.bytesAtMost() + error) * perRow);
            if (atLeast >= least * rows && key.sample() instanceof KeySample.Shortened sample) {
                hot.add(new HotKeyLog(sample.text(), atLeast, atMost));
            }
        }
        return hot;
    }

    /** Returns the error bound of an estimate in rows; 0 if every row was sampled. */
    private double error(KeyEntry key) {
        double rowsOfLook = (double) key.bytesAtLeast() / Math.max(1, key.recordsAtLeast());
        double share = (double) key.bytesAtLeast() / looked.bytes();
        return DEVIATIONS * Math.sqrt(key.bytesAtLeast() * (rowsOfLook - 1) * (1 - share));
    }
}
