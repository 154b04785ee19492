package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.memory.SpareArrays;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A dictionary in which equal bytes have one id. It translates the ids of other dictionaries. If their rows share entries, each entry
 * is looked up only once. Confined to one thread.
 */
public final class DistinctValues {

    /** Translations are stored with this offset, so that 0 means unknown and a missing entry is positive too. */
    private static final int KNOWN = 2;

    private final Dictionary dictionary;
    private final DictionaryIndex index;
    private final Vector translated = new Vector();

    /** The dictionary whose translations are in {@link #known}. */
    private @Nullable Dictionary source;

    private int[] known = {};

    /** The dictionary of the previous call. */
    private @Nullable Dictionary previous;

    /** All ids of the source below this one are known to be the same here, as happens when both saw the values in one order. */
    private int sameIds;

    /** Whether {@link #known} may list entries as missing. */
    private boolean knowsMissing;

    /** The distinct ids of the current batch that have no translation yet. */
    private long[] unknown = {};

    public DistinctValues(Codec<Object> codec) {
        this(codec, SpareArrays.NONE);
    }

    /** Creates values whose index takes its arrays from a pool. */
    public DistinctValues(Codec<Object> codec, SpareArrays arrays) {
        this.dictionary = Dictionary.of(codec);
        this.index = new DictionaryIndex(dictionary, arrays);
    }

    /** Creates a view for lookups on another thread. No value may be added to either afterwards. */
    public DistinctValues(DistinctValues shared) {
        this.dictionary = shared.dictionary;
        this.index = shared.index.view();
    }

    private DistinctValues(Dictionary dictionary, DictionaryIndex index) {
        this.dictionary = dictionary;
        this.index = index;
    }

    /** Works like {@link #release}, and returns an empty set that takes about as many values without growing. */
    public DistinctValues cleared() {
        Dictionary empty = dictionary.emptyOfSameSize();
        return new DistinctValues(empty, index.movedTo(empty));
    }

    /** Returns how many distinct values to expect in n rows that are drawn from k values: k (1 - e^(-n/k)). */
    public static double expected(long rows, double values) {
        return -values * Math.expm1(-(double) rows / values);
    }

    public Dictionary dictionary() {
        return dictionary;
    }

    /**
     * Returns the ids here of the values of a column, valid until the next call.
     *
     * @param adds whether new values are added; otherwise their id is negative
     */
    public Vector ids(Vector values, int rows, boolean adds) {
        Dictionary from = values.dictionary();
        long[] words = values.words(rows);
        long[] into = translated.open(rows);
        if (adds) {
            forgetMissing();
        }
        // A large dictionary has to return at once to get translations: an outer join alternates between those of its
        // sides.
        boolean isNew = from != previous;
        previous = from;
        if (from != source && (from.isFlat() ? from.size() > rows / 2 : isNew && from.size() > Batch.MAX_ROWS + 1)) {
            index.lookUp(from, words, rows, adds, into);
            return translated;
        }
        if (from != source) {
            source = from;
            known = new int[from.size()];
            known[0] = KNOWN;
            sameIds = 1;
        } else if (known.length < from.size()) {
            known = Arrays.copyOf(known, 2 * from.size());
        }
        knowsMissing = !adds;
        while (sameIds < from.size() && known[sameIds] == sameIds + KNOWN) {
            sameIds++;
        }
        if (sameIds >= from.size()) {
            return values;
        }
        if (!translate(words, rows, into)) {
            int count = collectUnknown(words, rows);
            index.lookUp(from, unknown, count, adds, into);
            for (int i = 0; i < count; i++) {
                known[(int) unknown[i]] = (int) into[i] + KNOWN;
            }
            translate(words, rows, into);
        }
        return translated;
    }

    /**
     * Writes each row's id minus 1 in a single pass, if all values were translated before and none is null. Returns false
     * otherwise, and the array is then undefined.
     */
    public boolean knownIndexes(Vector values, int rows, int[] into) {
        int[] all = known;
        if (values.dictionary() != source || all.length < values.dictionary().size()) {
            return false;
        }
        long[] words = values.words(rows);
        int signs = 0;
        for (int row = 0; row < rows; row++) {
            int index = all[(int) words[row]] - (KNOWN + 1);
            into[row] = index;
            signs |= index;
        }
        return signs >= 0;
    }

    private void forgetMissing() {
        if (knowsMissing) {
            source = null;
            knowsMissing = false;
        }
    }

    /** Returns false if an id has no translation yet. */
    private boolean translate(long[] words, int rows, long[] into) {
        int[] all = known;
        int signs = 0;
        for (int row = 0; row < rows; row++) {
            int id = all[(int) words[row]];
            signs |= id - 1;
            into[row] = (long) id - KNOWN;
        }
        return signs >= 0;
    }

    private int collectUnknown(long[] words, int rows) {
        unknown = unknown.length < rows ? new long[rows] : unknown;
        int count = 0;
        for (int row = 0; row < rows; row++) {
            int id = (int) words[row];
            if (known[id] == 0) {
                known[id] = DictionaryIndex.MISSING + KNOWN;
                unknown[count++] = id;
            }
        }
        return count;
    }

    /** Adds the entries of another dictionary that are new, and returns their ids here, valid until the next call. */
    long[] addAll(Dictionary from, long[] ids, int count) {
        forgetMissing();
        long[] into = translated.open(count);
        index.lookUp(from, ids, count, true, into);
        return into;
    }

    /** Returns the id here of one entry of another dictionary, and adds the entry if it is new. */
    public int add(Dictionary from, int id) {
        forgetMissing();
        return index.add(from, id);
    }

    /** Returns the id here of one entry of another dictionary, or -1 if it is absent. */
    public int find(Dictionary from, int id) {
        return index.find(from, id);
    }

    /** Returns the id of the entry that was just added to the dictionary. It is removed again if an equal one exists. */
    int internLast() {
        return index.internLast();
    }

    /** Returns the memory of the dictionary and the index. */
    public long bytes() {
        return dictionary.bytes() + index.bytes();
    }

    /** Returns the index to its pool. Only the dictionary stays valid. */
    public void release() {
        index.release();
    }
}
