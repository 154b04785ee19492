package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketcher;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import scala.Product2;

/**
 * Counts the keys of the records that a task shuffles. It samples all of the first records, then at a decreasing rate,
 * and each sample represents the records since the previous one. The sample depends only on the task, not on time or
 * chance. Confined to one thread.
 */
final class KeyCounter {

    /** Keys with more than 1/KEYS of a task's records are detected. */
    private static final int KEYS = 256;

    /** The sampling interval doubles after this many samples. */
    private static final int LOOKS = 256;

    private static final int MOST_APART = 64;

    private final KeyReader keys;
    private final boolean redactKeys;
    private final KeySketcher sketcher = new KeySketcher(KEYS);
    private long random;
    private int apart = 1;
    private int looks;

    KeyCounter(KeyReader keys, boolean redactKeys, int shuffleId, int mapIndex) {
        this.keys = keys;
        this.redactKeys = redactKeys;
        this.random = ((long) shuffleId << 32 | mapIndex) * 0x9E3779B97F4A7C15L | 1;
    }

    /** Samples a record and returns the distance to the next record to sample. */
    int look(Product2<?, ?> record) {
        if (sketcher.add(keys.hash(record), apart)) {
            String text = keys.text(record);
            sketcher.sample(new KeySample.Shortened(redactKeys ? Words.hash(text) : text));
        }
        if (++looks == LOOKS && apart < MOST_APART) {
            apart *= 2;
            looks = 0;
        }
        // Random in 1 to 2 * apart - 1, so that sampling does not alias with periodic data.
        random ^= random << 13;
        random ^= random >>> 7;
        random ^= random << 17;
        return apart == 1 ? 1 : 1 + (int) ((random >>> 33) % (2L * apart - 1));
    }

    /** Returns the key counts for a task that shuffled this many records. */
    KeyCounts finish(long records) {
        return new KeyCounts(records, sketcher.finish());
    }
}
