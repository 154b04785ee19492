package io.evenkeel.internal.combine;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.sort.RecordList;
import io.evenkeel.internal.sort.SortedRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.util.Arrays;

/** Groups of keys that are equal if their bytes are: a group is a run of neighbours. Confined to the task's thread. */
final class KeyGroupsOfBytes<K> implements KeyGroups<K> {

    private final Codec<K> keyCodec;
    private final SortedRecords records;
    private final GroupSides sides;
    private final ByteWriter key = new ByteWriter(64);
    private final ByteReader keyReader = new ByteReader();
    private boolean started;
    private boolean pending;
    private long hash;
    private long ordinal;

    KeyGroupsOfBytes(SpillContext context, Codec<K> keyCodec, int sides, SortedRecords records) {
        this.keyCodec = keyCodec;
        this.records = records;
        this.sides = new GroupSides(context, sides);
    }

    @Override
    public boolean next() throws IOException {
        ordinal++;
        sides.clear();
        if (!started) {
            started = true;
            pending = records.next();
        }
        if (!pending) {
            return false;
        }
        hash = records.prefix();
        key.reset();
        key.writeBytes(records.array(), records.offset() + RecordGrouper.KEY, keyLength());
        do {
            sides.append(records.array(), records.offset(), records.length());
            pending = records.next();
        } while (pending && sameKey());
        return true;
    }

    private int keyLength() {
        return RecordGrouper.keyLength(records.array(), records.offset());
    }

    private boolean sameKey() {
        if (records.prefix() != hash) {
            return false;
        }
        if (keyCodec.isOneWord()) {
            return true;
        }
        int start = records.offset() + RecordGrouper.KEY;
        return Arrays.equals(records.array(), start, start + keyLength(), key.array(), 0, key.position());
    }

    @Override
    public long hash() {
        return hash;
    }

    @Override
    public K key() {
        keyReader.reset(key.array(), 0, key.position());
        return keyCodec.read(keyReader);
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
        try (records) {
            sides.close();
        }
    }
}
