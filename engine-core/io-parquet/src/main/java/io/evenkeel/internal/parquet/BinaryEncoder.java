package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.io.api.Binary;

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

    private final Vector sourceIds = new Vector();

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

    /**
     * Adds the non-null strings in a range, up to the first with an unpaired surrogate. Returns where it stopped.
     *
     * @param offset by how much the ids of the strings are larger than the words of the values
     */
    int addAll(FieldValues field, Dictionary strings, int offset, int from, int to) {
        if (pending.size() > 1) {
            lookUpPending();
        }
        long[] ids = sourceIds.open(to - from);
        int size = 0;
        int length = 0;
        int row = from;
        for (; row < to; row++) {
            if (!field.isNull(row)) {
                int id = (int) field.first(row) + offset;
                if (!strings.isAscii(id)
                        && !Utf8Strings.isValid(strings.array(), strings.start(id), strings.start(id + 1))) {
                    break;
                }
                ids[size++] = id;
                length += Integer.BYTES + strings.length(id);
            }
        }
        reserve(size);
        if (usesDictionary()) {
            lookUp(strings, size, count);
        } else {
            copy(strings, ids, size, length);
        }
        count += size;
        plainBytes += length;
        return row;
    }

    private void copy(Dictionary strings, long[] ids, int size, int length) {
        int at = plain.skip(length);
        byte[] page = plain.array();
        for (int i = 0; i < size; i++) {
            INT.set(page, at, strings.length((int) ids[i]));
            values[count + i] = at + Integer.BYTES;
            at = strings.append((int) ids[i], page, at + Integer.BYTES);
        }
    }

    /** Stores the chunk's ids for the first {@link #sourceIds} as the values from an index on. */
    private void lookUp(Dictionary strings, int size, int first) {
        sourceIds.use(strings);
        long[] found = distinct.ids(strings.size() > MAX_TRANSLATED ? sourceIds.unshared(size) : sourceIds, size, true)
                .words(size);
        for (int i = 0; i < size; i++) {
            values[first + i] = (int) found[i] - 1;
        }
        sourceIds.use(null);
    }

    private void reserve(int more) {
        if (values.length - count < more) {
            values = Arrays.copyOf(values, Math.max(count + more, Math.max(MIN_VALUES, 2 * count)));
        }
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
        reserve(1);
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
        long[] ids = sourceIds.open(size);
        for (int i = 0; i < size; i++) {
            ids[i] = i + 1L;
        }
        lookUp(pending, size, count - size);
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
        long low = prefix(bytes, min);
        long high = low;
        for (int i = 1; i < count; i++) {
            int offset = values[i];
            if (isCoded) {
                if (isSeen[offset]) {
                    continue;
                }
                isSeen[offset] = true;
                offset = offsets[offset];
            }
            long prefix = prefix(bytes, offset);
            if (prefix < low || (prefix == low && compare(bytes, offset, min) < 0)) {
                min = offset;
                low = prefix;
            } else if (prefix > high || (prefix == high && compare(bytes, offset, max) > 0)) {
                max = offset;
                high = prefix;
            }
        }
        for (int bound : new int[] {min, max}) {
            statistics.updateStats(
                    Binary.fromConstantByteArray(Arrays.copyOfRange(bytes, bound, bound + length(bytes, bound))));
        }
    }

    /** Returns the first eight bytes of a value, padded with zeros, as a number with their order. */
    private long prefix(byte[] bytes, int offset) {
        long word = offset <= bytes.length - Long.BYTES
                ? (long) LONG.get(bytes, offset)
                : (long) LONG.get(Arrays.copyOfRange(bytes, offset, offset + Long.BYTES), 0);
        int half = Math.min(length(bytes, offset), Long.BYTES) * (Byte.SIZE / 2); // a shift by 64 would be one by 0
        return Long.reverseBytes(word & ~(-1L << half << half)) ^ (isSigned ? 0 : Long.MIN_VALUE);
    }

    /** Compares two values with the same prefix. */
    private int compare(byte[] bytes, int left, int right) {
        return Arrays.compareUnsigned(
                bytes, left, left + length(bytes, left), bytes, right, right + length(bytes, right));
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
