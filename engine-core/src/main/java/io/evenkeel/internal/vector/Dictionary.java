package io.evenkeel.internal.vector;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.ListEncoding;
import io.evenkeel.internal.codec.Utf8Strings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values of the ids in a {@link Vector}. An entry is stored as bytes, and is hashed, compared and shuffled in that
 * form: a string as {@linkplain Utf8Strings UTF-8}, and any other value in the encoding of the dictionary's codec. Its
 * Java object is created when a user function asks for it. Id 0 is null.
 *
 * <p>A dictionary only grows, so an id stays valid until its owner {@linkplain #recycle recycles} it. Equal ids are
 * equal values, but equal values have one id only in the dictionary of a {@link DistinctValues}. A <em>flat</em>
 * dictionary has about one entry per row: it is just bytes with offsets, and remembers no objects.
 *
 * <p>A value that the codec does not cover is stored as its object. Such a dictionary is no longer {@linkplain
 * #isEncodedBy encoded}: user functions can read it, but its rows must be encoded before an operator takes them. So is
 * one of lists that are offsets into child vectors. It is valid as long as its batch, and confined to one
 * thread.
 *
 * <p>The class is long because every way to add or read an entry works on its arrays directly, once per row.
 *
 * <p>Filled by one thread. Once it is complete and safely published, any thread may read it.
 */
public final class Dictionary {

    /** The dictionary of a vector that holds numbers, or only nulls. Nothing is ever added to it. */
    static final Dictionary EMPTY = new Dictionary(null, 0, 0, 0);

    static final int CACHE_LINE_BYTES = 64;

    /** Values are prefetched in groups of this size, which stay in the first-level cache until they are copied. */
    static final int PREFETCHED = 64;

    /** A dictionary with more entries, such as that of a join's build side, is not expected to be in the CPU cache. */
    private static final int CACHED_ENTRIES = 1 << 14;

    /** The most bytes that {@link #append} copies for a shorter entry. */
    private static final int MAX_COPY_WIDTH = 96;

    /** The estimated size of an entry's object, in addition to the length of its encoding. */
    private static final int OBJECT_BYTES = 48;

    /** The limit for the remembered objects of a dictionary whose owner does not account for them. */
    private static final long UNACCOUNTED_BYTES =
            Math.min(1 << 24, Runtime.getRuntime().maxMemory() / 256);

    private final @Nullable Codec<Object> codec;
    private final boolean isText;
    private ByteWriter out;

    /** The array of {@link #out}. */
    private byte[] bytes;

    /** The offset of each entry, followed by the end of the last one. */
    private int[] offsets;

    private int size = 1;
    private int longest;
    private boolean hasUnencoded;

    /** The number of leading bytes that are known to be ASCII, and whether a later one is not. Readers may race to set both. */
    private int asciiBytes;

    private boolean hasOtherBytes;

    /** Reads the child vectors of lists; null if there are none. */
    private @Nullable ChildValues elements;

    private int lists;

    /**
     * The objects that are known so far. Readers may race to fill and replace the array: the objects are immutable, and a
     * lost one is decoded again. The array of a dictionary with unencoded entries is never written by readers.
     */
    private @Nullable Object[] objects = {};

    /** Objects are remembered for the first entries, as far as their estimated size is below this limit. */
    private long objectLimit;

    /** The structural hashes of the first {@link #hashed} entries. */
    private long[] hashes = {};

    private int hashed = 1;

    private Dictionary(@Nullable Codec<Object> codec, int entries, int length, long objectLimit) {
        this(codec, new byte[Math.max(2 * Long.BYTES, length)], new int[entries + 2], objectLimit);
    }

    private Dictionary(@Nullable Codec<Object> codec, byte[] bytes, int[] offsets, long objectLimit) {
        this.codec = codec;
        this.isText = codec != null && Utf8Strings.isOf(codec);
        this.out = new ByteWriter(bytes);
        this.bytes = bytes;
        this.offsets = offsets;
        this.objectLimit = objectLimit;
    }

    /** Returns an empty dictionary for values that repeat. Without a codec it can hold only objects. */
    public static Dictionary of(@Nullable Codec<Object> codec) {
        return new Dictionary(codec, 2, 0, UNACCOUNTED_BYTES);
    }

    /** Returns an empty dictionary for values that repeat, with room for slightly more than this one has. */
    Dictionary emptyOfSameSize() {
        int length = (int) Math.min(bytes.length, offsets[size] * 9L / 8);
        return new Dictionary(codec, Math.min(offsets.length - 2, size + size / 8), length, UNACCOUNTED_BYTES);
    }

    /** Returns an empty flat dictionary with room for a number of entries and bytes. */
    public static Dictionary flat(@Nullable Codec<Object> codec, int entries, int length) {
        return new Dictionary(codec, entries, length, 0);
    }

    /** Returns whether rows are not expected to share entries. */
    public boolean isFlat() {
        return objectLimit == 0 && this != EMPTY;
    }

    /** Returns whether all entries are strings in {@linkplain Utf8Strings UTF-8}, which {@link #array} holds. */
    public boolean isUtf8() {
        return size == 1 || (isText && !hasUnencoded);
    }

    @Nullable
    Codec<Object> codec() {
        return codec;
    }

    /** Returns how to read the entries if all are encoded lists; otherwise null. */
    public @Nullable ListEncoding listEncoding() {
        return !hasUnencoded && codec instanceof ListEncoding encoding ? encoding : null;
    }

    /** Returns whether all entries are stored as the given codec encodes them. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for comparing descriptors
    public boolean isEncodedBy(Codec<Object> other) {
        return !hasUnencoded
                && (size == 1
                        || codec == other
                        || (codec != null && codec.descriptor().equals(other.descriptor())));
    }

    /** Encodes a value that the codec accepts, and returns its id. */
    public int add(Object value) {
        return isText ? addString((String) value) : encode(value);
    }

    /** Adds a value to a dictionary of strings, and returns its id. */
    int addString(String value) {
        int start = reserve(value.length() + Long.BYTES);
        if (Utf8Strings.copyAscii(value, bytes, start)) {
            return endEntry(start + value.length());
        }
        seekEnd();
        Utf8Strings.encodeCodePoints(value, out);
        return endWritten();
    }

    private int encode(Object value) {
        seekEnd();
        Objects.requireNonNull(codec).write(value, out);
        return endWritten();
    }

    /** Adds the bytes of an entry, and returns its id. */
    public int add(byte[] source, int offset, int length) {
        int start = reserve(length);
        System.arraycopy(source, offset, bytes, start, length);
        return endEntry(start + length);
    }

    /** Copies an encoded entry of another dictionary, and returns its id here. */
    public int add(Dictionary other, int id) {
        int start = reserve(other.length(id));
        return endEntry(other.append(id, bytes, start));
    }

    /** Adds a value without encoding it, and returns its id. */
    public int addObject(Object value) {
        hasUnencoded = true;
        if (objects.length <= size) {
            objects = Arrays.copyOf(objects, offsets.length);
        }
        objects[size] = value;
        return endEntry(offsets[size]);
    }

    /**
     * Adds a list without creating it, and returns its id. The offsets of lists are positions in their child vectors.
     *
     * @param end the position after its last element; the first one follows those of the previous list
     */
    public int addList(int end, ChildValues child) {
        hasUnencoded = true;
        elements = child;
        lists++;
        return endEntry(end);
    }

    /** Returns the reader of the child vectors if nearly all entries are lists in them; otherwise null. */
    public @Nullable ChildValues listElements() {
        return size - 1 - lists <= size / 16 ? elements : null;
    }

    /** Returns the size of a list, or 0 for null. It exceeds {@link #length(int)} if a scan has added the list as an object. */
    public int listSize(int id) {
        return id < objects.length && objects[id] instanceof List<?> list ? list.size() : length(id);
    }

    /** Returns whether all elements of a list or map are in the child vectors. */
    public boolean isInChildVectors(int id) {
        Object known = length(id) == 0 && id < objects.length ? objects[id] : null;
        return known == null || (known instanceof Map<?, ?> map ? map.isEmpty() : ((List<?>) known).isEmpty());
    }

    /** Returns the positions in the child vectors of all elements of the first lists; null if a list was added as an object. */
    public int @Nullable [] elementPositions(long[] ids, int count) {
        int total = 0;
        for (int row = 0; row < count; row++) {
            int id = (int) ids[row];
            if (!isInChildVectors(id)) {
                return null;
            }
            total = Math.addExact(total, length(id));
        }
        int[] positions = new int[total];
        for (int row = 0, next = 0; next < total; row++) {
            int id = (int) ids[row];
            for (int position = offsets[id]; position < offsets[id + 1]; position++) {
                positions[next++] = position;
            }
        }
        return positions;
    }

    /** Adds the next value of a reader of encoded rows, and returns its id. */
    int addFromRow(ByteReader in) {
        if (isText) {
            seekEnd();
            Utf8Strings.fromRow(in, out);
            return endWritten();
        }
        int start = in.position();
        Objects.requireNonNull(codec).skip(in);
        return add(in.array(), start, in.position() - start);
    }

    /** Appends an entry to an encoded row. */
    void writeToRow(int id, ByteWriter row) {
        if (isText) {
            Utf8Strings.toRow(bytes, offsets[id], offsets[id + 1], row);
        } else {
            row.writeBytes(bytes, offsets[id], length(id));
        }
    }

    /**
     * Adds a string without creating it. The source must be readable for eight bytes beyond the string.
     *
     * @return its id, or -1 if the bytes are not valid UTF-8
     */
    int addUtf8(byte[] source, int offset, int length) {
        int start = reserve(length + Long.BYTES);
        byte[] target = bytes;
        long all = 0;
        int done = 0;
        for (; done <= length - Long.BYTES; done += Long.BYTES) {
            long word = Words.get(source, offset + done);
            Words.set(target, start + done, word);
            all |= word;
        }
        long last = Words.get(source, offset + done);
        Words.set(target, start + done, last);
        all |= last & ~(-1L << (Byte.SIZE * (length - done)));
        boolean isValid = (all & Words.HIGH_BITS) == 0 || Utf8Strings.isValid(target, start, start + length);
        return isValid ? endEntry(start + length) : -1;
    }

    /**
     * Adds strings of {@code total} bytes without creating them, and stores their ids from position {@code at} on. A negative length
     * gets the id 0.
     *
     * @return false, having added nothing, if one is not valid UTF-8
     */
    boolean addUtf8(byte[] source, int[] starts, int[] lengths, int count, int total, long[] ids, int at) {
        int end = reserve(total);
        if (offsets.length <= size + count) {
            offsets = Arrays.copyOf(offsets, Math.max(size + count + 1, 2 * offsets.length));
        }
        int first = size;
        int id = first;
        int max = longest;
        for (int i = 0; i < count; i++) {
            int length = lengths[i];
            ids[at + i] = length < 0 ? 0 : id;
            if (length >= 0) {
                max = Math.max(max, length);
                end = copyWide(source, starts[i], length, max, bytes, end);
                offsets[++id] = end;
            }
        }
        longest = max;
        size = id;
        size = isAllAscii() || Utf8Strings.areValid(bytes, offsets, first, id) ? id : first;
        return size == id;
    }

    /** Returns an empty dictionary with room for a number of entries and bytes. */
    static Dictionary sized(Codec<Object> codec, int entries, int length, boolean isFlat) {
        return new Dictionary(codec, entries + 1, length, isFlat ? 0 : UNACCOUNTED_BYTES);
    }

    /** Adds {@code count} encoded values that follow each other in a reader and take {@code length} bytes. */
    void read(ByteReader in, int length, long[] lengths, int count) {
        int end = reserve(length);
        System.arraycopy(in.array(), in.skip(length), bytes, end, length);
        if (offsets.length <= size + count) {
            offsets = Arrays.copyOf(offsets, size + count + 1);
        }
        int max = longest;
        for (int i = 0; i < count; i++) {
            end += (int) lengths[i];
            offsets[size + i + 1] = end;
            max = Math.max(max, (int) lengths[i]);
        }
        longest = max;
        size += count;
    }

    /** Copies all encoded entries of another dictionary, and returns by how much their ids are larger here. */
    @CanIgnoreReturnValue
    public int addAll(Dictionary other) {
        int start = reserve(other.length());
        System.arraycopy(other.bytes, 0, bytes, start, other.length());
        int shift = size - 1;
        if (offsets.length <= shift + other.size) {
            offsets = Arrays.copyOf(offsets, Math.max(shift + other.size + 1, 2 * offsets.length));
        }
        for (int id = 2; id <= other.size; id++) {
            offsets[shift + id] = start + other.offsets[id];
        }
        longest = Math.max(longest, other.longest);
        size = shift + other.size;
        return shift;
    }

    /**
     * Returns an empty dictionary that takes over the memory of this one, which must not be used any more. With assertions on,
     * the entries are overwritten at once, to expose stale readers.
     */
    public Dictionary recycle() {
        assert poison();
        return new Dictionary(codec, bytes, offsets, objectLimit);
    }

    private boolean poison() {
        Arrays.fill(bytes, 0, length(), (byte) 0xA5);
        return true;
    }

    /** Returns a flat dictionary for reading the present entries, which must be encoded. It shares their memory. */
    Dictionary flatView() {
        Dictionary view = new Dictionary(codec, bytes, offsets, 0);
        view.size = size;
        view.longest = longest;
        view.hasOtherBytes = !isText || !isAllAscii();
        view.asciiBytes = asciiBytes;
        return view;
    }

    /** Removes the encoded entry that was added last. Its id must not have been handed out. */
    void removeLast() {
        size--;
        asciiBytes = Math.min(asciiBytes, length());
    }

    /** Makes room for more bytes, and returns where they go. */
    private int reserve(int more) {
        int start = offsets[size];
        if (bytes.length - start < more) {
            growBytes(more);
        }
        return start;
    }

    private void growBytes(int more) {
        seekEnd();
        out.skip(more);
        bytes = out.array();
    }

    /** Positions {@link #out} after the last entry. */
    private void seekEnd() {
        if (out.position() != offsets[size]) {
            out.reset();
            out.skip(offsets[size]);
        }
    }

    /** Ends the entry that was written to {@link #out}. */
    @SuppressWarnings("ReferenceEquality") // the writer replaces its array when it grows
    private int endWritten() {
        if (bytes != out.array()) {
            bytes = out.array();
        }
        return endEntry(out.position());
    }

    private void growOffsets() {
        offsets = Arrays.copyOf(offsets, 2 * offsets.length);
    }

    private int endEntry(int end) {
        int id = size;
        if (id + 1 == offsets.length) {
            growOffsets();
        }
        int[] all = offsets;
        longest = Math.max(longest, end - all[id]);
        all[id + 1] = end;
        size = id + 1;
        return id;
    }

    /**
     * Releases unused capacity. Nothing is added afterwards.
     *
     * @param keepsObjects whether all objects are remembered, for which the caller accounts; otherwise it becomes flat
     */
    void seal(boolean keepsObjects) {
        bytes = Arrays.copyOf(bytes, offsets[size]);
        offsets = Arrays.copyOf(offsets, size + 1);
        objects = Arrays.copyOf(objects, keepsObjects || hasUnencoded ? size : 0);
        objectLimit = keepsObjects ? Long.MAX_VALUE : 0;
        out = new ByteWriter(0);
    }

    /** Remembers the object of every entry from now on. Mutable ones are created at once, so that threads cannot race. */
    void shareObjects(boolean areMutable) {
        if (size > 1) {
            objects = Arrays.copyOf(objects, size);
            objectLimit = Long.MAX_VALUE;
            for (int id = 1; areMutable && id < size; id++) {
                value(id);
            }
        }
    }

    /** Returns the number of ids, including 0. */
    public int size() {
        return size;
    }

    /** Returns the array that holds the encoded entries; valid until the next one is added. */
    public byte[] array() {
        return bytes;
    }

    /** Returns the offsets of the entries for a loop that reads many; valid until the next one is added. */
    int[] offsets() {
        return offsets;
    }

    public int start(int id) {
        return offsets[id];
    }

    public int length(int id) {
        return offsets[id + 1] - offsets[id];
    }

    /** Returns the length of all encoded entries together. */
    int length() {
        return offsets[size];
    }

    /** Returns the length of the longest encoded entry. */
    public int longest() {
        return longest;
    }

    /** Returns whether two entries have the same bytes. */
    public boolean isEqual(int id, Dictionary other, int otherId) {
        return Arrays.equals(
                bytes, offsets[id], offsets[id + 1], other.bytes, other.offsets[otherId], other.offsets[otherId + 1]);
    }

    /** Returns whether an entry has the bytes of a range. */
    boolean isEqual(int id, byte[] other, int offset, int length) {
        return length(id) == length
                && (length >= Long.BYTES
                        ? Words.areEqual(bytes, offsets[id], other, offset, length)
                        : Arrays.equals(bytes, offsets[id], offsets[id + 1], other, offset, offset + length));
    }

    /** Copies the bytes of an entry, and returns the offset after them. */
    public int copy(int id, byte[] target, int offset) {
        System.arraycopy(bytes, offsets[id], target, offset, length(id));
        return offset + length(id);
    }

    /** Works like {@link #copy}, but faster. It may overwrite the rest of the target. */
    public int append(int id, byte[] target, int offset) {
        return copyWide(bytes, offsets[id], length(id), longest, target, offset);
    }

    /** Appends the entries with {@code ids[from..to)} one after the other, and returns the offset after them. */
    int append(long[] ids, int from, int to, byte[] target, int offset) {
        int at = offset;
        for (int i = from; i < to; i++) {
            at = append((int) ids[i], target, at);
        }
        return at;
    }

    /**
     * Copies as many bytes as the longest value has, and leaves the excess for the next value to overwrite. A copy branches on its
     * length, which the CPU cannot predict if that varies.
     */
    private static int copyWide(byte[] source, int start, int length, int longest, byte[] target, int offset) {
        int width = Math.max(length, (Math.min(longest, MAX_COPY_WIDTH) + 15) & -16);
        boolean fits = width <= source.length - start && width <= target.length - offset;
        System.arraycopy(source, start, target, offset, fits ? width : length);
        return offset + length;
    }

    /** Loads an entry into the CPU cache, as {@link HashSlots#fetch} does. The result is meaningless. */
    int prefetch(int id) {
        return prefetch(bytes, offsets[id], length(id));
    }

    /** Prefetches the entries with {@code ids[from..to)}. */
    public int prefetch(long[] ids, int from, int to) {
        int sum = 0;
        for (int i = from; i < to; i++) {
            sum += prefetch((int) ids[i]);
        }
        return sum;
    }

    /** Prefetches all encoded entries, in order. */
    int prefetchAll() {
        int sum = 0;
        for (int id = 0; id < size; id += CACHE_LINE_BYTES / Integer.BYTES) {
            sum += offsets[id];
        }
        for (int line = 0; !hasUnencoded && line < length() / CACHE_LINE_BYTES; line++) {
            sum += bytes[line * CACHE_LINE_BYTES];
        }
        return sum;
    }

    /** Returns whether reading entries in no particular order is worth prefetching them. */
    public boolean exceedsCache() {
        return size > CACHED_ENTRIES;
    }

    /**
     * Prefetches what {@link #value} reads for {@code ids[from..to)}: the remembered object, or else the entry. The words of rows
     * that a filter has rejected need not be valid ids.
     */
    int prefetchValues(long[] ids, int from, int to) {
        @Nullable Object[] known = objects;
        int sum = 0;
        for (int i = from; i < Math.min(to, ids.length) && !hasUnencoded; i++) {
            int id = (ids[i] > 0 && ids[i] < size) ? (int) ids[i] : 0;
            Object value = id < known.length ? known[id] : null;
            sum += value == null ? prefetch(id) : value instanceof String text ? text.length() : 0;
        }
        return sum;
    }

    /** Loads the first, middle and last byte of a value, which covers all cache lines of one of up to 128 bytes. */
    static int prefetch(byte[] array, int offset, int length) {
        return length == 0 ? 0 : array[offset] + array[offset + (length >>> 1)] + array[offset + length - 1];
    }

    /** Returns the value of an entry. Calls may return the same object, so the values must be immutable, unencoded or shared. */
    public @Nullable Object value(int id) {
        @Nullable Object[] known = objects;
        Object value = id < known.length ? known[id] : null;
        return value != null || id == 0 ? value : materialize(id);
    }

    private @Nullable Object materialize(int id) {
        if (elements != null) {
            objects = objects.length > id ? objects : Arrays.copyOf(objects, offsets.length);
            objects[id] = elements.collection(offsets[id], offsets[id + 1]);
            return objects[id];
        }
        Object value = decode(id);
        if (offsets[id] + (long) OBJECT_BYTES * id < objectLimit && !hasUnencoded) {
            @Nullable Object[] known = objects;
            if (known.length <= id) {
                known = Arrays.copyOf(known, Math.min(offsets.length, Math.max(2 * id, Batch.MAX_ROWS)));
                objects = known;
            }
            known[id] = value;
        }
        return value;
    }

    /** Returns a new object for an encoded entry, or null for id 0. */
    public @Nullable Object decode(int id) {
        return id == 0 ? null : isText ? decodeString(id) : decode(id, new ByteReader());
    }

    private @Nullable Object decode(int id, ByteReader in) {
        return isText ? decodeString(id) : Objects.requireNonNull(codec).read(open(id, in));
    }

    private String decodeString(int id) {
        return isAscii(id)
                ? Utf8Strings.decodeAscii(bytes, offsets[id], offsets[id + 1])
                : Utf8Strings.decodeCodePoints(bytes, offsets[id], offsets[id + 1]);
    }

    /** Returns whether an encoded entry is ASCII. As long as all are, they are tested together. */
    public boolean isAscii(int id) {
        return hasOtherBytes
                ? Utf8Strings.isAscii(bytes, offsets[id], offsets[id + 1])
                : offsets[id + 1] <= asciiBytes || isAllAscii() || isAscii(id);
    }

    /** Returns whether all encoded entries are ASCII. */
    public boolean isAllAscii() {
        if (hasOtherBytes || !Utf8Strings.isAscii(bytes, asciiBytes, length())) {
            hasOtherBytes = true;
            return false;
        }
        asciiBytes = length();
        return true;
    }

    /** Fills a vector with a new, unencoded object for each of the first rows of a vector of encoded entries. */
    public static void decodeAll(Vector encoded, int rows, Vector into) {
        Dictionary values = encoded.dictionary();
        @Nullable Object[] objects = new Object[rows + 1];
        long[] ids = into.open(rows);
        ByteReader in = new ByteReader();
        int next = 1;
        for (int row = 0; row < rows; row++) {
            int id = (int) encoded.get(row);
            objects[next] = id == 0 ? null : values.decode(id, in);
            ids[row] = objects[next] == null ? 0 : next++;
        }
        Dictionary decoded = flat(null, rows, 0);
        decoded.objects = objects;
        decoded.size = next;
        decoded.hasUnencoded = next > 1;
        into.use(decoded);
    }

    /** Positions a reader at an encoded entry, and returns it. */
    private ByteReader open(int id, ByteReader in) {
        in.reset(bytes, offsets[id], length(id));
        return in;
    }

    /** Computes the structural hashes of the encoded entries with the given ids. That of id 0 is 0. */
    public void hash(long[] ids, int count, long[] into) {
        if ((isFlat() && size > count / 2) || size == 1) {
            ByteReader in = new ByteReader();
            for (int row = 0; row < count; row++) {
                into[row] = ids[row] == 0 ? 0 : hash((int) ids[row], in);
            }
            return;
        }
        long[] known = hashes();
        for (int row = 0; row < count; row++) {
            into[row] = known[(int) ids[row]];
        }
    }

    private long hash(int id, ByteReader in) {
        return isText
                ? Utf8Strings.hash(bytes, offsets[id], offsets[id + 1], isAscii(id))
                : Objects.requireNonNull(codec).hash(open(id, in));
    }

    private synchronized long[] hashes() {
        if (hashes.length < size) {
            hashes = Arrays.copyOf(hashes, offsets.length);
        }
        for (ByteReader in = new ByteReader(); hashed < size; hashed++) {
            hashes[hashed] = hash(hashed, in);
        }
        return hashes;
    }

    /** Returns the memory that it takes, including the hashes that it may compute but not the objects. */
    public long bytes() {
        return bytes.length
                + (long) (Integer.BYTES + (isFlat() ? 0 : Long.BYTES)) * offsets.length
                + (hasUnencoded ? (long) Integer.BYTES * objects.length : 0);
    }

    /** Returns the estimated size of the objects of all encoded entries. */
    long objectBytes() {
        return codec == null ? 0 : offsets[size] + (long) OBJECT_BYTES * (size - 1);
    }
}
