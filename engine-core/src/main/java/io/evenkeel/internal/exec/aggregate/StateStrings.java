package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.exec.project.WordRows;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.StoredValues;
import io.evenkeel.internal.vector.Vector;

/**
 * The strings in one word of {@link ReducedRows}. While a batch is reduced, its strings are identified by marked ids.
 * Only those that are in a state afterwards are copied. Confined to the task's thread.
 */
final class StateStrings {
    /** Every word of {@link StoredValues} is smaller. */
    private static final long UNSTORED = 1L << Integer.SIZE;

    private static final int PAGE_BYTES = 1 << 18;

    private final int word;
    private final int width;
    private final int column;
    private final StoredValues stored;
    private final Vector kept = new Vector();
    private int[] targets = {};

    StateStrings(WordRows layout, int word, Batch like) {
        this.word = word;
        this.width = layout.width();
        this.column = layout.columns().get(word);
        this.stored = new StoredValues(like.codecOf(column), byte[]::new, PAGE_BYTES);
    }

    /** Marks the dictionary ids in the words of some values. */
    void mark(long[] values, int count) {
        for (int at = word; at < count * width; at += width) {
            values[at] |= -values[at] & UNSTORED;
        }
    }

    /**
     * Stores the strings that the first rows of a batch have left in the states of their groups, and returns their
     * number.
     */
    int store(Batch values, int count, int[] groups, long[] states) {
        targets = targets.length < count ? new int[count] : targets;
        long[] ids = kept.open(count);
        int found = 0;
        for (int row = 0; row < count; row++) {
            int at = GroupedAccumulator.id(groups[row]) * width + word;
            if (states[at] >= UNSTORED) {
                ids[found] = states[at] - UNSTORED;
                targets[found++] = at;
                states[at] = 0;
            }
        }
        if (found > 0) {
            kept.use(values.column(column).dictionary());
            long[] words = stored.add(kept, found);
            for (int i = 0; i < found; i++) {
                states[targets[i]] = words[i];
            }
        }
        return found;
    }

    /** Turns the words in its column of a batch into dictionary ids. */
    void resolve(Batch states) {
        stored.resolve(states.column(column), states.size());
    }

    int longest() {
        return stored.longest();
    }

    long bytes() {
        return stored.bytes();
    }
}
