package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.io.api.Binary;
import org.jspecify.annotations.Nullable;

/**
 * Encodes byte arrays of variable or fixed length. An entry of a vector's dictionary is looked up once per column chunk, however
 * many rows have it. Confined to one thread.
 */
final class BinaryEncoder extends ValueEncoder {
    private static final int MIN_VALUES = 16;
    private static final int MAX_PENDING = 1 << 8;

    /** Entries are never decoded, so any codec would do. */
    private static final Codec<Object> BYTES =
            CodecRegistry.forImmutable(String.class).orElseThrow();

    /** Ids are not translated for a larger dictionary, of which a chunk has too small a part. */
    private static final int MAX_TRANSLATED = 1 << 18;

    /** 0 for values that are preceded by their length. */
    private final int fixedLength;

    private final boolean isSigned;

    /** The open page if it is in plain encoding. */
    private final ByteWriter plain = new ByteWriter(0);

    /** For each value of the open page, its dictionary id or its offset in {@link #plain}. */
    private int[] values = {};

    private int count;
    private long plainBytes;

    /** The entries of the chunk's dictionary, whose ids there are larger by 1, and the offsets of their bytes. */
    private DistinctValues distinct = new DistinctValues(BYTES);

    private int[] offsets = {};
    private int entryCount;

    /** The last values of the open page, which have no ids yet. Looking up many at a time overlaps the cache misses. */
    private Dictionary pending = Dictionary.flat(BYTES, 0, 0);

    private final Vector pendingIds = new Vector();

    /** For each id of one source dictionary, the id of its entry plus 1, or 0. */
    private int[] translated = {};

    private @Nullable Dictionary source;

    /** @param isSigned whether the values are big-endian integers of one length, and are ordered as such */
    BinaryEncoder(int fixedLength, boolean isSigned) {
        super(fixedLength == 0);
        this.fixedLength = fixedLength;
        this.isSigned = isSigned;
    }

    void add(byte[] bytes, int start, int length) {
        append(usesDictionary() ? pending.add(bytes, start, length) : write(bytes, start, length, plain), length);
        if (pending.size() > MAX_PENDING) {
            lookUpPending();
        }
    }

    /** Adds a 128-bit value, the high word first. */
    void add(long high, long low) {
        append(plain.position(), fixedLength);
        plain.writeLong(high);
        plain.writeLong(low);
    }

    /** Adds an entry of a UTF-8 dictionary. Returns false, having added nothing, if it has an unpaired surrogate. */
    boolean add(Dictionary strings, int id) {
        int length = strings.length(id);
        boolean translates = usesDictionary() && !strings.isFlat() && strings.size() <= MAX_TRANSLATED;
        if (translates && (strings != source || id >= translated.length)) {
            translated = strings == source ? Arrays.copyOf(translated, 2 * strings.size()) : new int[strings.size()];
            source = strings;
        }
        if (translates && pending.size() > 1) {
            lookUpPending();
        }
        if (translates && translated[id] != 0) {
            append(translated[id] - 1, length);
            return true;
        }
        byte[] bytes = strings.array();
        int start = strings.start(id);
        if (!strings.isAscii(id) && !Utf8Strings.isValid(bytes, start, start + length)) {
            return false;
        }
        if (translates) {
            translated[id] = distinct.add(strings, id);
            append(translated[id] - 1, length);
        } else {
            add(bytes, start, length);
        }
        return true;
    }

    @Override
    void addPhysical(Object value) {
        byte[] bytes = ((Binary) value).getBytesUnsafe();
        if (fixedLength > 0 && bytes.length != fixedLength) {
            throw new IllegalStateException("a value of " + bytes.length + " bytes in a column of " + fixedLength);
        }
        add(bytes, 0, bytes.length);
    }

    private void append(int value, int length) {
        if (count == values.length) {
            values = Arrays.copyOf(values, Math.max(MIN_VALUES, 2 * count));
        }
        values[count++] = value;
        plainBytes += length + headerBytes();
    }

