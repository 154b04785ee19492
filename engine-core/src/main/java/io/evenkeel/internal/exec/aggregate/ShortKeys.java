package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Combines longs by encoded keys of at most sixteen bytes, as two words each, as long as there is memory. Keys are equal if their
 * bytes are, so their codec must be canonical; encodings delimit themselves, so filling them up with zeros makes no two equal.
 *
 * <p>Keys that come again soon are combined in a table that stays in the processor's cache; the others, and what leaves that
 * table, go to {@link KeyPartitions}.
 *
 * <pre>
 * slot of the table:  key (16 bytes) | accumulator (8 bytes) | credit (8 bytes), 0 where it is free
 * </pre>
 *
 * A key that is found gains credit, one that finds another in its slot takes some away, and drives out one that has none left.
 *
 * <p>It can't be spilled: its user empties it when {@link #makeRoom} says no. Confined to the task's thread.
 */
public final class ShortKeys implements AutoCloseable {

    /** Longer keys are not taken. */
    public static final int MOST_BYTES = 2 * Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private static final int SLOT_BITS = 11;
    private static final int WIDTH = 4;
    private static final int MOST_CREDIT = 8;

    private final LongCombiner.Kind kind;
    private final KeyPartitions keys;
    private final long[] recent = new long[WIDTH << SLOT_BITS];

    /** Makes one that holds nothing yet. */
    public ShortKeys(LongCombiner.Kind kind, TaskMemory memory) {
        this.kind = kind;
        this.keys = new KeyPartitions(kind, memory, new Unspillable("combining map of short keys"));
    }

    /**
     * Combines one more accumulator into that of a key.
     *
     * @param key holds {@link #MOST_BYTES} bytes from {@code offset} on; those behind the key mean nothing
     * @param length of the key, up to that
     * @param accumulator a value that went through {@link LongCombiner.Kind#lift}
     * @return false if {@link #makeRoom} has to be asked first; nothing was taken then
     */
    public boolean add(byte[] key, int offset, int length, long accumulator) {
        return add(first(key, offset, length), second(key, offset, length), accumulator);
    }

    private boolean add(long first, long second, long accumulator) {
        long[] table = recent;
        int at = slotOf(first, second);
        long credit = table[at + 3];
        if (table[at] == first && table[at + 1] == second && credit > 0) {
            table[at + 2] = kind.merge(table[at + 2], accumulator);
            table[at + 3] = Math.min(MOST_CREDIT, credit + 1);
            return true;
        }
        if (credit > 1) {
            boolean isAdded = keys.add(first, second, accumulator);
            table[at + 3] = isAdded ? credit - 1 : credit;
            return isAdded;
        }
        if (credit > 0 && !keys.add(table[at], table[at + 1], table[at + 2])) {
            return false;
        }
        table[at] = first;
        table[at + 1] = second;
        table[at + 2] = accumulator;
        table[at + 3] = 1;
        return true;
    }

    private static int slotOf(long first, long second) {
        return WIDTH * (int) (KeyPartitions.mix(first, second) >>> (Long.SIZE - SLOT_BITS));
    }

    /**
     * Makes room for a key.
     *
     * @param mostBytes how much memory all keys may take
     * @return false if there is none
     */
    public boolean makeRoom(byte[] key, int offset, int length, long mostBytes) throws IOException {
        long first = first(key, offset, length);
        long second = second(key, offset, length);
        int at = slotOf(first, second);
        return recent[at + 3] > 1
                ? keys.makeRoom(first, second, mostBytes)
                : keys.makeRoom(recent[at], recent[at + 1], mostBytes);
    }

    /** Puts the recent keys to the others, as far as there is room; says how many are left. */
    private int settle() {
        int left = 0;
        for (int at = 0; at < recent.length; at += WIDTH) {
            long first = recent[at];
            long second = recent[at + 1];
            if (recent[at + 3] > 0) {
                // once a partition turned out full, looking for equal keys in others is not worth it either
                boolean isSettled = keys.add(first, second, recent[at + 2])
                        || (left == 0 && keys.makeRoomWithin(first, second) && keys.add(first, second, recent[at + 2]));
                recent[at + 3] = isSettled ? 0 : 1;
                left += isSettled ? 0 : 1;
            }
        }
        return left;
    }

    private static long first(byte[] key, int offset, int length) {
        return word(key, offset, length);
    }

    private static long second(byte[] key, int offset, int length) {
        return length <= Long.BYTES ? 0 : word(key, offset + Long.BYTES, length - Long.BYTES);
    }

    /** Eight bytes, those behind the length set to zero. */
    private static long word(byte[] bytes, int offset, int length) {
        long word = (long) LONG.get(bytes, offset);
        return length >= Long.BYTES ? word : length == 0 ? 0 : word & -1L << (Long.SIZE - Byte.SIZE * length);
    }

    /** How many keys there are, of which some may be counted twice where memory is short; takes some work. */
    public int size() {
        return settle() + keys.keys();
    }

    /** What the keys take, besides 64 KB. */
    public long heldBytes() {
        return keys.held().bytes();
    }

    /**
     * The keys with what was combined, in no order that means anything; where memory is short, some may come twice. Nothing
     * changes while they are read.
     */
    public Entries entries() {
        settle();
        return new Entries(keys.walk());
    }

    /** A walk over the keys. Stands before the first at the start. Confined as they are. */
    public final class Entries {

        private final KeyPartitions.Walk walk;

        /** Where in the table of recent keys it stands, behind all others; -1 before. */
        private int at = -1;

        private Entries(KeyPartitions.Walk walk) {
            this.walk = walk;
        }

        /** Moves to the next key; false at the end. */
        public boolean next() {
            if (at < 0 && walk.next()) {
                return true;
            }
            do {
                at = at < 0 ? 0 : at + WIDTH;
            } while (at < recent.length && recent[at + 3] == 0);
            return at < recent.length;
        }

        /** Puts the key to the front of an array, and zeros behind it up to {@link #MOST_BYTES}. */
        public void copyKey(byte[] target) {
            LONG.set(target, 0, at < 0 ? walk.first() : recent[at]);
            LONG.set(target, Long.BYTES, at < 0 ? walk.second() : recent[at + 1]);
        }

        public long accumulator() {
            return at < 0 ? walk.accumulator() : recent[at + 2];
        }
    }

    /** Forgets all keys and gives the memory back. */
    public void clear() {
        Arrays.fill(recent, 0);
        keys.clear();
    }

    /** Gives the memory back. Idempotent. */
    @Override
    public void close() {
        clear();
    }
}
