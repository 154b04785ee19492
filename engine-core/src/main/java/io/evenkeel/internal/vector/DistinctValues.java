package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Dictionary} with a hash index, in which equal bytes have one id. An entry of another dictionary is looked up
 * once, however many rows have it. Confined to the task's thread.
 */
public final class DistinctValues {
    /** The id of a value that is not present. */
    private static final int MISSING = -1;

    /** The offset of the ids in {@link #known}, where 0 means that an entry has not been looked up. */
    private static final int KNOWN = 2;

    private final Dictionary dictionary;
    private final Vector numbers = new Vector();
    private long[] slots = {};

    /** The dictionary of the previous vector, whose entries {@link #known} maps to the ids here. */
    private @Nullable Dictionary source;

    private int[] known = {};
    private int[] asked = {};
    private int[] hashes = {};
    private final int[] fetched = new int[HashSlots.MAX_FETCHED];

    @SuppressWarnings("UnusedVariable") // it is written so that reads for the processor are not left out
    private long touched;

    /** Whether {@link #known} may list values as missing. */
    private boolean knowsMissing;

    public DistinctValues(Codec<Object> codec) {
        this.dictionary = Dictionary.of(codec);
    }

    /** Creates a view for lookups on another thread. No value may be added to either afterwards. */
    public DistinctValues(DistinctValues shared) {
        this.dictionary = shared.dictionary;
        this.slots = shared.slots;
    }

    /** Returns the distinct values. */
    public Dictionary dictionary() {
        return dictionary;
    }

    /**
     * Returns the ids here of the values in a vector. They are valid until the next call.
     *
     * @param adds whether new values are added; otherwise their id is negative
     */
    public Vector ids(Vector values, int rows, boolean adds) {
        Dictionary from = values.dictionary();
        if (from != source || (adds && knowsMissing)) {
            source = from;
            known = new int[from.size()];
            known[0] = KNOWN;
        } else if (known.length < from.size()) {
            known = Arrays.copyOf(known, 2 * from.size());
        }
        knowsMissing = !adds;
        long[] words = values.words(rows);
        long[] into = numbers.open(rows);
        if (!translate(words, rows, into)) {
            if (asked.length < rows) {
                asked = new int[rows];
                hashes = new int[rows];
            }
            int count = ask(from, words, rows);
            slots = HashSlots.withRoom(slots, dictionary.size() + (adds ? count : 0));
            for (int first = 0; first < count; first += fetched.length) {
                int end = Math.min(count, first + fetched.length);
                touched = fetch(first, end);
                lookUp(from, first, end, adds);
            }
            translate(words, rows, into);
        }
        return numbers;
    }

    /** Translates the ids. Returns false if some have not been looked up. */
    private boolean translate(long[] words, int rows, long[] into) {
        int[] all = known;
        int unknown = 0;
        for (int row = 0; row < rows; row++) {
            int number = all[(int) words[row]];
            unknown |= number - 1;
            into[row] = (long) number - KNOWN;
        }
        return unknown >= 0;
    }

    /** Hashes the entries that have not been looked up, and returns their number. */
    private int ask(Dictionary from, long[] words, int rows) {
        int count = 0;
        for (int row = 0; row < rows; row++) {
            int number = (int) words[row];
            if (known[number] == 0) {
                known[number] = MISSING + KNOWN;
                asked[count] = number;
                hashes[count++] = (int) StructuralHash.hashBytes(from.array(), from.start(number), from.length(number));
            }
        }
        return count;
    }

    /** Prefetches the entries with which the hashed ones will be compared, as {@link HashSlots#fetch} does. */
    private int fetch(int first, int end) {
        int shift = HashSlots.shift(slots);
        for (int i = first; i < end; i++) {
            int at = hashes[i] >>> shift;
            int differing = HashSlots.hash(slots[at]) ^ hashes[i];
            fetched[i - first] =
                    (int) slots[(at + ((differing | -differing) >>> (Integer.SIZE - 1))) & (slots.length - 1)];
        }
        int all = 0;
        for (int i = 0; i < end - first; i++) {
            all += dictionary.prefetch(fetched[i]);
        }
        return all;
    }

    private void lookUp(Dictionary from, int first, int end, boolean adds) {
        for (int i = first; i < end; i++) {
            int at = probe(hashes[i], from, asked[i]);
            if (slots[at] == 0 && adds) {
                slots[at] = HashSlots.slot(hashes[i], dictionary.add(from, asked[i]));
            }
            known[asked[i]] = (slots[at] == 0 ? MISSING : (int) slots[at]) + KNOWN;
        }
    }

    /** Returns the id here of one entry of another dictionary, and adds the entry if it is new. */
    public int add(Dictionary from, int id) {
        if (id == 0) {
            return 0;
        }
        int hash = (int) StructuralHash.hashBytes(from.array(), from.start(id), from.length(id));
        if (slots.length < 2 * dictionary.size()) {
            slots = HashSlots.withRoom(slots, dictionary.size());
        }
        int at = probe(hash, from, id);
        if (slots[at] == 0) {
            slots[at] = HashSlots.slot(hash, dictionary.add(from, id));
            source = knowsMissing ? null : source;
        }
        return (int) slots[at];
    }

    /** Returns the id of the entry that was just added to the dictionary. It is removed again if an equal one exists. */
    int internLast() {
        int last = dictionary.size() - 1;
        int hash = (int) StructuralHash.hashBytes(dictionary.array(), dictionary.start(last), dictionary.length(last));
        slots = HashSlots.withRoom(slots, last + 1);
        int at = probe(hash, dictionary, last);
        if (slots[at] == 0) {
            slots[at] = HashSlots.slot(hash, last);
        } else {
            dictionary.removeLast();
        }
        return (int) slots[at];
    }

    /** Returns the slot of an entry's bytes, or the empty one where they belong. */
    private int probe(int hash, Dictionary from, int id) {
        int at = hash >>> HashSlots.shift(slots);
        while (slots[at] != 0
                && !(HashSlots.hash(slots[at]) == hash && dictionary.isEqual((int) slots[at], from, id))) {
            at = (at + 1) & (slots.length - 1);
        }
        return at;
    }

    /** Returns the memory of the dictionary and the index. */
    public long bytes() {
        return dictionary.bytes() + (long) Long.BYTES * slots.length;
    }
}
