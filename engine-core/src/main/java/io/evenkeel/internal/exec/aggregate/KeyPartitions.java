package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.memory.MemoryConsumer;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import java.io.IOException;
import java.util.Arrays;

/**
 * Combines longs by keys of two words. A table of many keys lies in no cache, and each look into it waits for memory. So
 * records are only put down here, in partitions by a hash; when a partition is full, those of equal keys are combined, in the
 * cache. When more than half of it is different keys, there is more room from then on, in larger partitions or in more of them.
 *
 * <pre>
 * array:      room to combine and sort one partition in (4 longs for each record it has room for) | partition 0 | 1 | ...
 * partition:  records of two words of key, and accumulator
 * room:       while combining, a table; where an entry is not 0:
 *             lower half of the hash (32 bits) | 1 + number of the record (32 bits)
 * </pre>
 *
 * What it acquires is acquired for the owner, which may be asked to spill meanwhile and then clears it. Confined to the task's
 * thread.
 *
 * <p>Source: Müller, Sanders, Lacurie, Lehner and Färber, "Cache-Efficient Aggregation: Hashing Is Sorting", SIGMOD 2015.
 */
final class KeyPartitions {

    private static final int FEWEST_RECORDS = 16;

    /** A partition of so many records is in the cache, with all that combining takes. */
    private static final int CACHED_RECORDS = 1 << 13;

    private static final int FEWEST_BITS = 7;

    /** More partitions than this are no longer written to side by side at the speed of a cache. */
    private static final int MOST_BITS = 10;

    /** How many longs a record has. */
    private static final int WIDTH = 3;

    private static final int ROOM = 4;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final LongCombiner.Kind kind;
    private final MemoryLease held;

    private long[] array = new long[0];

    /** How many records a partition has room for. */
    private int capacity;

    /** There are {@code 1 << bits} partitions. */
    private int bits;

    /** How many records each has. */
    private int[] counts = new int[1];

    KeyPartitions(LongCombiner.Kind kind, TaskMemory memory, MemoryConsumer owner) {
        this.kind = kind;
        this.held = memory.lease(owner);
    }

    /** Takes an accumulator of a key; false if its partition is full. */
    boolean add(long first, long second, long accumulator) {
        int partition = partitionOf(hash(first, second), bits);
        int count = counts[partition];
        if (count == capacity) {
            return false;
        }
        put(array, start(partition) + WIDTH * count, first, second, accumulator);
        counts[partition] = count + 1;
        return true;
    }

    private void put(long[] records, int at, long first, long second, long accumulator) {
        records[at] = first;
        records[at + 1] = second;
        records[at + WIDTH - 1] = accumulator;
    }

    private long hash(long first, long second) {

        long mixed = mix(first, second);
        return (mixed ^ mixed >>> Integer.SIZE) * MULTIPLIER;
    }

    /** One word out of two, whose first bits depend on all of theirs. */
    static long mix(long first, long second) {
        return (first ^ Long.rotateLeft(second * MULTIPLIER, Integer.SIZE)) * MULTIPLIER;
    }

    private static int partitionOf(long hash, int bits) {
        return (int) (hash >>> 1 >>> (Long.SIZE - 1 - bits));
    }

    private int start(int partition) {
        return (ROOM + WIDTH * partition) * capacity;
    }

    /**
     * Makes room for a key whose partition is full.
     *
     * @param mostBytes how much memory all may take
     * @return false if there is none for it
     */
    boolean makeRoom(long first, long second, long mostBytes) throws IOException {
        int partition = partitionOf(hash(first, second), bits);
        combine(partition);
        return (capacity > 0 && 2 * counts[partition] <= capacity) || grow(mostBytes);
    }

    /** Makes room for a key whose partition is full, if there are equal keys in it; takes no memory. */
    boolean makeRoomWithin(long first, long second) {
        int partition = partitionOf(hash(first, second), bits);
        combine(partition);
        return counts[partition] < capacity;
    }

