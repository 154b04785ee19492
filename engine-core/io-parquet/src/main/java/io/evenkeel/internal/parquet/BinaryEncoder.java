package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.vector.Dictionary;
import java.util.Arrays;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.io.api.Binary;
import org.jspecify.annotations.Nullable;

/**
 * Encodes byte arrays of variable or fixed length. An entry of a vector's dictionary is looked up once per column chunk, however
 * many rows have it. Confined to one thread.
 */
final class BinaryEncoder extends ValueEncoder {
    private static final int MIN_SLOTS = 16;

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

    /** A hash table of the dictionary: each slot has an entry's id plus 1, or 0. */
    private int[] slots = new int[MIN_SLOTS];

    private int[] offsets = new int[MIN_SLOTS / 2];
    private int entryCount;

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
        append(usesDictionary() ? intern(bytes, start, length) : write(bytes, start, length, plain), length);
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
        if (translates && translated[id] != 0) {
            append(translated[id] - 1, length);
            return true;
        }
        byte[] bytes = strings.array();
        int start = strings.start(id);
        if (!Utf8Strings.isAscii(bytes, start, start + length) && !Utf8Strings.isValid(bytes, start, start + length)) {
            return false;
        }
        add(bytes, start, length);
        if (translates) {
            translated[id] = values[count - 1] + 1;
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
            values = Arrays.copyOf(values, Math.max(MIN_SLOTS, 2 * count));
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

    private int intern(byte[] bytes, int start, int length) {
        int slot = find(bytes, start, length);
        if (slots[slot] != 0) {
            return slots[slot] - 1;
        }
        offsets[entryCount] = write(bytes, start, length, dictionary);
        slots[slot] = ++entryCount;
        if (entryCount == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * entryCount);
            slots = new int[2 * offsets.length];
            byte[] entries = dictionary.array();
            for (int id = 0; id < entryCount; id++) {
                slots[find(entries, offsets[id], length(entries, offsets[id]))] = id + 1;
            }
        }
        return entryCount - 1;
    }

    private int find(byte[] bytes, int start, int length) {
        byte[] entries = dictionary.array();
        int mask = slots.length - 1;
        int slot = (int) (hash(bytes, start, length) >>> Long.numberOfLeadingZeros(mask));
        for (; slots[slot] != 0; slot = (slot + 1) & mask) {
            int offset = offsets[slots[slot] - 1];
            if (Arrays.equals(bytes, start, start + length, entries, offset, offset + length(entries, offset))) {
                break;
            }
        }
        return slot;
    }

    private static long hash(byte[] bytes, int start, int length) {
        long hash = length;
        int at = start;
        for (; at <= start + length - Long.BYTES; at += Long.BYTES) {
            hash = Long.rotateLeft((hash ^ (long) LONG.get(bytes, at)) * HASH_MULTIPLIER, Integer.SIZE);
        }
        for (; at < start + length; at++) {
            hash = Long.rotateLeft(hash, Byte.SIZE) ^ (bytes[at] & 0xFF);
        }
        return hash * HASH_MULTIPLIER;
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
        Arrays.fill(slots, 0);
        source = null;
    }
}
