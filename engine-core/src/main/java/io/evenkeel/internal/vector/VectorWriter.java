package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fills one vector, batch after batch, and decides how its values are stored. While values repeat, all batches share one
 * {@link Dictionary} in which values are looked up. Once most values turn out to be distinct, each batch gets a flat
 * dictionary and nothing is hashed any more. The choice changes only between batches.
 *
 * <p>Values of the JDK's immutable classes are encoded. Others, and very large ones, are stored as the objects that
 * they are, so the caller must not change them afterwards. Confined to one thread.
 */
public final class VectorWriter {

    /** Up to this many entries may all be distinct and still repeat later. */
    private static final int SAMPLE_ENTRIES = 1 << 17;

    /** If almost no value repeats, a smaller sample decides in a scan, and for values too long on average to be codes. */
    private static final int LONG_VALUE_BYTES = 15;

    private static final int LONG_SAMPLE_ENTRIES = 1 << 13;
    private static final double ALMOST_ALL = 0.99;

    /** A cached column keeps its dictionary if it is expected to have at most this many distinct values. */
    private static final int MAX_CACHED_ENTRIES =
            (int) Math.min(1_200_000, Runtime.getRuntime().maxMemory() >> 11);

    private static final int MAX_DICTIONARY_BYTES = 1 << 28;

    /** Bounds the buffer for strings that are looked up together, which is not accounted for. */
    private static final int MAX_STAGED_BYTES = 1 << 16;

    /** Memory is not reused if it is more than this multiple of what the last batch needed. */
    private static final int MAX_SLACK = 3;

    /**
     * A list is decoded for each use of its row, of which a hub of a graph has as many in a join as it has elements.
     */
    private static final int MAX_ENCODED_ELEMENTS = 64;

    /** The usage of the vectors. */
    public enum Usage {
        /** Read once, from a source in which values may repeat. */
        SCAN,
        /** Kept, and read many times. */
        CACHE,
        /** Read once; no dictionary is shared. */
        FLAT
    }

    private final Vector vector = new Vector();
    private final @Nullable Codec<Object> codec;

    /** Encodes the lists of integers in a column of other objects; null if they stay objects too. */
    private final @Nullable Codec<Object> lists;

    private final Usage usage;
    private final ObjectSizes sizes;
    private Dictionary dictionary = Dictionary.EMPTY;

    /** The index of the shared dictionary; null if values are not looked up. */
    private @Nullable DistinctValues index;

    /** The strings that are being looked up together. */
    private final Vector staged = new Vector();

    private @Nullable List<?> lastList;
    private boolean isShared;
    private boolean expectsDistinct;

    /** The size of the unencoded values in the dictionary; null if there are none. */
    private @Nullable RowSizes objects;

    /** The rows of the finished batches that use the dictionary, and its length after them. */
    private long rows;

    private int lengthBefore;

    private long objectBytesBefore;

    private Placeholders placeholders = Placeholders.NONE;

    /** @param type a primitive type, or a class that all values have */
    public VectorWriter(Class<?> type, Usage usage, ObjectSizes sizes) {
        this(type, usage, sizes, null);
    }

    /**
     * Returns a writer for a cache. It also encodes short lists of integers, such as the edges of a vertex: boxed, they
     * take several times the memory, and the garbage collector visits each element.
     */
    public static VectorWriter forCache(Class<?> type, ObjectSizes sizes, CodecRegistry codecs) {
        return new VectorWriter(
                type, Usage.CACHE, sizes, type.isAssignableFrom(ArrayList.class) ? codecs.forValue(List.of()) : null);
    }

    private VectorWriter(Class<?> type, Usage usage, ObjectSizes sizes, @Nullable Codec<Object> lists) {
        this.codec = CodecRegistry.forImmutable(type).orElse(null);
        this.lists = lists;
        this.usage = usage;
        this.sizes = sizes;
        if (!type.isPrimitive()) {
            isShared = usage == Usage.CACHE ? codec != null : usage == Usage.SCAN && !type.isArray();
            renew(2, 0);
        }
    }

    private void renew(int entries, int length) {
        index = isShared && codec != null ? new DistinctValues(codec) : null;
        use(
                index != null
                        ? index.dictionary()
                        : isShared
                                ? Dictionary.of(null)
                                : Dictionary.flat(codec == null ? lists : codec, entries, length));
    }

    private void use(Dictionary empty) {
        dictionary = empty;
        vector.use(dictionary);
        objects = null;
        rows = 0;
        lengthBefore = 0;
        objectBytesBefore = 0;
    }

    public Vector vector() {
        return vector;
    }

    /** Returns the dictionary of the current batch. */
    public Dictionary dictionary() {
        return dictionary;
    }

    /** Returns whether each batch has a flat dictionary of its own. */
    public boolean isFlat() {
        return !isShared && dictionary != Dictionary.EMPTY;
    }

    /** Sets the word of a row. */
    public void setWord(int row, long word) {
        vector.open(row + 1)[row] = word;
    }

