package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.Codec;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One column of a batch: a 64-bit word for each row. A word is an integer, the bits of a floating-point number, 1 for
 * true, or an id in the vector's {@link Dictionary}. It is 0 where a row has no value. Because there is one
 * representation, each loop over vectors is compiled once for all column types.
 *
 * <p>A <em>constant</em> vector stores one word for all rows. A <em>lazy</em> vector is filled when it is first read,
 * so an unused column is never decoded. The owner knows the number of rows, and reuses the vector for its next batch.
 * Confined to the task's thread.
 */
public final class Vector {

    private long[] words = new long[1];

    /** All bits, or none if the vector is constant. */
    private int mask;

    private @Nullable Consumer<Vector> loader;
    private Dictionary dictionary = Dictionary.EMPTY;

    /** Whether this vector may add entries to the dictionary. */
    private boolean ownsDictionary;

    /** The own ids for those of the dictionary that rows were last appended from; 0 if not yet copied. */
    private int[] copied = {};

    private @Nullable Dictionary copiedFrom;

    /** An empty dictionary to use when the vector next needs its own. */
    private @Nullable Dictionary spare;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private int prefetched;

    /** Returns an array of new vectors. */
    public static Vector[] array(int count) {
        Vector[] vectors = new Vector[count];
        Arrays.setAll(vectors, column -> new Vector());
        return vectors;
    }

    /** Returns new vectors with the rows of others at some positions. The dictionaries are shared. */
    public static Vector[] picked(Vector[] columns, int[] positions, int count) {
        Vector[] picked = array(columns.length);
        for (int column = 0; column < picked.length; column++) {
            picked[column].pick(columns[column], positions, 0, count);
        }
        return picked;
    }

    /** Returns the word of a row. */
    public long get(int row) {
        load();
        return words[row & mask];
    }

    /** Returns the dictionary value of a row. */
    public @Nullable Object value(int row) {
        int id = (int) get(row);
        return dictionary.value(id);
    }

    /** Returns whether all rows are known to have the same word. */
    public boolean isConstant() {
        load();
        return mask == 0;
    }

    /** Returns whether a flag is known to be set in all rows. */
    public boolean isAlwaysSet() {
        return isConstant() && get(0) != 0;
    }

    /** Returns whether one of the first flags or dictionary ids is 0. */
    public boolean hasZero(int rows) {
        preload();
        long[] all = words;
        for (int row = 0, count = mask == 0 ? 1 : rows; row < count; row++) {
            if (all[row] == 0) {
                return true;
            }
        }
        return false;
    }

    /** Makes the first rows the null flags of some dictionary ids. */
    public void markPresent(Vector ids, int rows) {
        long[] source = ids.words(rows);
        long[] flags = open(rows);
        for (int row = 0; row < rows; row++) {
            flags[row] = -source[row] >>> (Long.SIZE - 1);
        }
    }

    /** Makes the vector lazy: the loader fills it on the first read. */
    public void defer(Consumer<Vector> filling) {
        loader = filling;
    }

    /** Returns whether the vector is filled. */
    public boolean isLoaded() {
        return loader == null;
    }

    /** Returns what will fill the vector; null if it is filled. */
    public @Nullable Consumer<Vector> loader() {
        return loader;
    }

    /** Fills a lazy vector. Loops do this first, so that the JIT compiles their reads without the loader. */
    public void preload() {
        Consumer<Vector> pending = loader;
        if (pending != null) {
            pending.accept(this);
            loader = null;
        }
    }

    /**
     * Reads the first rows in order, which loads them into the CPU cache faster than the scattered reads that follow would. Returns
     * whether it has loaded the dictionary too.
     */
    boolean prefetchAll(int rows) {
        preload();
        long[] all = words;
        long sum = 0;
        for (int row = 0; row < (rows & mask); row += Dictionary.CACHE_LINE_BYTES / Long.BYTES) {
            sum += all[row];
        }
        prefetched = (int) sum + (ownsDictionary ? dictionary.prefetchAll() : 0);
        return ownsDictionary;
    }

    /** Loads the values of some rows into the CPU cache, so that their misses overlap. Returns false if there is no need. */
    public boolean prefetchValues(int from, int to) {
        if (loader != null || mask == 0 || !dictionary.exceedsCache()) {
            return false;
        }
        prefetched = dictionary.prefetchValues(words, from, to);
        return true;
    }

    private void load() {
        if (loader != null) {
            preload();
        }
    }

    /** Sets all rows to this word. */
    public void fill(long word) {
        words[0] = word;
        mask = 0;
        loader = null;
    }

