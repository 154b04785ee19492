package io.evenkeel.internal.combine;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.sort.ExternalSorter;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.SortedRecords;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells apart many keys that share a hash: keeps as many of them in memory as there is room for, gives each a number, and sorts
 * the records by it. Records of keys that have no room wait for the next round. The first record of a round always has room, so
 * rounds come to an end whatever the keys' {@code equals} says.
 *
 * <p>Confined to the task's thread.
 */
final class KeysOfOneHash<K> implements AutoCloseable {

    private static final int ENTRY_BYTES = 128;
    private static final int OBJECT_FACTOR = 4;

    /** How much the keys may take of the memory that the sorter needs too. */
    private static final long MOST_BYTES = 16 << 20;

    private static final long STEP_BYTES = 1 << 16;

    /** How many lists and buffers there must be room for beside the keys. */
    private static final int LISTS = 16;

    private final SpillContext context;
    private final Codec<K> codec;
    private final MemoryLease held;
    private final ByteReader reader = new ByteReader();
    private final List<K> keys = new ArrayList<>();

    /** The numbers of keys by their bytes: most equal keys have the same. */
    private final Map<Long, Integer> byBytes = new HashMap<>();

    private SpillableRecords waiting;
    private SpillableRecords spare;
    private @Nullable SortedRecords sorted;
    private boolean pending;
    private long neededBytes;
    private @Nullable K key;

    /** @param records in the sorter's form; taken over, to be closed with this */
    KeysOfOneHash(SpillContext context, Codec<K> codec, SpillableRecords records) {
        this.context = context;
        this.held = lease(context);
        this.codec = codec;
        this.waiting = records;
        this.spare = new SpillableRecords(context);
    }

    /** Whether there is memory for more than one key at a time. What others hold may be spilled to find out. */
    static boolean hasRoom(SpillContext context) throws IOException {
        try (MemoryLease asking = lease(context)) {
            return asking.grow(LISTS * SpillableRecords.fewestBytes(context.settings()) + STEP_BYTES);
        }
    }

    private static MemoryLease lease(SpillContext context) {
        return context.memory().lease(new Unspillable("keys of one hash"));
    }

    /** Moves to the next key, and puts the values of its records to their sides; false at the end. */
    boolean next(GroupSides sides) throws IOException {
        if (!pending && !nextRound()) {
            return false;
        }
        SortedRecords records = open();
        long number = records.prefix();
        key = keys.get((int) number);
        do {
            sides.append(records.array(), records.offset(), records.length());
            pending = records.next();
        } while (pending && records.prefix() == number);
        return true;
    }

    private SortedRecords open() {
        SortedRecords open = sorted;
        if (open == null) {
            throw new IllegalStateException("no round has begun");
        }
        return open;
    }

    @Nullable
    K key() {
        return key;
    }

    private boolean nextRound() throws IOException {
        endRound();
        if (waiting.count() == 0) {
            return false;
        }
        ExternalSorter sorter = new ExternalSorter(context, null);
        try (RecordCursor cursor = waiting.open()) {
            while (cursor.next()) {
                int number = number(cursor);
                if (number < 0) {
                    spare.append(cursor.array(), cursor.offset(), cursor.length());
                } else {
                    sorter.insert(number, cursor.array(), cursor.offset(), cursor.length());
                }
            }
            sorted = sorter.sorted();
        } catch (Throwable e) {
            Closing.after(e, sorter);
            throw e;
        }
        waiting.clear();
        SpillableRecords read = waiting;
        waiting = spare;
        spare = read;
        pending = open().next();
        return true;
    }

    /** The number of a record's key, which may be a new one; -1 if there is no room for it. */
    private int number(RecordCursor record) throws IOException {
        int start = record.offset() + RecordGrouper.KEY;
        int length = RecordGrouper.keyLength(record.array(), record.offset());
        long bytes = StructuralHash.hashBytes(record.array(), start, length);
        reader.reset(record.array(), start, length);
        K wanted = codec.read(reader);
        Integer likely = byBytes.get(bytes);
        if (likely != null && StructuralEquality.equals(keys.get(likely), wanted)) {
            return likely;
        }
        for (int number = 0; number < keys.size(); number++) {
            if (StructuralEquality.equals(keys.get(number), wanted)) {
                return number;
            }
        }
        if (!hasRoom(length)) {
            return -1;
        }
        keys.add(wanted);
        byBytes.putIfAbsent(bytes, keys.size() - 1);
        return keys.size() - 1;
    }

    private boolean hasRoom(int length) throws IOException {
        long needed = neededBytes + ENTRY_BYTES + (long) OBJECT_FACTOR * length;
        if (needed > held.bytes() && !keys.isEmpty()) {
            long wanted = Math.max(STEP_BYTES, needed - held.bytes());
            if (held.bytes() + wanted > MOST_BYTES || !grow(wanted)) {
                return false;
            }
        }
        neededBytes = needed;
        return true;
    }

    /** Takes memory if there is as much again for the sorter, and enough for the lists. */
    private boolean grow(long bytes) throws IOException {
        long spareBytes = LISTS * SpillableRecords.fewestBytes(context.settings()) + held.bytes();
        if (!held.grow(bytes + spareBytes)) {
            return false;
        }
        held.shrink(spareBytes);
        return true;
    }

    private void endRound() throws IOException {
        SortedRecords read = sorted;
        sorted = null;
        pending = false;
        keys.clear();
        byBytes.clear();
        held.close();
        neededBytes = 0;
        if (read != null) {
            read.close();
        }
    }

    @Override
    public void close() throws IOException {
        key = null;
        SpillableRecords first = waiting;
        SpillableRecords second = spare;
        try (first;
                second) {
            endRound();
        }
    }
}