    /** Sets the value of a row in a column of objects. */
    public void set(int row, @Nullable Object value) {
        int source = value == null ? -1 : placeholders.columnOf(value);
        setWord(row, value == null ? 0 : source < 0 ? idOf(value) : ~source);
    }

    /** Makes {@link #set} accept placeholders. The rows that got one are incomplete until they are {@link #resolve}d. */
    public void accept(Placeholders accepted) {
        placeholders = accepted;
    }

    /**
     * Replaces the placeholders at some positions with the strings that their columns have there. If all values are from
     * one column, the vector shares its dictionary.
     *
     * @return false if the strings are too long for a batch
     */
    public boolean resolve(Vector[] columns, int[] positions, int count) {
        if (placeholders == Placeholders.NONE) {
            return true;
        }
        long[] ids = vector.open(0);
        int only = dictionary.size() == 1 ? onlySource(ids, positions, count) : -1;
        if (only >= 0) {
            vector.use(columns[only].dictionary());
        }
        for (int i = 0; i < count; i++) {
            int row = positions[i];
            if (ids[row] < 0) {
                Vector source = columns[(int) ~ids[row]];
                ids[row] = only >= 0 ? source.get(row) : copyString(source.dictionary(), (int) source.get(row));
                if (ids[row] < 0) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the column that all placeholders stand for, or -1 if there is none or more than one. */
    private static int onlySource(long[] ids, int[] positions, int count) {
        long all = -1;
        long any = 0;
        for (int i = 0; i < count; i++) {
            long id = ids[positions[i]];
            all &= id == 0 ? -1 : id;
            any |= id;
        }
        return all == any ? (int) ~all : -1;
    }

    /** Returns the id of the copy, or -1 if the string is too long. */
    private int copyString(Dictionary strings, int id) {
        return strings.isUtf8() && hasRoom(strings.length(id)) ? intern(dictionary.add(strings, id)) : -1;
    }

    private int idOf(Object value) {
        if (codec != null && codec.accepts(value) && hasRoom(value instanceof String text ? text.length() : 0)) {
            return intern(dictionary.add(value));
        } else if (lists != null && value instanceof List<?> list && isEncodable(list)) {
            return dictionary.add(value);
        }
        RowSizes known = objects == null ? new RowSizes(sizes) : objects;
        objects = known;
        known.add(value);
        return dictionary.addObject(value);
    }

    @SuppressWarnings("ReferenceEquality") // a list that rows share is smaller as one object
    private boolean isEncodable(List<?> list) {
        boolean isPlain = (list.getClass() == ArrayList.class || ConstantClasses.isHolder(list.getClass()))
                && list.size() <= MAX_ENCODED_ELEMENTS
                && (list != lastList || list.isEmpty());
        lastList = list;
        for (int i = 0; isPlain && i < list.size(); i++) {
            isPlain = list.get(i) instanceof Long || list.get(i) instanceof Integer;
        }
        return isPlain;
    }

    private boolean hasRoom(long length) {
        return length <= Batch.MAX_BYTES - (dictionary.length() - lengthBefore);
    }

    /** Returns the size of the values that the current batch has added. */
    public long batchBytes() {
        return dictionary == Dictionary.EMPTY
                ? 0
                : dictionary.length() - lengthBefore + (objects == null ? 0 : objects.bytes() - objectBytesBefore);
    }

    private int intern(int added) {
        return index == null ? added : index.internLast();
    }

    /**
     * Sets a row in a column of strings from bytes, which must be followed by eight readable ones.
     *
     * @return false if they are not valid UTF-8 or too long, and the caller has to {@link #set} the string
     */
    public boolean setUtf8(int row, byte[] bytes, int start, int length) {
        return setUtf8(row, bytes, start, length, false);
    }

    /**
     * Does the same for a string that the caller knows to be new to it. A large dictionary takes it without a lookup, which would
     * miss the CPU cache, and so may get a second entry for it.
     */
    public boolean setNewUtf8(int row, byte[] bytes, int start, int length) {
        return setUtf8(row, bytes, start, length, true);
    }

    private boolean setUtf8(int row, byte[] bytes, int start, int length, boolean isNew) {
        int id = hasRoom(length) ? dictionary.addUtf8(bytes, start, length) : -1;
        if (id >= 0) {
            setWord(row, isNew && dictionary.exceedsCache() ? id : intern(id));
        }
        return id >= 0;
    }

    /**
     * Does the same for consecutive rows of a flat column, whose strings have {@code total} bytes. A negative length sets null.
     *
     * @return false if the caller has to set them one by one
     */
    public boolean setUtf8(int row, int count, byte[] bytes, int[] starts, int[] lengths, long total) {
        return hasRoom(total)
                && dictionary.addUtf8(bytes, starts, lengths, count, (int) total, vector.open(row + count), row);
    }

    /**
     * Adds strings of {@code total} bytes to the shared dictionary. Unlike single strings, their cache misses overlap.
     *
     * @return their ids, valid until the next call; null if the caller has to set them one by one
     */
    public long @Nullable [] internUtf8(int count, byte[] bytes, int[] starts, int[] lengths, long total) {
        if (index == null || total > MAX_STAGED_BYTES || !hasRoom(total)) {
            return null;
        }
        Dictionary strings = staged.dictionary() == Dictionary.EMPTY
                ? Dictionary.flat(codec, count, (int) total)
                : staged.dictionary().recycle();
        staged.use(strings);
        long[] ids = staged.open(count);
        return strings.addUtf8(bytes, starts, lengths, count, (int) total, ids, 0)
                ? index.addAll(strings, ids, count)
                : null;
    }

    /** Sets a row in a flat column of lists to the elements of child vectors from the end of the previous list up to a position. */
    public void setList(int row, int end, ChildValues elements) {
        setWord(row, dictionary.addList(end, elements));
    }

    /** Copies {@code count} rows of another vector, starting at {@code from}, to the rows starting at {@code at}. */
    public void copy(Vector source, int from, int count, int at) {
        Dictionary values = source.dictionary();
        long[] words = source.words(from + count);
        long[] into = vector.open(at + count);
        if (dictionary == Dictionary.EMPTY) {
            System.arraycopy(words, from, into, at, count);
        } else if (codec == null
                || !values.isEncodedBy(codec)
                || (long) values.longest() * count > MAX_DICTIONARY_BYTES) {
            for (int row = 0; row < count; row++) {
                set(at + row, source.value(from + row));
            }
        } else if (index != null) {
            System.arraycopy(index.ids(source, from + count, true).words(from + count), from, into, at, count);
        } else {
            for (int row = 0; row < count; row++) {
                int id = (int) words[from + row];
                into[at + row] = id == 0 ? 0 : dictionary.add(values, id);
            }
        }
    }

    /**
     * Starts the next batch. The previous one must not be read through {@link #vector} any more.
     *
     * @param count the number of rows in the previous batch
     * @return for a cache, the memory of the dictionary that was completed; otherwise 0
     */
    public long nextBatch(int count) {
        if (dictionary == Dictionary.EMPTY) {
            return 0;
        }
        rows += count;
        lengthBefore = dictionary.length();
        objectBytesBefore = objects == null ? 0 : objects.bytes();
        boolean wasShared = isShared;
        isShared = isShared
                && !expectsDistinct
                && !isMostlyDistinct()
                && (codec == null || objects == null)
                && dictionary.length() < MAX_DICTIONARY_BYTES;
        if (isShared) {
            return 0;
        }
        long completed = usage == Usage.CACHE ? seal() : 0;
        int length = wasShared ? 0 : Math.min(Batch.MAX_BYTES, dictionary.length());
        renew(wasShared ? 2 : dictionary.size(), length + length / 8);
        return completed;
    }

    /**
     * Works like {@link #nextBatch} if nothing reads the previous batch's strings any more. A flat dictionary then
     * passes its memory on, which is still in the CPU cache.
     */
    public void recycle(int count) {
        if (isFlat()
                && dictionary.size() > 1
                && dictionary.isUtf8()
                && dictionary.array().length <= MAX_SLACK * (long) dictionary.length()) {
            use(dictionary.recycle());
        } else {
            nextBatch(count);
        }
    }

    private boolean isMostlyDistinct() {
        long size = dictionary.size();
        if (size <= SAMPLE_ENTRIES) {
            return size > LONG_SAMPLE_ENTRIES
                    && (usage == Usage.SCAN || dictionary.length() > LONG_VALUE_BYTES * size)
                    && size > ALMOST_ALL * rows;
        }
        double affordable = DistinctValues.expected(rows, MAX_CACHED_ENTRIES);
        return 2 * size > rows && !(usage == Usage.CACHE && size <= affordable);
    }

    /** Uses a flat dictionary for each batch after the current one, because lookups do not pay off. */
    public void expectDistinct() {
        expectsDistinct = true;
    }

    /**
     * Drops a shared dictionary, to bound the memory of a scan. Another one is started only if most values repeated. Call it
     * between batches.
     */
    public void forget() {
        if (isShared) {
            isShared = 2L * dictionary.size() <= rows;
            renew(2, 0);
        }
    }

    /** Completes the dictionary for readers in other threads, and returns its memory. */
    public long seal() {
        if (dictionary == Dictionary.EMPTY) {
            return 0;
        }
        index = null;
        isShared = isShared && dictionary.size() <= ALMOST_ALL * rows;
        dictionary.seal(isShared);
        return bytes();
    }

    /** Returns the memory of the current dictionary, including the objects that readers may create. */
    public long bytes() {
        return dictionary == Dictionary.EMPTY
                ? 0
                : (index == null ? dictionary.bytes() : index.bytes())
                        + (isShared ? dictionary.objectBytes() : 0)
                        + (objects == null ? 0 : objects.bytes());
    }
}