    /** Returns the array into which the caller writes the words of some rows. Words written earlier remain. */
    public long[] open(int rows) {
        if (words.length < rows) {
            grow(rows);
        }
        mask = -1;
        loader = null;
        return words;
    }

    /** A separate method, so that the JIT does not compile it into every caller of {@link #open}. */
    private void grow(int rows) {
        words = Arrays.copyOf(words, Math.max(rows, 2 * words.length));
    }

    /** Sets the word of the last row. The vector stays constant as long as all rows have the same word. */
    void setLast(int row, long word) {
        long[] all = words;
        if (mask != 0 && row > 0 && row < all.length) {
            all[row] = word;
        } else if (mask != 0 || word != all[0] || loader != null) {
            change(row, word);
        }
    }

    private void change(int row, long word) {
        if (row == 0) {
            fill(word);
        } else {
            words(row);
            open(row + 1)[row] = word;
        }
    }

    /** Returns the words of the first rows, for reading. */
    public long[] words(int rows) {
        preload();
        if (mask == 0 && rows > 1) {
            long word = words[0];
            Arrays.fill(open(rows), 0, rows, word);
            mask = 0;
        }
        return words;
    }

    /** Makes the vector constant if the first rows all have the same word. */
    public void settle(int rows) {
        preload();
        int count = rows & mask;
        if (count <= 1 || (words[1] == words[0] && Arrays.equals(words, 0, count - 1, words, 1, count))) {
            mask = 0;
        }
    }

    /** Returns the dictionary of the ids, which is empty if the words are numbers. */
    public Dictionary dictionary() {
        preload();
        return dictionary;
    }

    /** Makes the words ids in a dictionary that the vector does not own, or numbers if it is null. */
    public void use(@Nullable Dictionary values) {
        dictionary = values == null ? Dictionary.EMPTY : values;
        ownsDictionary = false;
    }

    /** Returns a dictionary to which the caller may add the values of rows after the first {@code rows}. */
    public Dictionary ownDictionary(Codec<Object> codec, int rows) {
        if (rows == 0 || dictionary == Dictionary.EMPTY) {
            own(Dictionary.flat(codec, 2, 0));
        } else if (!ownsDictionary) {
            takeOwnership(codec, rows);
        }
        return dictionary;
    }

    /** Starts a flat dictionary: in recycled memory, or with room for about as much as the current one holds. */
    void ownEmptyFlatDictionary(Codec<Object> codec) {
        int entries = dictionary.size();
        int length = Math.min(dictionary.length(), BatchBuilder.MAX_BYTES);
        own(spare != null ? spare : Dictionary.flat(codec, entries + entries / 16, length + length / 16));
        spare = null;
    }

    /** Returns an empty dictionary with room for a number of entries and bytes, in recycled memory if there is any. */
    Dictionary newDictionary(Codec<Object> codec, int entries, int length, boolean isFlat) {
        Dictionary recycled = spare;
        spare = null;
        if (recycled == null || recycled.isFlat() != isFlat) {
            return Dictionary.sized(codec, entries, length, isFlat);
        }
        // Growing it would double it, although later batches are hardly longer.
        return recycled.array().length >= length
                ? recycled
                : Dictionary.sized(codec, entries, length + length / 8, isFlat);
    }

    /** Takes ownership of a dictionary, which counts towards the size of the vector. */
    void own(Dictionary values) {
        dictionary = values;
        ownsDictionary = true;
        copiedFrom = null;
    }

    /** Copies the values of the first rows into a new dictionary. The old one stays valid for others. */
    private void takeOwnership(@Nullable Codec<Object> codec, int rows) {
        Dictionary before = dictionary;
        words(rows);
        open(rows);
        own(spare == null ? Dictionary.of(codec) : spare);
        spare = null;
        copyValues(before, 0, rows);
    }

    /** Assigns a separate dictionary entry to each of the first rows. {@link #append} may have merged equal ones. */
    void separateEntries(int rows) {
        Dictionary shared = dictionary();
        Dictionary separate = Dictionary.flat(shared.codec(), rows, shared.length());
        words(rows);
        long[] ids = open(rows);
        for (int row = 0; row < rows; row++) {
            ids[row] = ids[row] == 0 ? 0 : separate.add(shared, (int) ids[row]);
        }
        own(separate);
    }

    /** Returns a vector of the first rows whose dictionary is flat, and so returns a new object for each read. */
    public Vector unshared(int rows) {
        if (dictionary().isFlat() || dictionary.size() == 1) {
            return this;
        }
        Vector copy = new Vector();
        System.arraycopy(words(rows), 0, copy.open(rows), 0, rows);
        copy.use(dictionary.flatView());
        return copy;
    }

