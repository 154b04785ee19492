package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.exec.project.WordRows;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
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

    /** It stops comparing strings if at most half of this many, or more, were equal. */
    private static final int MIN_COMPARED = 1 << 12;

    private final int word;
    private final int width;
    private final int column;
    private final StoredValues stored;
    private final Vector kept = new Vector();
    private int[] targets = {};

    /** The word that the state of each row had before its batch; 0 for a new state. Only filled if it compares. */
    private long[] previous = {};

    /**
     * Whether it compares a string with the one that it replaces, which saves the copy if they are equal. Functions
     * often assign an attribute of the key again and again.
     */
    private boolean compares = true;

    private long compared;
    private long equal;

    StateStrings(WordRows layout, int word, Batch like) {
        this.word = word;
        this.width = layout.width();
        this.column = layout.columns().get(word);
        this.stored = new StoredValues(like.codecOf(column), byte[]::new, PAGE_BYTES);
    }

    /** Returns its column in the states. */
    int column() {
        return column;
    }

    /** Marks the dictionary ids in one word of some values, which have {@code width} words each. */
    static void mark(long[] values, int count, int word, int width) {
        for (int at = word; at < count * width; at += width) {
            values[at] |= -values[at] & UNSTORED;
        }
    }

    /** Notes the strings of some groups before a batch is added to them. */
    void remember(int[] groups, int count, long[] states) {
        previous = compares && previous.length < count ? new long[count] : previous;
        for (int row = 0; compares && row < count; row++) {
            previous[row] = groups[row] < 0 ? 0 : states[groups[row] * width + word];
        }
    }

    /** Gives the states their previous words back where the batch has left an equal string. */
    private void restoreEqual(Dictionary source, int count, int[] groups, long[] states) {
        for (int row = 0; row < count; row++) {
            int at = GroupedAccumulator.id(groups[row]) * width + word;
            if (previous[row] != 0 && states[at] >= UNSTORED) {
                compared++;
                if (stored.isEqual(previous[row], source, (int) (states[at] - UNSTORED))) {
                    states[at] = previous[row];
                    equal++;
                }
            }
        }
        compares = compared < MIN_COMPARED || 2 * equal > compared;
    }

    /** Stores the strings that the first rows of a vector have left in the states of their groups. */
    void store(Vector source, int count, int[] groups, long[] states) {
        if (compares && !stored.isDeduplicated(source.dictionary())) {
            restoreEqual(source.dictionary(), count, groups, states);
        }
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
            kept.use(source.dictionary());
            long[] words = stored.add(kept, found);
            for (int i = 0; i < found; i++) {
                states[targets[i]] = words[i];
            }
        }
    }

    /** Turns the words in its column of a batch into dictionary ids. */
    void resolve(Batch states) {
        stored.resolve(states.column(column), states.size());
    }

    /** Returns the number of stored strings, including those that have been replaced. */
    long count() {
        return stored.count();
    }

    int longest() {
        return stored.longest();
    }

    long bytes() {
        return stored.bytes();
    }
}
