package io.evenkeel.internal.combine;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.RecordList;
import io.evenkeel.internal.sort.SortedRecords;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Groups of keys that are compared as objects: neighbours of equal hash may have different keys. The first key's records
 * are picked out, the others are put aside in a list that can spill, out of which the next key's are picked, until the
 * list is empty; where there are more than a few, {@link KeysOfOneHash} tells them apart. So memory does not grow with the
 * number of keys that share a hash. The record that a key is taken from belongs to it whatever its {@code equals} says.
 *
 * <p>Confined to the task's thread.
 */
final class KeyGroupsOfObjects<K> implements KeyGroups<K> {

    /** How many keys of one hash are picked one by one: each takes a look at all that are left. */
    private static final int MOST_PICKED = 8;

    private final SpillContext context;
    private final Codec<K> keyCodec;
    private final SortedRecords records;
    private final GroupSides sides;
    private final ByteReader reader = new ByteReader();

    /** Records of the current hash whose keys were not picked yet. */
    private SpillableRecords aside;

    /** Where they are put while the list is read. */
    private SpillableRecords spare;

    /** The keys of the current hash that are left; null where these are few. */
    private @Nullable KeysOfOneHash<K> many;

    private int picked;

    /** Whether there was once no memory to tell many keys apart at a time. */
    private boolean isShort;

    private boolean started;
    private boolean pending;
    private long hash;
    private long ordinal;
    private @Nullable K key;

    KeyGroupsOfObjects(SpillContext context, Codec<K> keyCodec, int sides, SortedRecords records) {
        this.context = context;
        this.keyCodec = keyCodec;
        this.records = records;
        this.sides = new GroupSides(context, sides);
        this.aside = new SpillableRecords(context);
        this.spare = new SpillableRecords(context);
    }

    @Override
    public boolean next() throws IOException {
        ordinal++;
        sides.clear();
        if (many != null || aside.count() > 0) {
            if (nextOfHash()) {
                return true;
            }
        }
        if (!started) {
            started = true;
            pending = records.next();
        }
        if (!pending) {
            return false;
        }
        hash = records.prefix();
        picked = 1;
        key = keyOf(records);
        sides.append(records.array(), records.offset(), records.length());
        pending = records.next();
        while (pending && records.prefix() == hash) {
            sort(records, aside);
            pending = records.next();
        }
        return true;
    }

    /** Moves to the next key of the current hash, if there is one. */
    private boolean nextOfHash() throws IOException {
        if (many == null && (picked++ < MOST_PICKED || isShortOfMemory())) {
            pickFromAside();
            return true;
        }
        KeysOfOneHash<K> left = many;
        if (left == null) {
            left = new KeysOfOneHash<>(context, keyCodec, aside);
            many = left;
            aside = new SpillableRecords(context);
        }
        if (left.next(sides)) {
            key = left.key();
            return true;
        }
        many = null;
        left.close();
        return false;
    }

    private boolean isShortOfMemory() throws IOException {
        isShort = isShort || !KeysOfOneHash.hasRoom(context);
        return isShort;
    }

    private void pickFromAside() throws IOException {
        spare.clear();
        try (RecordCursor cursor = aside.open()) {
            cursor.next();
            key = keyOf(cursor);
            sides.append(cursor.array(), cursor.offset(), cursor.length());
            while (cursor.next()) {
                sort(cursor, spare);
            }
        }
        aside.clear();
        SpillableRecords read = aside;
        aside = spare;
        spare = read;
    }

    /** Puts a record to its side if it has the current key, otherwise to those for later. */
    private void sort(RecordCursor record, SpillableRecords later) throws IOException {
        if (StructuralEquality.equals(key, keyOf(record))) {
            sides.append(record.array(), record.offset(), record.length());
        } else {
            later.append(record.array(), record.offset(), record.length());
        }
    }

    private K keyOf(RecordCursor record) {
        int length = RecordGrouper.keyLength(record.array(), record.offset());
        reader.reset(record.array(), record.offset() + RecordGrouper.KEY, length);
        return keyCodec.read(reader);
    }

    @Override
    public long hash() {
        return hash;
    }

    @Override
    @SuppressWarnings("NullAway") // null is a key like any other
    public K key() {
        return key;
    }

    @Override
    public RecordList records(int side) {
        return sides.records(side);
    }

    @Override
    public long ordinal() {
        return ordinal;
    }

    @Override
    public void close() throws IOException {
        ordinal++;
        pending = false;
        started = true;
        key = null;
        SpillableRecords first = aside;
        SpillableRecords second = spare;
        KeysOfOneHash<K> left = many;
        many = null;
        try (records;
                sides;
                first;
                second) {
            if (left != null) {
                left.close();
            }
        }
    }
}
