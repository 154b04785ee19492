package io.evenkeel.internal.combine;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.sort.PointerSort;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.RecordList;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Groups records of which key and value are {@link Codec#isOneWord one word} each. What is sorted are the records themselves, in
 * place of pointers to them, so that a group lies in one piece and no value has to be looked for. Values keep their order.
 *
 * <p>It takes records while memory is granted. When {@link #add} says no, the user moves what is there to a grouper, which
 * spills; nothing is ever spilled from here. Confined to the task's thread.
 *
 * <pre>
 * record:  hash of the key (8 bytes), out of which the key comes back | value, filled up with zeros (8 bytes)
 * </pre>
 */
public final class WordGroups<K> implements KeyGroups<K> {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int FEWEST_RECORDS = 64;

    private static final int LONGS_PER_RECORD = 2;

    private final MemoryLease held;
    private final Codec<K> keyCodec;
    private final long mostBytes;
    private final byte[] key = new byte[Long.BYTES];
    private final ByteReader keyReader = new ByteReader();
    private long[] records = new long[0];
    private int count;
    private int keyLength;
    private int valueLength;

    /** The present group: from where to where. */
    private int start;

    private int end;
    private long ordinal;

    /**
     * Makes one that holds nothing yet.
     *
     * @param mostBytes how much memory records may take at most; sorting takes as much again for a moment
     */
    public WordGroups(TaskMemory memory, Codec<K> keyCodec, long mostBytes) {
        this.held = memory.lease(new Unspillable("groups"));
        this.keyCodec = keyCodec;
        this.mostBytes = mostBytes;
    }

    /**
     * Takes a record, before the first group is asked for.
     *
     * @param hash {@link StructuralHash#hashBytes} of the key
     * @param record the array that holds the key and, right behind it, the value
     * @param offset where the key begins
     * @param lengthOfKey how long the key is
     * @param length how long key and value are together
     * @return false if there is no room for it; it was not taken then
     */
    public boolean add(long hash, byte[] record, int offset, int lengthOfKey, int length) throws IOException {
        if (LONGS_PER_RECORD * (count + 1) > records.length && !grow()) {
            return false;
        }
        keyLength = lengthOfKey;
        valueLength = length - lengthOfKey;
        records[2 * count] = hash;
        records[2 * count + 1] = word(record, offset + lengthOfKey, valueLength);
        count++;
        return true;
    }

    private static long word(byte[] bytes, int offset, int length) {
        if (length == Long.BYTES) {
            return (long) LONG.get(bytes, offset);
        }
        long word = 0;
        for (int i = 0; i < length; i++) {
            word |= (bytes[offset + i] & 0xFFL) << (Long.SIZE - Byte.SIZE * (i + 1));
        }
        return word;
    }

    private boolean grow() throws IOException {
        long most = Math.min(Integer.MAX_VALUE - 8, mostBytes / Long.BYTES);
        long longs = Math.min(most, (long) LONGS_PER_RECORD * Math.max(FEWEST_RECORDS, 2 * count));
        if (longs < records.length + LONGS_PER_RECORD) {
            return false;
        }
        long[] larger = held.newLongs((int) longs);
        if (larger == null) {
            return false;
        }
        System.arraycopy(records, 0, larger, 0, 2 * count);
        held.drop(records);
        records = larger;
        return true;
    }

    /** Puts all records into a grouper of one side, and forgets them. */
    public void moveTo(RecordGrouper<?> grouper) throws IOException {
        byte[] record = new byte[2 * Long.BYTES];
        for (int i = 0; i < count; i++) {
            StructuralHash.unhash(records[2 * i], record, 0, keyLength);
            LONG.set(record, keyLength, records[2 * i + 1]);
            grouper.add(0, records[2 * i], record, 0, keyLength, keyLength + valueLength);
        }
        close();
    }

    /**
     * Sorts the records; no more are added then, and the groups can be asked for.
     *
     * @return false if there is no memory to sort in; nothing has changed then
     */
    public boolean sort() throws IOException {
        if (count > 1) {
            long[] work = held.newLongs(records.length);
            if (work == null) {
                return false;
            }
            PointerSort.sort(records, count, work);
            held.drop(work);
        }
        return true;
    }

    @Override
    public boolean next() {
        ordinal++;
        start = end;
        if (start == count) {
            return false;
        }
        long hash = records[2 * start];
        do {
            end++;
        } while (end < count && records[2 * end] == hash);
        return true;
    }

    @Override
    public long hash() {
        return records[2 * start];
    }

    @Override
    public K key() {
        StructuralHash.unhash(hash(), key, 0, keyLength);
        keyReader.reset(key, 0, keyLength);
        return keyCodec.read(keyReader);
    }

    @Override
    public long count(int side) {
        return (long) end - start;
    }

    @Override
    public RecordList records(int side) {
        return new Values(start, end);
    }

    @Override
    public long ordinal() {
        return ordinal;
    }

    @Override
    public void close() {
        ordinal++;
        held.close();
        records = new long[0];
        count = 0;
        start = 0;
        end = 0;
    }

    /** The values of a group. */
    private final class Values implements RecordList {

        private final int from;
        private final int to;

        Values(int from, int to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public long count() {
            return (long) to - from;
        }

        @Override
        public RecordCursor open() {
            return new ValueCursor(from, to);
        }
    }

    private final class ValueCursor implements RecordCursor {

        private final byte[] value = new byte[Long.BYTES];
        private final int to;
        private int next;

        ValueCursor(int from, int to) {
            this.next = from;
            this.to = to;
        }

        @Override
        public boolean next() {
            if (next == to) {
                return false;
            }
            LONG.set(value, 0, records[2 * next + 1]);
            next++;
            return true;
        }

        @Override
        public byte[] array() {
            return value;
        }

        @Override
        public int offset() {
            return 0;
        }

        @Override
        public int length() {
            return valueLength;
        }

        @Override
        public void close() {
            next = to;
        }
    }
}