    /** Leaves one record of each key of a partition. */
    private void combine(int partition) {
        int count = counts[partition];
        if (count < 2) {
            return;
        }
        long[] records = array;
        int start = start(partition);
        int mask = (Integer.highestOneBit(count - 1) << 2) - 1;
        Arrays.fill(records, 0, mask + 1, 0);
        int end = 0;
        for (int at = start; at < start + WIDTH * count; at += WIDTH) {
            long first = records[at];
            long second = records[at + 1];
            long accumulator = records[at + WIDTH - 1];
            long hash = hash(first, second);
            int slot = (int) (hash >>> Integer.SIZE) & mask;
            int same = find(records, start, slot, mask, hash, first, second);
            if (same < 0) {
                put(records, start + WIDTH * end, first, second, accumulator);
                end++;
                records[-1 - same] = hash << Integer.SIZE | end;
            } else {
                records[same] = kind.merge(records[same], accumulator);
            }
        }
        counts[partition] = end;
    }

    /** Where the accumulator of a key is; -1 minus the free slot if it has none yet. */
    private int find(long[] records, int start, int firstSlot, int mask, long hash, long first, long second) {
        int slot = firstSlot;
        for (long entry = records[slot]; entry != 0; entry = records[slot]) {
            if ((int) (entry >>> Integer.SIZE) == (int) hash) {
                int at = start + WIDTH * ((int) entry - 1);
                if (records[at] == first && records[at + 1] == second) {
                    return at + WIDTH - 1;
                }
            }
            slot = (slot + 1) & mask;
        }
        return -1 - slot;
    }

    private boolean grow(long mostBytes) throws IOException {
        long records = Math.max(FEWEST_RECORDS, (long) capacity << (bits + 1));
        int newBits = capacity < CACHED_RECORDS || bits == MOST_BITS ? bits : Math.max(FEWEST_BITS, bits + 1);
        int newCapacity = (int) (records >>> newBits);
        while (newBits != bits && !fits(newBits, newCapacity)) {
            newCapacity *= 2;
        }
        long longs = (ROOM + ((long) WIDTH << newBits)) * newCapacity;
        if (longs > Integer.MAX_VALUE - 8 || held.bytes() + longs * Long.BYTES > mostBytes) {
            return false;
        }
        long[] larger = held.newZeros((int) longs);
        if (larger == null) {
            return false;
        }
        long[] smaller = array;
        int[] smallerCounts = counts;
        int smallerCapacity = capacity;
        array = larger;
        capacity = newCapacity;
        bits = newBits;
        counts = new int[1 << newBits];
        for (int partition = 0; partition < smallerCounts.length; partition++) {
            int at = (ROOM + WIDTH * partition) * smallerCapacity;
            for (int end = at + WIDTH * smallerCounts[partition]; at < end; at += WIDTH) {
                add(smaller[at], smaller[at + 1], smaller[at + WIDTH - 1]);
            }
        }
        held.drop(smaller);
        return true;
    }

    /** Whether so many partitions have room for all records, and each for one more. */
    private boolean fits(int newBits, int newCapacity) {
        int[] sizes = new int[1 << newBits];
        for (int partition = 0; partition < counts.length; partition++) {
            int at = start(partition);
            for (int end = at + WIDTH * counts[partition]; at < end; at += WIDTH) {
                long hash = hash(array[at], array[at + 1]);
                if (++sizes[partitionOf(hash, newBits)] >= newCapacity) {
                    return false;
                }
            }
        }
        return true;
    }

    /** How many keys there are; combines all partitions to know it. */
    int keys() {
        int keys = 0;
        for (int partition = 0; partition < counts.length; partition++) {
            combine(partition);
            keys += counts[partition];
        }
        return keys;
    }

    MemoryLease held() {
        return held;
    }

    /** Every key with what was combined for it. Nothing is added any more. */
    Walk walk() {
        return new Walk();
    }

    /** Forgets all keys and gives the memory back. */
    void clear() {
        array = new long[0];
        capacity = 0;
        bits = 0;
        counts = new int[1];
        held.close();
    }

    /** Goes over the keys, partition by partition. Stands before the first at the start. */
    final class Walk {

        private int partition = -1;
        private int at;
        private int end;

        private Walk() {}

        /** Moves to the next key; false at the end. */
        boolean next() {
            at += WIDTH;
            while (at >= end) {
                if (partition + 1 == counts.length) {
                    return false;
                }
                begin(partition + 1);
            }
            return true;
        }

        private void begin(int next) {
            partition = next;
            combine(next);
            at = start(next);
            int count = counts[next];

            end = at + WIDTH * count;
        }

        long first() {
            return array[at];
        }

        long second() {
            return array[at + 1];
        }

        long accumulator() {
            return array[at + WIDTH - 1];
        }
    }
}