    private int headerBytes() {
        return fixedLength == 0 ? Integer.BYTES : 0;
    }

    /** Appends the plain encoding of a value, and returns the offset of its bytes. */
    private int write(byte[] bytes, int start, int length, ByteWriter out) {
        int at = out.skip(headerBytes() + length) + headerBytes();
        if (fixedLength == 0) {
            INT.set(out.array(), at - Integer.BYTES, length);
        }
        System.arraycopy(bytes, start, out.array(), at, length);
        return at;
    }

    private int length(byte[] encoded, int offset) {
        return fixedLength == 0 ? (int) INT.get(encoded, offset - Integer.BYTES) : fixedLength;
    }

    private void lookUpPending() {
        int size = pending.size() - 1;
        long[] ids = pendingIds.open(size);
        for (int i = 0; i < size; i++) {
            ids[i] = i + 1L;
        }
        pendingIds.use(pending);
        long[] found = distinct.ids(pendingIds, size, true).words(size);
        for (int i = 0; i < size; i++) {
            values[count - size + i] = (int) found[i] - 1;
        }
        pending = pending.recycle();
    }

    @Override
    void completeDictionary() {
        lookUpPending();
        Dictionary all = distinct.dictionary();
        offsets = offsets.length < all.size() ? Arrays.copyOf(offsets, 2 * all.size()) : offsets;
        for (int id = entryCount + 1; id < all.size(); id++) {
            offsets[entryCount++] = write(all.array(), all.start(id), all.length(id), dictionary);
        }
    }

    @Override
    void dropIndex() {
        distinct = new DistinctValues(BYTES);
        pending = Dictionary.flat(BYTES, 0, 0);
        source = null;
    }

    @Override
    int count() {
        return count;
    }

    @Override
    long plainBytes() {
        return plainBytes;
    }

    @Override
    int entries() {
        return entryCount;
    }

    @Override
    int[] ids() {
        return values;
    }

    @Override
    void writePlain(ByteWriter out) {
        out.writeBytes(plain.array(), 0, plain.position());
        byte[] entries = dictionary.array();
        for (int i = 0; usesDictionary() && i < count; i++) {
            write(entries, offsets[values[i]], length(entries, offsets[values[i]]), out);
        }
    }

    @Override
    void addBounds(Statistics<?> statistics) {
        boolean isCoded = usesDictionary();
        byte[] bytes = (isCoded ? dictionary : plain).array();
        boolean[] isSeen = new boolean[isCoded ? entryCount : 0];
        int min = isCoded ? offsets[values[0]] : values[0];
        int max = min;
        for (int i = 1; i < count; i++) {
            int offset = values[i];
            if (isCoded) {
                if (isSeen[offset]) {
                    continue;
                }
                isSeen[offset] = true;
                offset = offsets[offset];
            }
            if (compare(bytes, offset, min) < 0) {
                min = offset;
            } else if (compare(bytes, offset, max) > 0) {
                max = offset;
            }
        }
        for (int bound : new int[] {min, max}) {
            statistics.updateStats(
                    Binary.fromConstantByteArray(Arrays.copyOfRange(bytes, bound, bound + length(bytes, bound))));
        }
    }

    private int compare(byte[] bytes, int left, int right) {
        int leftLength = length(bytes, left);
        int rightLength = length(bytes, right);
        if (leftLength > 0 && rightLength > 0 && bytes[left] != bytes[right]) {
            return isSigned ? bytes[left] - bytes[right] : Byte.compareUnsigned(bytes[left], bytes[right]);
        }
        return Arrays.compareUnsigned(bytes, left, left + leftLength, bytes, right, right + rightLength);
    }

    @Override
    void clearPage() {
        plain.reset();
        count = 0;
        plainBytes = 0;
    }

    @Override
    void clearDictionary() {
        entryCount = 0;
        dropIndex();
    }
}
