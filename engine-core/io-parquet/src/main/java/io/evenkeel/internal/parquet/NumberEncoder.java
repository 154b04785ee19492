package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.format.file.FieldValues;
import java.util.Arrays;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Encodes booleans, integers and the bits of floating-point numbers. Confined to one thread. */
final class NumberEncoder extends ValueEncoder {
    private static final int MIN_SLOTS = 16;
    private static final int MAX_SLOTS_PER_ENTRY = 8;
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final PrimitiveTypeName type;
    private final int width;
    private long[] words = {};
    private int count;
    private int[] ids = {};

    /** A hash table of the dictionary: each slot has an entry's id plus 1, or 0. */
    private int[] slots = new int[MIN_SLOTS];

    /** Whether the values of the chunk span fewer numbers than there are slots, so that their low bits are a perfect hash. */
    private boolean isDense;

    private long chunkMin = Long.MAX_VALUE;
    private long chunkMax = Long.MIN_VALUE;
    private long[] entries = new long[MIN_SLOTS / 2];
    private int entryCount;

    NumberEncoder(PrimitiveTypeName type) {
        super(type != PrimitiveTypeName.BOOLEAN);
        this.type = type;
        this.width = type == PrimitiveTypeName.INT64 || type == PrimitiveTypeName.DOUBLE ? Long.BYTES : Integer.BYTES;
    }

    void add(long word) {
        if (count == words.length) {
            words = Arrays.copyOf(words, Math.max(MIN_SLOTS, 2 * count));
        }
        words[count++] = word;
    }

    /** Adds the first words of the non-null values in a range. */
    void addAll(FieldValues values, int from, int to) {
        if (words.length - count < to - from) {
            words = Arrays.copyOf(words, Math.max(count + to - from, 2 * count));
        }
        int next = count;
        for (int row = from; row < to; row++) {
            words[next] = values.first(row);
            next += values.isNull(row) ? 0 : 1;
        }
        count = next;
    }

    @Override
    void addPhysical(Object value) {
        if (value instanceof Boolean truth) {
            add(truth ? 1 : 0);
        } else if (value instanceof Float number) {
            add(Float.floatToIntBits(number));
        } else {
            add(value instanceof Double number ? Double.doubleToLongBits(number) : ((Number) value).longValue());
        }
    }

    @Override
    int count() {
        return count;
    }

    @Override
    long plainBytes() {
        return (long) width * count;
    }

    @Override
    int entries() {
        return entryCount;
    }

    @Override
    void completeDictionary() {
        ids = ids.length < count ? new int[count] : ids;
        chooseHash();
        for (int i = 0; i < count; i++) {
            int slot = find(words[i]);
            ids[i] = slots[slot] == 0 ? addEntry(slot, words[i]) : slots[slot] - 1;
        }
    }

    @Override
    int[] ids() {
        return ids;
    }

    private void chooseHash() {
        for (int i = 0; i < count; i++) {
            chunkMin = Math.min(chunkMin, words[i]);
            chunkMax = Math.max(chunkMax, words[i]);
        }
        long span = chunkMax - chunkMin;
        boolean wasDense = isDense;
        isDense = span >= 0 && span < (long) MAX_SLOTS_PER_ENTRY * entries.length;
        if (isDense != wasDense || (isDense && span >= slots.length)) {
            index(isDense ? Math.max(MIN_SLOTS, 2 * Integer.highestOneBit((int) span)) : 2 * entries.length);
        }
    }

    private void index(int length) {
        slots = new int[length];
        for (int id = 0; id < entryCount; id++) {
            slots[find(entries[id])] = id + 1;
        }
    }

    private int find(long word) {
        int mask = slots.length - 1;
        if (isDense) {
            return (int) word & mask;
        }
        int slot = (int) ((word * HASH_MULTIPLIER) >>> Long.numberOfLeadingZeros(mask));
        while (slots[slot] != 0 && entries[slots[slot] - 1] != word) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private int addEntry(int slot, long word) {
        entries[entryCount] = word;
        slots[slot] = ++entryCount;
        write(entries, entryCount - 1, entryCount, dictionary);
        if (entryCount == entries.length) {
            entries = Arrays.copyOf(entries, 2 * entryCount);
            if (!isDense) {
                index(2 * entries.length);
            }
        }
        return entryCount - 1;
    }

    @Override
    void writePlain(ByteWriter out) {
        if (type != PrimitiveTypeName.BOOLEAN) {
            write(words, 0, count, out);
            return;
        }
        for (int start = 0; start < count; start += Byte.SIZE) {
            int bits = 0;
            for (int i = start; i < Math.min(count, start + Byte.SIZE); i++) {
                bits |= (int) words[i] << (i - start);
            }
            out.writeByte(bits);
        }
    }

    private void write(long[] values, int from, int to, ByteWriter out) {
        int at = out.skip(width * (to - from));
        byte[] bytes = out.array();
        for (int i = from; i < to; i++, at += width) {
            if (width == Long.BYTES) {
                LONG.set(bytes, at, values[i]);
            } else {
                INT.set(bytes, at, (int) values[i]);
            }
        }
    }

    @Override
    void addBounds(Statistics<?> statistics) {
        if (type == PrimitiveTypeName.FLOAT || type == PrimitiveTypeName.DOUBLE) {
            for (int i = 0; i < count; i++) {
                update(statistics, words[i]); // the library knows the rules for NaN and zeros
            }
            return;
        }
        long min = words[0];
        long max = words[0];
        for (int i = 1; i < count; i++) {
            min = Math.min(min, words[i]);
            max = Math.max(max, words[i]);
        }
        update(statistics, min);
        update(statistics, max);
    }

    private void update(Statistics<?> statistics, long word) {
        switch (type) {
            case BOOLEAN -> statistics.updateStats(word != 0);
            case INT32 -> statistics.updateStats((int) word);
            case INT64 -> statistics.updateStats(word);
            case FLOAT -> statistics.updateStats(Float.intBitsToFloat((int) word));
            case DOUBLE -> statistics.updateStats(Double.longBitsToDouble(word));
            case BINARY, INT96, FIXED_LEN_BYTE_ARRAY -> throw new IllegalStateException(type + " is not a number");
        }
    }

    @Override
    void clearPage() {
        count = 0;
    }

    @Override
    void clearDictionary() {
        chunkMin = Long.MAX_VALUE;
        chunkMax = Long.MIN_VALUE;
        entryCount = 0;
        Arrays.fill(slots, 0);
    }
}