    /** Copies the words at some positions into an array. */
    public void gather(int[] positions, int from, int to, long[] into) {
        preload();
        long[] all = words;
        if (mask == 0) {
            Arrays.fill(into, 0, to - from, all[0]);
        } else if (Positions.areConsecutive(positions, from, to)) {
            System.arraycopy(all, positions[from], into, 0, to - from);
        } else {
            for (int i = from; i < to; i++) {
                into[i - from] = all[positions[i]];
            }
        }
    }

    /** Replaces the rows with those of another vector at {@code positions[from..to)}. The dictionary is shared. */
    public void pick(Vector source, int[] positions, int from, int to) {
        use(source.dictionary());
        if (source.mask == 0) {
            fill(source.words[0]);
        } else {
            source.gather(positions, from, to, open(to - from));
        }
    }

    /** Does the same as {@link #pick}, except that a negative position yields a row without a value. */
    void pickPresent(Vector source, int[] positions, int count) {
        use(source.dictionary());
        if (source.isConstant() && source.get(0) == 0) {
            fill(0);
            return;
        }
        long[] picked = open(count);
        for (int i = 0; i < count; i++) {
            picked[i] = positions[i] < 0 ? 0 : source.get(positions[i]);
        }
        settle(count);
    }

    /** Sets the words to 0 in the first rows whose null flag is 0 rather than 1. */
    public void clearAbsent(Vector isPresent, int count) {
        if (!isConstant() || get(0) != 0) {
            words(count);
            long[] own = open(count);
            long[] flags = isPresent.words(count);
            for (int row = 0; row < count; row++) {
                own[row] &= -flags[row];
            }
        }
    }

    /** Adds the first {@code count} rows of another vector after the first {@code size} of this one. */
    void append(int size, Vector more, int count) {
        Dictionary added = more.dictionary();
        if (size == 0) {
            use(added);
            fill(more.words[0]);
        }
        if (isConstant() && more.isConstant() && beginsAs(more)) {
            return;
        }
        words(size);
        System.arraycopy(more.words(count), 0, open(size + count), size, count);
        if (added != Dictionary.EMPTY && added != dictionary) {
            if (!ownsDictionary) {
                takeOwnership(added.codec(), size);
            }
            copyValues(added, size, size + count);
        }
    }

    private boolean beginsAs(Vector other) {
        if (dictionary == other.dictionary || words[0] == 0 || other.words[0] == 0) {
            return words[0] == other.words[0];
        }
        return dictionary.isEqual((int) words[0], other.dictionary, (int) other.words[0]);
    }

    /** Replaces the ids of another dictionary with ids of the own one, copying each entry once. */
    private void copyValues(Dictionary source, int from, int to) {
        if (source != copiedFrom && source.isFlat() && source.size() - 1 <= to - from) {
            long shift = dictionary.addAll(source);
            for (int row = from; row < to; row++) {
                words[row] += words[row] == 0 ? 0 : shift;
            }
            return;
        }
        if (source != copiedFrom) {
            copiedFrom = source;
            copied = new int[source.size()];
        } else if (copied.length < source.size()) {
            copied = Arrays.copyOf(copied, 2 * source.size());
        }
        for (int row = from; row < to; row++) {
            int id = (int) words[row];
            if (id != 0 && copied[id] == 0) {
                copied[id] = dictionary.add(source, id);
            }
            words[row] = copied[id];
        }
    }

    /** Returns the memory that some rows take, including a dictionary that the vector owns. */
    long bytes(int rows) {
        return (long) Long.BYTES * (rows & mask) + (ownsDictionary ? dictionary.bytes() : 0);
    }

    long usedBytes(int rows) {
        return (long) Long.BYTES * (rows & mask)
                + (ownsDictionary ? dictionary.length() + (long) Integer.BYTES * dictionary.size() : 0);
    }

    /** Copies the values of the first rows if they are in a flat dictionary that the vector does not own. */
    void ownFlatDictionary(int rows) {
        if (!ownsDictionary && dictionary.isFlat()) {
            takeOwnership(dictionary.codec(), rows);
            settle(rows);
        }
    }

    /** Empties the vector's own dictionary, which nothing else may refer to, and keeps it for {@link #append}. */
    void recycle() {
        if (ownsDictionary && dictionary.longest() <= Batch.MAX_BYTES) {
            spare = dictionary.recycle();
        }
        use(null);
    }

    void recycleFlat() {
        ownsDictionary &= dictionary.isFlat();
        recycle();
    }

    void restart() {
        spare = ownsDictionary ? dictionary.emptyOfSameSize() : null;
        use(null);
    }

    int longestValue() {
        return dictionary().longest();
    }
}
